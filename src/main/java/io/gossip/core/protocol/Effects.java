package io.gossip.core.protocol;

import io.gossip.core.message.Notice;
import io.gossip.core.message.Repair;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;

/** What the SWIM rules ask of the world, and what they tell the rules above them. */
public interface Effects extends World {
  /** Hands a user message to the application. */
  void deliver(MemberAddress from, Bytes payload);

  /** One of ours has sent a message of the application. */
  void noticed(MemberAddress from, Notice notice);

  /** One of ours has sent something that keeps our peers equal. */
  void repaired(MemberAddress from, Repair repair);

  /** The other's half of a push/pull for the layer above, after the members; never empty. */
  void layerState(Bytes state);

  /** A direct ping was answered after so many milliseconds, with this payload. */
  void measured(String member, double rttMillis, Bytes payload);

  /** A ping that only asked who a member is was answered. */
  default void greeted(long seqNo) {}

  /**
   * A push/pull has taken us into a group, or back into it.
   *
   * @param by where it was answered
   */
  void joined(MemberAddress by);

  /** This peer has moved to another cluster than that of its previous run. */
  default void changedCluster() {}

  /** A member's record changed. */
  void changed(MemberChange change);

  /** The node that uses our name at another address is alive: it answered a ping. */
  void rivalAnswered(MemberAddress rival);

  /**
   * This peer is alone, and the cluster that it tried to join lists a live member with its name at
   * another address.
   */
  default void nameTaken(MemberAddress owner) {
    rivalAnswered(owner);
  }
}
