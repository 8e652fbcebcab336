/**
 * Anti-entropy and joining: repairs differences between the member lists of two peers.
 *
 * <p>{@link PushPulls} exchanges the full state on a join and at every push/pull interval, as
 * memberlist does. Between vertx-gossip peers, {@link Agreement} compares the digests in acks, and
 * {@link ViewRepair} transfers the parts that still differ after gossip has had time to spread.
 * {@link CatchUp} does so sooner after a join.
 *
 * <p>{@link Rejoiner} joins the seeds, and {@link Reconnector} reconnects to failed and stored
 * members. {@link NameGuard} checks that the local name is free before a join, and {@link
 * JoinVerifier} checks that the join was accepted. {@link UnseenMembers} accounts for members that
 * disappeared while this peer was down.
 *
 * <p>This package is internal.
 */
package io.gossip.core.protocol.sync;
