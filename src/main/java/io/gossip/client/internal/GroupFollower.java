package io.gossip.client.internal;

import io.gossip.member.Member;
import io.gossip.member.StateEntry;
import java.util.Collection;
import java.util.List;

/**
 * Receives changes to members and their shared state. All calls are made in order on one context.
 */
public interface GroupFollower {
  /**
   * Called with the complete member list: initially, after missed events, and after the peer
   * restarts.
   */
  void members(Collection<Member> all);

  /** Called when a member is added or changes. */
  void member(Member member);

  /** Called when a member is removed from the member list. */
  void forget(String name);

  /** Called with all entries after each {@link #members} call, unless shared state is disabled. */
  void state(List<StateEntry> entries);

  /** Called when an entry is set or removed. */
  void state(StateEntry entry);

  /** Called when the peer does not respond. The feed retries every second. */
  default void lost(Throwable why) {}
}
