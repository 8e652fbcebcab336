package io.gossip.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.lang.ProcessBuilder.Redirect;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClusterRunTest {
  /** A run takes minutes, and must not continue after its command was stopped. */
  @Test
  void theNodesExitWithTheBenchmarkCommand() throws Exception {
    List<String> line =
        ClusterRun.command("gossip", 0, ClusterBench.freePorts(3), ClusterPlan.defaults());
    ProcessBuilder withoutInput =
        new ProcessBuilder(line).redirectErrorStream(true).redirectInput(Redirect.DISCARD.file());

    assertEquals(1, ChildProcess.run(withoutInput, Duration.ofSeconds(60), output -> {}));
  }
}
