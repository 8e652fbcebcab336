package io.gossip.web;

import static io.gossip.Futures.within;

import io.gossip.bus.QuorumLoss;
import io.gossip.client.GossipClient;
import io.gossip.integration.cluster.GossipClusterManager;
import io.gossip.integration.cluster.GossipClusterOptions;
import io.gossip.integration.cluster.Managers;
import io.gossip.node.GossipVerticle;
import io.gossip.node.Waiting;
import io.gossip.storage.StorageOptions;
import io.gossip.storage.StorageVerticle;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Three Raft voters with one map entry, and a plain agent. The agent and node-3 have stores. */
final class QuorumCluster {
  final Vertx agent = Vertx.vertx();
  private final Managers managers = new Managers();
  private final List<GossipClusterManager> voters = new ArrayList<>();
  private final List<Vertx> nodes = new ArrayList<>();
  private int agentPort;

  static JsonObject awaitStats(Vertx member, Predicate<JsonObject> condition) throws Exception {
    return Waiting.until(member, 60, GossipClient.create(member)::stats, condition);
  }

  void start(Path folder, int expectNodes) throws Exception {
    start(folder, expectNodes, false);
  }

  void start(Path folder, int expectNodes, boolean durable) throws Exception {
    for (int i = 1; i <= 3; i++) {
      GossipClusterOptions options = managers.options().setExpectNodes(expectNodes);
      if (expectNodes == 1) {
        options.setTakeoverDelayMillis(0);
      }
      if (durable) {
        options.setSharedData("disk").setDataDirectory(folder.resolve("raft-" + i).toString());
      }
      if (i == 3) {
        options.setStorage(store(folder, "node.db"));
      }
      startNode(options);
    }
    within(60, agent.deployVerticle(new StorageVerticle(store(folder, "agent.db"))));
    GossipVerticle peer =
        new GossipVerticle(managers.options().getGossip().setName("agent").setStorage(true));
    within(60, agent.deployVerticle(peer));
    agentPort = peer.actualPort();
    within(60, survivor().sharedData().getAsyncMap("m").compose(map -> map.put("k", "v")));
    // Once the survivor lists this lock, it has applied the earlier write too.
    within(60, survivor().sharedData().getLock("barrier"));
    awaitStats(
        survivor(),
        stats -> gauge(stats, "voting.voters") == 3 && gauge(stats, "voting.locks") == 1);
    awaitStats(agent, stats -> gauge(stats, "voting.quorum") == 1);
  }

  private void startNode(GossipClusterOptions options) throws Exception {
    GossipClusterManager manager = new GossipClusterManager(options);
    voters.add(manager);
    nodes.add(
        within(
            60,
            Vertx.builder()
                .with(
                    new VertxOptions()
                        .setEventBusOptions(new EventBusOptions().setHost("127.0.0.1")))
                .withClusterManager(manager)
                .buildClustered()));
  }

  private static StorageOptions store(Path folder, String file) {
    return new StorageOptions().setFile(folder.resolve(file).toString());
  }

  static int gauge(JsonObject stats, String name) {
    return stats.getJsonObject("gauges").getInteger(name, -1);
  }

  Vertx survivor() {
    return nodes.get(2);
  }

  int agentPort() {
    return agentPort;
  }

  /** Crashes node-1 and node-2, and waits until the agent knows of the quorum loss. */
  void crashMajority() throws Exception {
    within(
        60,
        Future.all(Managers.nodeOf(voters.get(0)).close(), Managers.nodeOf(voters.get(1)).close()));
    awaitStats(
        agent, stats -> stats.containsKey(QuorumLoss.FIELD) && gauge(stats, "members.failed") == 2);
  }

  void crashSurvivor() throws Exception {
    within(60, Managers.nodeOf(voters.get(2)).close());
  }

  /** Starts a node under a new name, closes the survivor, and returns the new node. */
  Vertx replaceSurvivor() throws Exception {
    GossipClusterOptions options = managers.options();
    options.getGossip().setSeeds(List.of("127.0.0.1:" + agentPort));
    startNode(options);
    Vertx added = nodes.get(nodes.size() - 1);
    awaitStats(added, stats -> stats.containsKey(QuorumLoss.FIELD));
    within(60, survivor().close());
    return added;
  }

  Object read() throws Exception {
    return within(60, survivor().sharedData().getAsyncMap("m").compose(map -> map.get("k")));
  }

  void close() throws Exception {
    within(60, Future.join(nodes.stream().map(Vertx::close).toList()).eventually(agent::close));
  }
}
