package io.gossip.storage;

import io.gossip.bus.internal.Disagreement;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Turns periodic samples of the members with a different view into periods of disagreement. A
 * difference in a single sample is ignored, because every change reaches some members later than
 * others.
 */
final class DisagreementTracker {
  /** The limit on members that are tracked at once. */
  static final int MOST = 100;

  private final Map<String, Long> since = new HashMap<>();

  /** Takes a sample, and returns the disagreements that an earlier sample has also seen. */
  List<Disagreement> look(long now, Collection<String> differing) {
    since.keySet().retainAll(differing);
    List<Disagreement> lasting =
        since.entrySet().stream()
            .map(each -> new Disagreement(each.getKey(), each.getValue(), now))
            .toList();
    differing.stream()
        .limit(MOST)
        .filter(name -> since.size() < MOST)
        .forEach(name -> since.putIfAbsent(name, now));
    return lasting;
  }
}
