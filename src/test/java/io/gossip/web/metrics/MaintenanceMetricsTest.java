package io.gossip.web.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.bus.SampleMembers;
import io.gossip.bus.internal.MemberJson;
import io.gossip.member.Member;
import io.gossip.member.MemberState;
import io.gossip.monitoring.health.Finding;
import io.gossip.monitoring.health.Severity;
import io.gossip.node.LoopbackPeers;
import io.gossip.node.Waiting;
import io.gossip.web.Site;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class MaintenanceMetricsTest {
  private static final long NOW = 1_000_000;
  private static final Member AWAY = member("away", MemberState.DEAD, NOW + 1);
  private static final Member OVERDUE = member("overdue", MemberState.DEAD, NOW);
  private static final Member RUNNING = member("running", MemberState.ALIVE, NOW + 1);

  @Test
  void onlyOpenWindowsAreExported() {
    assertEquals(
        List.of(
            Map.of("member", "away", "state", "failed"),
            Map.of("member", "running", "state", "alive")),
        labels("gossip.member.maintenance", List.of(AWAY, OVERDUE, RUNNING)));
  }

  @Test
  void aFindingIsExplainedOnlyIfAllItsMembersAreDownDuringTheirWindows() {
    assertEquals(
        List.of(Map.of("code", "tolerance")),
        labels(
            "gossip.maintenance.findings",
            List.of(AWAY, OVERDUE, RUNNING),
            finding("tolerance", "away"),
            finding("voters", "away", "overdue"),
            finding("disk-failed", "running"),
            finding("singleton", "away"),
            finding("singleton", "running"),
            finding("maps-full"),
            finding("isolated")));
  }

  @Test
  void aPeerIsExpectedToBeIsolatedWhileAllOthersAreDownForMaintenance() {
    assertEquals(
        List.of(Map.of("code", "isolated")),
        labels("gossip.maintenance.findings", List.of(AWAY), finding("isolated")));
  }

  @Test
  void anotherPeerExportsTheWindowUntilItIsEndedAndAfterALeave() throws Exception {
    LoopbackPeers peers = new LoopbackPeers();
    try {
      peers.group("a", "b");
      Site site = Site.on(peers.vertx(), "a");
      peers.client("b").away(600_000).await(10, TimeUnit.SECONDS);
      String window = "gossip_member_maintenance{member=\"b\",state=\"%s\"} 1";
      String metrics = await(peers, site, text -> text.contains(window.formatted("alive")));
      assertTrue(metrics.contains("gossip_member_name{member=\"a\"} 1"), metrics);

      peers.client("b").away(0).await(10, TimeUnit.SECONDS);
      await(peers, site, text -> !text.contains("gossip_member_maintenance"));

      peers.client("b").away(600_000).await(10, TimeUnit.SECONDS);
      await(peers, site, text -> text.contains(window.formatted("alive")));
      peers.client("b").leave().await(10, TimeUnit.SECONDS);
      await(peers, site, text -> text.contains(window.formatted("left")));
    } finally {
      peers.close();
    }
  }

  private static String await(LoopbackPeers peers, Site site, Predicate<String> fits)
      throws Exception {
    return Waiting.until(
        peers.vertx(), 20, () -> site.getting("/metrics").map(Site.Answer::body), fits);
  }

  private static List<Map<String, String>> labels(
      String name, List<Member> members, Finding... findings) {
    return MaintenanceMetrics.of(NOW, members, List.of(findings)).stream()
        .filter(value -> value.metric().name().equals(name))
        .map(value -> value.metric().labels())
        .toList();
  }

  private static Finding finding(String code, String... members) {
    return new Finding(code, Severity.WARNING, "", "", "", List.of(members), 0);
  }

  private static Member member(String name, MemberState state, long awayUntil) {
    return MemberJson.decode(
        MemberJson.encode(SampleMembers.plain(name, state, 1)).put("away", awayUntil));
  }
}
