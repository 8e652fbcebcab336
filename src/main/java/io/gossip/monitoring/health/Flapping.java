package io.gossip.monitoring.health;

import io.gossip.monitoring.health.Incident.Outcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds incidents in which the same members fail again and again. */
final class Flapping {
  /** Members that stay up for longer than this have recovered. */
  private static final long STABLE_MILLIS = 300_000;

  /** Two failures can be a coincidence, so each keeps its own description. */
  private static final int FEWEST_FAILURES = 3;

  private Flapping() {}

  /**
   * Groups incidents, given oldest first. Each group is either one incident, or a series of
   * failures of the same members. Groups are ordered by their first incident.
   */
  static List<List<Incidents.Draft>> group(List<Incidents.Draft> drafts) {
    Map<Set<String>, List<Incidents.Draft>> latest = new HashMap<>();
    Map<Incidents.Draft, List<Incidents.Draft>> seriesOf = new HashMap<>();
    for (Incidents.Draft draft : drafts) {
      List<Incidents.Draft> series = latest.get(draft.members.keySet());
      if (series == null || !repeats(series.get(series.size() - 1), draft)) {
        series = new ArrayList<>();
        latest.put(draft.members.keySet(), series);
      }
      series.add(draft);
      seriesOf.put(draft, series);
    }
    List<List<Incidents.Draft>> groups = new ArrayList<>();
    for (Incidents.Draft draft : drafts) {
      List<Incidents.Draft> series = seriesOf.getOrDefault(draft, List.of());
      if (series.size() < FEWEST_FAILURES) {
        groups.add(List.of(draft));
      } else if (series.get(0).equals(draft)) {
        groups.add(series);
      }
    }
    return groups;
  }

  /** Whether a group is a series that another failure at this time would continue. */
  static boolean continues(List<Incidents.Draft> group, long at) {
    Incidents.Draft last = group.getLast();
    return group.size() > 1 && (last.members.containsValue(Outcome.FAILED) || isUnstable(last, at));
  }

  private static boolean repeats(Incidents.Draft before, Incidents.Draft next) {
    return isUnstable(before, next.at) && before.partition == next.partition;
  }

  private static boolean isUnstable(Incidents.Draft draft, long at) {
    return draft.members.values().stream().allMatch(Outcome.BACK::equals)
        && at - draft.lastReturn <= STABLE_MILLIS;
  }
}
