package io.gossip.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import io.gossip.NoRetry;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A data conflict between real clusters on the dashboard of a plain agent. */
@Timeout(240)
@NoRetry
class DataConflictIT extends InTheBrowser {
  private final TwoClusters clusters = new TwoClusters();
  @TempDir private Path folder;

  @AfterEach
  void close() throws Exception {
    clusters.close();
  }

  @Test
  void dashboardComparesTheDataAndOffersNoPlainRecovery() throws Exception {
    clusters.start(folder);
    try (Dashboard dashboard = new Dashboard(chromium, Site.on(clusters.agent, "gossip"))) {
      dashboard.asOwner();
      dashboard.at("?page=cluster");
      assertThat(dashboard.find(".data-id")).containsText(clusters.first.dataId);

      clusters.meet();
      dashboard.at("");
      assertThat(dashboard.find(".health .verdict")).containsText("Data conflict");
      assertThat(dashboard.find(".is-data-conflict")).containsText("gossip recover --keep ID");
      assertThat(dashboard.find(".health button", "Recover")).hasCount(0);
      dashboard.isAccessible();
      dashboard.shots("data-conflict");

      dashboard.find(".is-data-conflict a", "Compare the data").click();
      assertThat(dashboard.find(".is-sets tr", clusters.first.dataId)).containsText("a1");
      assertThat(dashboard.find(".is-sets tr", clusters.second.dataId)).containsText("b1");
      dashboard.isAccessible();
      dashboard.shots("cluster-data-conflict");
    }
  }
}
