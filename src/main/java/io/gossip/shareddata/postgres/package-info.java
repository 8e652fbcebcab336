/** The implementation of the PostgreSQL backend. Internal. */
package io.gossip.shareddata.postgres;
