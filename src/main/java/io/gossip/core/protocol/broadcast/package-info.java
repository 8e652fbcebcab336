/**
 * Dissemination: sends queued updates to other members.
 *
 * <p>{@link EagerPush} sends new updates immediately, along a {@link Tree} to vertx-gossip peers
 * and directly to other members. {@link Gossiper} sends the queued updates at every gossip
 * interval. {@link LazyPush} announces the IDs of recent updates, so that a peer can request those
 * it missed. A {@link Pace} admits the application's broadcasts as fast as they can be sent.
 *
 * <p>This package is internal.
 */
package io.gossip.core.protocol.broadcast;
