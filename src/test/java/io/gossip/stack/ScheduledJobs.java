package io.gossip.stack;

import io.gossip.assembly.MemberClock;
import io.gossip.services.jobs.Schedule;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;

/** The application's scheduled jobs. Every verticle instance of every server offers them. */
final class ScheduledJobs {
  static final long PERIOD_MILLIS = 7_000;

  /** Longer than a period, so that a late run follows it. */
  static final long LONGEST_RUN_MILLIS = 12_000;

  private static final int USUAL_NUMBER = 2;

  final List<JobOracle> oracles = new ArrayList<>();

  private final Cluster cluster;
  private final Random random;

  ScheduledJobs(Cluster cluster, Random random) {
    this.cluster = cluster;
    this.random = random;
    for (int i = 0; i < USUAL_NUMBER * cluster.scale; i++) {
      oracles.add(new JobOracle(cluster, "report-" + i));
    }
  }

  void offer(AppProcess process) {
    MemberClock clock = () -> process.now() + cluster.clocks.error(process.machine);
    for (JobOracle job : oracles) {
      for (int i = 0; i < AppProcess.VERTICLE_INSTANCES; i++) {
        process.services.offerJob(
            job.name,
            Schedule.every(PERIOD_MILLIS),
            clock,
            (due, token, ended) -> run(process, job.begin(process, due, token), ended),
            (level, message, _) -> {
              if (level != Level.ERROR) { // The model's own failures would fill the story.
                process.log().log(level, message, null);
              }
            });
      }
    }
  }

  private void run(AppProcess process, JobOracle.Run run, Consumer<Throwable> ended) {
    long millis = Setup.pick(random, List.of(1L, 50L, 50L, 50L, 500L, 3_000L));
    boolean fails = random.nextInt(20) == 0;
    process.after(
        random.nextInt(20) == 0 ? LONGEST_RUN_MILLIS : millis,
        () -> {
          run.end(fails);
          ended.accept(fails ? new IllegalStateException("the report is incomplete") : null);
        });
  }
}
