package io.gossip.web;

import static io.gossip.Futures.within;
import static io.gossip.web.QuorumCluster.awaitStats;
import static io.gossip.web.QuorumCluster.gauge;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Slow;
import io.gossip.bus.PeerReads;
import io.gossip.bus.QuorumLoss;
import io.gossip.bus.Recovery;
import io.gossip.bus.Schemas;
import io.gossip.cli.Console;
import io.gossip.client.GossipClient;
import io.gossip.integration.health.ViewAgrees;
import io.gossip.node.Waiting;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Quorum loss and recovery as operators see them, on a clustered node and on a plain agent. */
@Timeout(180)
@Slow
class QuorumLossTest {
  private final QuorumCluster cluster = new QuorumCluster();
  @TempDir private Path folder;

  @AfterEach
  void close() throws Exception {
    cluster.close();
  }

  @Test
  void everyMemberReportsTheLossAndAnAgentRecoversTheData() throws Exception {
    cluster.start(folder, 1);
    Map<Vertx, Site> sites =
        Map.of(
            cluster.agent,
            Site.on(cluster.agent, "gossip"),
            cluster.survivor(),
            Site.on(cluster.survivor(), "gossip"));
    BlockingQueue<Recovery> events = new LinkedBlockingQueue<>();
    sites.keySet().forEach(member -> GossipClient.create(member).onRecovery(events::add));
    for (Site site : sites.values()) {
      assertEquals(409, postRecover(site, "{}").status());
      assertEquals(400, postRecover(site, "{\"force\":true}").status());
    }
    assertContains("no node reports a lost Raft quorum", doctor().out());
    JsonObject drift =
        Waiting.until(
            cluster.agent,
            60,
            PeerReads.of(cluster.agent)::drift,
            all -> all.getInteger("unknown") == 0);
    assertEquals(3, drift.getInteger("same"), drift::encode);

    cluster.crashMajority();
    for (var member : sites.entrySet()) {
      assertReportsLoss(member.getKey(), member.getValue());
    }
    Console doctor = doctor();
    assertEquals(1, doctor.exit());
    assertContains("the Raft quorum is lost", doctor.out());
    GossipClient survivor = GossipClient.create(cluster.survivor());
    assertEquals("", within(60, survivor.stats()).getJsonObject("voting").getString("leader"));
    assertContains("there is no leader", within(60, survivor.why("node-3")).sentences().toString());

    Console recover = Console.run("recover", "--web", sites.get(cluster.agent).verticle.url());
    assertEquals(0, recover.exit(), recover.err());
    assertContains("The latest writes may be lost", recover.out());
    assertEquals("v", cluster.read());
    for (var member : sites.entrySet()) {
      Recovery event = events.poll(30, TimeUnit.SECONDS);
      assertNotNull(event);
      Schemas.assertValid("recovery", event.toJson());
      assertEquals("node-3", event.member());
      assertReportsOneRecovery(member.getKey(), member.getValue());
      assertContains(
          "\"from\":\"agent\",\"action\":\"raft.recover\",\"outcome\":\"done\"",
          member.getValue().get("/api/v1/audit").body());
    }
    assertEquals(List.of(), List.copyOf(events));
  }

  @Test
  void automaticRecoveryIsReported() throws Exception {
    cluster.start(folder, 1);
    cluster.crashMajority();
    GossipClient client = GossipClient.create(cluster.survivor());
    within(60, client.forceLeave("node-1", false));
    within(60, client.forceLeave("node-2", false));
    assertReportsOneRecovery(cluster.agent, Site.on(cluster.agent, "gossip"));
  }

  @Test
  void clusteredNodeRecoversOnlyOnce() throws Exception {
    cluster.start(folder, 1);
    cluster.crashMajority();
    GossipClient client = GossipClient.create(cluster.survivor());
    assertEquals("node-3", within(60, client.recover()).member());
    assertEquals("v", cluster.read());
    assertEquals(
        409, assertThrows(ReplyException.class, () -> within(60, client.recover())).failureCode());
  }

  @Test
  void namingTheDataLetsALoneSurvivorRecoverDespiteExpectNodes() throws Exception {
    cluster.start(folder, 3);
    cluster.crashMajority();
    JsonObject stats = within(60, GossipClient.create(cluster.survivor()).stats());
    String id = stats.getJsonObject("voting").getLong("dataId").toString();
    assertEquals(id, within(60, GossipClient.create(cluster.agent).recover(id)).kept());
    assertEquals("v", cluster.read());
    JsonObject after = awaitStats(cluster.agent, now -> gauge(now, "voting.quorum") == 1);
    assertEquals(1, after.getJsonObject("counters").getInteger("recoveries"));
  }

  @Test
  void agentRelaysAFailureAndDropsTheReportOfAFailedNode() throws Exception {
    cluster.start(folder, 3);
    cluster.crashMajority();
    ReplyException failure =
        assertThrows(
            ReplyException.class, () -> within(60, GossipClient.create(cluster.agent).recover()));
    assertEquals(409, failure.failureCode());
    assertContains("gossip recover --keep", failure.getMessage());

    cluster.crashSurvivor();
    JsonObject stats = awaitStats(cluster.agent, now -> gauge(now, "members.failed") == 3);
    assertFalse(stats.getJsonObject("gauges").containsKey("voting.quorum"), stats::encode);
  }

  private static void assertReportsLoss(Vertx member, Site site) throws Exception {
    JsonObject stats = site.get("/api/v1/stats").json();
    Schemas.assertValid("stats", stats);
    assertEquals(
        Set.of("node-1", "node-2"),
        Set.copyOf(QuorumLoss.ofJson(stats.getJsonObject(QuorumLoss.FIELD)).missing()));
    assertEquals(
        1,
        stats.getJsonArray("problems").stream()
            .filter(problem -> problem.toString().contains("gossip recover"))
            .count());
    Site.Answer ready = site.get("/health/ready");
    assertEquals(200, ready.status());
    assertContains("gossip recover", ready.body());
    assertContains(
        "gossip recover", within(60, Future.future(new ViewAgrees(member))).getData().encode());
    assertContains("\ngossip_voting_quorum 0", site.get("/metrics").body());
    assertContains(
        "CRITICAL: Quorum lost", Console.run("top", "--once", "--web", site.verticle.url()).out());
  }

  private static void assertReportsOneRecovery(Vertx member, Site site) throws Exception {
    awaitStats(
        member,
        stats -> !stats.containsKey(QuorumLoss.FIELD) && gauge(stats, "voting.quorum") == 1);
    assertContains("\ngossip_recoveries_total 1", site.get("/metrics").body());
    JsonObject stored = site.get("/api/v1/recoveries").json();
    Schemas.assertValid("audit-list", stored);
    assertEquals(1, stored.getJsonArray("entries").size(), stored::encode);
    assertContains("The latest writes may be lost", stored.encode());
  }

  private Console doctor() {
    return Console.run("doctor", "--timeout", "20s", "--peer", "127.0.0.1:" + cluster.agentPort());
  }

  private static Site.Answer postRecover(Site site, String body) throws Exception {
    return site.post("/api/v1/recover", body, site.asOwner("content-type", "application/json"));
  }

  private static void assertContains(String expected, String text) {
    assertTrue(text.contains(expected), () -> expected + " is not in " + text);
  }
}
