package io.gossip.assembly;

import io.gossip.member.internal.Problem;
import io.gossip.services.ServiceHost;
import io.gossip.services.jobs.JobRunner;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** An offer to run a scheduled job. Thread-safe. */
@NullMarked
public record LocalJob(ServiceHost host, JobRunner runner, LocalOffer offer) {
  /** Holds the clock during each run, and reports its end on the runner's thread. */
  static JobRunner.Work holding(ServiceHost host, MemberClock clock, JobRunner.Work work) {
    return (due, token, ended) -> {
      Runnable release = clock.hold();
      work.run(
          due,
          token,
          failure -> {
            host.later(() -> ended.accept(failure));
            release.run();
          });
    };
  }

  /** See {@link JobRunner#abandon}. */
  public void abandon() {
    host.later(runner::abandon);
  }

  List<Problem> problems() {
    return runner.status().problems(host.wallTime(), offer.member().isEmpty());
  }
}
