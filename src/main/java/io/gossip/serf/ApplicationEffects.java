package io.gossip.serf;

import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import io.gossip.message.serf.UserEvent;

/**
 * Callbacks to the application from the layer above SWIM. Only the first applies to both dialects.
 */
public interface ApplicationEffects {
  /** What another's application says in a push/pull, never empty; the plain dialect only. */
  void userState(Bytes state);

  /** A user event. */
  void event(UserEvent event);

  /** A query that the application may answer until its deadline. */
  void asked(IncomingQuery query);

  /** A member has heard our query. */
  void acked(long token, String from);

  /** A member has answered our query. */
  void answered(long token, String from, Bytes payload);

  /** Our query has had its time. */
  void queryEnded(long token);

  /** Most members take another node for the owner of our name: this peer has to go. */
  void nameLost(MemberAddress rival);
}
