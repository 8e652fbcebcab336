package io.gossip.shareddata.calls;

import io.gossip.node.stats.Histogram;
import io.gossip.services.calls.CallKind;
import io.gossip.services.calls.CallRecorder;
import io.gossip.services.calls.CallSeries.Totals;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Counter;
import io.vertx.core.shareddata.Lock;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Counts and times the shared data calls of one node, as its application sees them. Thread-safe.
 */
public final class ObservedCalls {
  private final Histogram commits = Histogram.ofLatencies();
  private final DataCalls outcomes;
  private final LongSupplier nanos;

  public ObservedCalls(CallRecorder recorder, LongSupplier nanos) {
    this.outcomes = new DataCalls(recorder);
    this.nanos = nanos;
  }

  /** Its clock is that of these calls, in milliseconds. */
  public DataCalls outcomes() {
    return outcomes;
  }

  public <K, V> Future<AsyncMap<K, V>> map(Future<AsyncMap<K, V>> map) {
    return map.map(found -> new ObservedMap<>(found, this));
  }

  public Future<Counter> counter(Future<Counter> counter) {
    return counter.map(found -> new ObservedCounter(found, this));
  }

  public Future<Lock> lock(Supplier<Future<Lock>> call) {
    return observe(CallKind.LOCK, call);
  }

  public <T> Future<T> read(Supplier<Future<T>> call) {
    return observe(CallKind.READ, call);
  }

  public <T> Future<T> write(Supplier<Future<T>> call) {
    return observe(CallKind.WRITE, call);
  }

  private <T> Future<T> observe(CallKind kind, Supplier<Future<T>> call) {
    long start = nanos.getAsLong();
    return call.get().onComplete((result, failure) -> ended(kind, start, failure));
  }

  private synchronized void ended(CallKind kind, long start, @Nullable Throwable failure) {
    long end = nanos.getAsLong();
    outcomes.ended(kind, start / 1_000_000, end / 1_000_000, failure);
    if (failure == null && kind == CallKind.WRITE) {
      commits.add((end - start) / 1e6);
    }
  }

  /** Adds the counters and the commit latency to a reply of {@code gossip.stats}. */
  public synchronized JsonObject addTo(JsonObject stats) {
    for (CallKind kind : DataCalls.KINDS) {
      Totals totals = outcomes.series(kind).totals();
      stats
          .getJsonObject("counters")
          .put("data.calls." + kind.text(), totals.calls())
          .put("data.failures." + kind.text(), totals.failed());
    }
    stats.getJsonObject("histograms").put("data.commit", commits.toJson());
    return stats;
  }
}
