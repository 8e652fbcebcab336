package io.gossip.storage;

import io.gossip.storage.store.SerialTasks;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Runs one flush at a time. All requests that arrive during a flush share the next one, so that
 * flushes do not pile up while the disk hangs. Use it on one context.
 */
@NullMarked
final class SharedFlush {
  private final SerialTasks tasks = new SerialTasks();
  private final Supplier<Future<Void>> flush;
  private @Nullable Promise<Void> next;

  SharedFlush(Supplier<Future<Void>> flush) {
    this.flush = flush;
  }

  /** Returns the result of a flush that starts no earlier than this call. */
  Future<Void> request() {
    if (next != null) {
      return next.future();
    }
    Promise<Void> result = Promise.promise();
    next = result;
    tasks.submit(this::start).onComplete(result);
    return result.future();
  }

  private Future<Void> start() {
    next = null;
    return flush.get();
  }
}
