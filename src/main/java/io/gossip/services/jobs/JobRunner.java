package io.gossip.services.jobs;

import io.gossip.services.Failure;
import io.gossip.services.ServiceHost;
import io.gossip.services.ServiceLock;
import io.gossip.services.calls.Cause;
import io.gossip.services.jobs.JobRecord.Ended;
import io.gossip.services.jobs.JobRecord.Run;
import io.gossip.services.jobs.JobStatus.Obstacle;
import java.lang.System.Logger.Level;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides when one offer of a job starts a run. It does one thing at a time: read the record, wait,
 * take the lock, record the start, run, record the end.
 *
 * <p>The lock, not the singleton, keeps runs apart. A singleton moves after a short loss of the
 * quorum or a stop timeout, whereas the lock lasts as long as the run or its member. So a runner
 * that holds the lock and finds a run without an end repeats it.
 *
 * <p>Used on one thread, except for {@link #status}.
 */
public final class JobRunner {
  private static final long FIRST_RETRY_MILLIS = 250;
  private static final int MAX_DOUBLINGS = 5;

  /** Fewer failures in a row are usual while shared data changes its leader. */
  private static final int FAILURES_TO_LOG = 3;

  /** An inactive runner reads the record this long after a due time, but no more often. */
  private static final long WATCH_MILLIS = 10_000;

  private static final long MAX_WATCH_MILLIS = 600_000;

  private static final long LOCK_WAIT_MILLIS = 10_000;

  /** The application's job. */
  @FunctionalInterface
  public interface Work {
    /** Runs the job, and later reports its failure or null, on the runner's thread. */
    void run(long due, long token, Consumer<@Nullable Throwable> ended);
  }

  /** A result of the schedule. Asking again could postpone a due time with random jitter. */
  private record Plan(long covered, long next) {}

  private final ServiceHost host;
  private final Work work;
  private final String name;
  private final Schedule schedule;
  private final long offeredAt;
  private final List<Runnable> awaitingRelease = new ArrayList<>();

  private Supplier<String> member = () -> "";

  /** Never true once the runner is closed. */
  private boolean active;

  private boolean closed;
  private int failures;

  /** Not null only while the runner waits, and so has no call in progress. */
  private @Nullable Runnable cancelWait;

  /** Held throughout each run. */
  private @Nullable ServiceLock lock;

  private @Nullable Plan plan;
  private @Nullable JobRecord known;
  private @Nullable Obstacle obstacle;
  private volatile JobStatus status;

  /** Creates a runner, which does nothing before {@link #start}. */
  public JobRunner(ServiceHost host, String name, Schedule schedule, Work work) {
    this.host = host;
    this.name = name;
    this.work = work;
    this.schedule = schedule;
    this.offeredAt = host.wallTime();
    this.status = new JobStatus(name, offeredAt, false, null, null);
  }

  public JobStatus status() {
    return status;
  }

  /** Begins to follow the record. Call it once, first, with the name of this member. */
  public void start(Supplier<String> memberName) {
    member = memberName;
    read();
  }

  /** Lets this runner start runs. */
  public void activate() {
    active = !closed;
    publish();
    if (cancelWait != null && lock == null) {
      endWait();
      read();
    }
  }

  /** Starts no further run, and calls back when the end of the current one is recorded. */
  public void deactivate(Runnable done) {
    active = false;
    publish();
    if (lock == null) {
      done.run();
    } else {
      awaitingRelease.add(done);
    }
  }

  /** Ends this runner after its current run. */
  public void close() {
    closed = true;
    deactivate(() -> {});
    if (lock == null) {
      endWait();
    }
  }

  /** Ends this runner at once, because its run can never end. Another runner repeats the run. */
  public void abandon() {
    release();
    close();
  }

  private void read() {
    assert cancelWait == null : name;
    if (!closed) {
      host.get(JobRecord.MAP, name, this::decide, this::dataFailed);
    }
  }

  private void decide(@Nullable String stored) {
    if (!learn(stored)) {
      return;
    }
    JobRecord job = stored == null ? null : known;
    long now = host.wallTime();
    if (!active) {
      watch(job, now);
      return;
    }
    // A record that has disappeared was lost with the data. Its past due times may have run.
    long covered = job != null ? job.covered() : known == null ? offeredAt : now;
    Plan planned = plan(covered);
    if (job != null && (job.running() != null || (planned != null && planned.next <= now))) {
      host.lock(JobRecord.PREFIX + name, LOCK_WAIT_MILLIS, this::locked, this::dataFailed);
    } else if (planned == null) {
      retry(this::read);
    } else if (job != null && job.next() == planned.next) {
      awaitDueTime(planned.next);
    } else {
      JobRecord changed =
          new JobRecord(covered, planned.next, null, job == null ? null : job.last());
      write(stored, changed, () -> awaitDueTime(planned.next));
    }
  }

  private void watch(@Nullable JobRecord job, long now) {
    failures = 0;
    long untilDue = job == null || job.running() != null ? 0 : job.next() - now;
    await(now + Math.clamp(untilDue, 0, MAX_WATCH_MILLIS) + WATCH_MILLIS, this::read);
  }

  private void awaitDueTime(long next) {
    failures = 0;
    await(next, this::read);
  }

  private void locked(ServiceLock acquired) {
    assert lock == null : name;
    lock = acquired;
    if (!active) {
      startOver();
      return;
    }
    // With the check after the read, an unfinished run cannot be that of a later holder.
    host.get(
        JobRecord.MAP,
        name,
        stored ->
            acquired.check(
                held -> {
                  if (held && active) {
                    claim(stored, acquired.token());
                  } else {
                    startOver();
                  }
                },
                this::dataFailed),
        this::dataFailed);
  }

  private void claim(@Nullable String stored, long token) {
    if (!learn(stored)) {
      return;
    }
    JobRecord job = known;
    if (stored == null || job == null) {
      startOver();
      return;
    }
    long now = host.wallTime();
    Run unfinished = job.running();
    Plan planned = plan(job.covered());
    long due;
    long covered;
    if (unfinished != null) {
      due = unfinished.due();
      covered = job.covered();
    } else if (planned != null && planned.next <= now) {
      due = planned.next;
      // A late run replaces the due times that have passed since its own.
      Plan following = plan(due);
      covered = following != null && following.next <= now ? now : due;
    } else {
      startOver();
      return;
    }
    Plan following = plan(covered);
    Run run = new Run(due, now, token, member.get());
    JobRecord begun =
        new JobRecord(
            covered, following == null ? Schedule.NEVER : following.next, run, job.last());
    write(stored, begun, () -> run(begun, run, unfinished));
  }

  private void run(JobRecord begun, Run run, @Nullable Run unfinished) {
    if (!active) {
      startOver();
      return;
    }
    if (unfinished != null) {
      log(Level.INFO, run, "is repeated, because it has not ended on " + unfinished.member(), null);
    }
    assert lock != null && !closed : name;
    failures = 0;
    work.run(run.due(), run.token(), failure -> ended(begun, run, failure));
  }

  private void ended(JobRecord begun, Run run, @Nullable Throwable failure) {
    if (lock == null) {
      return; // abandoned
    }
    if (failure != null && (!active || host.stopping())) {
      // The stop may be the cause: Vert.x closes the clients that belong to no verticle first.
      log(Level.WARNING, run, "failed while this member gave up the job, and is repeated", failure);
      active = false;
      publish();
      startOver();
      return;
    }
    if (failure != null) {
      log(Level.ERROR, run, "failed", failure);
    }
    Ended last = new Ended(run, host.wallTime(), failure == null ? null : Cause.of(failure).text());
    recordEnd(begun, new JobRecord(begun.covered(), begun.next(), null, last), run);
  }

  /** Keeps the lock until it succeeds, or the next holder would repeat the run. */
  private void recordEnd(JobRecord begun, JobRecord ended, Run run) {
    host.compareAndSet(
        JobRecord.MAP,
        name,
        begun.encode(),
        ended.encode(),
        written -> {
          if (written) {
            known = ended;
            publish();
          } else if (failures == 0) { // Otherwise an earlier attempt may have taken effect.
            log(Level.WARNING, run, "ended after this member had lost the job's lock", null);
          }
          startOver();
        },
        cause -> {
          logFailure(cause);
          if (lock != null) {
            retry(() -> recordEnd(begun, ended, run));
          }
        });
  }

  private void write(@Nullable String expected, JobRecord changed, Runnable then) {
    host.compareAndSet(
        JobRecord.MAP,
        name,
        expected,
        changed.encode(),
        written -> {
          if (written) {
            known = changed;
            publish();
            then.run();
          } else {
            startOver();
          }
        },
        this::dataFailed);
  }

  /** Notes a record that was read. If it is unreadable, tries again later and returns false. */
  private boolean learn(@Nullable String stored) {
    try {
      known = stored == null ? known : JobRecord.decode(stored);
    } catch (IllegalArgumentException unreadable) {
      obstruct(
          "Its record in the map " + JobRecord.MAP + " cannot be read: " + unreadable.getMessage(),
          "If a later release has written it, upgrade this member. Otherwise deploy the job under a new name.",
          null);
      release();
      retry(this::read);
      return false;
    }
    publish();
    return true;
  }

  /** Returns null if the schedule fails. */
  private @Nullable Plan plan(long covered) {
    if (plan == null || plan.covered != covered) {
      try {
        plan = new Plan(covered, schedule.after(covered));
      } catch (Throwable failure) { // An error of the application must not end the runner.
        obstruct(
            "Its function for the time after %s fails on %s: %s"
                .formatted(
                    Instant.ofEpochMilli(covered), member.get(), Cause.ofMessage(failure).text()),
            "Correct the function, and deploy it. It must return a later time than its argument, or null.",
            failure);
        return null;
      }
    }
    obstacle = null;
    publish();
    return plan;
  }

  private void obstruct(String text, String advice, @Nullable Throwable cause) {
    if (obstacle == null) {
      host.log(Level.ERROR, "Cannot schedule the job " + name + ". " + text, cause);
    }
    obstacle = new Obstacle(text, advice);
    publish();
  }

  private void dataFailed(Failure cause) {
    // The wait for the lock times out for as long as another runner's run lasts.
    if (active && (known == null || known.running() == null)) {
      logFailure(cause);
    }
    release();
    retry(this::read);
  }

  private void logFailure(Failure cause) {
    if (failures + 1 == FAILURES_TO_LOG) {
      host.log(
          Level.WARNING, "The job " + name + " waits for shared data: " + cause.message(), null);
    }
  }

  private void retry(Runnable action) {
    await(host.wallTime() + (FIRST_RETRY_MILLIS << Math.min(failures++, MAX_DOUBLINGS)), action);
  }

  private void await(long time, Runnable action) {
    if (!closed || lock != null) {
      cancelWait =
          host.at(
              time,
              () -> {
                cancelWait = null;
                action.run();
              });
    }
  }

  private void endWait() {
    if (cancelWait != null) {
      cancelWait.run();
      cancelWait = null;
    }
  }

  private void startOver() {
    release();
    read();
  }

  private void release() {
    if (lock != null) {
      lock.release();
      lock = null;
    }
    List<Runnable> waiting = List.copyOf(awaitingRelease);
    awaitingRelease.clear();
    waiting.forEach(Runnable::run);
  }

  private void publish() {
    status = new JobStatus(name, offeredAt, active, known, obstacle);
  }

  private void log(Level level, Run run, String what, @Nullable Throwable cause) {
    String due = Instant.ofEpochMilli(run.due()).toString();
    host.log(level, "The run of the job %s due at %s %s".formatted(name, due, what), cause);
  }
}
