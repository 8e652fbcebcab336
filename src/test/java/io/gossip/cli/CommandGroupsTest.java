package io.gossip.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class CommandGroupsTest {
  private static final Pattern COMMAND = Pattern.compile("(?m)^  ([a-z][a-z-]*)  +\\S");

  private static List<String> listedBy(String... args) {
    return COMMAND.matcher(Console.run(args).out()).results().map(row -> row.group(1)).toList();
  }

  @Test
  void theHelpListsEveryCommandOnce() {
    assertThat(listedBy("--help"))
        .containsExactlyInAnyOrderElementsOf(Main.commandLine().getSubcommands().keySet());
  }

  @Test
  void everydayCommandsComeFirstAndTheSimulatorLast() {
    assertThat(listedBy("--help")).startsWith("members").endsWith("simulate", "predict");
  }

  @Test
  void aCommandListsItsOwnSubcommands() {
    assertThat(listedBy("state", "--help"))
        .containsExactlyInAnyOrder("get", "set", "delete", "list");
  }
}
