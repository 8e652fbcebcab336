package io.gossip.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.Slow;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Slow
class AgentTerminalTest {
  private static final int EXIT_AFTER_SIGINT = 130;

  @Test
  void theTerminalGetsTheDirectLinkAndARedirectedLogDoesNot(@TempDir Path folder) throws Exception {
    Path log = folder.resolve("agent.log");
    try (PseudoTerminal agent =
        PseudoTerminal.of("agent --bind 127.0.0.1:0 --web 127.0.0.1:0 --db none", "2>" + log)) {
      int exit = agent.await("/#token=").type("\u0003").exit();
      assertThat(exit).as(agent.seen()).isEqualTo(EXIT_AFTER_SIGINT);
      String token = agent.seen().replaceFirst("(?s).*#token=([\\w-]{43}).*", "$1");
      assertThat(token).hasSize(43);
      assertThat(log).content().contains("Open the dashboard with file:").doesNotContain(token);
    }
  }
}
