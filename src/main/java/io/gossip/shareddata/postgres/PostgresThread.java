package io.gossip.shareddata.postgres;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.internal.ContextInternal;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The thread that owns the PostgreSQL backend's state and timers, so that a blocked application
 * event loop cannot delay lease renewal.
 *
 * <p>It exits when it has no work instead of being shut down: a connection that the pool delivers
 * after the node has left must still be returned.
 */
final class PostgresThread {
  private static final Logger LOG =
      LoggerFactory.getLogger("io.gossip.integration.cluster.GossipClusterManager");

  /** A scheduled task. */
  interface Timer {
    Timer NONE = () -> {};

    void cancel();
  }

  private final ScheduledThreadPoolExecutor executor =
      new ScheduledThreadPoolExecutor(
          1,
          task -> {
            Thread thread = new Thread(task, "gossip-postgres");
            thread.setDaemon(true);
            return thread;
          });

  PostgresThread() {
    executor.setRemoveOnCancelPolicy(true);
    executor.setKeepAliveTime(1, TimeUnit.SECONDS);
    executor.allowCoreThreadTimeOut(true);
  }

  /** Monotonic time in milliseconds. */
  static long now() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
  }

  void execute(Runnable task) {
    schedule(0, task);
  }

  Timer schedule(long millis, Runnable task) {
    ScheduledFuture<?> scheduled =
        executor.schedule(() -> run(task), millis, TimeUnit.MILLISECONDS);
    return () -> scheduled.cancel(false);
  }

  /** Runs an action on this thread and reports its result on the given context. */
  <T> Future<T> call(Context caller, Supplier<Future<T>> action) {
    Promise<T> result = ((ContextInternal) caller).promise();
    execute(() -> adopt(action).onComplete(result));
    return result.future();
  }

  /** Starts an action and reports its result, or the exception it throws, on this thread. */
  <T> Future<T> adopt(Supplier<Future<T>> action) {
    Promise<T> result = Promise.promise();
    try {
      action.get().onComplete(outcome -> execute(() -> result.handle(outcome)));
    } catch (RuntimeException | Error e) {
      execute(() -> result.fail(e));
    }
    return result.future();
  }

  /** Fails with a {@link TimeoutException} unless the future completes in time. */
  <T> Future<T> within(long millis, Future<T> future, Supplier<String> message) {
    Promise<T> result = Promise.promise();
    Timer timer = schedule(millis, () -> result.tryFail(new TimeoutException(message.get())));
    future.onComplete(done -> timer.cancel()).onComplete(result::tryComplete, result::tryFail);
    return result.future();
  }

  /** Succeeds when the future has completed in any way, or when the time is up. */
  Future<?> atMost(long millis, Future<?> future) {
    return within(millis, future, () -> "").otherwiseEmpty();
  }

  private static void run(Runnable task) {
    try {
      task.run();
    } catch (RejectedExecutionException e) {
      LOG.debug("Dropped a PostgreSQL result because Vert.x is closed", e);
    } catch (RuntimeException | Error e) {
      LOG.error("Unexpected failure in the PostgreSQL backend", e);
    }
  }
}
