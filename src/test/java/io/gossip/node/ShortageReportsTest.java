package io.gossip.node;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.Slow;
import io.gossip.assembly.LocalMember;
import io.gossip.bus.internal.DataProblems;
import io.gossip.bus.internal.DataReport;
import io.gossip.member.Bytes;
import io.gossip.member.internal.Problem;
import io.gossip.monitoring.health.Finding;
import io.gossip.monitoring.health.Health;
import io.gossip.monitoring.health.Observation;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

@Slow
class ShortageReportsTest {
  private final LoopbackPeers peers = new LoopbackPeers();

  @AfterEach
  void close() throws Exception {
    peers.close();
  }

  private static Problem problem(String code, String advice) {
    return new Problem(code, "", false, code, "observed", advice, List.of("b"), 0);
  }

  private static List<String> advice(JsonObject stats) {
    return Health.of(Observation.of(0, List.of(), stats)).findings().stream()
        .map(Finding::advice)
        .toList();
  }

  @Test
  void anotherMembersShortageReplacesTheAdviceAndTheAlertWhileItLasts() throws Exception {
    GossipVerticle b = peers.group("a", "b").get(1);
    Problem disk = problem(DataProblems.DISK_SLOW, "Use a faster disk.");
    Bytes report = Bytes.ofText(new DataReport(List.of(disk), false).toJson().encode());
    b.node().state().setAll(Map.of(DataReport.KEY, report)).await(10, SECONDS);
    LocalMember.of(peers.vertx(), "a")
        .monitoring()
        .report(() -> List.of(problem("event-bus-unreachable", "Allow TCP.")));
    assertThat(slowDisks(await("Use a faster disk.", "Allow TCP."))).isEqualTo(1);

    Runnable end =
        LocalMember.of(peers.vertx(), "b")
            .monitoring()
            .report(() -> List.of(problem("cpu-shortage", "Add CPUs.")));
    JsonObject explained = await("Add CPUs.", "Add CPUs.");
    assertThat(slowDisks(explained)).isZero();

    end.run();
    assertThat(slowDisks(await("Use a faster disk.", "Allow TCP."))).isEqualTo(1);
  }

  private static int slowDisks(JsonObject stats) {
    return stats.getJsonObject("gauges").getInteger("data.problems.disk-slow");
  }

  private JsonObject await(String... advice) throws Exception {
    return Waiting.until(
        peers.vertx(), 20, peers.client("a")::stats, all -> advice(all).equals(List.of(advice)));
  }
}
