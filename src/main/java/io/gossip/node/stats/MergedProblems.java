package io.gossip.node.stats;

import io.gossip.bus.internal.Shortages;
import io.gossip.member.internal.Condition;
import io.gossip.member.internal.PeerProblems;
import io.gossip.member.internal.Problem;
import io.gossip.node.process.ProcessWatch;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Merges the reports of all members, so that no title names one member in place of several. */
@NullMarked
final class MergedProblems {
  /** What follows the number of reports, for each code whose title can name a member. */
  private static final Map<String, String> PLURAL_TITLES =
      Map.of(
          Shortages.CPU, "members are short of CPU time",
          Shortages.FILE_DESCRIPTORS, "members are short of file descriptors",
          ProcessWatch.BLOCKED, "members have a blocked event loop",
          PeerProblems.CATCHING_UP, "members are catching up",
          Condition.EVENT_BUS_PORT, "nodes have an event bus that others cannot reach",
          Condition.EVENT_BUS_UNREACHABLE, "nodes cannot reach the event bus of another node");

  private MergedProblems() {}

  /** Expects at most one report of each problem from each member. */
  static List<Problem> of(List<Problem> reports) {
    Map<String, List<Problem>> byId = reports.stream().collect(Collectors.groupingBy(Problem::id));
    return Problem.merge(reports.stream()).stream()
        .map(merged -> withCommonTitle(merged, byId.getOrDefault(merged.id(), List.of())))
        .toList();
  }

  private static Problem withCommonTitle(Problem merged, List<Problem> reports) {
    String plural = PLURAL_TITLES.get(merged.code());
    if (plural == null || reports.stream().allMatch(each -> each.title().equals(merged.title()))) {
      return merged;
    }
    // The text and the advice still describe one member, which only its title may name.
    return new Problem(
        merged.code(),
        merged.subject(),
        merged.critical(),
        String.format(Locale.ROOT, "%,d %s", reports.size(), plural),
        "One reports \"" + merged.title() + "\": " + merged.text(),
        merged.advice(),
        merged.members(),
        merged.since());
  }
}
