package io.gossip.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.gossip.Futures.within;
import static io.gossip.web.BusyCluster.awaitStatus;
import static io.gossip.web.BusyCluster.figure;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.microsoft.playwright.assertions.LocatorAssertions.HasTextOptions;
import io.gossip.app.Gossip;
import io.gossip.integration.cluster.GossipClusterManager;
import io.gossip.integration.cluster.GossipClusterOptions;
import io.gossip.integration.cluster.Managers;
import io.gossip.web.BusyCluster.Node;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.Counter;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The Shared data page of real nodes. */
@Timeout(240)
class ClusterPageIT extends InTheBrowser {
  private final BusyCluster cluster = new BusyCluster();

  @AfterEach
  void close() throws Exception {
    cluster.close();
  }

  @Test
  void showsAHealthyClusterAHandoverAndALostQuorum() throws Exception {
    cluster.start();
    HostApplication application = new HostApplication(cluster.agent);
    Site site = application.start(new WebOptions(), HttpVersion.HTTP_1_1, router -> {});
    try (Dashboard dashboard =
        new Dashboard(chromium, "http://127.0.0.1:" + application.port() + "/gossip")
            .keeps(site.token())) {
      dashboard.at("");
      assertThat(dashboard.find(".raft-summary dt"))
          .hasText(new String[] {"Raft leader", "Failure tolerance", "Data size"});
      assertThat(dashboard.find(".raft-summary .is-tolerance .value")).hasText("1");
      assertThat(dashboard.find(".picture .role.is-leader")).hasCount(1);
      assertThat(dashboard.find(".picture .role.is-voter")).hasCount(2);
      dashboard.isAccessible();
      dashboard.shots("overview-raft");
      dashboard.find(".picture [data-member='node-3'] a").click();
      assertThat(dashboard.find(".workload .is-locks tbody tr", "billing")).isVisible();
      dashboard.at("?member=node-1");
      assertThat(dashboard.find(".workload .is-addresses tbody td")).hasText("2");
      dashboard.isAccessible();
      dashboard.shots("member-clustered");
      dashboard.find(".pages a", "Shared data").click();
      assertHealthy(dashboard);
      String leader = dashboard.find(".is-leader .value").textContent();
      Node leaving = cluster.node(leader.equals("node-1") ? "node-2" : "node-1");
      assertHandover(dashboard, leaving);
      assertQuorumLoss(dashboard, leaving);
    }
  }

  @Test
  void showsThatDataIsDurable(@TempDir Path directory) throws Exception {
    GossipClusterOptions options =
        new Managers().options().setSharedData("disk").setDataDirectory(directory.toString());
    Vertx node =
        within(
            60,
            Vertx.builder().withClusterManager(new GossipClusterManager(options)).buildClustered());
    try (Dashboard dashboard = new Dashboard(chromium, Site.on(node, "gossip"))) {
      within(60, node.sharedData().getCounter("orders").compose(Counter::incrementAndGet));
      within(
          60,
          node.sharedData().getAsyncMap("invoice\u202efdp.exe").compose(map -> map.put("k", "v")));
      node.eventBus().consumer("news", message -> {});
      node.setPeriodic(
          200,
          due -> {
            node.eventBus().publish("news", "");
            node.sharedData().getCounter("orders").compose(Counter::incrementAndGet);
          });
      dashboard.at("").find(".pages a", "Shared data").click();
      assertThat(dashboard.find(".is-durability .value")).hasText("On disk");
      assertThat(dashboard.find(".is-maps tbody th")).hasText("invoice\\u202efdp.exe");
      Gossip gossip = within(60, Gossip.start(node));
      within(60, gossip.sessionStore().put(gossip.sessionStore().createSession(600_000)));
      within(60, gossip.increment("rate:ada", 600_000));
      assertThat(dashboard.find(".is-maps tbody th", "Sessions")).hasText("Sessions");
      dashboard.find(".cluster-page .search").fill("rate");
      assertThat(dashboard.find(".is-maps tbody th")).hasText(new String[] {"Rate limits"});
      dashboard.find(".pages a", "Metrics").click();
      for (String chart : List.of("calls", "commit", "flush", "bus")) {
        assertThat(dashboard.find("[data-chart=" + chart + "] .legend .number").first())
            .hasText(Pattern.compile("\\d"), new HasTextOptions().setTimeout(60_000));
      }
      dashboard.shots("cluster-charts");
    } finally {
      within(60, node.close());
    }
  }

  private static void assertHealthy(Dashboard dashboard) {
    assertThat(dashboard.find(".is-voters .value")).hasText("3 of 3");
    assertThat(dashboard.find(".is-tolerance .value")).hasText("1");
    assertThat(dashboard.find(".is-durability .value")).hasText("In memory");
    assertThat(dashboard.find(".is-size")).containsText("9.4% of 8 MiB");
    assertThat(dashboard.find(".is-replicas tbody tr", "Leader")).hasCount(1);
    assertThat(dashboard.find(".is-replicas tbody .number")).hasText(new String[] {"0", "0", "0"});
    assertThat(dashboard.find(".is-maps tbody th"))
        .hasText(new String[] {"sessions", BusyCluster.MARKUP});
    assertThat(dashboard.find(".is-counters tbody td")).hasText("9,223,372,036,854,775,807");
    assertThat(dashboard.find(".is-locks tbody tr", "billing")).containsText("node-3");
    assertThat(dashboard.find(".is-addresses tbody tr")).containsText("node-1 (2), node-4");
    assertThat(dashboard.find(".cluster-page :is(.notice, .stale, img)")).hasCount(0);
    assertFalse(dashboard.page.content().contains(BusyCluster.SECRET));
    dashboard.isAccessible();
    dashboard.shots("cluster-healthy");

    dashboard.find(".cluster-page .search").fill("SESS");
    assertThat(dashboard.find(".is-maps .found")).hasText("1 matching, 2 in total");
    assertThat(dashboard.find(".is-addresses")).containsText("No name matches the filter.");
    dashboard.find(".cluster-page .search").fill("");
  }

  /** The successor is stalled, so the handover lasts until it resumes. */
  private void assertHandover(Dashboard dashboard, Node leaving) throws Exception {
    cluster.stall(cluster.node("node-4"));
    Future<Void> closed = leaving.vertx().close();
    assertThat(dashboard.find(".notice", "Handover in progress")).containsText(leaving.name());
    assertThat(dashboard.find(".is-replicas tbody tr", leaving.name())).containsText("Leaving");
    assertThat(dashboard.find(".is-replicas tbody tr", "node-4"))
        .containsText("LearnerNot responding");
    assertThat(dashboard.find(".is-replicas tbody tr", "node-4").locator(".number"))
        .not()
        .hasText("0");
    dashboard.isAccessible();
    dashboard.shots("cluster-handover");

    cluster.resume();
    within(60, closed);
    assertThat(dashboard.find(".is-replicas tbody tr", "node-4")).containsText("VoterOnline");
    assertThat(dashboard.find(".cluster-page .notice")).hasCount(0);
  }

  private void assertQuorumLoss(Dashboard dashboard, Node left) throws Exception {
    Node survivor = cluster.node("node-3");
    awaitStatus(survivor.vertx(), shared -> figure(shared, "raft", "failuresTolerated") == 1);
    cluster.crash(
        cluster.nodes.stream().filter(node -> !List.of(left, survivor).contains(node)).toList());
    assertThat(dashboard.find(".cluster-page .notice", "Quorum lost")).containsText("node-4");
    assertThat(dashboard.find(".is-leader .value")).hasText("None");
    assertThat(dashboard.find(".is-voters .value")).hasText("1 of 3");
    assertThat(dashboard.find(".notice", "may be out of date")).containsText("copy on node-3");
    assertThat(dashboard.find(".is-maps .badge")).hasText("stale");
    assertThat(dashboard.find(".is-maps tbody tr", "sessions").locator("td").first()).hasText("12");
    dashboard.isAccessible();
    dashboard.shots("cluster-quorum-lost");
  }

  @Test
  void showsZonesAndNamesTheOneThatHoldsTheQuorum() throws Exception {
    cluster.startAgent();
    for (String zone : List.of("east", "east", "west")) {
      cluster.startNodeIn(zone);
    }
    within(
        60, cluster.nodes.get(0).vertx().sharedData().getCounter("orders").compose(Counter::get));
    try (Dashboard dashboard = new Dashboard(chromium, Site.on(cluster.agent, "gossip"))) {
      dashboard.at("");
      assertThat(dashboard.find(".finding.is-zone-quorum"))
          .containsText("2 of 3 Raft voters have zone=east.");
      dashboard.shots("overview-zone-quorum");
      dashboard.find(".pages a", "Shared data").click();
      assertThat(dashboard.find(".is-replicas [data-label=Zone]", "east")).hasCount(2);

      cluster.startNodeIn("north");
      assertThat(dashboard.find(".is-replicas tbody tr", "north")).containsText("Voter");
      assertThat(dashboard.find(".is-replicas [data-label=Zone]", "east")).hasCount(1);
      assertThat(dashboard.find(".health-line")).not().containsText("one zone");
      dashboard.isAccessible();
      dashboard.shots("cluster-zones");
    }
  }

  @Test
  void showsNoEventBusForAMemberThatOnlySharesData() throws Exception {
    JsonObject config =
        new JsonObject()
            .put("gossip", JsonObject.of("host", "127.0.0.1", "port", 0))
            .put("sharedData", "memory")
            .put("expectNodes", 1);
    Vertx member = Vertx.vertx();
    try {
      Gossip gossip = within(60, Gossip.start(member, config));
      within(60, gossip.sharedData().getLock("billing"));
      try (Dashboard dashboard = new Dashboard(chromium, Site.on(member, "gossip"))) {
        dashboard.at("?page=cluster");
        assertThat(dashboard.find(".is-locks tbody tr", "billing")).isVisible();
        assertThat(dashboard.find(".is-replicas tbody tr")).hasCount(1);
        assertThat(dashboard.find(".is-nodes, .is-addresses")).hasCount(0);
        dashboard.isAccessible();
      }
    } finally {
      within(60, member.close());
    }
  }

  @Test
  void explainsWhyThereIsNoRaftGroup() throws Exception {
    cluster.startAgent();
    try (Dashboard dashboard = new Dashboard(chromium, Site.on(cluster.agent, "gossip"))) {
      dashboard.at("?page=cluster");
      assertThat(dashboard.find(".cluster-page"))
          .containsText("No reachable member has shared data");
      cluster.startNode(manager -> {});
      assertThat(dashboard.find(".cluster-page .notice")).containsText("Shared data is not in use");
      assertThat(dashboard.find(".is-nodes tbody th")).hasText("node-2");
    }
  }
}
