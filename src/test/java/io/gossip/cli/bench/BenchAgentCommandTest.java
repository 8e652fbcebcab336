package io.gossip.cli.bench;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Slow;
import io.gossip.cli.common.CommandFailed;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Slow
class BenchAgentCommandTest {
  /** Java silently starts without a missing archive, and the result would be mislabeled. */
  @Test
  void aMissingArchiveFailsTheBenchmark(@TempDir Path folder) {
    Path jar = folder.resolve("gossip.jar");
    Path archive = folder.resolve("none").resolve("classes.jsa");
    CommandFailed failed =
        assertThrows(CommandFailed.class, () -> BenchAgentCommand.deployed(jar, archive));
    assertTrue(failed.getMessage().contains("cannot create the CDS archive"), failed.getMessage());
  }
}
