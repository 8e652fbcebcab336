package io.gossip.web;

import static io.gossip.Futures.within;
import static io.gossip.web.BusyCluster.awaitStatus;
import static io.gossip.web.BusyCluster.figure;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Slow;
import io.gossip.bus.Schemas;
import io.gossip.integration.cluster.GossipClusterOptions;
import io.gossip.integration.cluster.PostgresAgreement;
import io.gossip.interop.LoopbackPorts;
import io.gossip.web.BusyCluster.Node;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.core.json.pointer.JsonPointer;
import io.vertx.pgclient.PgBuilder;
import io.vertx.pgclient.PgConnectOptions;
import io.vertx.sqlclient.Pool;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** {@code gossip.cluster} and its HTTP route on real nodes. */
@Timeout(180)
class ClusterRouteTest {
  private final BusyCluster cluster = new BusyCluster();

  @AfterEach
  void close() throws Exception {
    cluster.close();
  }

  private static Object at(JsonObject json, String pointer) {
    return JsonPointer.from(pointer).queryJson(json);
  }

  private static String text(JsonObject json, String pointer) {
    return String.valueOf(at(json, pointer));
  }

  @Test
  @Slow
  void everyMemberReportsTheLeadersFiguresAndStaleOnesWithoutAQuorum() throws Exception {
    cluster.start();
    for (Vertx member :
        Stream.concat(cluster.nodes.stream().map(Node::vertx), Stream.of(cluster.agent)).toList()) {
      assertHealthy(
          awaitStatus(
              member,
              shared ->
                  figure(shared, "raft", "failuresTolerated") == 1
                      && Boolean.FALSE.equals(at(shared, "/data/stale"))));
    }

    cluster.crash(cluster.nodes.subList(0, 2));
    for (Vertx member :
        List.of(cluster.node("node-3").vertx(), cluster.node("node-4").vertx(), cluster.agent)) {
      JsonObject status =
          awaitStatus(
              member,
              shared -> "lost".equals(at(shared, "/raft/state")) && shared.containsKey("data"));
      Schemas.assertValid("cluster", status);
      assertEquals("", at(status, "/sharedData/raft/leader"));
      assertEquals("0", text(status, "/sharedData/raft/failuresTolerated"));
      assertEquals(true, at(status, "/sharedData/data/stale"));
      // If the leader outlives the other voter, it begins a copy on the fourth node, which may be
      // incomplete. The surviving voter has all entries.
      String source = text(status, "/sharedData/data/source");
      if (member.equals(cluster.node("node-3").vertx()) || !source.equals("node-4")) {
        assertEquals("node-3", source);
        assertEquals("12", text(status, "/sharedData/data/maps/items/0/entries"));
      }
    }
  }

  private static void assertHealthy(JsonObject status) {
    Schemas.assertValid("cluster", status);
    assertFalse(status.encode().contains(BusyCluster.SECRET), "contains a key or a value");
    JsonObject shared = status.getJsonObject("sharedData");
    assertEquals("available", at(shared, "/raft/state"));
    assertEquals(at(shared, "/raft/leader"), at(shared, "/reportedBy"));
    assertEquals(3, shared.getJsonObject("raft").getJsonArray("replicas").size());
    for (int i = 0; i < 3; i++) {
      assertTrue(at(shared, "/raft/replicas/" + i + "/lag") instanceof Number, shared.encode());
    }
    assertEquals("sessions", at(shared, "/data/maps/items/0/name"));
    assertEquals("12", text(shared, "/data/maps/items/0/entries"));
    assertEquals(BusyCluster.MARKUP, at(shared, "/data/maps/items/1/name"));
    assertEquals(8 << 20, figure(shared, "data", "maxBytes"));
    assertEquals("9223372036854775807", at(shared, "/data/counters/items/0/value"));
    assertEquals("node-3", at(shared, "/data/locks/items/0/member"));
    assertEquals("4", text(status, "/nodes/total"));
    assertEquals(
        new JsonObject(
            """
            {"name": "orders.new", "consumers": 3, "nodeCount": 2,
             "nodes": [{"name": "node-1", "consumers": 2}, {"name": "node-4", "consumers": 1}]}"""),
        at(status, "/addresses/items/0"));
  }

  @Test
  void reportingDoesNotCreateARaftGroupAndTheRouteFiltersByName() throws Exception {
    cluster.maxDataBytes = GossipClusterOptions.DEFAULT_MAX_DATA_BYTES;
    Vertx node = cluster.startNode(manager -> {}).vertx();
    Site site = Site.on(node, "gossip");
    assertEquals(
        new JsonObject().put("backend", "raft").put("reportedBy", "node-1"),
        site.get("/api/v1/cluster").json().getJsonObject("sharedData"));

    for (String name : List.of("Orders", "users")) {
      within(60, node.sharedData().getAsyncMap(name).compose(map -> map.put("k", "v")));
    }
    JsonObject filtered = site.get("/api/v1/cluster?filter=oRD").json();
    assertEquals("2", text(filtered, "/sharedData/data/maps/total"));
    assertEquals("1", text(filtered, "/sharedData/data/maps/matching"));
    assertEquals("Orders", at(filtered, "/sharedData/data/maps/items/0/name"));
    assertEquals(
        Runtime.getRuntime().maxMemory() / 2,
        figure(filtered.getJsonObject("sharedData"), "data", "maxBytes"));

    Site.Answer refused = site.get("/api/v1/cluster?filter=" + "x".repeat(201));
    assertEquals(400, refused.status());
    assertTrue(refused.body().contains("filter must be at most 200 characters"), refused.body());
  }

  @Test
  @Slow
  void anAgentReportsThePostgresBackendWithoutQueryingTheDatabase() throws Exception {
    PgConnectOptions unreachable =
        new PgConnectOptions().setHost("127.0.0.1").setPort(LoopbackPorts.next());
    Pool pool = PgBuilder.pool().connectingTo(unreachable).using(cluster.agent).build();
    cluster.startNodeWith(new PostgresAgreement(pool));
    cluster.startAgent();
    JsonObject status = awaitStatus(cluster.agent, shared -> !shared.isEmpty());
    Schemas.assertValid("cluster", status);
    assertEquals(
        new JsonObject().put("backend", "postgresql").put("reportedBy", "node-1"),
        status.getJsonObject("sharedData"));
  }
}
