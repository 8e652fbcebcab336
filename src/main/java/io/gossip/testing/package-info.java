/**
 * A fake cluster for application tests, in which members join, fail and leave on demand, without
 * sockets or delays.
 */
package io.gossip.testing;
