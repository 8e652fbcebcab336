package io.gossip.web;

import static io.gossip.Futures.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.bus.Schemas;
import io.gossip.client.GossipClient;
import io.gossip.client.KeyedService;
import io.gossip.client.NotExclusive;
import io.gossip.client.SingletonDeployment;
import io.gossip.integration.cluster.GossipClusterManager;
import io.gossip.integration.cluster.Managers;
import io.gossip.integration.metrics.GossipMetrics;
import io.gossip.monitoring.metrics.MetricValue;
import io.gossip.node.GossipVerticle;
import io.gossip.node.LoopbackPeers;
import io.gossip.node.Waiting;
import io.gossip.testing.FakeGossip;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Keyed services and singletons in the metrics and in {@code /api/v1/services}. */
@Timeout(90)
class ServicesTest {
  private Vertx vertx = Vertx.vertx();

  @AfterEach
  void close() throws Exception {
    await(vertx.close());
  }

  private void startPeer(boolean clustered) throws Exception {
    if (clustered) {
      await(vertx.close());
      GossipClusterManager manager = new Managers().next();
      VertxOptions options =
          new VertxOptions().setEventBusOptions(new EventBusOptions().setHost("127.0.0.1"));
      vertx = await(Vertx.builder().with(options).withClusterManager(manager).buildClustered());
    } else {
      await(vertx.deployVerticle(new GossipVerticle(LoopbackPeers.options("a"))));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void bothExportersCountByServiceAndNeverByKey(boolean clustered) throws Exception {
    startPeer(clustered);
    GossipClient client = GossipClient.create(vertx);
    KeyedService carts = client.keyed("carts");
    await(
        carts.serve(
            NotExclusive.keyed(),
            key -> Future.succeededFuture(""),
            (cart, request) -> Future.succeededFuture(cart),
            (key, cart) -> Future.succeededFuture()));
    for (String key : List.of("alice", "alice", "bob")) {
      await(carts.request(key, ""));
    }
    SingletonDeployment job =
        await(
            client.singleton(
                "a \"job\"", () -> context -> Future.succeededFuture(), NotExclusive.singleton()));
    JsonObject stats =
        Waiting.until(
            vertx,
            45,
            client::stats,
            now ->
                now.encode().contains("\"handled\":3")
                    && JsonObject.of("a \"job\"", true).equals(now.getJsonObject("singletons")));
    Schemas.assertValid("stats", stats);

    String text = Site.on(vertx, "gossip").get("/metrics").body();
    for (String sample :
        List.of(
            "gossip_keyed_sent_total{service=\"carts\"} 3.0",
            "gossip_keyed_loads_total{service=\"carts\"} 2.0",
            "gossip_keyed_active_keys{service=\"carts\"} 2.0",
            "gossip_singleton_running{singleton=\"a \\\"job\\\"\"} 1.0")) {
      assertTrue(text.contains(sample + "\n"), sample + " in " + text);
    }
    assertFalse(text.contains("alice"));

    SimpleMeterRegistry registry = new SimpleMeterRegistry();
    try (GossipMetrics metrics = new GossipMetrics(vertx)) {
      metrics.bindTo(registry);
      await(metrics.read());
      assertEquals(
          3,
          registry.get("gossip.keyed.handled").tag("service", "carts").functionCounter().count());
    }
    String manual = Files.readString(Path.of("src/main/asciidoc/metrics.adoc"));
    for (MetricValue value : MetricValue.of(stats)) {
      if (value.metric().name().matches("gossip\\.(keyed|singleton)\\..*")) {
        String name = value.metric().name().replace('.', '_') + (value.counter() ? "_total" : "");
        assertTrue(manual.contains("`" + name + "`"), name + " is not in the manual");
        assertFalse(value.metric().help().contains("gossip.stats"), name + " has no description");
      }
    }
    await(job.close());
    assertFalse(await(client.stats()).containsKey("singletons"));
  }

  @Test
  void namesBeyondTheLimitShareOneLabel() {
    JsonObject keyed = new JsonObject();
    for (int i = 0; i < 130; i++) {
      keyed.put(
          "s" + i, JsonObject.of("counters", JsonObject.of("sent", 2), "gauges", JsonObject.of()));
    }
    List<MetricValue> sent =
        MetricValue.of(JsonObject.of("keyed", keyed)).stream()
            .filter(value -> value.metric().name().equals("gossip.keyed.sent"))
            .toList();
    assertEquals(101, sent.size());
    assertEquals(Map.of("service", "(other)"), sent.get(100).metric().labels());
    assertEquals(60, sent.get(100).value());
  }

  @Test
  void theListHasOnlyLiveMembersAndIgnoresApplicationKeys() throws Exception {
    FakeGossip gossip = FakeGossip.create(vertx);
    for (String member : List.of("a", "b", "gone")) {
      gossip.join(member);
      gossip.singleton(member, "job");
    }
    gossip.fail("gone");
    gossip.state("a", "singleton.pattern", JsonObject.of("phase", "running", "term", 1));
    gossip.state("a", "keyed.up", true);
    JsonObject list = Site.on(vertx, "gossip").get("/api/v1/services").json();
    Schemas.assertValid("services", list);
    assertEquals(
        new JsonObject(
            """
            {"keyed": {"total": 0, "items": []},
             "singletons": {"total": 1, "items": [{"name": "job", "candidates": 2,
               "instances": {"total": 2, "items": [
                 {"member": "a", "state": "running", "exclusive": false},
                 {"member": "b", "state": "running", "exclusive": false}]},
               "failed": {"total": 0, "items": []}}]},
             "drain": {"moving": {"total": 0, "items": []}, "unserved": {"total": 0, "items": []}}}
            """),
        list);
  }
}
