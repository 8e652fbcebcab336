package io.gossip.core.serf;

import io.gossip.core.protocol.MemberChange;
import io.gossip.core.protocol.Wakeup;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import java.util.Map;

/** The behavior above SWIM that differs between the dialects: {@link Serf}, or plain memberlist. */
public interface DialectRules {
  /** Converts a change in SWIM's member table to the event that users see. */
  void changed(long now, MemberChange change, SerfEffects out);

  /** Handles a user message from a packet. */
  void received(long now, MemberAddress from, Bytes payload, SerfEffects out);

  /** Merges the other member's state from a push/pull. */
  void remoteState(long now, Bytes state, SerfEffects out);

  /** A direct ping was answered. */
  void measured(String member, double rttMillis, Bytes payload);

  /** This peer has joined a cluster with a push/pull. */
  void joined(long now);

  /** Called after every input. */
  default void inputEnded(long now) {}

  /** A member's name, possibly this peer's own, is claimed at another address. */
  void contested(String name, MemberAddress claimed, SerfEffects out);

  /** The member that uses this peer's name at another address has responded. */
  void rivalAnswered(long now, MemberAddress rival, SerfEffects out);

  /** The clock was set forward: running timeouts must not end sooner. */
  default void clockSet(long by) {}

  /** This peer's tags have changed. */
  void tags(Map<String, String> own);

  /** Begins to leave. Returns true if SWIM should leave at once. */
  boolean leave(long now, SerfEffects out);

  /** This peer has rejoined after a leave. */
  void rejoined();

  /** Handles a timer of the dialect. Returns true if SWIM should leave now. */
  boolean woken(long now, Wakeup.OfLayer wakeup, SerfEffects out);
}
