package io.gossip.protocol.sync;

import io.gossip.member.MemberAddress;
import io.gossip.protocol.table.Entry;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * A failed or remembered member that this peer tries to reconnect to.
 *
 * @param since when it was lost, in epoch milliseconds
 */
record LostMember(String name, MemberAddress address, long since) {
  /** One choice in this many is uniform, so that no member is starved. */
  private static final int UNIFORM = 3;

  static LostMember of(Entry entry) {
    return new LostMember(entry.name(), entry.address(), entry.since());
  }

  /**
   * Removes and returns a random candidate, preferring recent losses: after pod churn, most failed
   * members never return.
   *
   * @param candidates not empty; reordered by this call
   */
  static LostMember draw(List<LostMember> candidates, RandomGenerator random) {
    // Rotating first gives members that were lost at the same time equal chances.
    Collections.rotate(candidates, random.nextInt(candidates.size()));
    candidates.sort(Comparator.comparingLong(LostMember::since).reversed());
    // The k-th most recent loss has the probability 1 / (k (k + 1)).
    int rank = (int) (1 / (1 - random.nextDouble())) - 1;
    boolean uniform = rank >= candidates.size() || random.nextInt(UNIFORM) == 0;
    return candidates.remove(uniform ? random.nextInt(candidates.size()) : rank);
  }
}
