/**
 * A fake cluster for application tests, in which members join, fail and leave on demand, without
 * sockets or delays.
 *
 * <p>May import {@code client}, {@code bus}, {@code member} and vertx-core; never {@code node}.
 */
package io.gossip.testing;
