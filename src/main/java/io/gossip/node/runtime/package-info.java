/**
 * Runs a peer for {@code GossipVerticle}: passes inputs to {@code peer.Peer}, executes its effects,
 * and exposes it on the event bus.
 *
 * <p>This package is internal and may change in any release.
 */
package io.gossip.node.runtime;
