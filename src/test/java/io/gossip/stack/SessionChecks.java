package io.gossip.stack;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** How the checks of each session rule have ended, in one run or in many. */
final class SessionChecks {
  enum Outcome {
    HELD,
    EXCUSED,
    BROKEN
  }

  static final Set<Rule> RULES = EnumSet.range(Rule.SESSION_KEPT, Rule.NO_WAIT_FOR_MADE_UP_COOKIE);

  /** The limit for the writes to any map. */
  private static final double MAX_EXCUSED = 0.05;

  private final Map<Rule, Map<Outcome, Integer>> counts = new EnumMap<>(Rule.class);

  SessionChecks() {
    RULES.forEach(rule -> counts.put(rule, new EnumMap<>(Outcome.class)));
  }

  void count(Rule rule, Outcome outcome) {
    counts.get(rule).merge(outcome, 1, Integer::sum);
  }

  int of(Rule rule, Outcome outcome) {
    return counts.get(rule).getOrDefault(outcome, 0);
  }

  void add(SessionChecks other) {
    other.counts.forEach(
        (rule, outcomes) ->
            outcomes.forEach(
                (outcome, count) -> counts.get(rule).merge(outcome, count, Integer::sum)));
  }

  /** Full maps are a rare accident, which has its own {@link SessionScenario}. */
  void assertFewExcuses() {
    for (Rule rule : RULES) {
      int held = of(rule, Outcome.HELD);
      int excused = of(rule, Outcome.EXCUSED);
      assertTrue(
          (held > 0 || rule == Rule.LOGIN_WITH_FULL_MAPS)
              && excused <= MAX_EXCUSED * (held + excused),
          () -> rule + " was never checked, or excused too often. " + this);
    }
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder("Checks of sessions (held, excused, broken):\n");
    for (Rule rule : RULES) {
      text.append(
          String.format(
              Locale.ROOT,
              "%7d %5d %5d %s%n",
              of(rule, Outcome.HELD),
              of(rule, Outcome.EXCUSED),
              of(rule, Outcome.BROKEN),
              rule));
    }
    return text.toString();
  }
}
