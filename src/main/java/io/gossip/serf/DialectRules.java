package io.gossip.serf;

import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import io.gossip.protocol.MemberChange;
import io.gossip.protocol.Wakeup;
import java.util.Map;

/** The behavior above SWIM that differs between the dialects: {@link Serf}, or plain memberlist. */
public interface DialectRules {
  /** Turns what SWIM saw of a member into what users see of it. */
  void changed(long now, MemberChange change, SerfEffects out);

  /** A user message of a packet. */
  void received(long now, MemberAddress from, Bytes payload, SerfEffects out);

  /** The other's half of a push/pull. */
  void remoteState(long now, Bytes state, SerfEffects out);

  /** A direct ping was answered. */
  void measured(String member, double rttMillis, Bytes payload);

  /** A push/pull has taken us into a group. */
  void joined();

  /** A name, perhaps ours, is claimed at another address. */
  void contested(String name, MemberAddress claimed, SerfEffects out);

  /** The node that uses our name elsewhere is alive. */
  void rivalAnswered(long now, MemberAddress rival, SerfEffects out);

  /** The clock was set forward by so much: what runs ends no sooner. */
  default void clockSet(long by) {}

  /** Our tags have changed. */
  void tags(Map<String, String> own);

  /** Begins to leave; true if SWIM shall leave at once. */
  boolean leave(long now, SerfEffects out);

  /** Comes back after a leave. */
  void rejoined();

  /** A wakeup of the dialect; true if SWIM shall leave now. */
  boolean woken(long now, Wakeup.OfLayer wakeup, SerfEffects out);
}
