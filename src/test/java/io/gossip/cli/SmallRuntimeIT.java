package io.gossip.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.condition.EnabledForJreRange;
import org.junit.jupiter.api.condition.JRE;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs an agent on the modules that {@code jlink} would keep without any security provider. */
@EnabledForJreRange(max = JRE.JAVA_21, disabledReason = "java.base has Ed25519 since JDK 22")
class SmallRuntimeIT {
  private static final String MODULES =
      "java.base,java.sql,java.naming,java.management,java.desktop,jdk.unsupported";

  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"", ", \"signingKey\": \"a.key\""})
  void aSigningAgentDoesNotStartWithoutTheAlgorithm(String key) throws Exception {
    Files.writeString(folder.resolve("a.json"), "{\"gossip\": {\"signed\": true" + key + "}}");
    ProcessBuilder agent =
        Jar.process(folder, "agent", "--config=a.json", "--bind=127.0.0.1:0", "--web=off");
    agent.command().removeIf(word -> word.startsWith("-XX:SharedArchiveFile"));
    agent.command().add(1, "--limit-modules=" + MODULES);

    Console result = Jar.run(agent);
    assertEquals(1, result.exit(), result.err());
    assertThat(result.err())
        .contains("signed needs the Ed25519 algorithm", "jdk.crypto.ec")
        .doesNotContain("Cannot open the store");
  }
}
