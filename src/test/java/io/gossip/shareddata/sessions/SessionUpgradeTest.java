package io.gossip.shareddata.sessions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import io.gossip.Slow;
import io.gossip.shareddata.sessions.SiteCluster.Store;
import io.gossip.shareddata.sessions.SiteVisitor.Page;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Sessions through a rolling upgrade from the latest release, and through its rollback. */
@Slow
@Timeout(600)
class SessionUpgradeTest {
  private final List<SiteVisitor> users = new ArrayList<>();
  private SiteCluster site;

  @AfterEach
  void stop() throws InterruptedException {
    site.stop();
  }

  @ParameterizedTest
  @EnumSource(names = {"RAFT", "POSTGRES"})
  void everySessionAndCookieStaysValid(Store store, @TempDir Path folder) throws Exception {
    site = new SiteCluster(store, folder);
    site.start(true);
    browse("start");
    for (int i = 0; i < 3; i++) {
      site.restart(i, false);
      browse("upgrade" + i);
    }
    // The logs then contain the removals of unconfirmed sessions.
    String large = "/?flush&put=token&value=" + "x".repeat(3_000);
    for (int i = 0; i < 1_000; i++) {
      assertThat(new SiteVisitor(site, "/plain").get(large).status()).isEqualTo(200);
    }
    for (int i = 0; i < 3; i++) {
      site.restart(i, true);
      browse("rollback" + i);
    }
  }

  /** Lets new users log in, and all users change their sessions. */
  private void browse(String stage) {
    for (int i = 0; i < 15; i++) {
      SiteVisitor user = new SiteVisitor(site, "/plain");
      user.get("/?put=cart&value=tea");
      user.get("/login?user=ada");
      assertThat(user.get("/").user()).as(stage).isEqualTo("ada");
      users.add(user);
    }
    for (SiteVisitor user : users) {
      List<CompletableFuture<Page>> changes =
          IntStream.range(0, 3)
              .mapToObj(i -> user.send("/?flush&put=k" + i + "&value=" + stage))
              .toList();
      assertThat(changes).as(stage).allMatch(change -> change.join().status() == 200);
      Page next = user.get("/");
      assertThat(next.user()).as(stage).isEqualTo("ada");
      assertThat(next.values())
          .contains(
              entry("cart", "tea"), entry("k0", stage), entry("k1", stage), entry("k2", stage));
    }
  }
}
