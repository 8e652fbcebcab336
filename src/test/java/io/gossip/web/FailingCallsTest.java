package io.gossip.web;

import static io.gossip.Futures.within;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Slow;
import io.gossip.bus.Schemas;
import io.gossip.integration.cluster.Agreement;
import io.gossip.integration.cluster.GossipClusterManager;
import io.gossip.integration.cluster.Managers;
import io.gossip.node.GossipVerticle;
import io.gossip.storage.StorageOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Counter;
import io.vertx.core.shareddata.Lock;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The way from a node's calls and disk to health, metrics and history, on real members. */
@Timeout(180)
@Slow
class FailingCallsTest {
  private final Managers managers = new Managers();
  private final Vertx agent = Vertx.vertx();
  private final List<Vertx> started = new ArrayList<>(List.of(agent));
  private volatile boolean down = true;
  @TempDir private Path folder;

  /** A backend whose locks fail while {@link #down} is set. */
  private final class Backend implements Agreement {
    @Override
    public <K, V> Future<AsyncMap<K, V>> map(String name) {
      return Future.failedFuture("unused");
    }

    @Override
    public Future<Lock> lock(String name, long timeoutMillis) {
      return down
          ? Future.failedFuture(new IllegalStateException("private detail"))
          : Future.succeededFuture(() -> {});
    }

    @Override
    public Future<Counter> counter(String name) {
      return Future.failedFuture("unused");
    }
  }

  @AfterEach
  void close() throws Exception {
    within(60, Future.join(started.stream().map(Vertx::close).toList()));
  }

  private Vertx start(GossipClusterManager manager) throws Exception {
    Vertx node =
        within(
            60,
            Vertx.builder()
                .with(
                    new VertxOptions()
                        .setEventBusOptions(new EventBusOptions().setHost("127.0.0.1")))
                .withClusterManager(manager)
                .buildClustered());
    started.add(node);
    return node;
  }

  @Test
  void aFailingBackendShowsOnEveryMemberUntilItWorksAgain() throws Exception {
    StorageOptions store = new StorageOptions().setFile(folder.resolve("node.db").toString());
    Vertx node =
        start(
            new GossipClusterManager(managers.withoutRaft().setStorage(store))
                .agreement(new Backend()));
    within(60, agent.deployVerticle(new GossipVerticle(managers.options().getGossip())));
    // The node's history comes from its store, and the agent's from memory.
    List<Site> sites = List.of(Site.on(node, "gossip"), Site.on(agent, "gossip"));
    node.setPeriodic(100, timer -> node.sharedData().getLock("l"));

    for (Site site : sites) {
      site.awaitBody(
          agent, "/api/v1/history", body -> body.contains("All lock calls on node-1 fail"));
      JsonObject health = site.get("/api/v1/health").json();
      assertEquals("critical", health.getString("status"));
      assertFalse(health.encode().contains("private detail"), health::encode);
      Schemas.assertValid("stats", site.get("/api/v1/stats").json());
      assertTrue(site.get("/metrics").body().contains("gossip_data_problems{code=\"calls\"} 1"));
    }

    down = false;
    for (Site site : sites) {
      String history =
          site.awaitBody(agent, "/api/v1/history", body -> body.contains("Resolved after"));
      Schemas.assertValid("history", new JsonObject(history));
      site.awaitBody(agent, "/api/v1/health", body -> body.contains("\"status\":\"ok\""));
    }
  }

  @Test
  void aDurableNodeMeasuresItsCallsAndItsDisk() throws Exception {
    Vertx node =
        start(
            new GossipClusterManager(
                managers
                    .options()
                    .setSharedData("disk")
                    .setDataDirectory(folder.resolve("raft").toString())
                    .setMaxValueBytes(1_024)
                    .setMaxDataBytes(1L << 60)));
    AsyncMap<String, String> map = within(60, node.sharedData().getAsyncMap("m"));
    within(60, map.put("a", "v"));
    within(60, map.put("b", "v"));
    within(60, map.get("a"));
    within(60, map.put("c", "v".repeat(2_000)).otherwiseEmpty());

    String metrics =
        Site.on(node, "gossip")
            .awaitBody(
                agent,
                "/metrics",
                body -> body.contains("gossip_data_problems{code=\"disk-too-small\"} 1"));
    for (String sample :
        List.of(
            "gossip_data_calls_total{kind=\"write\"} 3.0",
            "gossip_data_calls_total{kind=\"read\"} 1.0",
            "gossip_data_failures_total{kind=\"write\"} 1.0",
            "gossip_data_commit_seconds_count 2")) {
      assertTrue(metrics.lines().anyMatch(sample::equals), () -> sample + " is not in " + metrics);
    }
    assertTrue(
        metrics.lines().anyMatch(line -> line.matches("gossip_data_flush_seconds_count [1-9].*")));
  }
}
