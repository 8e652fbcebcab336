package io.gossip.stack;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Measures for how much of the life of the processes each rule is checked without any excuse. */
final class Coverage {
  /**
   * A rule for one subject.
   *
   * @param subject empty if the rule has only one
   */
  record Check(Rule rule, String subject) implements Comparable<Check> {
    @Override
    public int compareTo(Check other) {
      return rule == other.rule ? subject.compareTo(other.subject) : rule.compareTo(other.rule);
    }

    @Override
    public String toString() {
      return subject.isEmpty() ? rule.name() : rule + " (" + subject + ")";
    }
  }

  /** Seconds, added up over the processes. */
  record Time(long checked, long all) {
    Time plus(Time other) {
      return new Time(checked + other.checked, all + other.all);
    }

    double share() {
      return (double) checked / all;
    }
  }

  final Map<Check, Time> times = new TreeMap<>();
  private final Map<Check, Predicate<AppProcess>> excuses = new LinkedHashMap<>();

  /** An oracle calls this for each rule that applies to the run. */
  void add(Rule rule, String subject, Predicate<AppProcess> excused) {
    excuses.put(new Check(rule, subject), excused);
  }

  void add(Rule rule, Predicate<AppProcess> excused) {
    add(rule, "", excused);
  }

  void addWithoutExcuse(Rule... rules) {
    for (Rule rule : rules) {
      add(rule, process -> false);
    }
  }

  void countSecond(AppProcess process) {
    excuses.forEach(
        (check, excused) ->
            times.merge(check, new Time(excused.test(process) ? 0 : 1, 1), Time::plus));
  }
}
