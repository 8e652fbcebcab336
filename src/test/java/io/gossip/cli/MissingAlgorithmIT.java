package io.gossip.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs an agent on a JVM whose security configuration leaves out the provider of Ed25519. */
class MissingAlgorithmIT {
  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"", ", \"signingKey\": \"a.key\""})
  void aSigningAgentDoesNotStartWithoutTheAlgorithm(String key) throws Exception {
    Files.writeString(folder.resolve("a.json"), "{\"gossip\": {\"signed\": true" + key + "}}");
    ProcessBuilder agent =
        Jar.process(folder, "agent", "--config=a.json", "--bind=127.0.0.1:0", "--web=off");
    // The third provider is SunEC.
    Path providers = Files.writeString(folder.resolve("java.security"), "security.provider.3=SUN");
    agent.command().add(1, "-Djava.security.properties=" + providers);

    Console result = Jar.run(agent);
    assertEquals(1, result.exit(), result.err());
    assertThat(result.err())
        .contains("signed needs the Ed25519 algorithm", "security provider")
        .doesNotContain("Cannot open the store");
  }
}
