package io.gossip.member.internal;

import java.util.Collection;
import java.util.List;

/** Limits how many of a destination's members are avoided, so that the rest are not overloaded. */
public final class AvoidedShare {
  private AvoidedShare() {}

  /**
   * Selects the candidates to avoid. At least one candidate always remains.
   *
   * @param unresponsive in order of priority; may contain others than the candidates
   * @param maxPercent the largest share of the candidates to avoid, rounded down
   */
  public static List<String> select(
      Collection<String> candidates, List<String> unresponsive, int maxPercent) {
    int limit = Math.min(candidates.size() - 1, candidates.size() * maxPercent / 100);
    return unresponsive.stream().filter(candidates::contains).limit(Math.max(0, limit)).toList();
  }
}
