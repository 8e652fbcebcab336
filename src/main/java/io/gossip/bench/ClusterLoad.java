package io.gossip.bench;

import io.gossip.bench.ClusterPlan.Row;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;

/**
 * Measures puts, gets and locks in the same way for every system. Each call is made on the event
 * loop as soon as an earlier one has completed.
 */
@NullMarked
final class ClusterLoad {
  private static final int KEYS = 1_000;
  private static final long WARM_UP_SLICE_MILLIS = 250;
  private static final long TIMEOUT_MILLIS = 120_000;

  /** A replicated map. */
  interface Store {
    Future<?> put(String key, String value);

    /** Completes with whether the key was found. */
    Future<Boolean> get(String key);
  }

  private record Workload(String name, int inFlight, IntFunction<Future<?>> call) {
    Workload with(int concurrency) {
      return new Workload(name, concurrency, call);
    }
  }

  private final ClusterPlan plan;
  private final Context context;
  private final List<Long> pids;
  private final Consumer<String> progress;
  private final List<Workload> preparations = new ArrayList<>();
  private final List<Workload> sequential = new ArrayList<>();
  private final List<Workload> concurrent = new ArrayList<>();

  /**
   * Selects the map workloads of the plan.
   *
   * @param pids the processes whose CPU time counts
   */
  ClusterLoad(
      ClusterPlan plan, Context context, Store store, List<Long> pids, Consumer<String> progress) {
    this.plan = plan;
    this.context = context;
    this.pids = pids;
    this.progress = progress;
    for (int bytes : plan.valueBytes()) {
      Workload put = put(store, "put" + bytes, bytes, 1);
      if (plan.has(Row.PUT)) {
        sequential.add(put);
      }
      if (plan.has(Row.GET)) {
        preparations.add(put);
        sequential.add(new Workload("get" + bytes, 1, n -> existing(store, key(put.name, n))));
      }
    }
    if (plan.has(Row.THROUGHPUT)) {
      concurrent.add(put(store, "puts", plan.throughputBytes(), plan.inFlight()));
    }
  }

  /** Adds a sequential workload. */
  void add(String name, IntFunction<Future<?>> call) {
    sequential.add(new Workload(name, 1, call));
  }

  private static Workload put(Store store, String name, int bytes, int inFlight) {
    byte[] random = new byte[bytes];
    new Random(bytes).nextBytes(random);
    String value = Base64.getEncoder().encodeToString(random).substring(0, bytes);
    return new Workload(name, inFlight, n -> store.put(key(name, n), value));
  }

  private static Future<?> existing(Store store, String key) {
    return store.get(key).expecting(Boolean::booleanValue);
  }

  private static String key(String prefix, int number) {
    return prefix + "/" + number % KEYS;
  }

  /** Runs the workloads and adds their results to the figures. */
  void measure(JsonObject figures) throws IOException, TimeoutException {
    List<Workload> all = new ArrayList<>(sequential);
    all.addAll(concurrent);
    if (all.isEmpty()) {
      return;
    }
    progress.accept("warming up for " + plan.warmUpMillis() / 1_000 + " s");
    for (Workload put : preparations) {
      new Run(put.with(plan.inFlight()), 0, KEYS).latencies();
    }
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(plan.warmUpMillis());
    for (int turn = 0; System.nanoTime() - end < 0; turn++) {
      // Concurrent rounds reach the thresholds of the JIT compilers sooner.
      int inFlight = turn / all.size() % 3 == 0 ? plan.inFlight() : 1;
      new Run(all.get(turn % all.size()).with(inFlight), WARM_UP_SLICE_MILLIS, 1).latencies();
    }
    for (Workload workload : all) {
      measure(workload, figures);
    }
  }

  private void measure(Workload workload, JsonObject figures) throws IOException, TimeoutException {
    long cpuBefore = cpuMillis();
    long begun = System.nanoTime();
    long[] nanos = new Run(workload, plan.durationMillis(), 1).latencies().toArray();
    double perSecond = nanos.length * 1e9 / (System.nanoTime() - begun);
    double cpuMicros = (cpuMillis() - cpuBefore) * 1e3 / nanos.length;
    long[] sorted = LongStream.of(nanos).sorted().toArray();
    double meanMicros = LongStream.of(nanos).average().orElseThrow() / 1e3;
    figures
        .put(workload.name + "PerSecond", perSecond)
        .put(workload.name + "MeanMicros", meanMicros)
        .put(workload.name + "MedianMicros", sorted[sorted.length / 2] / 1e3)
        .put(workload.name + "P99Micros", sorted[(int) (sorted.length * 0.99)] / 1e3)
        .put(workload.name + "CpuMicros", cpuMicros);
    progress.accept(
        String.format(
            Locale.ROOT,
            "%s: %,.0f calls/s, mean %,.0f us, median %,.0f us, CPU %,.0f us per call",
            workload.name,
            perSecond,
            meanMicros,
            sorted[sorted.length / 2] / 1e3,
            cpuMicros));
  }

  private long cpuMillis() throws IOException {
    long sum = 0;
    for (long pid : pids) {
      sum += new ProcessCost(pid).cpuMillis();
    }
    return sum;
  }

  /** Repeats a workload until both the time has passed and the number of calls is reached. */
  private final class Run {
    private final Workload workload;
    private final long end;
    private final int minCalls;
    private final LongStream.Builder latencies = LongStream.builder();
    private final Promise<Void> done = Promise.promise();
    private int started;
    private int completed;

    Run(Workload workload, long millis, int minCalls) {
      this.workload = workload;
      this.end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
      this.minCalls = minCalls;
    }

    LongStream latencies() throws TimeoutException {
      context.runOnContext(now -> IntStream.range(0, workload.inFlight).forEach(lane -> next()));
      done.future().await(plan.durationMillis() + TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
      return latencies.build();
    }

    private void next() {
      long begun = System.nanoTime();
      if (begun - end < 0 || started < minCalls) {
        workload.call.apply(started++).onComplete(result -> completed(begun), done::tryFail);
      } else if (completed == started) {
        done.tryComplete();
      }
    }

    private void completed(long begun) {
      latencies.add(System.nanoTime() - begun);
      completed++;
      next();
    }
  }
}
