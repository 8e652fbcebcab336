package io.gossip.bench;

import static io.gossip.bench.ClusterNodes.millisSince;
import static io.gossip.bench.ClusterNodes.progress;

import io.gossip.bench.ClusterPlan.Row;
import io.gossip.isolation.JsonFormat;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Counter;
import io.vertx.core.shareddata.Lock;
import io.vertx.core.shareddata.SharedData;
import io.vertx.core.spi.cluster.ClusterManager;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;

/**
 * One process of a three-node benchmark cluster on this machine. The first node starts the others,
 * measures, and prints the results as one line of JSON.
 */
public final class ClusterRun {
  private static final List<Integer> CLIENTS = List.of(3, 10, 30);
  private static final int PUTS_PER_CLIENT = 8;
  private static final String PLAN_PROPERTY = "gossip.bench.plan";
  private static final List<Integer> ADDRESSES = List.of(1_000, 10_000);
  private static final int REGISTRATIONS = 100;
  private static final int LOCKS = 1_000;
  private static final int OPERATIONS = 500;

  /** The time from the first put to the measurement of memory. */
  private static final long REST_MILLIS = 2_000;

  private final String kind;
  private final List<Integer> ports;
  private final ClusterPlan plan;
  private final ClusterNodes nodes;

  private ClusterRun(String kind, List<Integer> ports) {
    String json = System.getProperty(PLAN_PROPERTY);
    this.plan = json == null ? ClusterPlan.defaults() : ClusterPlan.of(JsonFormat.object(json));
    this.kind = kind;
    this.ports = ports;
    this.nodes = new ClusterNodes(kind, ports, plan);
  }

  /** Arguments: the manager's name, the number of the node from 0, and a port for each node. */
  public static void main(String[] arguments) throws Exception {
    List<Integer> ports =
        List.of(arguments).subList(2, arguments.length).stream().map(Integer::valueOf).toList();
    ClusterRun run = new ClusterRun(arguments[0], ports);
    int number = Integer.parseInt(arguments[1]);
    Thread.currentThread().setUncaughtExceptionHandler(ClusterRun::fail);
    if (number == 0) {
      System.out.println(Turns.FIGURES + JsonFormat.text(run.measure(Turns.start())));
    } else {
      run.nodes.serve(number);
    }
    System.exit(0);
  }

  /** Vert.x threads would otherwise keep the process alive, and the command would wait forever. */
  static void fail(Thread main, Throwable problem) {
    main.getThreadGroup().uncaughtException(main, problem);
    System.exit(1);
  }

  private JsonObject measure(Turns turns) throws Exception {
    JsonObject figures = new JsonObject();
    Vertx vertx = nodes.start(0, new JsonObject());
    for (int number = 1; number < ports.size(); number++) {
      figures.put("thirdStart", nodes.startOther(number).getDouble("startMillis"));
    }
    ClusterLoad.Store store = ClusterNodes.store(nodes.sharedData(vertx));
    ClusterNodes.firstPut(store);
    if (nodes.raft() && ClusterNodes.leads(vertx, ports)) {
      return figures; // without asking for a turn, so the command starts a new cluster
    }
    if (plan.has(Row.BUS)) {
      // Before any load, which would make the JVM fill whatever heap it has.
      Thread.sleep(REST_MILLIS);
      ProcessCost cost = new ProcessCost(nodes.others().get(0).pid());
      figures.put("rssMb", cost.rssKb() / 1024.0).put("heapMb", cost.heapAfterGcKb() / 1024.0);
    }
    if (plan.has(Row.CALLS)) {
      progress("blocking calls");
      agreement(nodes.sharedData(vertx), figures);
    }
    turns.await();
    ClusterLoad load = load(vertx, store);
    NewConsumers consumers = new NewConsumers(vertx, ports.size());
    warmUp(load, consumers, turns, figures);
    load.measure(figures, turns::await);
    if (nodes.raft()) {
      figures.put("callerLeads", ClusterNodes.leads(vertx, ports) ? 1 : 0);
    }
    if (figures.containsKey("requestsCpuMicros")) {
      figures.put("requestCpuMicros", figures.remove("requestsCpuMicros"));
    }
    if (plan.has(Row.BUS)) {
      progress("new consumers");
      consumers.measure(figures, turns::await);
    }
    // The remaining rows are one turn, which starts after all other clusters have come this far.
    turns.await();
    ClusterOutages outages = new ClusterOutages(nodes, plan);
    boolean kills = plan.has(Row.KILL) || plan.has(Row.OUTAGES);
    if (kills) {
      progress("killing a node");
      outages.kill(vertx, figures);
    }
    if (plan.has(Row.KILL)) {
      vertx = outages.laterFailovers(vertx, figures);
    }
    if (plan.has(Row.OUTAGES)) {
      progress("closing and killing nodes");
      outages.closeAndKill(vertx, figures);
    }
    if (kills && (plan.has(Row.CLIENTS) || plan.has(Row.REGISTER))) {
      for (int number = plan.has(Row.OUTAGES) ? 1 : 2; number < ports.size(); number++) {
        nodes.startOther(number);
      }
    }
    // After the outages, because Hazelcast would still be busy with the departure of the clients.
    if (plan.has(Row.CLIENTS)) {
      // Prints the figures so far, because this many nodes can overload a small machine.
      System.out.println(Turns.FIGURES + JsonFormat.text(figures));
      clients(load(vertx, ClusterNodes.store(nodes.sharedData(vertx))), figures);
    }
    // Last, because the addresses would slow down every later step.
    if (plan.has(Row.REGISTER)) {
      registrations(vertx, figures);
    }
    return figures;
  }

  /** Registrations mostly wait, so they are repeated throughout the warm-up of the other calls. */
  private void warmUp(ClusterLoad load, NewConsumers consumers, Turns turns, JsonObject figures)
      throws Exception {
    Semaphore inTurn = new Semaphore(1, true);
    Runnable awaitTurn =
        () -> {
          inTurn.acquireUninterruptibly();
          turns.await();
          inTurn.release();
        };
    FutureTask<JsonObject> calls = new FutureTask<>(() -> load.warmUp(awaitTurn));
    new Thread(calls, "warm-up").start();
    while (plan.has(Row.BUS) && !calls.isDone()) {
      inTurn.acquire();
      consumers.registerSome();
      inTurn.release();
    }
    figures.mergeIn(calls.get());
  }

  private ClusterLoad load(Vertx vertx, ClusterLoad.Store store) {
    List<Long> pids = new ArrayList<>(List.of(ProcessHandle.current().pid()));
    nodes.others().stream().filter(ChildProcess::alive).forEach(other -> pids.add(other.pid()));
    ClusterLoad load =
        new ClusterLoad(plan, vertx.getOrCreateContext(), pids, ClusterNodes::progress);
    load.addMapRows(store);
    if (plan.has(Row.LOCK)) {
      SharedData shared = nodes.sharedData(vertx);
      load.add("lock", 1, n -> shared.getLock("load " + n % LOCKS).onSuccess(Lock::release));
    }
    if (plan.has(Row.BUS) || plan.has(Row.REQUESTS)) {
      load.add("requests", plan.inFlight(), n -> vertx.eventBus().request("echo.1", "0123456789"));
    }
    return load;
  }

  /** Concurrent puts from nodes without data. They run in this process, whose code is compiled. */
  private void clients(ClusterLoad load, JsonObject figures) throws Exception {
    List<Vertx> clients = new ArrayList<>();
    List<ClusterLoad.Caller> callers = new ArrayList<>();
    for (int count : CLIENTS) {
      for (int port : ClusterBench.freePorts(count - clients.size())) {
        Optional<ClusterManager> manager = ClusterKind.named(kind).client(port, ports);
        if (manager.isEmpty()) {
          return;
        }
        Vertx client = ClusterNodes.start(manager.get()).await(120, TimeUnit.SECONDS);
        clients.add(client);
        ClusterLoad.Store store = ClusterNodes.store(client.sharedData());
        ClusterNodes.firstPut(store);
        callers.add(
            new ClusterLoad.Caller(
                client.getOrCreateContext(),
                ClusterLoad.puts(store, "puts", plan.throughputBytes())));
      }
      load.measure("clients" + count, PUTS_PER_CLIENT, callers, figures);
    }
    if (plan.has(Row.REGISTER)) {
      progress("closing the client nodes");
      Future.join(clients.stream().map(Vertx::close).toList()).await(120, TimeUnit.SECONDS);
    }
  }

  /** The time to register one more consumer on a node that already has many addresses. */
  private static void registrations(Vertx vertx, JsonObject figures) throws Exception {
    int present = 0;
    for (int addresses : ADDRESSES) {
      while (present < addresses) {
        List<Future<Void>> batch = new ArrayList<>();
        for (int i = 0; i < 500 && present < addresses; i++) {
          batch.add(register(vertx, present++));
        }
        Future.all(batch).await(120, TimeUnit.SECONDS);
      }
      Series micros = new Series();
      for (int i = 0; i < REGISTRATIONS; i++) {
        long begun = System.nanoTime();
        register(vertx, present++).await(30, TimeUnit.SECONDS);
        micros.add(millisSince(begun) * 1_000);
      }
      double median = micros.toJson().getDouble("median");
      figures.put("register" + addresses + "MedianMicros", median);
      progress("register" + addresses + ": median " + Math.round(median) + " us");
    }
  }

  private static Future<Void> register(Vertx vertx, int number) {
    // Consecutive numbers would compress far better than real addresses.
    UUID id = UUID.nameUUIDFromBytes(String.valueOf(number).getBytes(StandardCharsets.UTF_8));
    return vertx.eventBus().consumer("ws." + id, message -> {}).completion();
  }

  /** The command line of a node. */
  static List<String> command(String kind, int number, List<Integer> ports, ClusterPlan plan) {
    List<String> flags = new ArrayList<>(ClusterBench.FLAGS);
    flags.add("-D" + PLAN_PROPERTY + "=" + JsonFormat.text(plan.toJson()));
    List<Object> arguments = new ArrayList<>(List.of(kind, number));
    arguments.addAll(ports);
    return ChildProcess.java(flags, ClusterRun.class, arguments);
  }

  /** Adds the median and the 99th percentile. */
  static void addPercentiles(String name, List<Double> times, JsonObject figures) {
    List<Double> sorted = times.stream().sorted().toList();
    figures.put(name, sorted.get(sorted.size() / 2));
    figures.put(name + "P99", sorted.get(sorted.size() * 99 / 100));
  }

  /** Measures sequential calls to shared data, as one request of an application makes them. */
  private static void agreement(SharedData shared, JsonObject figures) throws Exception {
    AsyncMap<String, String> map =
        shared.<String, String>getAsyncMap("bench").await(30, TimeUnit.SECONDS);
    Counter counter = shared.getCounter("bench").await(30, TimeUnit.SECONDS);
    time("putIfAbsent", figures, number -> map.putIfAbsent("key " + number, "value"));
    time("get", figures, number -> map.get("key " + number));
    time("increment", figures, number -> counter.incrementAndGet());
    time("lock", figures, number -> shared.getLock("lock " + number).onSuccess(Lock::release));
  }

  private static void time(String what, JsonObject figures, IntFunction<Future<?>> operation)
      throws Exception {
    List<Double> times = new ArrayList<>();
    for (int i = 0; i < 2 * OPERATIONS; i++) {
      long begun = System.nanoTime();
      operation.apply(i).await(30, TimeUnit.SECONDS);
      times.add(millisSince(begun));
    }
    // The first half is the warm-up.
    addPercentiles(what, times.subList(OPERATIONS, times.size()), figures);
  }
}
