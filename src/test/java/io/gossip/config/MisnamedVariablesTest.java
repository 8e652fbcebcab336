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

class MisnamedVariablesTest {
  @ParameterizedTest
  @CsvSource({
    "GOSSIP_ENCRYPT_KEY, did you mean GOSSIP_ENCRYPT?",
    "GOSSIP_ENCRYPTION_KEY, did you mean GOSSIP_ENCRYPT?",
    "GOSSIP_KEY, did you mean GOSSIP_ENCRYPT?",
    "GOSSIP_KEYRING_FILE, did you mean GOSSIP_KEYRING?",
    "GOSSIP_SEEDS, did you mean GOSSIP_JOIN?",
    "GOSSIP_SEED, did you mean GOSSIP_JOIN?",
    "GOSSIP_JION, did you mean GOSSIP_JOIN?",
    "gossip_join, did you mean GOSSIP_JOIN?",
    "GOSSIP_TAG, did you mean GOSSIP_TAGS?",
    "GOSSIP_PORT, did you mean GOSSIP_BIND?",
    "GOSSIP_WEB_PORT, did you mean GOSSIP_WEB?",
    "GOSSIP_WEBUSERS, did you mean GOSSIP_WEB_USERS?",
    "GOSSIP_ADVERTISE_HOST, did you mean GOSSIP_ADVERTISE?",
    "GOSSIP_CONFIG_FILE, did you mean GOSSIP_CONFIG?",
    "GOSSIP_PROBE_INTERVAL, set \"probeIntervalMillis\" in the JSON object in GOSSIP_GOSSIP",
    "GOSSIP_STORAGE_KIND, set \"kind\" in the JSON object in GOSSIP_STORAGE",
    "GOSSIP_WEB_TLS_KEY, set \"tlsKey\" in the JSON object in GOSSIP_WEB_OPTIONS"
  })
  void namesTheCorrectVariableButNotTheValue(String name, String remedy) {
    assertEquals(
        List.of("ignoring unknown environment variable " + name + "; " + remedy),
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
    "GOSSIP_VERSION, 1",
    "GOSSIP_HOME, /opt/gossip",
    "GOSSIP_NAMESPACE, default",
    "GOSSIP_, x",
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
