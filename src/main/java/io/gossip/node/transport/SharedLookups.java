package io.gossip.node.transport;

import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/** Lets callers share the pending lookup of a name. It caches no result. */
@NullMarked
final class SharedLookups<T> {
  private static final long OVERDUE_NANOS = TimeUnit.SECONDS.toNanos(2);

  private record Pending<T>(Promise<T> result, long startedAt) {}

  private final Map<String, Pending<T>> pending = new ConcurrentHashMap<>();
  private final LongSupplier nanoTime;
  private final Function<String, Future<T>> resolver;

  SharedLookups(LongSupplier nanoTime, Function<String, Future<T>> resolver) {
    this.nanoTime = nanoTime;
    this.resolver = resolver;
  }

  /** Starts a lookup only if none is pending. */
  Future<T> share(String name) {
    Pending<T> lookup = pending.get(name);
    return lookup == null ? start(name, Promise.promise()) : lookup.result().future();
  }

  /** Also repeats an overdue lookup, whose query may be lost. The resolver must have a timeout. */
  Future<T> shareOrRepeat(String name) {
    Pending<T> lookup = pending.get(name);
    return lookup != null && overdue(name) ? start(name, lookup.result()) : share(name);
  }

  boolean overdue(String name) {
    Pending<T> lookup = pending.get(name);
    return lookup != null && nanoTime.getAsLong() - lookup.startedAt() >= OVERDUE_NANOS;
  }

  private Future<T> start(String name, Promise<T> result) {
    pending.put(name, new Pending<>(result, nanoTime.getAsLong()));
    Future.succeededFuture(name).compose(resolver).onComplete(done -> end(name, result, done));
    return result.future();
  }

  private void end(String name, Promise<T> result, AsyncResult<T> done) {
    pending.computeIfPresent(name, (key, lookup) -> lookup.result().equals(result) ? null : lookup);
    if (done.succeeded()) {
      result.tryComplete(done.result());
    } else {
      result.tryFail(done.cause());
    }
  }
}
