package io.gossip.cli.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.ChildJvm;
import io.gossip.harness.Processes;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

class LogSetupTest {
  @Test
  void commandsLogOnlyTheErrorsOfMicroRaft() throws Exception {
    assertThat(log()).contains("ERROR RaftNode").doesNotContain("WARN RaftNode");
  }

  @Test
  void aSystemPropertyOverridesTheLevel() throws Exception {
    assertThat(log("-Dorg.slf4j.simpleLogger.log.io.microraft=warn")).contains("WARN RaftNode");
  }

  private static String log(String... options) throws Exception {
    List<String> command = ChildJvm.command(options);
    command.addAll(List.of("-cp", ChildJvm.classPath(), Command.class.getName()));
    return Processes.runWithSeparateErrors(new ProcessBuilder(command), 120).errors();
  }

  static final class Command {
    private Command() {}

    public static void main(String[] arguments) {
      LogSetup.apply("snapshot");
      Logger log = LoggerFactory.getLogger("io.microraft.RaftNode");
      log.warn("a warning");
      log.error("an error");
    }
  }
}
