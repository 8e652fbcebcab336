package io.gossip.core.peer;

import io.gossip.core.message.Announcement;
import io.gossip.core.message.Ping;
import io.gossip.core.message.Source;
import io.gossip.core.protocol.LayerDoor;
import io.gossip.core.protocol.MemberChange;
import io.gossip.core.protocol.MemberRecord;
import io.gossip.core.protocol.StreamFailure;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/**
 * Distinguishes crashed members from unreachable ones with TCP pings, which the protocol's UDP
 * probes cannot do: a host refuses the connection if the process has ended.
 *
 * <p>A failed member whose port has not refused a connection may still be running, with a different
 * view of the cluster. Such members are pinged twice, a few seconds after their failure. Partition
 * and isolation detection send their pings through this class too.
 */
final class Reachability {
  /** The approximate number of peers that check one failed member. */
  private static final int CHECKING_PEERS = 32;

  private static final int PINGS_PER_MEMBER = 2;
  private static final int MAX_PINGS_PER_ROUND = 8;
  private static final long PAUSE_MILLIS = 3_000;

  /** The result of a ping. */
  enum Outcome {
    /** The member responded. */
    REACHABLE,
    /** No valid response arrived. */
    UNREACHABLE,
    /** The host refused the connection, so the process has ended. */
    REFUSED
  }

  /** Receives the result of a ping. */
  interface PingListener {
    void completed(long now, String name, Outcome outcome, PeerEffects out);
  }

  /** Is notified when the check of a failed member shows that it has crashed. */
  interface CrashListener {
    void crashed(long now, String name, PeerEffects out);
  }

  private record PendingPing(String name, PingListener listener) {}

  private final LayerDoor door;
  private final RandomGenerator random;

  /** Pings in progress, by stream token. */
  private final Map<Long, PendingPing> pending = new HashMap<>();

  /** The failed members that may still be running, with the number of pings left for each. */
  private final Map<String, Integer> pingsLeft = new TreeMap<>();

  /** Negative, so that it never collides with a stream token of the protocol. */
  private long lastToken;

  private boolean scheduled;
  private CrashListener crashListener = (now, name, out) -> {};

  /**
   * Creates the check.
   *
   * @param random a separate generator, so that checks do not affect the protocol's random choices
   */
  Reachability(LayerDoor door, RandomGenerator random) {
    this.door = door;
    this.random = random;
  }

  void onCrash(CrashListener listener) {
    crashListener = listener;
  }

  /** Pings a member over TCP. */
  void ping(MemberRecord member, PingListener listener, PeerEffects out) {
    pending.put(--lastToken, new PendingPing(member.name(), listener));
    Source source = new Source(door.selfAddress(), door.self());
    long seqNo = -lastToken & 0xffff_ffffL;
    Ping ping = new Ping(seqNo, member.name(), source, Announcement.PLAIN);
    out.openStream(lastToken, member.address(), ping);
  }

  /** Handles the response on a stream; returns false if the stream is not one of these pings. */
  boolean answered(long now, long token, PeerEffects out) {
    return complete(now, token, Outcome.REACHABLE, out);
  }

  /** Handles the failure of a stream; returns false if the stream is not one of these pings. */
  boolean failed(long now, long token, StreamFailure why, PeerEffects out) {
    Outcome outcome = why == StreamFailure.REFUSED ? Outcome.REFUSED : Outcome.UNREACHABLE;
    return complete(now, token, outcome, out);
  }

  private boolean complete(long now, long token, Outcome outcome, PeerEffects out) {
    PendingPing ping = pending.remove(token);
    if (ping != null) {
      ping.listener().completed(now, ping.name(), outcome, out);
    }
    return token < 0;
  }

  /** Schedules checks of the members that the previous run had declared failed. */
  void start(long now, PeerEffects out) {
    for (MemberRecord member : door.members(now)) {
      if (member.state() == MemberState.DEAD) {
        track(member.name(), false, out);
      }
    }
  }

  void changed(MemberChange change, PeerEffects out) {
    String name = change.record().name();
    if (change.type() == MemberEventType.FAILED) {
      if (!change.evidence().refused()) {
        track(name, change.evidence().accusation().isPresent(), out);
      }
    } else if (change.type() != MemberEventType.UPDATE && !pingsLeft.isEmpty()) {
      pingsLeft.remove(name);
    }
  }

  /** A peer that is not selected to check the member relies on the reported cause of failure. */
  private void track(String name, boolean timedOut, PeerEffects out) {
    boolean selected = random.nextInt(Math.max(1, door.present())) < CHECKING_PEERS;
    if (selected || timedOut) {
      pingsLeft.put(name, selected ? PINGS_PER_MEMBER : 0);
      schedule(out);
    }
  }

  private void schedule(PeerEffects out) {
    if (!scheduled && pingsLeft.values().stream().anyMatch(left -> left > 0)) {
      scheduled = true;
      long pause = PAUSE_MILLIS + random.nextLong(PAUSE_MILLIS);
      out.wakeAfter(pause, new DiagnosisWakeup.ReachabilityDue());
    }
  }

  /** Pings the next failed members. */
  void woken(long now, PeerEffects out) {
    scheduled = false;
    List<String> due =
        pingsLeft.entrySet().stream()
            .filter(each -> each.getValue() > 0)
            .map(Map.Entry::getKey)
            .limit(MAX_PINGS_PER_ROUND)
            .toList();
    for (String name : due) {
      pingsLeft.merge(name, -1, Integer::sum);
      MemberRecord member = door.member(now, name);
      if (member != null) {
        ping(member, this::checked, out);
      }
    }
    schedule(out);
  }

  private void checked(long now, String name, Outcome outcome, PeerEffects out) {
    if (outcome == Outcome.REFUSED) {
      markCrashed(name);
      crashListener.crashed(now, name, out);
    }
  }

  /** Stops tracking a member whose process is known to have ended. */
  void markCrashed(String name) {
    pingsLeft.remove(name);
  }

  /** The names of the failed members that may still be running, sorted. */
  Collection<String> unreachable() {
    return pingsLeft.keySet();
  }
}
