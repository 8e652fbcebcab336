package io.gossip.cli.agent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.NeedsPosix;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
@NeedsPosix("/bin/sh")
class QueryScriptTest {
  private static final byte[] MORE_THAN_A_PIPE_HOLDS = new byte[2 << 20];

  @Test
  void aBackgroundJobDoesNotDelayTheResponseAndKeepsRunning() throws Exception {
    // Without the pause, the JDK may close the pipe before anything waits for it.
    String pid = run("sleep 50 & echo $!; sleep 0.1", new byte[0], 10_000);
    ProcessHandle job = ProcessHandle.of(Long.parseLong(pid.strip())).orElseThrow();
    try {
      assertThat(job.info().command()).as("a killed job has no command").isPresent();
    } finally {
      job.destroyForcibly();
    }
  }

  @Test
  void theAgentIsTheParentOfTheCommand() throws Exception {
    assertThat(run("echo $PPID", new byte[0], 10_000))
        .isEqualTo(ProcessHandle.current().pid() + "\n");
  }

  @Test
  void unreadInputDoesNotPostponeTheTimeout() {
    assertThatThrownBy(() -> run("exec sleep 20", MORE_THAN_A_PIPE_HOLDS, 100))
        .hasMessageContaining("timed out");
  }

  @Test
  void theOutputIsExactUpToTheLimit() throws Exception {
    for (String text : List.of("", "\0\1\n\1", "x".repeat(99), "x".repeat(100))) {
      assertThat(run("cat", text.getBytes(UTF_8), 10_000)).isEqualTo(text);
    }
    assertThat(run("cat", MORE_THAN_A_PIPE_HOLDS, 10_000)).isEqualTo("\0".repeat(100));
  }

  private String run(String command, byte[] input, long millis) throws Exception {
    return new String(new QueryScript(command, null).run(input, Map.of(), 100, millis), UTF_8);
  }
}
