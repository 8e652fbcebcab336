package io.gossip.web.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.Slow;
import io.gossip.harness.Processes;
import io.gossip.interop.InstalledProgram;
import io.gossip.node.LoopbackPeers;
import io.gossip.web.Site;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the metrics and the files in {@code deploy} with Prometheus' promtool. */
@Timeout(60)
@Slow
class PromtoolTest {
  private static final String PROMTOOL = "promtool";

  @TempDir private Path folder;

  @BeforeEach
  void needPromtool() {
    assumeTrue(InstalledProgram.find(PROMTOOL).isPresent(), PROMTOOL + " is not installed");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "check config deploy/prometheus/prometheus.yml",
        "check config deploy/prometheus/kubernetes.yml",
        "check config deploy/prometheus/production.yml",
        "test rules src/test/resources/alerts.yml"
      })
  void acceptsTheRuleFilesAndTheAlertsFire(String arguments) throws Exception {
    assertEquals("", complaint(new File("/dev/null"), arguments.split(" ", -1)));
  }

  @Test
  void findsNoProblemInAPeersMetrics() throws Exception {
    LoopbackPeers peers = new LoopbackPeers();
    try {
      peers.group("a", "b");
      Path metrics = folder.resolve("metrics.txt");
      Site site = Site.on(peers.vertx(), "b");
      site.postJson("/api/v1/login", "{}"); // adds a metric of the web verticle
      Files.writeString(metrics, site.get("/metrics").body());
      assertEquals("", complaint(metrics.toFile(), "check", "metrics"));
    } finally {
      peers.close();
    }
  }

  /** Returns its output if it fails. */
  private static String complaint(File in, String... arguments) throws Exception {
    ProcessBuilder line = new ProcessBuilder(PROMTOOL);
    line.command().addAll(List.of(arguments));
    Processes.Result result = Processes.run(line.redirectInput(in), 50);
    return result.exitCode() == 0 ? "" : result.output();
  }
}
