/**
 * State transitions: applies alive, suspect and dead messages to the member table.
 *
 * <p>{@link AliveRule}, {@link SuspectRule} and {@link DeadRule} apply the messages that pass
 * {@link Plausibility} and {@link Compatibility}. {@link Refutation} responds to accusations
 * against this peer. {@link AddressCheck} verifies address changes, and {@link ClaimVerifier}
 * verifies unsigned claims about members that sign. {@link Leaver} announces the departure of this
 * peer, and {@link Reaper} removes departed members.
 *
 * <p>This package is internal.
 */
package io.gossip.core.protocol.membership;
