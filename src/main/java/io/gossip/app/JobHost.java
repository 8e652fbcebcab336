package io.gossip.app;

import io.gossip.assembly.LocalMember;
import io.gossip.assembly.MemberClock;
import io.gossip.assembly.MemberData;
import io.gossip.integration.cluster.FencedLock;
import io.gossip.isolation.Contexts;
import io.gossip.member.internal.Printable;
import io.gossip.services.jobs.JobRecord;
import io.gossip.services.jobs.JobRunner;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.AsyncMap;
import java.lang.System.Logger.Level;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects a {@link JobRunner} to the member's shared data and clock, and to the application's job.
 * The runner has a context outside any deployment, and the job runs on that of its caller.
 * Everything in progress holds the clock, so that a fake advances only while the runner waits.
 */
final class JobHost implements JobRunner.Host {
  private static final Logger LOG = LoggerFactory.getLogger(ScheduledJob.class);
  private static final long LOCK_WAIT_MILLIS = 10_000;

  private final Vertx vertx;
  private final Context caller;
  private final Context context;
  private final String address;
  private final MemberClock clock;
  private final String name;
  private final ScheduledJob job;
  private Promise<Object> currentRun = Promise.promise();

  JobHost(Context caller, String address, MemberClock clock, String name, ScheduledJob job) {
    this.vertx = caller.owner();
    this.caller = caller;
    this.context = Contexts.detached(vertx);
    this.address = address;
    this.clock = clock;
    this.name = name;
    this.job = job;
  }

  /** Runs a task on the runner's context. May be called from any thread. */
  void later(Runnable task) {
    Runnable release = clock.hold();
    context.runOnContext(
        _ -> {
          try {
            task.run();
          } finally {
            release.run();
          }
        });
  }

  /** Stops waiting for the current run, whose timers and replies have ended with its verticle. */
  void abandonRun() {
    currentRun.tryFail("the verticle of the job was undeployed");
  }

  @Override
  public long now() {
    return clock.now();
  }

  @Override
  public boolean stopping() {
    return Contexts.closing(vertx);
  }

  @Override
  public Runnable at(long time, Runnable action) {
    // The timer can fire, and be cancelled before its task has its turn.
    AtomicBoolean cancelled = new AtomicBoolean();
    Runnable unlessCancelled =
        () -> {
          if (!cancelled.get()) {
            action.run();
          }
        };
    Runnable cancel = clock.at(vertx, time, () -> later(unlessCancelled));
    return () -> {
      cancelled.set(true);
      cancel.run();
    };
  }

  @Override
  public void read(Consumer<@Nullable String> done, Consumer<Throwable> failed) {
    call(
        () -> records().compose(map -> map.get(name)),
        stored -> done.accept(stored == null ? null : stored.toString()),
        failed);
  }

  @Override
  public void write(
      @Nullable String expected, String value, Consumer<Boolean> done, Consumer<Throwable> failed) {
    call(
        () ->
            records()
                .compose(
                    map ->
                        expected == null
                            ? map.putIfAbsent(name, value).map(Objects::isNull)
                            : map.replaceIfPresent(name, expected, value)),
        done,
        failed);
  }

  /** The singleton that has activated the runner also requires fenced locks. */
  @Override
  public void lock(Consumer<JobRunner.Lock> done, Consumer<Throwable> failed) {
    call(
        () -> data().lock(JobRecord.PREFIX + name, LOCK_WAIT_MILLIS).map(FencedLock.class::cast),
        lock -> done.accept(new Held(lock)),
        failed);
  }

  @Override
  public void run(long due, long token, Consumer<@Nullable Throwable> ended) {
    Promise<Object> run = Promise.promise();
    currentRun = run;
    call(run::future, _ -> ended.accept(null), ended);
    caller.runOnContext(
        _ -> {
          try {
            Future<?> result = job.run(Instant.ofEpochMilli(due), token);
            Objects.requireNonNull(result, "the job must return a future, was null")
                .onComplete(_ -> run.tryComplete(), run::tryFail);
          } catch (Throwable failure) {
            run.tryFail(failure);
          }
        });
  }

  @Override
  public void log(Level level, String message, @Nullable Throwable cause) {
    String line = Printable.of(message);
    switch (level) {
      case ERROR -> LOG.error(line, cause);
      case WARNING -> LOG.warn(line, cause);
      default -> LOG.info(line, cause);
    }
  }

  private <T> void call(
      Supplier<Future<T>> operation, Consumer<T> done, Consumer<Throwable> failed) {
    Runnable release = clock.hold();
    Future.succeededFuture()
        .compose(_ -> operation.get())
        .onComplete(
            result -> later(() -> done.accept(result)), cause -> later(() -> failed.accept(cause)))
        .onComplete(_ -> release.run());
  }

  private Future<AsyncMap<String, Object>> records() {
    return data().map(JobRecord.MAP);
  }

  /** Like a singleton, an offer outlasts a redeployment of its member. */
  private MemberData data() {
    return LocalMember.of(vertx, address)
        .data()
        .orElseThrow(() -> new IllegalStateException("The member is not running"));
  }

  private final class Held implements JobRunner.Lock {
    private final FencedLock lock;

    Held(FencedLock lock) {
      this.lock = lock;
    }

    @Override
    public long token() {
      return lock.fence();
    }

    @Override
    public void check(Consumer<Boolean> held, Consumer<Throwable> failed) {
      call(lock::held, held, failed);
    }

    @Override
    public void release() {
      lock.release();
    }
  }
}
