package io.gossip.bench;

import io.gossip.bench.ClusterPlan.Row;
import io.gossip.bus.Addresses;
import io.gossip.bus.LocalBus;
import io.gossip.isolation.JsonFormat;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Counter;
import io.vertx.core.shareddata.Lock;
import io.vertx.core.shareddata.SharedData;
import io.vertx.core.spi.cluster.ClusterManager;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;

/**
 * One process of a three-node benchmark cluster on this machine. The first node starts the others,
 * measures, and prints the results as one line of JSON.
 */
public final class ClusterRun {
  private static final List<Integer> CLIENTS = List.of(3, 10, 30);
  private static final int FIRST_PUT_ATTEMPTS = 6;
  private static final int PUTS_PER_CLIENT = 8;
  private static final String PLAN_PROPERTY = "gossip.bench.plan";
  private static final List<Integer> ADDRESSES = List.of(1_000, 10_000);
  private static final int REGISTRATIONS = 100;
  private static final int LOCKS = 1_000;
  private static final int COUNTERS = 30;
  private static final int OPERATIONS = 500;
  private static final int LATER_FAILOVERS = 3;
  private static final int MAX_CLUSTERS = 10;

  /** Closes another node, but keeps its JVM. The next line starts a node of a new cluster there. */
  private static final String RENEW = "renew";

  /** Makes another node use shared data. */
  private static final String PUT = "put";

  /** The time from the first put to the measurement of memory. */
  private static final long REST_MILLIS = 2_000;

  /** The time from a node's start to the next outage. */
  private static final long AGAIN_MILLIS = 5_000;

  /** An outage is over when no request has failed for this long. */
  private static final long QUIET_MILLIS = 1_500;

  private static final long MAX_OUTAGE_MILLIS = 60_000;
  private static final long TIMEOUT_MILLIS = 2_000;

  private final String kind;
  private final List<Integer> ports;
  private final List<ChildProcess> others = new ArrayList<>();

  private ClusterPlan plan;

  private ClusterRun(String kind, List<Integer> ports) {
    String json = System.getProperty(PLAN_PROPERTY);
    this.plan = json == null ? ClusterPlan.defaults() : ClusterPlan.of(JsonFormat.object(json));
    this.kind = kind;
    this.ports = ports;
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
      run.serve(number);
    }
    System.exit(0);
  }

  /** Vert.x threads would otherwise keep the process alive, and the command would wait forever. */
  static void fail(Thread main, Throwable problem) {
    main.getThreadGroup().uncaughtException(main, problem);
    System.exit(1);
  }

  private Vertx start(int number, JsonObject figures) throws Exception {
    ClusterKind named = ClusterKind.named(kind);
    // Some managers do part of their work in their constructors.
    long begun = System.nanoTime();
    Vertx vertx =
        start(named.manager(number, ports, plan.directory().resolve("node-" + number)))
            .await(120, TimeUnit.SECONDS);
    figures.put("startMillis", millisSince(begun));
    return vertx;
  }

  static Future<Vertx> start(ClusterManager manager) {
    // With several event loops, whether a connection shares one with its callers depends on how
    // many contexts the manager has created. That affects the results more than the manager does.
    VertxOptions options = new VertxOptions().setEventLoopPoolSize(1);
    options.getEventBusOptions().setHost("127.0.0.1");
    return Vertx.builder().with(options).withClusterManager(manager).buildClustered();
  }

  private static double millisSince(long begun) {
    return (System.nanoTime() - begun) / 1e6;
  }

  private void serve(int number) throws Exception {
    // The input ends when the first node has exited.
    BufferedReader commands =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    while (true) {
      JsonObject figures = new JsonObject();
      Vertx vertx = start(number, figures);
      EventBus bus = vertx.eventBus();
      NewConsumers.serve(vertx, number);
      bus.consumer("echo." + number, message -> message.reply(message.body()));
      bus.consumer("work", message -> message.reply("")).completion().await(30, TimeUnit.SECONDS);
      System.out.println(JsonFormat.text(figures));
      String command = commands.readLine();
      while (PUT.equals(command)) {
        firstPut(store(vertx), FIRST_PUT_ATTEMPTS).await(120, TimeUnit.SECONDS);
        System.out.println("{}");
        command = commands.readLine();
      }
      if (command != null) {
        vertx.close().await(30, TimeUnit.SECONDS);
      }
      if (!RENEW.equals(command)) {
        return;
      }
      System.out.println("{}");
      if (commands.readLine() == null) {
        return;
      }
      useNewDirectory();
    }
  }

  private void useNewDirectory() {
    plan = plan.in(plan.directory().resolve("next"));
  }

  private JsonObject measure(Turns turns) throws Exception {
    JsonObject figures = new JsonObject();
    Vertx vertx = start(0, new JsonObject());
    for (int number = 1; number < ports.size(); number++) {
      figures.put("thirdStart", startOther(number).getDouble("startMillis"));
    }
    ClusterLoad.Store store = store(vertx);
    firstPut(store, FIRST_PUT_ATTEMPTS).await(120, TimeUnit.SECONDS);
    if (raft() && leads(vertx, ports)) {
      return figures; // without asking for a turn, so the command starts a new cluster
    }
    if (plan.has(Row.BUS)) {
      // Before any load, which would make the JVM fill whatever heap it has.
      Thread.sleep(REST_MILLIS);
      ProcessCost cost = new ProcessCost(others.get(0).pid());
      figures.put("rssMb", cost.rssKb() / 1024.0).put("heapMb", cost.heapAfterGcKb() / 1024.0);
    }
    if (plan.has(Row.CALLS)) {
      progress("blocking calls");
      agreement(vertx, figures);
    }
    turns.await();
    ClusterLoad load = load(vertx, store);
    NewConsumers consumers = new NewConsumers(vertx, ports.size());
    warmUp(load, consumers, turns, figures);
    load.measure(figures, turns::await);
    if (raft()) {
      figures.put("callerLeads", leads(vertx, ports) ? 1 : 0);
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
    boolean kills = plan.has(Row.KILL) || plan.has(Row.OUTAGES);
    if (kills) {
      progress("killing a node");
      kill(vertx, figures);
    }
    if (plan.has(Row.KILL)) {
      vertx = laterFailovers(vertx, figures);
    }
    if (plan.has(Row.OUTAGES)) {
      progress("closing and killing nodes");
      outages(vertx, figures);
    }
    if (kills && (plan.has(Row.CLIENTS) || plan.has(Row.REGISTER))) {
      for (int number = plan.has(Row.OUTAGES) ? 1 : 2; number < ports.size(); number++) {
        startOther(number);
      }
    }
    // After the outages, because Hazelcast would still be busy with the departure of the clients.
    if (plan.has(Row.CLIENTS)) {
      // Prints the figures so far, because this many nodes can overload a small machine.
      System.out.println(Turns.FIGURES + JsonFormat.text(figures));
      clients(load(vertx, store(vertx)), figures);
    }
    // Last, because the addresses would slow down every later step.
    if (plan.has(Row.REGISTER)) {
      registrations(vertx, figures);
    }
    return figures;
  }

  /**
   * A partitioned store keeps a single counter on the killed node only by chance, whereas the Raft
   * leader has all of them. The pause is therefore also measured for a writer of many counters.
   */
  private void kill(Vertx vertx, JsonObject figures) throws Exception {
    List<Counter> counters = new ArrayList<>();
    for (int i = 0; i < COUNTERS; i++) {
      counters.add(vertx.sharedData().getCounter("kill " + i).await(30, TimeUnit.SECONDS));
    }
    Executor paced = next -> vertx.setTimer(intervalMillis(), due -> next.run());
    // Otherwise the first increment, which loads classes, could be the longest pause.
    WriteGaps warmUp = new WriteGaps(counters, paced);
    warmUp.begin();
    Thread.sleep(AGAIN_MILLIS);
    warmUp.end();
    WriteGaps one =
        new WriteGaps(
            List.of(vertx.sharedData().getCounter("kill").await(30, TimeUnit.SECONDS)),
            plan.rate() == 0 ? Runnable::run : paced);
    WriteGaps many = new WriteGaps(counters, paced);
    one.begin();
    many.begin();
    figures.put("lastLost", lastLost(vertx, () -> lastNode().kill()));
    figures.put("withoutWrites", one.longestNanos() / 1e6);
    figures.put("withoutWritesToManyCounters", many.longestNanos() / 1e6);
    one.end();
    many.end();
  }

  private ChildProcess lastNode() {
    return others.get(others.size() - 1);
  }

  private boolean raft() {
    return kind.startsWith(ClusterKind.GOSSIP.name());
  }

  /**
   * Repeats the kill with the same two surviving JVMs, whose first failover has loaded classes, and
   * adds the medians. Returns this JVM's node in the last cluster.
   */
  private Vertx laterFailovers(Vertx first, JsonObject figures) throws Exception {
    Map<String, Series> later = new LinkedHashMap<>();
    Vertx vertx = first;
    for (int done = 0, clusters = 0; done < LATER_FAILOVERS; clusters++) {
      if (clusters == MAX_CLUSTERS) {
        throw new IOException("the last node led only " + done + " of " + clusters + " clusters");
      }
      progress("later failover " + (done + 1) + " of " + LATER_FAILOVERS);
      vertx = newCluster(vertx);
      if (raft() && !leader(vertx).equals(GossipVariant.member(ports.size() - 1, ports))) {
        // The loss of a follower causes no pause, and would look like a fast failover.
        lastNode().kill();
        continue;
      }
      JsonObject one = new JsonObject();
      kill(vertx, one);
      for (String name : one.fieldNames()) {
        later.computeIfAbsent(name, absent -> new Series()).add(one.getDouble(name));
      }
      done++;
    }
    later.forEach((name, times) -> figures.put(name + "Later", times.toJson().getDouble("median")));
    return vertx;
  }

  /** In the old cluster, a survivor leads. In a new one, each node has its first role again. */
  private Vertx newCluster(Vertx old) throws Exception {
    ChildProcess survivor = others.get(0);
    survivor.send(RENEW);
    old.close().await(60, TimeUnit.SECONDS);
    survivor.answer(Duration.ofMinutes(1));
    useNewDirectory();
    Vertx vertx = start(0, new JsonObject());
    startOther(ports.size() - 1);
    // The new process would lose an election against the warm ones. Of two nodes, only it votes.
    lastNode().send(PUT);
    lastNode().answer(Duration.ofMinutes(5));
    survivor.send("");
    survivor.answer(Duration.ofMinutes(5));
    firstPut(store(vertx), FIRST_PUT_ATTEMPTS).await(120, TimeUnit.SECONDS);
    long begun = System.nanoTime();
    while (raft() && voting(vertx).getJsonArray("voters").size() < ports.size()) {
      if (millisSince(begun) > MAX_OUTAGE_MILLIS) {
        throw new IOException("the surviving nodes did not become voters");
      }
      Thread.sleep(100);
    }
    return vertx;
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

  /** On a busy machine this node may win the election, which saves each call two messages. */
  static boolean leads(Vertx vertx, List<Integer> ports) throws TimeoutException {
    return leader(vertx).equals(GossipVariant.member(0, ports));
  }

  private static String leader(Vertx vertx) throws TimeoutException {
    return voting(vertx).getString("leader");
  }

  private static JsonObject voting(Vertx vertx) throws TimeoutException {
    JsonObject stats =
        new LocalBus(vertx)
            .request(Addresses.DEFAULT.stats(), new JsonObject())
            .await(30, TimeUnit.SECONDS);
    return stats.getJsonObject("voting");
  }

  private static void progress(String step) {
    System.out.println(Turns.PROGRESS + step);
  }

  static ClusterLoad.Store store(Vertx vertx) throws TimeoutException {
    AsyncMap<String, String> map =
        vertx.sharedData().<String, String>getAsyncMap("load").await(30, TimeUnit.SECONDS);
    return new ClusterLoad.Store() {
      @Override
      public Future<?> put(String key, String value) {
        return map.put(key, value);
      }

      @Override
      public Future<Boolean> get(String key) {
        return map.get(key).map(Objects::nonNull);
      }
    };
  }

  /** Starts shared data, which can take longer than one call waits on a busy machine. */
  private static Future<Void> firstPut(ClusterLoad.Store store, int attempts) {
    Future<Void> put = store.put("first", "").mapEmpty();
    return attempts == 1 ? put : put.recover(failure -> firstPut(store, attempts - 1));
  }

  private ClusterLoad load(Vertx vertx, ClusterLoad.Store store) {
    List<Long> pids = new ArrayList<>(List.of(ProcessHandle.current().pid()));
    others.stream().filter(ChildProcess::alive).forEach(other -> pids.add(other.pid()));
    ClusterLoad load =
        new ClusterLoad(plan, vertx.getOrCreateContext(), pids, ClusterRun::progress);
    load.addMapRows(store);
    if (plan.has(Row.LOCK)) {
      SharedData shared = vertx.sharedData();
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
        Vertx client = start(manager.get()).await(120, TimeUnit.SECONDS);
        clients.add(client);
        ClusterLoad.Store store = store(client);
        firstPut(store, FIRST_PUT_ATTEMPTS).await(120, TimeUnit.SECONDS);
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

  /** Restarts the killed node, closes and restarts the other one, and then kills both. */
  private void outages(Vertx vertx, JsonObject figures) throws Exception {
    vertx
        .eventBus()
        .consumer("work", message -> message.reply(""))
        .completion()
        .await(30, TimeUnit.SECONDS);
    ChildProcess closing = others.get(0);
    startOther(2);
    Thread.sleep(AGAIN_MILLIS);
    Queue<Long> lost =
        lost(
            vertx,
            () -> {
              closing.send("");
              closing.endsWithin(Duration.ofSeconds(30));
            });
    figures.put("lostAtClose", lost.size());
    startOther(1);
    Thread.sleep(AGAIN_MILLIS);
    figures.put("lastLostOfTwo", lastLost(vertx, () -> others.forEach(ChildProcess::kill)));
  }

  /** The command line of a node. */
  static List<String> command(String kind, int number, List<Integer> ports, ClusterPlan plan) {
    List<String> flags = new ArrayList<>(ClusterBench.FLAGS);
    flags.add("-D" + PLAN_PROPERTY + "=" + JsonFormat.text(plan.toJson()));
    List<Object> arguments = new ArrayList<>(List.of(kind, number));
    arguments.addAll(ports);
    return ChildProcess.java(flags, ClusterRun.class, arguments);
  }

  private JsonObject startOther(int number) throws IOException {
    progress("starting node " + (number + 1) + " of " + ports.size());
    ProcessBuilder command =
        new ProcessBuilder(command(kind, number, ports, plan))
            .redirectError(ProcessBuilder.Redirect.DISCARD);
    ChildProcess process = new ChildProcess(command, ChildProcess.JSON_ANSWERS, line -> {});
    others.add(process);
    return process
        .next(Duration.ofMinutes(5))
        .map(JsonFormat::object)
        .orElseThrow(() -> new IOException("node " + number + " with " + kind + " did not start"));
  }

  /** Adds the median and the 99th percentile. */
  static void addPercentiles(String name, List<Double> times, JsonObject figures) {
    List<Double> sorted = times.stream().sorted().toList();
    figures.put(name, sorted.get(sorted.size() / 2));
    figures.put(name + "P99", sorted.get(sorted.size() * 99 / 100));
  }

  /** Measures sequential calls to shared data, as one request of an application makes them. */
  private static void agreement(Vertx vertx, JsonObject figures) throws Exception {
    SharedData shared = vertx.sharedData();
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

  /** Closes or kills other nodes. */
  private interface Outage {
    void begin() throws Exception;
  }

  /** How long after a kill requests were still sent to the dead node; 0 if none was lost. */
  private double lastLost(Vertx vertx, Outage kill) throws Exception {
    AtomicLong killed = new AtomicLong();
    Queue<Long> lost =
        lost(
            vertx,
            () -> {
              killed.set(System.nanoTime());
              kill.begin();
            });
    // A request that was in flight at the kill counts as 0: it was routed correctly.
    return lost.stream().mapToLong(sent -> Math.max(0, sent - killed.get())).max().orElse(0) / 1e6;
  }

  private long intervalMillis() {
    return plan.rate() == 0 ? 2 : Math.max(1, 1_000 / plan.rate());
  }

  /** Sends requests regularly, and returns the send times of those that failed in the outage. */
  private Queue<Long> lost(Vertx vertx, Outage outage) throws Exception {
    Queue<Long> lost = new ConcurrentLinkedQueue<>();
    DeliveryOptions patience = new DeliveryOptions().setSendTimeout(TIMEOUT_MILLIS);
    long asking =
        vertx.setPeriodic(
            intervalMillis(),
            tick -> {
              long sent = System.nanoTime();
              vertx.eventBus().request("work", "", patience).onFailure(problem -> lost.add(sent));
            });
    Thread.sleep(1_000);
    lost.clear();
    outage.begin();
    long begun = System.nanoTime();
    for (long last = begun;
        millisSince(last) < TIMEOUT_MILLIS + QUIET_MILLIS && millisSince(begun) < MAX_OUTAGE_MILLIS;
        last = lost.stream().reduce(begun, Math::max)) {
      Thread.sleep(100);
    }
    vertx.cancelTimer(asking);
    return lost;
  }
}
