package io.gossip.assembly;

import io.gossip.member.internal.Problem;
import io.gossip.services.jobs.JobRecord;
import io.gossip.services.jobs.JobRecord.Ended;
import io.gossip.services.jobs.JobRecord.Run;
import io.gossip.services.jobs.JobStatus;
import io.gossip.services.jobs.Schedule;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** What a member reports about the scheduled jobs that it offers. Thread-safe. */
@NullMarked
public final class LocalJobs {
  /** Each verticle instance has an offer, and the inactive ones read the record only at times. */
  private static final Comparator<JobStatus> BY_CURRENCY =
      Comparator.comparing(JobStatus::active)
          .thenComparingLong(job -> job.known() == null ? Long.MIN_VALUE : job.known().covered());

  /** An offer to run a job. */
  public interface Offer {
    JobStatus status();

    List<Problem> problems();
  }

  private LocalJobs() {}

  static List<Problem> problems(LocalMember member) {
    return Problem.merge(offers(member).flatMap(offer -> offer.problems().stream()));
  }

  /** Returns the runs of each job by its name, as in {@code schema/job-runs.json}. */
  static JsonObject toJson(LocalMember member) {
    Map<String, JobStatus> byName = new TreeMap<>();
    offers(member)
        .map(Offer::status)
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

  private static Stream<Offer> offers(LocalMember member) {
    return member.services().stream().flatMap(services -> services.jobs.stream());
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
