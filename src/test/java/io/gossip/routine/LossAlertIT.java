package io.gossip.routine;

import static io.gossip.harness.ProcessCluster.log;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.ChildJvm;
import io.gossip.NoRetry;
import io.gossip.cli.NetworkNamespaces;
import io.gossip.harness.Poll;
import io.gossip.interop.InstalledProgram;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows the alert for a crashed member of the production example in a real Prometheus. Its five
 * minutes last 20 s here, unless {@code -Dlong} is set.
 */
@NoRetry
@Timeout(900)
class LossAlertIT {
  private static final String ALERT = "GossipMembersFailed";

  private final Example example = new StorefrontExample();
  private Site site;
  private Alerts alerts;

  @BeforeEach
  void prepare(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder) throws Exception {
    InstalledProgram.assume("nft");
    InstalledProgram.assume("prometheus");
    assumeTrue(NetworkNamespaces.problem().isEmpty(), "network namespaces need root and iproute2");
    site = new Site(folder, example);
    alerts = new Alerts(folder, LossAlertIT::shorten);
  }

  private static String shorten(String rules) {
    return System.getProperty("long") != null
        ? rules
        : rules.replace("[6m:15s]", "[24s:1s]").replace("[6m]", "[24s]");
  }

  @AfterEach
  void close() throws IOException {
    if (alerts != null) {
      alerts.close();
    }
    if (site != null) {
      site.close();
    }
  }

  @Test
  void theAlertSurvivesAVisitorAndAnUpdateAndEndsAfterAReplacement() throws Exception {
    Member observer = site.newMember();
    example.createSecrets(site, observer);
    site.useSeeds(List.of(observer.name()));
    site.useRelease(ChildJvm.classPath());
    site.start(observer);
    List<Member> others = List.of(join(), join(), join());

    site.kill(List.of(others.get(0)));
    alerts.scrape(site.running());
    new Poll(Duration.ofMinutes(7), 500)
        .until(ALERT, () -> alerts.firing().contains(ALERT), () -> "");

    Member visitor = join();
    awaitAlert(observer, false);
    site.kill(List.of(observer));
    site.useSeeds(List.of(others.get(1).name()));
    site.start(observer);
    awaitMembers(observer);
    stop(visitor);
    awaitAlert(observer, true);

    site.useSeeds(List.of(observer.name()));
    for (Member old : others.subList(1, 3)) {
      join();
      awaitAlert(observer, false);
      stop(old);
      awaitAlert(observer, true);
    }
    assertThat(observer.log()).contains("withdraws the replacement of " + others.get(0).name());

    join();
    awaitAlert(observer, false);
  }

  private Member join() throws IOException, InterruptedException {
    Member member = site.newMember();
    site.start(member);
    awaitMembers(member);
    return member;
  }

  private void awaitMembers(Member member) throws IOException, InterruptedException {
    String all = "gossip_members{state=\"alive\"} " + site.running().size();
    site.await(member + " to join", () -> Http.get(member.web(), "/metrics").contains(all));
    alerts.scrape(site.running());
  }

  private void stop(Member member) throws IOException {
    site.stop(member);
    alerts.scrape(site.running());
  }

  private void awaitAlert(Member observer, boolean firing) throws InterruptedException {
    String status = firing ? "critical" : "notice";
    site.await(
        "the status " + status + ", and the alert to match",
        () ->
            status.equals(observer.json("/api/v1/health", 10).getString("status"))
                && alerts.firing().contains(ALERT) == firing);
    log("The status is %s", status);
  }
}
