package io.gossip.bus.internal;

import io.gossip.member.StateEntry;
import io.gossip.member.internal.Problem;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What one node tells all members about its maps, locks and counters.
 *
 * @param calling whether its application has used them recently
 */
public record DataReport(List<Problem> problems, boolean calling) {
  /** The state key that holds a report, unless it is {@link #NONE}. */
  public static final String KEY = StateEntry.CLUSTER + "data-report";

  public static final DataReport NONE = new DataReport(List.of(), false);

  public DataReport {
    problems = List.copyOf(problems);
  }

  /**
   * Reads a report and ignores unknown fields.
   *
   * @throws ClassCastException if it is malformed
   */
  public static DataReport ofJson(JsonObject json) {
    return new DataReport(DataProblems.in(json), Boolean.TRUE.equals(json.getValue("calling")));
  }

  public DataReport with(List<Problem> others) {
    return new DataReport(others, calling);
  }

  public JsonObject toJson() {
    return new JsonObject()
        .put(DataProblems.FIELD, DataProblems.toJson(problems))
        .put("calling", calling);
  }

  /**
   * Adds one problem and one gauge per code to a reply of {@code gossip.stats}.
   *
   * @param reports those of the present members, by name
   */
  public static void addTo(JsonObject stats, String self, Map<String, DataReport> reports) {
    JsonObject gauges = stats.getJsonObject("gauges");
    DataProblems.CODES.forEach(code -> gauges.put("data.problems." + code, 0));
    // This member's report comes first, so that its own wording of a problem is preferred.
    DataReport own = reports.getOrDefault(self, NONE);
    Stream<DataReport> all = Stream.concat(Stream.of(own), reports.values().stream());
    List<Problem> merged = new ArrayList<>();
    for (Problem each : Problem.merge(all.flatMap(report -> report.problems.stream()))) {
      boolean calls = each.code().equals(DataProblems.CALLS);
      boolean critical = calls ? own.blocked() || allCallersBlocked(reports) : each.critical();
      List<String> members = each.members().stream().sorted().toList();
      merged.add(DataProblems.of(each.code(), critical, members, each.text(), each.advice()));
      gauges.put("data.problems." + each.code(), 1);
    }
    merged.sort(Comparator.comparingInt(each -> DataProblems.CODES.indexOf(each.code())));
    if (!merged.isEmpty()) {
      stats.put(DataProblems.FIELD, DataProblems.toJson(merged));
    }
  }

  private static boolean allCallersBlocked(Map<String, DataReport> reports) {
    List<DataReport> callers =
        reports.values().stream().filter(each -> each.calling || each.blocked()).toList();
    return !callers.isEmpty() && callers.stream().allMatch(DataReport::blocked);
  }

  private boolean blocked() {
    return problems.stream()
        .anyMatch(each -> each.critical() && each.code().equals(DataProblems.CALLS));
  }
}
