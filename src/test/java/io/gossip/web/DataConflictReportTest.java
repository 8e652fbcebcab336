package io.gossip.web;

import static io.gossip.Futures.within;
import static io.gossip.web.QuorumCluster.awaitStats;
import static io.gossip.web.QuorumCluster.gauge;
import static io.gossip.web.TwoClusters.read;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Slow;
import io.gossip.bus.QuorumLoss;
import io.gossip.bus.Schemas;
import io.gossip.bus.SharedDataConflict;
import io.gossip.cli.Console;
import io.gossip.client.GossipClient;
import io.gossip.monitoring.health.Finding;
import io.gossip.monitoring.health.Health;
import io.gossip.monitoring.health.Severity;
import io.gossip.node.Waiting;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What operators see and do when two real clusters meet. */
@Timeout(240)
@Slow
class DataConflictReportTest {
  private final TwoClusters clusters = new TwoClusters();
  @TempDir private Path folder;

  @AfterEach
  void close() throws Exception {
    clusters.close();
  }

  @Test
  void everyMemberIsCriticalUntilAnOperatorChoosesTheDataToKeep() throws Exception {
    clusters.start(folder);
    Map<Vertx, Site> sites = new LinkedHashMap<>();
    for (Vertx member : clusters.members()) {
      sites.put(member, Site.on(member, "gossip"));
    }
    Site agent = sites.get(clusters.agent);
    clusters.meet();
    for (var member : sites.entrySet()) {
      assertReportsConflict(member.getKey(), member.getValue());
    }
    assertEquals("a", within(60, read(clusters.first.nodes.get(1))));
    assertEquals("b", within(60, read(clusters.second.nodes.get(1))));
    Console doctor =
        Console.run("doctor", "--timeout", "20s", "--peer", "127.0.0.1:" + clusters.agentPort());
    assertEquals(1, doctor.exit());
    assertContains("conflicting maps", doctor.out());

    GossipClient client = GossipClient.create(clusters.agent);
    assertEquals(
        409, assertThrows(ReplyException.class, () -> within(60, client.recover())).failureCode());
    assertEquals(
        400,
        assertThrows(ReplyException.class, () -> within(60, client.recover("7"))).failureCode());

    String kept = clusters.second.dataId;
    Console recover = Console.run("recover", "--keep", kept, "--web", agent.verticle.url());
    assertEquals(0, recover.exit(), recover.err());
    assertContains("continue with data " + kept, recover.out());
    for (Vertx node : clusters.nodes()) {
      Waiting.until(node, 60, () -> read(node).otherwiseEmpty(), "b"::equals);
    }
    for (Vertx member : clusters.members()) {
      JsonObject stats =
          awaitStats(
              member,
              now -> gauge(now, SharedDataConflict.GAUGE) == 0 && counter(now, "recoveries") > 0);
      assertEquals(1, counter(stats, "recoveries"));
    }
    assertContains("data-kept", codes(agent).toString());
    assertContains("\"action\":\"recover\",\"about\":\"" + kept, agent.get("/api/v1/audit").body());
    assertContains("\"dataId\":" + kept, agent.get("/api/v1/cluster").body());
  }

  private void assertReportsConflict(Vertx member, Site site) throws Exception {
    JsonObject stats =
        awaitStats(
            member,
            now ->
                now.getValue(SharedDataConflict.FIELD) instanceof JsonObject report
                    && SharedDataConflict.ofJson(report).data().stream()
                        .allMatch(data -> data.size() == 1 && data.serving()));
    Schemas.assertValid("stats", stats);
    assertContains("gossip recover --keep ID", stats.getJsonArray("problems").encode());
    Health health = Health.ofJson(site.get("/api/v1/health").json());
    assertEquals(Severity.CRITICAL, health.status());
    String text = health.findings().get(0).text();
    assertContains("Data " + clusters.first.dataId + " on a1, a2, a3: durable", text);
    assertContains("Data " + clusters.second.dataId + " on b1, b2, b3: durable", text);
    assertContains("\ngossip_voting_conflict 1", site.get("/metrics").body());
    assertContains("\"kind\":\"data-conflict\"", site.get("/api/v1/history").body());
  }

  @Test
  void aLeftoverNodeDoesNotReportAQuorumLossForTheCluster() throws Exception {
    clusters.start(folder);
    within(60, clusters.second.nodes.remove(0).close());
    within(60, clusters.second.nodes.remove(0).close());
    Vertx leftover = clusters.second.nodes.get(0);
    awaitStats(leftover, stats -> stats.containsKey(QuorumLoss.FIELD));
    clusters.meet();

    awaitStats(
        clusters.agent,
        stats ->
            stats.containsKey(SharedDataConflict.FIELD) && !stats.containsKey(QuorumLoss.FIELD));
    JsonObject own = awaitStats(leftover, stats -> stats.containsKey(SharedDataConflict.FIELD));
    assertTrue(own.containsKey(QuorumLoss.FIELD), own::encode);

    within(60, GossipClient.create(clusters.agent).recover(clusters.first.dataId));
    Waiting.until(leftover, 60, () -> read(leftover).otherwiseEmpty(), "a"::equals);
  }

  @Test
  void everyMemberReportsTheDiscardWhenInMemoryClustersMerge() throws Exception {
    clusters.start(null);
    Site agent = Site.on(clusters.agent, "gossip");
    clusters.meet();
    for (Vertx member : clusters.members()) {
      JsonObject stats = awaitStats(member, now -> counter(now, "discards") > 0);
      assertEquals(1, counter(stats, "discards"));
      assertFalse(stats.containsKey(SharedDataConflict.FIELD), stats::encode);
    }
    assertContains("data-discarded", codes(agent).toString());
    assertContains("\"kind\":\"data-discarded\"", agent.get("/api/v1/history").body());
    assertContains("\ngossip_discards_total 1", agent.get("/metrics").body());
  }

  private static List<String> codes(Site site) throws Exception {
    return Health.ofJson(site.get("/api/v1/health").json()).findings().stream()
        .map(Finding::code)
        .toList();
  }

  private static long counter(JsonObject stats, String name) {
    return stats.getJsonObject("counters").getLong(name, 0L);
  }

  private static void assertContains(String expected, String text) {
    assertTrue(text.contains(expected), () -> expected + " is not in " + text);
  }
}
