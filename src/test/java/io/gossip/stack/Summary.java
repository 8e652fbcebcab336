package io.gossip.stack;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** How the acknowledged writes of many runs have ended, and how long each rule was checked. */
final class Summary {
  /** Above these shares, the excuses would hide too much of what the oracles are meant to see. */
  private static final double MAX_EXCUSED_WRITES = 0.05;

  private static final double MAX_EXCUSED_UPDATES = 0.15;

  /** These rules hold during most faults too, so their excuses must stay rare. */
  private static final Set<Rule> GUARANTEES =
      Set.of(Rule.WRITE_KEPT, Rule.UPDATE_KEPT, Rule.TOKENS_RISE, Rule.SESSION_KEPT);

  private static final double MIN_CHECKED = 0.7;

  private final Map<Fate, Integer> writes = new EnumMap<>(Fate.class);
  private final Map<Fate, Integer> updates = new EnumMap<>(Fate.class);

  private final Map<Coverage.Check, Coverage.Time> times = new TreeMap<>();
  private final SessionChecks sessions = new SessionChecks();

  void add(Journal journal) {
    journal.coverage.times.forEach((check, time) -> times.merge(check, time, Coverage.Time::plus));
    journal.writes.forEach((fate, count) -> writes.merge(fate, count, Integer::sum));
    journal.updates.forEach((fate, count) -> updates.merge(fate, count, Integer::sum));
    sessions.add(journal.sessions);
  }

  void assertFewExcuses() {
    assertTrue(share(writes, Fate::excused) <= MAX_EXCUSED_WRITES, this::toString);
    assertTrue(share(updates, Fate::excused) <= MAX_EXCUSED_UPDATES, this::toString);
    sessions.assertFewExcuses();
    Set<Rule> unchecked = EnumSet.allOf(Rule.class);
    times.forEach(
        (check, time) -> {
          if (time.checked() > 0) {
            unchecked.remove(check.rule());
          }
          assertTrue(
              !GUARANTEES.contains(check.rule()) || time.share() >= MIN_CHECKED, this::toString);
        });
    assertEquals(Set.of(), unchecked, "rules that were never checked");
  }

  private static double share(Map<Fate, Integer> fates, Predicate<Fate> which) {
    return (double) count(fates, which) / count(fates, any -> true);
  }

  private static int count(Map<Fate, Integer> fates, Predicate<Fate> which) {
    return fates.keySet().stream().filter(which).mapToInt(fates::get).sum();
  }

  private static String line(String what, Map<Fate, Integer> fates, double bound) {
    return String.format(
        Locale.ROOT,
        "%d %s: %.1f %% served, %.1f %% reported, %.1f %% excused (at most %.0f %%) %s%n",
        count(fates, any -> true),
        what,
        100 * share(fates, Fate.SERVED::equals),
        100 * share(fates, Fate.REPORTED::equals),
        100 * share(fates, Fate::excused),
        100 * bound,
        fates);
  }

  @Override
  public String toString() {
    StringBuilder text =
        new StringBuilder(line("writes to maps", writes, MAX_EXCUSED_WRITES))
            .append(line("updates of carts", updates, MAX_EXCUSED_UPDATES))
            .append(sessions)
            .append(
                "Share of the simulated time in which each rule was checked without an excuse:");
    times.forEach(
        (check, time) ->
            text.append(String.format(Locale.ROOT, "%n%6.1f %% %s", 100 * time.share(), check)));
    return text.toString();
  }
}
