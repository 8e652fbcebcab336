package io.gossip.core.crdt;

import io.gossip.member.Bytes;

/**
 * One member's part of a register or set, or the merge of several parts. It is an immutable
 * state-based CRDT: {@link #merge} is commutative, associative and idempotent.
 */
public sealed interface Part<P extends Part<P>> permits LastWriteRegister, ObservedRemoveSet {
  P merge(P other);

  /** Whether a reader of this part would lose nothing without the other one. */
  boolean covers(P other);

  /** Whether this part has information that {@link #covers} ignores, and a copy would lack. */
  boolean conflictsWith(P merged);

  /** Whether this is a register without a value, or a set without elements. */
  boolean deleted();

  /** Returns this value after a peer has deleted it. */
  P delete(String peer, long now);

  /** The latest time that a writer has recorded, in epoch milliseconds. */
  long latestMillis();

  /** Whether the clocks of its writers can have been right. Readers ignore other parts. */
  default boolean plausible(long now) {
    return latestMillis() <= now + Stamp.MAX_AHEAD_MILLIS;
  }

  /** Returns what a member has to hold of this value. */
  P compacted();

  /** Returns the JSON of the {@link #compacted} value, for the state key of this member. */
  Bytes encode(String owner);
}
