package io.gossip.stack;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Judges one scheduled job by the runs that the application has been asked for. */
final class JobOracle {
  /** A member can be declared failed, and lose its locks, this long after a fault has ended. */
  private static final long AFTERMATH_MILLIS = 15_000;

  /** The time in which the end of a run is recorded, even if shared data changes its leader. */
  private static final long RECORD_MILLIS = 3_000;

  /** The longest run, and then a period, a stop of its member and a retry. */
  private static final long MAX_GAP_MILLIS =
      ScheduledJobs.LONGEST_RUN_MILLIS + ScheduledJobs.PERIOD_MILLIS + 10_000;

  /** The time for a takeover after a fault. */
  private static final long RECOVERY_MILLIS = 45_000;

  private static final long CHECK_MILLIS = 1_000;

  final class Run {
    private final AppProcess process;
    private final long due;
    private final long token;
    private final long start = cluster.time.now();
    private final Groups.Source source;
    private final boolean diverged = cluster.groups.diverged();
    private long end = Long.MAX_VALUE;
    private boolean failed;

    /** Whether its process had begun to stop when it ended. */
    private boolean stopping;

    private Run(AppProcess process, long due, long token) {
      this.process = process;
      this.due = due;
      this.token = token;
      this.source = cluster.groups.source(process);
    }

    void end(boolean failure) {
      end = cluster.time.now();
      failed = failure;
      stopping = !process.active();
    }

    private boolean ended() {
      return end != Long.MAX_VALUE;
    }

    private long lastMoment() {
      return Math.min(end, process.endedAt());
    }

    @Override
    public String toString() {
      return "the run of %s due at %s, which %s began at %s with token %d"
          .formatted(name, cluster.journal.at(due), process, cluster.journal.at(start), token);
    }
  }

  final String name;

  private final Cluster cluster;
  private final List<Run> runs = new ArrayList<>();
  private long troubledAt;

  JobOracle(Cluster cluster, String name) {
    this.cluster = cluster;
    this.name = name;
    this.troubledAt = cluster.time.now();
    cluster.every(CHECK_MILLIS, this::checkProgress);
    Coverage coverage = cluster.journal.coverage;
    Predicate<AppProcess> excused =
        process -> cluster.groups.diverged() || mayLoseLock(process, process.now(), process.now());
    coverage.add(Rule.TOKENS_RISE, "job", _ -> cluster.groups.diverged());
    coverage.add(Rule.ONE_INSTANCE, "job", excused);
    coverage.add(Rule.JOB_RUNS_ONCE, excused);
    coverage.add(Rule.JOB_REPEATED, _ -> cluster.groups.diverged());
    coverage.add(Rule.JOB_ON_TIME, _ -> !calm());
    coverage.add(Rule.HEALTH_SHOWS_JOBS, _ -> !calm());
  }

  Run begin(AppProcess process, long due, long token) {
    Run run = new Run(process, due, token);
    if (due % ScheduledJobs.PERIOD_MILLIS != 0
        || (run.start < due && !cluster.platform.wrongClocks())) {
      cluster.journal.broken(Rule.JOB_ON_TIME, run + ", is early or not in the schedule");
    }
    runs.add(run);
    return run;
  }

  /** A job follows the time of day, so a wrong clock may delay it for as long as its error. */
  private boolean calm() {
    return !cluster.platform.wrongClocks() && troubledAt < cluster.time.now() - RECOVERY_MILLIS;
  }

  private void checkProgress() {
    List<AppProcess> servers =
        cluster.running().stream().filter(each -> each.machine.server).toList();
    if (!cluster.writers.writing()
        || cluster.groups.diverged()
        || servers.stream().noneMatch(AppProcess::ready)
        || servers.stream().anyMatch(each -> cluster.writers.waited(each) > RECORD_MILLIS)
        || cluster.faults.recently(CHECK_MILLIS, JobOracle::concernsData)) {
      troubledAt = cluster.time.now();
    } else if (calm()) {
      requireRecentRun();
      servers.stream().filter(AppProcess::ready).forEach(this::checkHealth);
    }
  }

  /** Call it when shared data has long been serving the application. */
  void requireRecentRun() {
    if (!cluster.platform.wrongClocks()
        && (runs.isEmpty() || runs.getLast().start < cluster.time.now() - MAX_GAP_MILLIS)) {
      cluster.journal.broken(
          Rule.JOB_ON_TIME, "no run follows " + (runs.isEmpty() ? "the offer" : runs.getLast()));
    }
  }

  /** The member that runs the job reports a failed run, and no member reports anything else. */
  private void checkHealth(AppProcess observer) {
    if (runs.isEmpty()) {
      return;
    }
    Run last = runs.getLast();
    if (last.end > cluster.time.now() - RECORD_MILLIS
        || !last.process.equals(observer)
        || last.stopping) {
      return;
    }
    observer
        .jobFindings(name)
        .onSuccess(
            codes -> {
              if (!codes.equals(last.failed ? List.of("job-failed") : List.of())) {
                cluster.journal.broken(
                    Rule.HEALTH_SHOWS_JOBS, observer + " reports " + codes + " after " + last);
              }
            });
  }

  /** Call it at the end, when it is known which accidents have destroyed data. */
  void judge() {
    for (int later = 1; later < runs.size(); later++) {
      for (int earlier = 0; earlier < later; earlier++) {
        compare(runs.get(earlier), runs.get(later));
      }
      checkRepeated(runs.get(later - 1), runs.subList(later, runs.size()));
    }
  }

  private void compare(Run earlier, Run later) {
    if (later.token <= earlier.token
        && !mayLoseLock(later.process, later.start, later.start)
        && !cluster.groups.unrelated(earlier.source, later.source)) {
      cluster.journal.broken(Rule.TOKENS_RISE, later + ", follows " + earlier);
    }
    if (later.start < earlier.lastMoment()
        && !mayLoseLock(earlier.process, earlier.start, later.start)
        && !mayLoseLock(later.process, later.start, later.start)
        && !mayBeForgotten(earlier, later)) {
      cluster.journal.broken(Rule.ONE_INSTANCE, later + ", overlaps " + earlier);
    }
    if (later.due <= earlier.due
        && !(later.due == earlier.due && mayLookUnfinished(earlier))
        && !(later.token < earlier.token && mayLoseLock(later.process, later.start, later.start))
        && !mayBeForgotten(earlier, later)) {
      cluster.journal.broken(Rule.JOB_RUNS_ONCE, later + ", repeats " + earlier);
    }
  }

  /** A run that its process could not finish comes before any later due time. */
  private void checkRepeated(Run cut, List<Run> following) {
    Run next = following.getFirst();
    if (!cut.ended()
        && !cut.process.up()
        && next.due > cut.due
        && runs.stream().noneMatch(other -> other.due == cut.due && other.token > cut.token)
        && !mayBeForgotten(cut, next)) {
      cluster.journal.broken(Rule.JOB_REPEATED, cut + ", is followed by " + next);
    }
  }

  private boolean mayLookUnfinished(Run run) {
    return !run.ended()
        || (run.failed && run.stopping)
        || cluster.faults.between(run.start - AFTERMATH_MILLIS, run.end + RECORD_MILLIS).stream()
            .anyMatch(JobOracle::concernsData);
  }

  private boolean mayLoseLock(AppProcess process, long from, long to) {
    return cluster.faults.between(from - AFTERMATH_MILLIS, to).stream()
        .anyMatch(
            fault ->
                fault.kind == Faults.Kind.PAUSE
                    ? fault.affected.contains(process.machine)
                    : fault.kind.separates() || fault.kind == Faults.Kind.DATABASE_DOWN);
  }

  /** Whether an accident may have destroyed or hidden the record and the lock of a run. */
  private boolean mayBeForgotten(Run earlier, Run later) {
    return earlier.diverged
        || later.diverged
        // The operator has kept another group's data, which has its own record of the job.
        || Groups.differ(earlier.source, later.source)
        || cluster.copies.writes.stream()
            .anyMatch(
                write ->
                    write.excuse != null
                        && write.at >= earlier.start - RECORD_MILLIS
                        && write.at <= later.start);
  }

  private static boolean concernsData(Faults.Fault fault) {
    return switch (fault.kind) {
      case FULL_MAPS, STORE_DOWN, OVERLOAD -> false;
      default -> true;
    };
  }
}
