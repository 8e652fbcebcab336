package io.gossip.peer;

import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.gossip.protocol.LayerDoor;
import io.gossip.protocol.MemberChange;
import io.gossip.protocol.MemberRecord;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/**
 * Members that are held for failed and may live all the same, with a view of their own: those whose
 * host does not say that the process has ended. Each is asked a little after its death and once
 * more.
 */
final class Missing {
  /** Peers that ask one lost member, about; in a larger group the others go by what was said. */
  private static final int ASKED_BY = 32;

  /** Questions to one member. */
  private static final int TRIES = 2;

  /** Questions at a time. */
  private static final int MOST_ASKED = 8;

  private static final long PAUSE_MILLIS = 3_000;

  private final LayerDoor door;
  private final TcpPings pings;
  private final RandomGenerator random;

  /** How often each will still be asked. */
  private final Map<String, Integer> tries = new TreeMap<>();

  private boolean waking;
  private Crashes crashes = (now, name, out) -> {};

  /** Is told of failed members whose port refuses connections. */
  interface Crashes {
    void crashed(long now, String name, PeerEffects out);
  }

  /**
   * @param random of its own, so that asking changes nothing else
   */
  Missing(LayerDoor door, TcpPings pings, RandomGenerator random) {
    this.door = door;
    this.pings = pings;
    this.random = random;
  }

  void onEnded(Crashes listener) {
    crashes = listener;
  }

  /** Those that an earlier run held for failed. */
  void start(long now, PeerEffects out) {
    for (MemberRecord member : door.members(now)) {
      if (member.state() == MemberState.DEAD) {
        missed(member.name(), false, out);
      }
    }
  }

  void changed(MemberChange change, PeerEffects out) {
    String name = change.record().name();
    if (change.type() == MemberEventType.FAILED) {
      if (!change.evidence().refused()) {
        missed(name, change.evidence().accusation().isPresent(), out);
      }
    } else if (change.type() != MemberEventType.UPDATE && !tries.isEmpty()) {
      tries.remove(name);
    }
  }

  private void missed(String name, boolean timedOut, PeerEffects out) {
    boolean asks = random.nextInt(Math.max(1, door.present())) < ASKED_BY;
    if (asks || timedOut) {
      tries.put(name, asks ? TRIES : 0);
      wakeLater(out);
    }
  }

  private void wakeLater(PeerEffects out) {
    if (!waking && tries.values().stream().anyMatch(left -> left > 0)) {
      waking = true;
      long pause = PAUSE_MILLIS + random.nextLong(PAUSE_MILLIS);
      out.wakeAfter(pause, new StandingWakeup.MissingDue());
    }
  }

  void woken(long now, PeerEffects out) {
    waking = false;
    List<String> due =
        tries.entrySet().stream()
            .filter(each -> each.getValue() > 0)
            .map(Map.Entry::getKey)
            .limit(MOST_ASKED)
            .toList();
    for (String name : due) {
      tries.merge(name, -1, Integer::sum);
      MemberRecord member = door.member(now, name);
      if (member != null) {
        pings.ask(member, this::ended, out);
      }
    }
    wakeLater(out);
  }

  private void ended(long now, String name, TcpPings.Outcome outcome, PeerEffects out) {
    if (outcome == TcpPings.Outcome.ENDED) {
      tries.remove(name);
      crashes.crashed(now, name, out);
    }
  }

  /** Its process has ended, as was found otherwise. */
  void ended(String name) {
    tries.remove(name);
  }

  /** Their names, sorted. */
  Collection<String> names() {
    return tries.keySet();
  }
}
