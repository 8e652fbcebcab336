package io.gossip.services.jobs;

import io.gossip.member.internal.Problem;
import io.gossip.services.jobs.JobRecord.Ended;
import io.gossip.services.jobs.JobRecord.Run;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What one offer knows of its job, and the health problems that follow from it. A job that no
 * member offers therefore has none.
 *
 * @param offeredAt epoch milliseconds
 * @param active whether this offer starts the runs
 * @param known the record as last read or written; null before that
 * @param obstacle what keeps this offer from finding the next due time
 */
public record JobStatus(
    String name,
    long offeredAt,
    boolean active,
    @Nullable JobRecord known,
    @Nullable Obstacle obstacle) {
  /** Longer than the move of a singleton after a stop or a crash. */
  static final long GRACE_MILLIS = 60_000;

  /** The text and the advice of a problem that does not end by itself. */
  public record Obstacle(String text, String advice) {}

  /**
   * Returns the current problems.
   *
   * @param vacant whether no offer is active. The others' records may be old, so they report
   *     nothing while one is
   */
  public List<Problem> problems(long now, boolean vacant) {
    List<Problem> problems = new ArrayList<>();
    Obstacle current = active ? obstacle(now) : null;
    if (current != null) {
      problems.add(problem("job-schedule", "cannot be scheduled", current.text, current.advice));
    } else if (known != null
        && (active || vacant)
        && now - GRACE_MILLIS > Math.max(known.next(), offeredAt)) {
      problems.add(overdue(known));
    }
    Ended last = known == null ? null : known.last();
    if (active && last != null && last.error() != null) {
      String member = last.run().member();
      problems.add(
          problem(
                  "job-failed",
                  "has failed",
                  "The run due at %s failed on %s: %s"
                      .formatted(time(last.run().due()), member, last.error()),
                  "Correct the cause that the log of %s names. The run is not repeated, and this warning ends with the next one that succeeds."
                      .formatted(member))
              .withMembers(List.of(member)));
    }
    return problems;
  }

  private @Nullable Obstacle obstacle(long now) {
    if (obstacle != null || known == null || known.covered() <= now + GRACE_MILLIS) {
      return obstacle;
    }
    return new Obstacle(
        "It counts as done until %s, which is ahead of this member's clock"
            .formatted(time(known.covered())),
        "Correct the members' clocks. If that time is wrong and too far away to wait for, deploy the job under a new name.");
  }

  private Problem overdue(JobRecord job) {
    String late = "The run due at " + time(job.next()) + " has not started";
    Run running = job.running();
    if (running == null || !active) {
      return problem(
          "job-overdue",
          "is overdue",
          late,
          "Jobs need shared data, so resolve its findings first. One late run then replaces the missed ones.");
    }
    return problem(
            "job-overdue",
            "is overdue",
            "%s, because the one that began on %s at %s has not ended"
                .formatted(late, running.member(), time(running.start())),
            "If that run is stuck, restart %s, and it is repeated. Limit the job's time with Future.timeout, or schedule it less often."
                .formatted(running.member()))
        .withMembers(List.of(running.member()));
  }

  private Problem problem(String code, String state, String text, String advice) {
    return new Problem(
        code, name, false, "The job " + name + " " + state, text, advice, List.of(), 0);
  }

  private static Instant time(long millis) {
    return Instant.ofEpochMilli(millis);
  }
}
