package io.gossip.core.peer;

import io.gossip.core.protocol.Swim;
import io.gossip.member.internal.SomeNames;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Tracks whether a peer that has just started may still have a cluster to find. Once the answer is
 * no, it stays so: later losses show in the member list.
 */
@NullMarked
final class FirstJoin {
  private static final int MAX_NAMES = 8;

  /** Describing thousands of addresses after the failure of each would take quadratic time. */
  private static final long DESCRIBE_MILLIS = 100;

  private static final String CATCHING_UP = "this peer has not received the cluster's state yet";

  private final Swim swim;
  private final SharedState state;
  private String reason = "";
  private String awaitedName = "";
  private boolean ended;
  private long describeAt = Long.MIN_VALUE;

  FirstJoin(Swim swim, SharedState state) {
    this.swim = swim;
    this.state = state;
  }

  /** What the peer waits for; empty after the search. */
  String reason() {
    return reason;
  }

  /** Called after every input. */
  void update(long now, PeerEffects out) {
    // First, so that services see no gap between the wait for the name and that for the state.
    updateSearch(now, out);
    String name = swim.awaitedName();
    if (!name.equals(awaitedName)) {
      awaitedName = name;
      out.awaitingName(name);
    }
  }

  private void updateSearch(long now, PeerEffects out) {
    if (ended) {
      return;
    }
    String next = currentReason(now);
    ended = next.isEmpty();
    if (!next.equals(reason)) {
      reason = next;
      out.seeking(next);
    }
  }

  private String currentReason(long now) {
    List<String> seeds = swim.unansweredSeeds();
    if (!seeds.isEmpty()) {
      if (now < describeAt) {
        return reason;
      }
      describeAt = now + DESCRIBE_MILLIS;
      return "this peer is trying to join through "
          + (seeds.size() == 1 ? "seed " : "seeds ")
          + SomeNames.of(seeds.stream().map(swim::describeSeed).toList(), MAX_NAMES);
    }
    // Without the state, it would see the members but none of their servers or Raft groups.
    return state.catchingUp() ? CATCHING_UP : "";
  }
}
