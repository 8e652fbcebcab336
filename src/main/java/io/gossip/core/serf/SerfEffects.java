package io.gossip.core.serf;

import io.gossip.core.protocol.Effects;
import io.gossip.core.protocol.MemberChange;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;

/** What Serf's rules ask of the world beyond what SWIM asks. */
public interface SerfEffects extends Effects, ApplicationEffects {
  /** A change of a member as users shall see it. */
  void shown(MemberChange change);

  /** A user message that is not Serf's, for the application. */
  void message(MemberAddress from, Bytes payload);
}
