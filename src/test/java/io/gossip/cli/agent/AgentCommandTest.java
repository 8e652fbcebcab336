package io.gossip.cli.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class AgentCommandTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "a=1,2",
        "echo \"a=b\" 'c'",
        "\"$0\" \"$1\"",
        "\"a\"",
        "echo ${HOME} $$",
        "tr -d '\"'",
        "a\\\"b\\n",
        "19\" rack"
      })
  void passesValuesOnUnchanged(String value) {
    assertEquals(Map.of("k", value), parsed("--on-query", Map.of(), "--on-query", "k=" + value));
    assertEquals(Map.of("k", value), parsed("--tag", Map.of(), "--tag=k=" + value));
    assertEquals("a" + value, parsed("--name", Map.of(), "--name", "a" + value));
  }

  @Test
  void takesTheConfigurationFileFromTheEnvironment() {
    Map<String, String> environment = Map.of("GOSSIP_CONFIG", " 'a.json' ");
    assertEquals(Path.of("a.json"), parsed("--config", environment));
    assertEquals(Path.of("b.json"), parsed("--config", environment, "--config", "b.json"));
    assertNull(parsed("--config", Map.of("GOSSIP_CONFIG", "")));
  }

  private static Object parsed(String option, Map<String, String> environment, String... args) {
    CommandLine line =
        new CommandLine(new AgentCommand())
            .setDefaultValueProvider(new EnvironmentDefaults(environment));
    line.parseArgs(args);
    return line.getCommandSpec().findOption(option).getValue();
  }
}
