package io.gossip.assembly;

import io.gossip.member.internal.Problem;
import io.gossip.services.jobs.JobRecord;
import io.gossip.services.jobs.JobRecord.Ended;
import io.gossip.services.jobs.JobRecord.Run;
import io.gossip.services.jobs.JobStatus;
import io.gossip.services.jobs.Schedule;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** What a member reports about the scheduled jobs that it offers. Thread-safe. */
@NullMarked
public final class LocalJobs {
  /** Only the oldest offer of a job reads its record, but an earlier one may still be ending. */
  private static final Comparator<JobStatus> BY_CURRENCY =
      Comparator.comparing(JobStatus::active)
          .thenComparingLong(job -> job.known() == null ? Long.MIN_VALUE : job.known().covered());

  private LocalJobs() {}

  static List<Problem> problems(LocalMember member) {
    return Problem.merge(offers(member).flatMap(offer -> offer.problems().stream()));
  }

  /** Returns the runs of each job by its name, as in {@code schema/job-runs.json}. */
  static JsonObject toJson(LocalMember member) {
    Map<String, JobStatus> byName = new TreeMap<>();
    offers(member)
        .map(offer -> offer.runner().status())
        .forEach(job -> byName.merge(job.name(), job, BinaryOperator.maxBy(BY_CURRENCY)));
    JsonObject json = new JsonObject();
    byName.forEach(
        (name, job) -> {
          if (job.known() != null) {
            json.put(name, encode(job.known()));
          }
        });
    return json;
  }

  /** Returns the names of the offered jobs that this member does not run. */
  public static Set<String> inactive(LocalMember member) {
    Map<String, Boolean> active = new HashMap<>();
    offers(member)
        .map(offer -> offer.runner().status())
        .forEach(job -> active.merge(job.name(), job.active(), Boolean::logicalOr));
    active.values().removeIf(Boolean::booleanValue);
    return active.keySet();
  }

  private static Stream<LocalJob> offers(LocalMember member) {
    return member.running().stream().flatMap(services -> services.jobs.stream());
  }

  private static JsonObject encode(JobRecord job) {
    JsonObject json = new JsonObject();
    if (job.next() != Schedule.NEVER) {
      json.put("next", job.next());
    }
    if (job.running() != null) {
      json.put("current", encode(job.running()));
    }
    Ended last = job.last();
    if (last != null) {
      JsonObject run = encode(last.run()).put("end", last.end());
      json.put("last", last.error() == null ? run : run.put("error", last.error()));
    }
    return json;
  }

  private static JsonObject encode(Run run) {
    return JsonObject.of("due", run.due(), "start", run.start(), "member", run.member());
  }
}
