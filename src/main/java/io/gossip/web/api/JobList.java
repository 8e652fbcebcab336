package io.gossip.web.api;

import io.gossip.services.jobs.JobRecord;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/** The scheduled jobs in {@code schema/services.json}. Each is elected by a singleton. */
@NullMarked
final class JobList {
  private JobList() {}

  /** Removes the singletons that belong to jobs, and returns their values by the jobs' names. */
  static <T> Map<String, T> takeFrom(Map<String, T> bySingleton) {
    Map<String, T> byJob = new TreeMap<>();
    bySingleton.forEach(
        (name, value) -> {
          if (name.startsWith(JobRecord.PREFIX)) {
            byJob.put(name.substring(JobRecord.PREFIX.length()), value);
          }
        });
    byJob.keySet().forEach(job -> bySingleton.remove(JobRecord.PREFIX + job));
    return byJob;
  }

  /**
   * Adds the runs to a job. The member that starts them has the current record; while there is
   * none, the report with the latest run counts.
   */
  static void addRuns(JsonObject job, Map<String, JsonObject> reports) {
    Optional.ofNullable(job.getString("member"))
        .map(reports::get)
        .or(() -> reports.values().stream().max(Comparator.comparingLong(JobList::latest)))
        .ifPresent(runs -> job.put("runs", runs));
  }

  private static long latest(JsonObject runs) {
    return Math.max(time(runs, "current", "start"), time(runs, "last", "end"));
  }

  private static long time(JsonObject runs, String run, String field) {
    return runs.getJsonObject(run, JsonObject.of()).getLong(field, 0L);
  }
}
