package io.gossip.web;

import static io.gossip.Futures.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Owner;
import io.gossip.cli.agent.AgentSettings;
import io.gossip.cli.agent.LocalPeer;
import io.gossip.cli.demo.DemoCluster;
import io.gossip.cli.demo.DemoPage;
import io.gossip.member.HostAndPort;
import io.gossip.node.LoopbackPeers;
import io.gossip.storage.StorageOptions;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientOptions;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Where the demo's controls exist, and who may use them. */
@Timeout(90)
class DemoControlsTest {
  private static final String DEMO = "/api/v1/demo";
  private static final List<String> ACTIONS = List.of("crash", "pause", "cut", "restart", "add");
  private static final String WEB_1 = "{\"peer\":\"web-1\"}";

  private final Vertx vertx = Vertx.vertx();

  @AfterEach
  void close() throws Exception {
    await(vertx.close());
  }

  @Test
  void neitherAnAgentNorAWebVerticleHasThem() throws Exception {
    LocalPeer agent =
        new LocalPeer(
            vertx,
            new AgentSettings(
                LoopbackPeers.options("web-1"),
                Optional.empty(),
                new StorageOptions(),
                Optional.of(new HostAndPort("127.0.0.1", 0)),
                new WebOptions(),
                Map.of()));
    await(agent.start());
    int port = URI.create(agent.dashboard().orElseThrow()).getPort();
    String token =
        Owner.authorization("http://127.0.0.1:" + port + "/api/").substring("Bearer ".length());
    for (Site site :
        List.of(
            new Site(vertx, "", port, new HttpClientOptions()).withToken(token),
            Site.on(vertx, "gossip"))) {
      assertEquals(200, site.get("/api/v1/members").status());
      assertFalse(site.get("/").body().contains("name=\"gossip-"));
      assertEquals(404, site.get(DEMO).status());
      for (String action : ACTIONS) {
        assertEquals(404, site.postJson(DEMO + "/" + action, WEB_1).status(), action);
      }
    }
  }

  @Test
  void theyHaveTheGuardsOfOtherActionsAndOutlastTheLastPeer(@TempDir Path folder) throws Exception {
    DemoCluster cluster = new DemoCluster(vertx, folder, false);
    try {
      Site site = demo("127.0.0.1", cluster);
      Site stranger = site.anonymous();
      cluster.startPeer();
      assertRefused(site, "add", "{}", "the demo is starting");
      cluster.startApplication();
      for (String action : ACTIONS) {
        String path = DEMO + "/" + action;
        assertEquals(
            403, await(stranger.asking(path, WEB_1, "origin", "http://other.example")).status());
        assertEquals(
            403, await(stranger.asking(path, WEB_1, "sec-fetch-site", "cross-site")).status());
        assertEquals(401, stranger.postJson(path, WEB_1).status());
        assertEquals(421, await(site.asking(path, WEB_1, "host", "other.example")).status());
        assertEquals(415, site.post(path, WEB_1, "content-type", "text/plain").status());
        assertEquals(405, site.get(path).status());
      }
      assertRefused(site, "crash", "{}", "peer must be the name of a peer, was null");
      assertRefused(site, "crash", "{\"peer\":\"x\"}", "the demo has no peer named x");
      assertFalse(site.get(DEMO).json().containsKey("effect"));

      assertEquals(200, site.postJson(DEMO + "/crash", WEB_1).status());
      assertRefused(
          site, "pause", WEB_1, "the action pause is not possible while web-1 is crashed");
      site.awaitBody(vertx, "/api/v1/members", body -> body.contains("No peer of the demo"));
      assertEquals(200, site.postJson(DEMO + "/restart", WEB_1).status());
      site.awaitBody(vertx, "/api/v1/services", body -> body.contains("serving"));
      assertTrue(site.get(DEMO).body().contains("\"state\":\"running\""));
    } finally {
      await(cluster.stop());
    }
  }

  @Test
  void onlyADemoOnLoopbackPutsTheTokenIntoItsPage() throws Exception {
    Site local = demo("127.0.0.1", null);
    assertTrue(local.anonymous().get("/").body().contains(local.token()));
    Site shared = demo("0.0.0.0", null);
    assertFalse(shared.anonymous().get("/").body().contains(shared.token()));
    assertTrue(shared.anonymous().get("/api/v1/session").json().getBoolean("mayRead"));
  }

  private Site demo(String host, DemoCluster cluster) throws Exception {
    Site site = new Site(vertx, DemoPage.verticle(vertx, new HostAndPort(host, 0), cluster));
    return site.withToken(site.verticle.ownerUrl().replaceFirst(".*=", ""));
  }

  private static void assertRefused(Site site, String action, String body, String detail)
      throws Exception {
    assertEquals(detail, site.postJson(DEMO + "/" + action, body).json().getString("detail"));
  }
}
