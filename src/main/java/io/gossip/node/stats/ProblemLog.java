package io.gossip.node.stats;

import io.gossip.member.internal.PeerProblems;
import io.gossip.member.internal.Printable;
import io.gossip.member.internal.Problem;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;

/**
 * Logs when a problem starts, becomes critical and ends, and when a notice starts. Confined to one
 * thread.
 */
@NullMarked
final class ProblemLog {
  private final Logger log;
  private Map<String, Problem> current = Map.of();

  ProblemLog(Logger log) {
    this.log = log;
  }

  /** Takes all current problems. */
  void update(List<Problem> problems) {
    Map<String, Problem> next = new LinkedHashMap<>();
    problems.forEach(problem -> next.putIfAbsent(problem.id(), problem));
    for (Problem problem : current.values()) {
      if (!next.containsKey(problem.id()) && !PeerProblems.isNotice(problem)) {
        log.info("This problem has ended: {}", Printable.of(problem.title()));
      }
    }
    for (Problem problem : next.values()) {
      Problem old = current.get(problem.id());
      if (old == null && PeerProblems.isNotice(problem)) {
        log.info("{}", Printable.of(line(problem)));
      } else if (old == null || (problem.critical() && !old.critical())) {
        log.warn("{}", Printable.of(line(problem)));
      }
    }
    current = next;
  }

  private static String line(Problem problem) {
    String title = problem.title();
    String text = problem.text().endsWith(".") ? problem.text() : problem.text() + ".";
    if (!text.regionMatches(true, 0, title, 0, title.length())) {
      text = title + (Character.isUpperCase(text.charAt(0)) ? ". " : ": ") + text;
    }
    return (text + " " + problem.advice()).strip();
  }
}
