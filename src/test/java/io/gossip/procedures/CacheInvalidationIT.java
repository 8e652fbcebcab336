package io.gossip.procedures;

import static io.gossip.harness.ProcessCluster.log;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.NoRetry;
import io.gossip.harness.Poll;
import io.gossip.harness.ProcessCluster;
import io.gossip.soak.Release;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Sends bursts of user events among four processes of the production example. */
@NullMarked
@NoRetry
@Timeout(600)
class CacheInvalidationIT {
  private static final int BURST = 5_000;
  private static final String MISSED = "This peer has missed user events";

  /** Longer than peers keep events for repair. */
  private static final long PAUSE_MILLIS = 35_000;

  private final ProcessCluster<StorefrontProcess> cluster =
      new ProcessCluster<>(new Poll(Duration.ofMinutes(2), 50));

  @BeforeEach
  void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder) throws Exception {
    for (int i = 1; i <= 4; i++) {
      cluster.add(new StorefrontProcess("web-" + i, folder, CacheStorefront.class));
    }
    for (StorefrontProcess server : cluster.all()) {
      server.start(cluster.all());
    }
    awaitCluster();
  }

  @AfterEach
  void close() throws InterruptedException {
    cluster.kill(cluster.all());
  }

  @Test
  void burstsArriveWholeEvenIfTheSenderStops() throws Exception {
    List<StorefrontProcess> all = cluster.all();
    burst(all.subList(0, 1));
    awaitKeys(all, BURST, "a burst from one sender");
    burst(all.subList(0, 3));
    awaitKeys(all, 4 * BURST, "bursts from three senders");
    assertThat(counts(all.get(0)).getJsonObject("outcomes"))
        .isEqualTo(JsonObject.of("sent", 2 * BURST));

    burst(all.subList(0, 1));
    cluster.stop(all.subList(0, 1), 30);
    awaitKeys(all.subList(1, 4), 5 * BURST, "a burst and a graceful stop");
  }

  @Test
  void onlyTheMemberThatWasPausedReportsALoss() throws Exception {
    List<StorefrontProcess> all = cluster.all();
    StorefrontProcess paused = all.get(3);
    StorefrontProcess restarted = all.get(2);
    restarted.kill();
    paused.signal("STOP");
    burst(all.subList(0, 1));
    awaitKeys(all.subList(0, 2), BURST, "a burst beside a paused member");
    restarted.start(all);
    Thread.sleep(PAUSE_MILLIS);
    paused.signal("CONT");

    cluster.await("the warning", () -> findings(paused).contains("events-missed"));
    cluster.await("the log line", () -> paused.log().contains(MISSED));
    int received = counts(paused).getJsonArray("keys").getInteger(0);
    assertThat(paused.log()).contains("at least " + (BURST - received) + " of");
    for (StorefrontProcess other : all.subList(0, 3)) {
      assertThat(findings(other)).as("%s", other).doesNotContain("events-missed");
      assertThat(other.log()).doesNotContain(MISSED);
    }
  }

  @Test
  void membersOfTheLastReleaseExchangeEventsWithThisOne() throws Exception {
    List<StorefrontProcess> all = cluster.all();
    List<StorefrontProcess> older = List.of(all.get(1), all.get(3));
    cluster.stop(older, 30);
    for (StorefrontProcess server : older) {
      server.start(all, Release.LATEST);
    }
    awaitCluster();

    for (StorefrontProcess sender : all) {
      sender.get("/evict?100");
    }
    awaitKeys(all, 400, "events from both releases");

    burst(all.subList(0, 1));
    awaitKeys(all, 400 + BURST, "a burst of this release");
    burst(older.subList(0, 1));
    awaitKeys(all, 400 + 2 * BURST, "a burst of the last release");
  }

  private void awaitCluster() throws InterruptedException {
    for (StorefrontProcess server : cluster.all()) {
      cluster.await(server + " to start", () -> counts(server).getJsonArray("keys").size() == 4);
      cluster.await(
          server + " to list all members",
          () -> server.json("/api/v1/members", 30).getJsonArray("members").size() == 4);
    }
  }

  private static void burst(List<StorefrontProcess> senders) {
    senders.parallelStream()
        .forEach(
            sender -> {
              try {
                sender.get("/evict?" + BURST);
              } catch (IOException | InterruptedException e) {
                throw new AssertionError(sender + " did not respond", e);
              }
            });
  }

  /** Waits until every verticle instance has so many keys, and checks that it got each once. */
  private void awaitKeys(List<StorefrontProcess> servers, int count, String after)
      throws IOException, InterruptedException {
    long start = System.nanoTime();
    JsonArray expected = new JsonArray(Collections.nCopies(4, count));
    for (StorefrontProcess server : servers) {
      cluster.await(
          server + " to receive " + count + " events after " + after,
          () -> counts(server).getJsonArray("keys").equals(expected));
      assertThat(counts(server).getJsonArray("deliveries")).as("%s", server).isEqualTo(expected);
    }
    log(
        "All events arrived %d ms after %s",
        NANOSECONDS.toMillis(System.nanoTime() - start), after);
  }

  private static JsonObject counts(StorefrontProcess server)
      throws IOException, InterruptedException {
    return new JsonObject(server.get("/counts").body());
  }

  private static String findings(StorefrontProcess server)
      throws IOException, InterruptedException {
    return server.json("/api/v1/health", 30).encode();
  }
}
