package io.gossip.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.harness.Processes;
import io.gossip.monitoring.BuildInfo;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class BuildCommitIT {
  @Test
  void theRunnableJarReportsItsCommit() throws Exception {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    String version = output(java, "-jar", System.getProperty("gossip.jar"), "--version");
    assertEquals("gossip " + BuildInfo.version(), version);
    String head = output("sh", "-c", "git --git-dir=.git rev-parse HEAD");
    assumeTrue(head.matches("[0-9a-f]{40,}"), "requires a Git checkout");
    assertThat(version).matches("gossip \\d[^+]*\\+[0-9a-f]{10,}(-dirty)?");
  }

  private static String output(String... command) throws IOException, InterruptedException {
    return Processes.runWithSeparateErrors(new ProcessBuilder(command), 120).output().strip();
  }
}
