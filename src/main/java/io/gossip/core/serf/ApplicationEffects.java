package io.gossip.core.serf;

import io.gossip.core.message.serf.UserEvent;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;

/**
 * Callbacks to the application from the layer above SWIM. Only the first applies to both dialects.
 */
public interface ApplicationEffects {
  /** Another application's state from a push/pull. Never empty; {@code memberlist} dialect only. */
  void userState(Bytes state);

  /** A user event. */
  void event(UserEvent event);

  /** A query that the application may answer until its deadline. */
  void asked(IncomingQuery query);

  /** A member has acknowledged this peer's query. */
  void acked(long token, String from);

  /** A member has responded to this peer's query. */
  void answered(long token, String from, Bytes payload);

  /** This peer's query has timed out. */
  void queryEnded(long token);

  /** This peer has lost the vote in a name conflict, and must stop. */
  void nameLost(MemberAddress rival);
}
