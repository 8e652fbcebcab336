/**
 * The requests to the peer, the read-only routes and the live event streams. Routes that check
 * permissions themselves are in {@code web}. Internal; not exported.
 */
package io.gossip.web.api;
