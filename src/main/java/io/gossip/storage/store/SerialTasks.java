package io.gossip.storage.store;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Runs asynchronous tasks one at a time, in order. Thread-safe.
 *
 * <p>A chain of futures cannot do this. When a disk resumes after a hang, the waiting tasks that
 * complete at once overflow the stack, and the rest of the chain never runs.
 */
@NullMarked
public final class SerialTasks {
  private final Queue<Supplier<Future<?>>> waiting = new ArrayDeque<>();
  private boolean running;

  /** Starts the task when all earlier ones have succeeded or failed. */
  public <T> Future<T> submit(Supplier<Future<T>> task) {
    Promise<T> result = Promise.promise();
    if (add(() -> Future.succeededFuture().compose(ready -> task.get()).andThen(result))) {
      run();
    }
    return result.future();
  }

  /** Returns whether the queue was idle. */
  private synchronized boolean add(Supplier<Future<?>> task) {
    waiting.add(task);
    boolean idle = !running;
    running = true;
    return idle;
  }

  private synchronized @Nullable Supplier<Future<?>> next() {
    running = !waiting.isEmpty();
    return waiting.poll();
  }

  private void run() {
    for (Supplier<Future<?>> task = next(); task != null; task = next()) {
      Future<?> started = task.get();
      if (!started.isComplete()) {
        started.onComplete(ended -> run());
        return;
      }
    }
  }
}
