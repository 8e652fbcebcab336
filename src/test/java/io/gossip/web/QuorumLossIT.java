package io.gossip.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.NoRetry;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Recovery of a real cluster from the dashboard of a plain agent. */
@Timeout(240)
@NoRetry
class QuorumLossIT extends InTheBrowser {
  private final QuorumCluster cluster = new QuorumCluster();
  @TempDir private Path folder;

  @AfterEach
  void close() throws Exception {
    cluster.close();
  }

  @Test
  void dashboardWarnsRecoversAndKeepsTheHistory() throws Exception {
    cluster.start(folder, 1);
    try (Dashboard dashboard = new Dashboard(chromium, Site.on(cluster.agent, "gossip"))) {
      dashboard.asOwner();
      cluster.crashMajority();
      assertThat(dashboard.find(".health .verdict")).containsText("Quorum lost");
      assertThat(dashboard.find(".is-quorum")).containsText("2 of 3 Raft voters are unreachable");
      assertThat(dashboard.find(".is-problem", "gossip recover")).hasCount(0);
      dashboard.isAccessible();
      dashboard.shots("quorum-lost");

      dashboard.at("?member=node-1");
      dashboard.find("main button", "Mark as left").first().click();
      dashboard.find("dialog button", "Continue").click();
      assertThat(dashboard.find("dialog .effect")).containsText("this can start a recovery");

      dashboard.at("");
      dashboard.find(".is-quorum button", "Recover").click();
      assertThat(dashboard.find("dialog .effect")).containsText("The latest writes may be lost");
      assertThat(dashboard.find("dialog .effect")).containsText("split brain");
      assertThat(dashboard.find("dialog button", "Cancel")).isFocused();
      dashboard.shotsOfWindow("quorum-confirm");
      dashboard.find("dialog .go").click();
      assertThat(dashboard.find("dialog .result")).containsText("recovered on node-3");
      dashboard.find("dialog .go").click();
      assertEquals("v", cluster.read());
      assertThat(dashboard.find(".is-quorum")).hasCount(0);
      assertThat(dashboard.find(".is-recovery")).containsText("The latest writes may be lost");
      assertHistory(dashboard);
      dashboard.shots("quorum-history");
    }
    // A new, read-only server has only the store to go by.
    try (Dashboard reader =
        new Dashboard(
            chromium, new Site(cluster.agent, new WebOptions().setPort(0).setActions("off")))) {
      assertHistory(reader);
    }
  }

  @Test
  void aLoneSurvivorContinuesDespiteExpectNodes() throws Exception {
    cluster.start(folder, 3);
    try (Dashboard dashboard = new Dashboard(chromium, Site.on(cluster.survivor(), "gossip"))) {
      dashboard.asOwner();
      cluster.crashMajority();
      assertThat(dashboard.find(".is-quorum .next")).containsText("gossip recover --keep");
      assertThat(dashboard.find(".is-quorum .next")).not().containsText("as left");

      dashboard.at("?member=node-1");
      dashboard.find("main button", "Mark as left").first().click();
      dashboard.find("dialog button", "Continue").click();
      assertThat(dashboard.find("dialog .effect")).containsText("does not restore the quorum");

      dashboard.at("");
      dashboard.find(".is-quorum button", "Recover").press("Enter");
      assertThat(dashboard.find("dialog .effect")).containsText("Fewer nodes are present");
      assertThat(dashboard.find("dialog .effect")).containsText("split brain");
      dashboard.page.keyboard().press("Tab");
      assertThat(dashboard.find("dialog .go", "Recover with fewer nodes")).isFocused();
      dashboard.page.keyboard().press("Enter");
      assertThat(dashboard.find("dialog .result")).containsText("continue with data");
      assertEquals("v", cluster.read());
      assertThat(dashboard.find(".is-quorum")).hasCount(0);
      dashboard.page.keyboard().press("Enter");
      assertThat(dashboard.find("dialog")).hasCount(0);
      assertThat(dashboard.find("body :focus")).hasCount(1);
    }
  }

  @Test
  void aDurableClusterIsAdvisedToStartItsVoters() throws Exception {
    cluster.start(folder, 1, true);
    Site site = Site.on(cluster.agent, "gossip");
    try (Dashboard dashboard = new Dashboard(chromium, site)) {
      dashboard.asOwner();
      cluster.crashMajority();
      assertThat(dashboard.find(".is-quorum .next"))
          .containsText("with their data directories; no data is lost");
      assertThat(dashboard.find(".is-quorum")).not().containsText("ecover");
      dashboard.shots("quorum-lost-durable");

      dashboard.at("?page=cluster");
      assertThat(dashboard.find(".notice", "Quorum lost")).containsText("no data is lost");

      site.awaitBody(cluster.agent, "/api/v1/history", body -> body.contains("Quorum lost"));
      dashboard.at("?page=history");
      assertThat(dashboard.find("[data-kind=critical]", "Quorum lost").first()).isVisible();
      dashboard.shots("quorum-history-durable");
    }
  }

  private static void assertHistory(Dashboard dashboard) {
    dashboard.at("?page=history");
    assertThat(dashboard.find("[data-kind=recovery]", "The latest writes may be lost")).hasCount(1);
  }
}
