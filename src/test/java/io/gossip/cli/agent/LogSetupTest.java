package io.gossip.cli.agent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.ChildJvm;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

class LogSetupTest {
  @Test
  void commandsLogOnlyTheErrorsOfMicroRaft() throws IOException {
    assertThat(log()).contains("ERROR RaftNode").doesNotContain("WARN RaftNode");
  }

  @Test
  void aSystemPropertyOverridesTheLevel() throws IOException {
    assertThat(log("-Dorg.slf4j.simpleLogger.log.io.microraft=warn")).contains("WARN RaftNode");
  }

  private static String log(String... options) throws IOException {
    List<String> command = ChildJvm.command(options);
    command.addAll(List.of("-cp", ChildJvm.classPath(), Command.class.getName()));
    Process process = new ProcessBuilder(command).start();
    return new String(process.getErrorStream().readAllBytes(), UTF_8);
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
