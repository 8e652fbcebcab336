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
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;

/**
 * Measures puts, gets, locks and requests in the same way for every system. Each call is made on
 * the event loop as soon as an earlier one has completed, or at the rate of the plan.
 */
@NullMarked
final class ClusterLoad {
  private static final int KEYS = 1_000;
  private static final long TURN_MILLIS = 250;

  private static final long WARM_UP_TURN_MILLIS = 4_000;
  private static final long WARM_UP_SLICE_MILLIS = 50;
  private static final long NEW_NODES_WARM_UP_MILLIS = 32_000;

  /** Above this share of the compilers, the warm-up pauses after each slice to leave them cores. */
  private static final double BUSY_COMPILER_PERCENT = 25;

  /** The warm-up has succeeded when the JIT compilers use less of the CPU time than this. */
  private static final double SETTLED_COMPILER_PERCENT = 5;

  private static final long TIMEOUT_MILLIS = 120_000;

  /** A replicated map. */
  interface Store {
    Future<?> put(String key, String value);

    /** Completes with whether the key was found. */
    Future<Boolean> get(String key);
  }

  /** A node that makes calls on the event loop of its context. */
  record Caller(Context context, IntFunction<Future<?>> call) {}

  /** Each caller keeps {@code inFlight} calls open. */
  private record Workload(String name, int inFlight, List<Caller> callers) {
    Workload with(int concurrency) {
      return new Workload(name, concurrency, callers);
    }
  }

  private final ClusterPlan plan;
  private final Context context;
  private final List<Long> pids;
  private final Consumer<String> progress;
  private final List<Workload> preparations = new ArrayList<>();
  private final List<Workload> workloads = new ArrayList<>();
  private int slices;
  private int callsAtRate;

  /**
   * Creates a load generator without workloads.
   *
   * @param pids the processes whose CPU time counts
   */
  ClusterLoad(ClusterPlan plan, Context context, List<Long> pids, Consumer<String> progress) {
    this.plan = plan;
    this.context = context;
    this.pids = pids;
    this.progress = progress;
  }

  /** Adds the puts and gets of the plan. */
  void addMapRows(Store store) {
    for (int bytes : plan.valueBytes()) {
      String name = "put" + bytes;
      if (plan.has(Row.PUT)) {
        add(name, 1, puts(store, name, bytes));
      }
      if (plan.has(Row.GET)) {
        preparations.add(workload(name, plan.inFlight(), puts(store, name, bytes)));
        add("get" + bytes, 1, n -> existing(store, key(name, n)));
      }
    }
    if (plan.has(Row.THROUGHPUT)) {
      add("puts", plan.inFlight(), puts(store, "puts", plan.throughputBytes()));
    }
  }

  void add(String name, int inFlight, IntFunction<Future<?>> call) {
    workloads.add(workload(name, inFlight, call));
  }

  /** Adds the calls of another node in this process. */
  void add(String name, int inFlight, Context caller, IntFunction<Future<?>> call) {
    workloads.add(new Workload(name, inFlight, List.of(new Caller(caller, call))));
  }

  private Workload workload(String name, int inFlight, IntFunction<Future<?>> call) {
    return new Workload(name, inFlight, List.of(new Caller(context, call)));
  }

  /** Puts of one random value, under keys that start with the prefix. */
  static IntFunction<Future<?>> puts(Store store, String prefix, int bytes) {
    byte[] random = new byte[bytes];
    new Random(bytes).nextBytes(random);
    String value = Base64.getEncoder().encodeToString(random).substring(0, bytes);
    return n -> store.put(key(prefix, n), value);
  }

  private static Future<?> existing(Store store, String key) {
    return store.get(key).expecting(Boolean::booleanValue);
  }

  private static String key(String prefix, int number) {
    return prefix + "/" + number % KEYS;
  }

  /**
   * Runs the workloads until their code is compiled, and returns the first figures. The remaining
   * turns are short, and keep this system in step with those that need longer.
   *
   * @param awaitTurn blocks while other systems have their turn
   */
  JsonObject warmUp(Runnable awaitTurn) throws IOException, TimeoutException {
    if (workloads.isEmpty()) {
      return new JsonObject();
    }
    progress.accept("warming up for at most " + plan.warmUpMillis() / 1_000 + " s");
    for (Workload put : preparations) {
      run(put, 0, KEYS);
    }
    long spent = 0;
    double percent = 100;
    for (long left = plan.warmUpMillis(); left > 0; left -= WARM_UP_TURN_MILLIS) {
      awaitTurn.run();
      if (percent < SETTLED_COMPILER_PERCENT) {
        exercise(TURN_MILLIS, false);
      } else {
        long millis = Math.min(left, WARM_UP_TURN_MILLIS);
        CompilerShare compilers = new CompilerShare(pids);
        exercise(millis, percent > BUSY_COMPILER_PERCENT);
        spent += millis;
        percent = compilers.percent();
        progress.accept(String.format(Locale.ROOT, "JIT compilers: %.1f%% of CPU time", percent));
      }
    }
    return JsonObject.of("warmUpSeconds", spent / 1e3);
  }

  private void exercise(long millis, boolean pausing) throws TimeoutException {
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
    for (; System.nanoTime() - end < 0; slices++) {
      Workload workload = workloads.get(slices % workloads.size());
      // Concurrent rounds reach the thresholds of the JIT compilers sooner.
      boolean concurrent = slices / workloads.size() % 3 == 0;
      run(concurrent ? workload.with(plan.inFlight()) : workload, WARM_UP_SLICE_MILLIS, 1);
      if (pausing) {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(WARM_UP_SLICE_MILLIS));
      }
    }
  }

  /** Measures the workloads in alternating turns, and adds their results to the figures. */
  void measure(JsonObject figures, Runnable awaitTurn) throws IOException, TimeoutException {
    if (workloads.isEmpty()) {
      return;
    }
    CompilerShare compilers = new CompilerShare(pids);
    inTurns(awaitTurn).forEach(times -> report(times, figures));
    figures.put("compilerPercent", compilers.percent());
  }

  /**
   * Measures calls from new nodes, which first make the JIT compilers repeat some of their work.
   */
  void measure(String name, int inFlight, List<Caller> callers, JsonObject figures)
      throws IOException, TimeoutException {
    Workload workload = new Workload(name, inFlight, callers);
    double percent = 100;
    for (long left = Math.min(plan.warmUpMillis(), NEW_NODES_WARM_UP_MILLIS);
        left > 0 && percent >= SETTLED_COMPILER_PERCENT;
        left -= WARM_UP_TURN_MILLIS) {
      CompilerShare compilers = new CompilerShare(pids);
      run(workload, Math.min(left, WARM_UP_TURN_MILLIS), 1);
      percent = compilers.percent();
    }
    CompilerShare compilers = new CompilerShare(pids);
    CallTimes times = new CallTimes(name);
    time(workload, plan.durationMillis(), times);
    report(times, figures);
    figures.put(name + "CompilerPercent", compilers.percent());
  }

  private List<CallTimes> inTurns(Runnable awaitTurn) throws IOException, TimeoutException {
    List<CallTimes> all = workloads.stream().map(each -> new CallTimes(each.name)).toList();
    for (long left = plan.durationMillis(); left > 0; left -= TURN_MILLIS) {
      for (int i = 0; i < all.size(); i++) {
        awaitTurn.run();
        time(workloads.get(i), Math.min(left, TURN_MILLIS), all.get(i));
      }
    }
    return all;
  }

  private void time(Workload workload, long millis, CallTimes times)
      throws IOException, TimeoutException {
    long cpuBefore = cpuMillis();
    long begun = System.nanoTime();
    long[] nanos = plan.rate() == 0 ? run(workload, millis, 1) : runAtRate(workload, millis);
    times.add(nanos, System.nanoTime() - begun, cpuMillis() - cpuBefore);
  }

  private void report(CallTimes times, JsonObject figures) {
    progress.accept(times.addTo(figures));
  }

  private long cpuMillis() throws IOException {
    long sum = 0;
    for (long pid : pids) {
      sum += new ProcessCost(pid).cpuMillis();
    }
    return sum;
  }

  /** Returns the time of each call in nanoseconds. */
  private static long[] run(Workload workload, long millis, int minCalls) throws TimeoutException {
    List<Run> runs =
        workload.callers.stream().map(each -> new Run(each, millis, minCalls)).toList();
    Future.all(runs.stream().map(run -> run.start(workload.inFlight)).toList())
        .await(millis + TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
    return runs.stream().flatMapToLong(run -> run.latencies.build()).toArray();
  }

  /**
   * Times each call from when it was due, so that a stall counts for all calls that it delays. This
   * thread keeps the schedule, because the timers of Vert.x have a resolution of 1 ms.
   */
  private long[] runAtRate(Workload workload, long millis) throws TimeoutException {
    List<Future<Long>> calls = new ArrayList<>();
    long start = System.nanoTime();
    for (long i = 1; i <= Math.max(1, millis * plan.rate() / 1_000); i++) {
      long due = start + TimeUnit.SECONDS.toNanos(i) / plan.rate();
      while (due - System.nanoTime() > 0) {
        LockSupport.parkNanos(due - System.nanoTime());
      }
      // Continues across turns, which are too short to cycle through all keys.
      int number = callsAtRate++ % KEYS;
      for (Caller caller : workload.callers) {
        Promise<Long> nanos = Promise.promise();
        calls.add(nanos.future());
        caller.context.runOnContext(
            now ->
                caller.call.apply(number).map(done -> System.nanoTime() - due).onComplete(nanos));
      }
    }
    Future.all(calls).await(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
    return calls.stream().mapToLong(Future::result).toArray();
  }

  /** Repeats a call until both the time has passed and the number of calls is reached. */
  private static final class Run {
    private final Caller caller;
    private final long end;
    private final int minCalls;
    private final LongStream.Builder latencies = LongStream.builder();
    private final Promise<Void> done = Promise.promise();
    private int started;
    private int completed;

    Run(Caller caller, long millis, int minCalls) {
      this.caller = caller;
      this.end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
      this.minCalls = minCalls;
    }

    Future<Void> start(int inFlight) {
      caller.context.runOnContext(now -> IntStream.range(0, inFlight).forEach(lane -> next()));
      return done.future();
    }

    private void next() {
      long begun = System.nanoTime();
      if (begun - end < 0 || started < minCalls) {
        caller.call.apply(started++).onComplete(result -> completed(begun), done::tryFail);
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
