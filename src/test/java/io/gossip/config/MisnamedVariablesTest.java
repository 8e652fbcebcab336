package io.gossip.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MisnamedVariablesTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "GOSSIP_ENCRYPT_KEY",
        "gossip_join",
        "GOSSIP_PORT",
        "GOSSIP_WEB_PORT",
        "GOSSIP_VERSION"
      })
  void namesAnUnknownVariableButNotItsValue(String name) {
    assertEquals(
        List.of("ignoring unknown environment variable " + name),
        MisnamedVariables.warnings(Map.of(name, "secret")));
  }

  @ParameterizedTest
  @CsvSource({
    "GOSSIP_SERVICE_HOST, 10.0.0.1",
    "GOSSIP_WEB_SERVICE_HOST, 10.0.0.1",
    "GOSSIP_WEB_SERVICE_PORT, 80",
    "GOSSIP_SEEDS_SERVICE_PORT_GOSSIP_UDP, 7946",
    "GOSSIP_PORT, tcp://10.0.0.1:7946",
    "GOSSIP_WEB_PORT, tcp://10.0.0.1:80",
    "GOSSIP_PORT_7946_UDP, udp://10.0.0.1:7946",
    "GOSSIP_PORT_7946_TCP_ADDR, 10.0.0.1",
    "GOSSIP_PORT_7946_TCP_PORT, 7946",
    "GOSSIP_PORT_7946_TCP_PROTO, tcp",
    "GOSSIP_QUERY_NAME, load",
    "GOSSIP_SELF_NAME, a",
    "GOSSIP_SEEDS, ''",
    "SEEDS, a"
  })
  void ignoresServiceLinksAndUnrelatedVariables(String name, String value) {
    assertEquals(List.of(), MisnamedVariables.warnings(Map.of(name, value)));
  }

  @Test
  void acceptsEveryVariableThatTheCommandsAndTheLauncherUse() throws IOException {
    Map<String, String> used = new HashMap<>();
    for (Variable setting : Variable.values()) {
      used.put(setting.variable(), "x");
    }
    Pattern variable = Pattern.compile("(?:\\$\\{(?:env:)?|= \"|put\\(\")(GOSSIP_[A-Z_]+)");
    try (Stream<Path> sources = Files.walk(Path.of("src/main/java/io/gossip/cli"))) {
      Stream<Path> files = Stream.concat(sources, Stream.of(Path.of("deploy/gossip")));
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        variable.matcher(Files.readString(file)).results().forEach(m -> used.put(m.group(1), "x"));
      }
    }
    assertTrue(used.keySet().containsAll(List.of("GOSSIP_JAR", "GOSSIP_WEB_CA")), used.toString());
    assertEquals(List.of(), MisnamedVariables.warnings(used));
  }
}
