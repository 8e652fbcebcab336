package io.gossip.bus.internal;

import io.gossip.member.Problem;
import io.gossip.member.StateEntry;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What one clustered node tells all members about its maps, locks and counters.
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
    Map<String, List<Problem>> byCode = new LinkedHashMap<>();
    DataProblems.CODES.forEach(code -> byCode.put(code, new ArrayList<>()));
    // This member's report comes first, so that its own wording of a problem is preferred.
    Map<String, DataReport> ordered =
        new TreeMap<>(
            Comparator.comparing((String name) -> !name.equals(self))
                .thenComparing(Comparator.naturalOrder()));
    ordered.putAll(reports);
    for (DataReport report : ordered.values()) {
      for (Problem problem : report.problems) {
        byCode.computeIfAbsent(problem.code(), code -> new ArrayList<>()).add(problem);
      }
    }
    List<Problem> merged = new ArrayList<>();
    byCode.forEach(
        (code, problems) -> {
          stats.getJsonObject("gauges").put("data.problems." + code, problems.isEmpty() ? 0 : 1);
          if (!problems.isEmpty()) {
            boolean critical =
                code.equals(DataProblems.CALLS)
                    ? reports.getOrDefault(self, NONE).blocked() || allCallersBlocked(reports)
                    : problems.stream().anyMatch(Problem::critical);
            merged.add(merge(problems, critical));
          }
        });
    if (!merged.isEmpty()) {
      stats.put(DataProblems.FIELD, DataProblems.toJson(merged));
    }
  }

  private static Problem merge(List<Problem> problems, boolean critical) {
    Problem first = problems.get(0);
    List<String> members =
        problems.stream().flatMap(each -> each.members().stream()).distinct().sorted().toList();
    return DataProblems.of(first.code(), critical, members, first.text(), first.advice());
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
