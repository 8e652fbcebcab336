package io.gossip.web;

import static io.gossip.Futures.within;

import io.gossip.bus.internal.Addresses;
import io.gossip.bus.internal.LocalBus;
import io.gossip.integration.cluster.Agreement;
import io.gossip.integration.cluster.GossipClusterManager;
import io.gossip.integration.cluster.GossipClusterOptions;
import io.gossip.integration.cluster.Managers;
import io.gossip.node.GossipVerticle;
import io.gossip.node.Waiting;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.SharedData;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Phaser;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Clustered nodes with maps, counters, a lock and consumers, and a plain agent. */
final class BusyCluster {
  static final String SECRET = "s3cret";
  static final String MARKUP = "<img src=x onerror=alert(1)>";

  /** A node, and the context of its peer. */
  record Node(String name, Vertx vertx, GossipClusterManager manager, Context peerContext) {}

  final Vertx agent = Vertx.vertx();
  final List<Node> nodes = new ArrayList<>();
  long maxDataBytes = 8 << 20;
  private final Managers managers = new Managers();
  private final CompletableFuture<Void> resumed = new CompletableFuture<>();

  /** Starts three voters, then a node without a copy, then the agent. */
  void start() throws Exception {
    for (int i = 0; i < 3; i++) {
      startNode(manager -> {});
    }
    SharedData data = nodes.get(0).vertx().sharedData();
    AsyncMap<String, String> sessions = within(60, data.getAsyncMap("sessions"));
    for (int i = 0; i < 12; i++) {
      within(60, sessions.put(SECRET + "-key-" + i, SECRET.repeat(10_000)));
    }
    within(60, data.getAsyncMap(MARKUP).compose(map -> map.put(SECRET, SECRET)));
    within(60, data.getCounter("orders").compose(counter -> counter.addAndGet(Long.MAX_VALUE)));
    within(60, nodes.get(2).vertx().sharedData().getLock("billing"));
    awaitStatus(nodes.get(0).vertx(), status -> figure(status, "raft", "failuresTolerated") == 1);
    startNode(manager -> {});
    for (Node node : List.of(nodes.get(0), nodes.get(0), nodes.get(3))) {
      within(60, node.vertx().eventBus().consumer("orders.new", order -> {}).completion());
    }
    startAgent();
    awaitMonitoringConnections();
  }

  /** A crash is detected at once only by members that have connected to the crashed one before. */
  private void awaitMonitoringConnections() throws Exception {
    for (Node node : nodes) {
      Waiting.until(
          agent,
          60,
          () -> Managers.nodeOf(node.manager()).watches(node.name()),
          ties -> ties.open().size() == ties.watchers());
    }
    Waiting.until(
        agent,
        60,
        () ->
            new LocalBus(agent)
                .request(Addresses.DEFAULT.watches(), JsonObject.of("name", "agent")),
        ties -> ties.getJsonArray("open").size() == ties.getInteger("watchers"));
  }

  void startNodeIn(String zone) throws Exception {
    GossipClusterOptions options = options();
    options.getGossip().setTags(Map.of("zone", zone));
    startNode(options, manager -> {});
  }

  Node startNode(Consumer<GossipClusterManager> setup) throws Exception {
    return startNode(options(), setup);
  }

  Node startNodeWith(Agreement agreement) throws Exception {
    return startNode(options().setSharedData(null), manager -> manager.agreement(agreement));
  }

  private Node startNode(GossipClusterOptions options, Consumer<GossipClusterManager> setup)
      throws Exception {
    options.setHandoverMillis(120_000).setMaxDataBytes(maxDataBytes);
    GossipClusterManager manager = new GossipClusterManager(options);
    setup.accept(manager);
    Vertx vertx =
        within(
            60,
            Vertx.builder()
                .with(
                    new VertxOptions()
                        .setEventBusOptions(new EventBusOptions().setHost("127.0.0.1")))
                .withClusterManager(manager)
                .buildClustered());
    Node node =
        new Node(
            options.getGossip().getName(),
            vertx,
            manager,
            Managers.peerVertxOf(manager).getOrCreateContext());
    nodes.add(node);
    return node;
  }

  void startAgent() throws Exception {
    within(60, agent.deployVerticle(new GossipVerticle(options().getGossip().setName("agent"))));
  }

  /** A stalled node is not declared failed during a test. A crashed one is, at once. */
  private GossipClusterOptions options() {
    GossipClusterOptions options = managers.options();
    options.getGossip().setSuspicionMult(100);
    return options;
  }

  Node node(String name) {
    return nodes.stream().filter(node -> node.name().equals(name)).findFirst().orElseThrow();
  }

  /** Blocks the node's peer until {@link #resume}. */
  void stall(Node node) {
    CompletableFuture<Void> stalled = new CompletableFuture<>();
    node.peerContext()
        .runOnContext(
            now -> {
              stalled.complete(null);
              resumed.join();
            });
    stalled.join();
  }

  void resume() {
    resumed.complete(null);
  }

  /** Crashes the nodes together: none of them gets to replace another as a voter. */
  void crash(List<Node> some) throws Exception {
    Phaser together = new Phaser(some.size());
    List<Future<Void>> closed = new ArrayList<>();
    for (Node node : some) {
      node.peerContext().runOnContext(now -> together.arriveAndAwaitAdvance());
      closed.add(Managers.nodeOf(node.manager()).close());
    }
    within(60, Future.all(closed));
  }

  /** Waits for a response of {@code gossip.cluster} whose {@code sharedData} fits. */
  static JsonObject awaitStatus(Vertx member, Predicate<JsonObject> condition) throws Exception {
    return Waiting.until(
        member,
        60,
        () -> new LocalBus(member).request(Addresses.DEFAULT.cluster(), new JsonObject()),
        status -> condition.test(status.getJsonObject("sharedData", new JsonObject())));
  }

  static long figure(JsonObject sharedData, String part, String field) {
    return sharedData.getJsonObject(part, new JsonObject()).getLong(field, -1L);
  }

  void close() throws Exception {
    resume();
    within(
        60,
        Future.join(nodes.stream().map(node -> node.vertx().close()).toList())
            .eventually(agent::close));
  }
}
