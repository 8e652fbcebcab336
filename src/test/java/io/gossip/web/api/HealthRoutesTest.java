package io.gossip.web.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.bus.Schemas;
import io.gossip.bus.internal.Addresses;
import io.gossip.cli.Console;
import io.gossip.member.MemberState;
import io.gossip.node.GossipVerticle;
import io.gossip.node.LoopbackPeers;
import io.gossip.storage.StorageOptions;
import io.gossip.storage.StorageVerticle;
import io.gossip.web.FakePeer;
import io.gossip.web.Site;
import io.gossip.web.WebOptions;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The health result and the history over HTTP, and the commands that present them. */
@Timeout(90)
class HealthRoutesTest {
  private final LoopbackPeers peers = new LoopbackPeers();
  private final Vertx vertx = peers.vertx();
  @TempDir Path folder;

  @AfterEach
  void close() throws Exception {
    peers.close();
  }

  /** The list can hold a day of departed members. */
  @Test
  void healthReadsTheMemberListOnlyWhileAnEventIsMissing() throws Exception {
    peers.group("a", "b");
    peers.awaitState("a", 30, "b", MemberState.ALIVE);
    Site site = Site.on(vertx, "a").following();
    AtomicInteger lists = new AtomicInteger();
    vertx
        .eventBus()
        .addOutboundInterceptor(
            delivery -> {
              if (delivery.message().address().equals(new Addresses("a").list())) {
                lists.incrementAndGet();
              }
              delivery.next();
            });
    for (int i = 0; i < 20; i++) {
      // On a busy machine, b can be suspected for a moment.
      assertEquals(2, site.get("/api/v1/health").json().getInteger("expected"));
    }
    assertTrue(lists.get() < 10, lists + " lists for 20 requests");
  }

  @Test
  void everyConsumerPresentsTheSameResultAndThePeerStaysReady() throws Exception {
    FakePeer peer = new FakePeer(vertx, "fake", "r1");
    peer.with(
        FakePeer.member("a", 1, MemberState.ALIVE, 60),
        FakePeer.member("b", 2, MemberState.DEAD, 60),
        FakePeer.member("old", 3, MemberState.LEFT, 60));
    Site site = Site.on(vertx, "fake").following();
    JsonObject health = site.get("/api/v1/health").json();
    Schemas.assertValid("cluster-health", health);
    assertEquals("1 of 2 members has failed", health.getString("headline"));
    assertEquals(health, site.get("/health").json());
    assertEquals(200, site.get("/health/ready").status());
    String metrics = site.get("/metrics").body();
    assertContains("gossip_cluster_health{status=\"critical\"} 1", metrics);
    assertContains("gossip_cluster_health{status=\"ok\"} 0", metrics);
    assertContains("gossip_cluster_findings{code=\"failed\",severity=\"critical\"} 1", metrics);

    String line = "1 of 2 members has failed (b)";
    assertContains(
        "CRITICAL: " + line, Console.run("top", "--once", "--web", site.verticle.url()).out());
    String address = "127.0.0.1:" + peers.start("real").actualPort();
    Console doctor =
        Console.run("doctor", "--timeout", "10s", "--peer", address, "--web", site.verticle.url());
    assertContains("FAILED   health       " + line, doctor.out());
    assertEquals(1, doctor.exit());
    assertContains(
        "unknown  health ", Console.run("doctor", "--timeout", "10s", "--peer", address).out());

    peer.stop();
    assertEquals(503, site.get("/health").status());
  }

  @Test
  void aUserEventSurvivesARestart() throws Exception {
    StorageOptions options =
        new StorageOptions().setAddress("a").setFile(folder.resolve("a.db").toString());
    String store = deploy(options);
    GossipVerticle first = peers.start(LoopbackPeers.quick("a").setStorage(true));
    peers.client("a").event("deploy").await(10, TimeUnit.SECONDS);
    vertx.undeploy(first.deploymentID()).await(20, TimeUnit.SECONDS);
    vertx.undeploy(store).await(20, TimeUnit.SECONDS);

    deploy(options);
    peers.start(LoopbackPeers.quick("a").setStorage(true));
    Site site = Site.on(vertx, "a");
    JsonObject history = site.get("/api/v1/history").json();
    Schemas.assertValid("history", history);
    assertContains("The event deploy was received.", history.encode());
    assertContains("a (this peer) restarted", history.encode());
    JsonObject recording = site.get("/api/v1/film?explain=true").json();
    Schemas.assertValid("film", recording);
    assertEquals(
        history.getJsonArray("steps"), recording.getJsonObject("history").getJsonArray("steps"));
    assertEquals(400, site.get("/api/v1/film?explain=yes").status());
  }

  @Test
  void actionsAppearOnlyInTheAuditedHistory() throws Exception {
    peers.start("a");
    Site site = Site.on(vertx, "a").following();
    site.postJson("/api/v1/tags", "{\"tags\":{\"role\":\"web\"}}");
    assertContains("changed the tags", site.get("/api/v1/history/audited").body());
    assertFalse(site.get("/api/v1/history").body().contains("changed the tags"));
    Site readOnly = new Site(vertx, new WebOptions().setAddress("a").setPort(0).setActions("off"));
    assertEquals(
        readOnly.get("/api/v1/audit").status(), readOnly.get("/api/v1/history/audited").status());
    assertEquals(403, readOnly.get("/api/v1/history/audited").status());
  }

  private String deploy(StorageOptions options) throws Exception {
    return vertx.deployVerticle(new StorageVerticle(options)).await(30, TimeUnit.SECONDS);
  }

  private static void assertContains(String expected, String actual) {
    assertTrue(actual.contains(expected), actual);
  }
}
