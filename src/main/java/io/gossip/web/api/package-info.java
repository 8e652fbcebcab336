/**
 * The requests to the peer, the read-only routes and the live event streams. Routes that check
 * permissions themselves are in {@code web}. Internal; not exported.
 *
 * <p>May import {@code web.http}, {@code client}, {@code health}, {@code bus}, {@code member} and
 * vertx-web; never {@code web} itself or {@code web.metrics}.
 */
package io.gossip.web.api;
