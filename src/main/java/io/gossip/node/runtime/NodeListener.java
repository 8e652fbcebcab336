package io.gossip.node.runtime;

import io.gossip.bus.EventHeard;
import io.gossip.bus.MessageHeard;
import io.gossip.bus.Recovery;
import io.gossip.bus.internal.ForeignTraffic;
import io.gossip.bus.internal.SharedDataEvent;
import io.gossip.core.serf.IncomingQuery;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberEvent;
import io.gossip.member.PartitionNews;
import io.gossip.member.StateEntry;

/**
 * Receives a node's events, in order, on the node's context. Exceptions thrown by a listener are
 * counted and do not affect the node.
 */
@FunctionalInterface
public interface NodeListener {
  /** Called when the view changes. Events are numbered from 1. */
  void changed(MemberEvent event);

  /** Called when the name of a member, possibly this peer's, is claimed from another address. */
  default void conflicted(String name, MemberAddress known, MemberAddress claimed) {}

  /**
   * Called when this node loses the vote on a name conflict and stops.
   *
   * @param own this node's address
   */
  default void nameLost(String name, MemberAddress own, MemberAddress rival) {}

  /** Called periodically for each source and kind of traffic from another cluster. */
  default void foreign(ForeignTraffic traffic) {}

  /** Called when a network partition is suspected or has healed. */
  default void partition(PartitionNews news) {}

  /** Called for each user event, including those sent by this node. */
  default void event(EventHeard event) {}

  /** Called when a shared state entry of any member is set or removed. */
  default void stateChanged(StateEntry entry) {}

  /** Called for each incoming query to which the application may respond. */
  default void asked(IncomingQuery query) {}

  /** Called for each incoming user message. */
  default void delivered(MessageHeard message) {}

  /** Called after maps, locks and counters were recovered from a quorum loss or a conflict. */
  default void recovered(Recovery recovery) {}

  /** Called when conflicting maps, locks and counters are found, or some are discarded. */
  default void sharedData(SharedDataEvent event) {}
}
