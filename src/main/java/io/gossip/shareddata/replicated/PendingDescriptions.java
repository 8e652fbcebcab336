package io.gossip.shareddata.replicated;

import io.gossip.bus.internal.VertxNode;
import io.gossip.member.Member;
import io.gossip.member.MemberEvent;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.gossip.member.StateEntry;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Tracks live members that may be Vert.x nodes whose description is still in transit. Membership
 * and state spread separately, so such a node is missing from the list of nodes for a while. Used
 * on the peer's event loop only.
 */
final class PendingDescriptions {
  static final long MAX_WAIT_MILLIS = 15_000;

  /** How long a member must look like a Serf agent or a plain peer before it counts as one. */
  static final long SETTLE_MILLIS = 1_000;

  /** Every peer publishes it some time after joining, and a node does so after its description. */
  private static final String SETTINGS_KEY = StateEntry.RESERVED + "config";

  private final LongSupplier clock;
  private final Predicate<String> sharesState;
  private final Set<String> live = new HashSet<>();
  private final Set<String> described = new HashSet<>();
  private final Map<String, Long> waitingSince = new HashMap<>();
  private final Map<String, Long> settingsSince = new HashMap<>();

  /**
   * Starts without any member.
   *
   * @param sharesState false for Serf and memberlist members
   */
  PendingDescriptions(LongSupplier clock, Predicate<String> sharesState) {
    this.clock = clock;
    this.sharesState = sharesState;
  }

  void changed(MemberEvent event) {
    Member member = event.member();
    boolean running = member.state() == MemberState.ALIVE || member.state() == MemberState.SUSPECT;
    if (running && !member.self() && event.type() != MemberEventType.REAP) {
      live.add(member.name());
    } else {
      live.remove(member.name());
    }
    update(member.name());
  }

  void stateChanged(StateEntry entry) {
    if (entry.key().equals(VertxNode.KEY)) {
      if (entry.gone()) {
        described.remove(entry.peer());
      } else {
        described.add(entry.peer());
      }
      update(entry.peer());
    } else if (entry.key().equals(SETTINGS_KEY)) {
      // The store restores settings, but no descriptions.
      if (entry.gone() || entry.stale()) {
        settingsSince.remove(entry.peer());
      } else {
        settingsSince.putIfAbsent(entry.peer(), clock.getAsLong());
      }
    }
  }

  private void update(String member) {
    if (live.contains(member) && !described.contains(member)) {
      waitingSince.putIfAbsent(member, clock.getAsLong());
    } else {
      waitingSince.remove(member);
    }
  }

  boolean any() {
    long now = clock.getAsLong();
    return waitingSince.entrySet().stream()
        .anyMatch(each -> mayBeNode(each.getKey(), now - each.getValue(), now));
  }

  private boolean mayBeNode(String member, long waited, long now) {
    boolean plainPeer = now - settingsSince.getOrDefault(member, now) >= SETTLE_MILLIS;
    return waited < MAX_WAIT_MILLIS
        && !plainPeer
        && (waited < SETTLE_MILLIS || sharesState.test(member));
  }
}
