package io.gossip.core.peer;

import io.gossip.core.protocol.World;
import io.gossip.core.serf.ApplicationEffects;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberEvent;
import io.gossip.member.PartitionNews;
import io.gossip.member.StateEntry;
import io.gossip.member.internal.Problem;
import java.util.List;

/** What a peer asks of the world, and what it has for the application. */
public interface PeerEffects extends World, ApplicationEffects {
  /**
   * A user message for the application.
   *
   * @param from who handed it to us
   * @param origin name of the member that sent it; empty if that is not known
   * @param channel that it is for, one of this peer's; empty if it is for everybody
   */
  void deliver(MemberAddress from, String origin, String channel, Bytes payload);

  /** A change of the view, numbered. */
  void publish(MemberEvent event);

  /** A key of somebody's state was set or is gone. */
  void stateChanged(StateEntry entry);

  /**
   * What {@code StateCommands.confirm} or {@code catchUp} has waited for is over.
   *
   * @param token that it returned
   * @param missing names of the members that have not confirmed it in time; empty if all have
   */
  default void confirmed(long token, List<String> missing) {}

  /** {@link Peer#seeking} has changed. */
  default void seeking(String reason) {}

  /** This peer waits for its name to become free, or has stopped waiting if the reason is empty. */
  default void awaitingName(String reason) {}

  /** A direct ping was answered. */
  default void probed(double rttMillis) {}

  /** A rumour of ours that only measures was with one member after so long. */
  default void rumourSpread(double millis) {}

  /** Such a rumour has had its time: so many were to answer it, and so many did. */
  default void canaryEnded(int expected, int answered) {}

  /** The current problems between this peer and its cluster, once per probe interval. */
  default void problems(List<Problem> current) {}

  /**
   * A good part of the group was lost at once, or is back; the same again, corrected, when more is
   * known.
   */
  void partition(PartitionNews news);
}
