package io.gossip.bench;

import io.gossip.bus.internal.Addresses;
import io.gossip.bus.internal.LocalBus;
import io.gossip.isolation.JsonFormat;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.SharedData;
import io.vertx.core.spi.cluster.ClusterManager;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Starts and replaces the nodes of a benchmark cluster, each in its own process. */
@NullMarked
final class ClusterNodes {
  private static final int FIRST_PUT_ATTEMPTS = 6;
  private static final long MAX_PROMOTION_MILLIS = 60_000;

  /** Closes another node, but keeps its JVM. The next line starts a node of a new cluster there. */
  private static final String RENEW = "renew";

  /** Makes another node use shared data. */
  private static final String PUT = "put";

  private final String kind;
  private final List<Integer> ports;
  private final List<ChildProcess> others = new ArrayList<>();

  private ClusterPlan plan;
  private @Nullable SharedData unclustered;

  ClusterNodes(String kind, List<Integer> ports, ClusterPlan plan) {
    this.kind = kind;
    this.ports = ports;
    this.plan = plan;
  }

  Vertx start(int number, JsonObject figures) throws Exception {
    return kind.equals(UnclusteredMember.NAME)
        ? startUnclustered(number, figures)
        : startClustered(number, figures);
  }

  private Vertx startClustered(int number, JsonObject figures) throws Exception {
    ClusterKind named = ClusterKind.named(kind);
    // Some managers do part of their work in their constructors.
    long begun = System.nanoTime();
    Vertx vertx =
        start(named.manager(number, ports, plan.directory().resolve("node-" + number)))
            .await(120, TimeUnit.SECONDS);
    figures.put("startMillis", millisSince(begun));
    return vertx;
  }

  private Vertx startUnclustered(int number, JsonObject figures) throws Exception {
    long begun = System.nanoTime();
    Vertx vertx = Vertx.vertx(vertxOptions());
    unclustered = UnclusteredMember.start(vertx, number, ports).await(120, TimeUnit.SECONDS);
    figures.put("startMillis", millisSince(begun));
    return vertx;
  }

  static Future<Vertx> start(ClusterManager manager) {
    return Vertx.builder().with(vertxOptions()).withClusterManager(manager).buildClustered();
  }

  private static VertxOptions vertxOptions() {
    // With several event loops, whether a connection shares one with its callers depends on how
    // many contexts the manager has created. That affects the results more than the manager does.
    VertxOptions options = new VertxOptions().setEventLoopPoolSize(1);
    options.getEventBusOptions().setHost("127.0.0.1");
    return options;
  }

  /** The cluster's maps, locks and counters, through a node in this process. */
  SharedData sharedData(Vertx vertx) {
    return unclustered == null ? vertx.sharedData() : unclustered;
  }

  JsonObject startOther(int number) throws IOException {
    progress("starting node " + (number + 1) + " of " + ports.size());
    ProcessBuilder command =
        new ProcessBuilder(ClusterRun.command(kind, number, ports, plan))
            .redirectError(ProcessBuilder.Redirect.DISCARD);
    ChildProcess process = new ChildProcess(command, ChildProcess.JSON_ANSWERS, line -> {});
    others.add(process);
    return process
        .next(Duration.ofMinutes(5))
        .map(JsonFormat::object)
        .orElseThrow(() -> new IOException("node " + number + " with " + kind + " did not start"));
  }

  /** Runs a node other than the first, which controls it through its input. */
  void serve(int number) throws Exception {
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
        firstPut(store(sharedData(vertx)));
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

  /** In the old cluster, a survivor leads. In a new one, each node has its first role again. */
  Vertx newCluster(Vertx old) throws Exception {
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
    firstPut(store(sharedData(vertx)));
    long begun = System.nanoTime();
    while (raft() && voting(vertx).getJsonArray("voters").size() < ports.size()) {
      if (millisSince(begun) > MAX_PROMOTION_MILLIS) {
        throw new IOException("the surviving nodes did not become voters");
      }
      Thread.sleep(100);
    }
    return vertx;
  }

  /** The processes that this one has started, in that order, including those that have ended. */
  List<ChildProcess> others() {
    return others;
  }

  ChildProcess lastNode() {
    return others.get(others.size() - 1);
  }

  boolean raft() {
    return kind.startsWith(ClusterKind.GOSSIP.name());
  }

  /** On a busy machine this node may win the election, which saves each call two messages. */
  static boolean leads(Vertx vertx, List<Integer> ports) throws TimeoutException {
    return leader(vertx).equals(GossipVariant.member(0, ports));
  }

  boolean lastNodeLeads(Vertx vertx) throws TimeoutException {
    return leader(vertx).equals(GossipVariant.member(ports.size() - 1, ports));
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

  static ClusterLoad.Store store(SharedData shared) throws TimeoutException {
    AsyncMap<String, String> map =
        shared.<String, String>getAsyncMap("load").await(30, TimeUnit.SECONDS);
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
  static void firstPut(ClusterLoad.Store store) throws TimeoutException {
    firstPut(store, FIRST_PUT_ATTEMPTS).await(120, TimeUnit.SECONDS);
  }

  private static Future<Void> firstPut(ClusterLoad.Store store, int attempts) {
    Future<Void> put = store.put("first", "").mapEmpty();
    return attempts == 1 ? put : put.recover(failure -> firstPut(store, attempts - 1));
  }

  static void progress(String step) {
    System.out.println(Turns.PROGRESS + step);
  }

  static double millisSince(long begun) {
    return (System.nanoTime() - begun) / 1e6;
  }
}
