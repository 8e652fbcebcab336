package io.gossip.stack;

import io.gossip.sim.VirtualTime;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** What has happened in a run, and what the oracles have concluded. */
final class Journal {
  final List<String> story = new ArrayList<>();

  /** The first violation of each rule. */
  final Map<Rule, String> violations = new EnumMap<>(Rule.class);

  /** The number of acknowledged writes to maps that ended in each way. */
  final Map<Fate, Integer> writes = new EnumMap<>(Fate.class);

  /** The same for the updates of carts. */
  final Map<Fate, Integer> updates = new EnumMap<>(Fate.class);

  /** When the last update that the store lacks was acknowledged, whether or not it is excused. */
  long lastLostUpdateAt = Long.MIN_VALUE;

  final Coverage coverage = new Coverage();
  final SessionChecks sessions = new SessionChecks();

  private final VirtualTime time;
  private final long start;

  Journal(VirtualTime time) {
    this.time = time;
    this.start = time.now();
  }

  void note(String event) {
    story.add(at(time.now()) + " " + event);
  }

  String at(long moment) {
    return String.format(Locale.ROOT, "%.3f s", (moment - start) / 1e3);
  }

  void broken(Rule rule, String evidence) {
    if (violations.putIfAbsent(rule, evidence) == null) {
      note("VIOLATION of " + rule + ": " + evidence);
    }
  }

  void threw(Throwable e) {
    broken(Rule.NO_EXCEPTION, e + " at " + List.of(e.getStackTrace()).stream().limit(5).toList());
  }

  /** Describes the violations. */
  List<String> failures() {
    return violations.keySet().stream().map(rule -> rule + ": " + violations.get(rule)).toList();
  }
}
