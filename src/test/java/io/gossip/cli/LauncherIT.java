package io.gossip.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.harness.Processes;
import io.vertx.core.json.JsonArray;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs {@code deploy/gossip} and {@code java -jar} with a real JVM. */
@Timeout(240)
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs Linux, for /proc")
class LauncherIT {
  private static final String LAUNCHER = Path.of("deploy/gossip").toAbsolutePath().toString();
  private static final String JAR = System.getProperty("gossip.jar");
  private static final Path JAVA_HOME = Path.of(System.getProperty("java.home"));
  private static final String JAVA = JAVA_HOME.resolve("bin/java").toString();
  private static final String NAME = "a 'b' $c";
  private static final Duration TIMEOUT = Duration.ofSeconds(90);
  private static final int TERMINATED = 128 + 15;

  @TempDir private Path folder;
  private final Map<String, String> environment = new HashMap<>();

  /** What the operating system reported about a running agent. */
  private record Observed(List<String> command, List<String> environment, String mappedFiles) {}

  @Test
  void theAgentUsesTheWarmUpArchiveUnlessItIsTruncated() throws Exception {
    assumeBaseArchive();
    environment.put("GOSSIP_CONFIG", "ignored-by-warm-up.json");
    run(LAUNCHER, "warm-up");
    environment.clear();
    Path archive = archives().get(0).toRealPath();
    assertTrue(runAgent(LAUNCHER).mappedFiles().contains(archive.toString()));
    truncate(archive);
    assertFalse(runAgent(LAUNCHER).mappedFiles().contains(archive.toString()));
  }

  @Test
  void aShortCommandReplacesItsTruncatedArchive() throws Exception {
    assumeBaseArchive();
    assertKeygenPrintsOnlyAKey();
    long truncated = truncate(archives().get(0));
    assertKeygenPrintsOnlyAKey();
    assertEquals(1, archives().size());
    assertTrue(Files.size(archives().get(0)) > truncated);
    assertKeygenPrintsOnlyAKey();
  }

  @Test
  void runsOnARuntimeWithoutABaseArchive() throws Exception {
    // The same layout as jlink's output; jlink itself needs jmods, which not every JDK includes.
    Path runtime = folder.resolve("runtime");
    List<Path> links = new ArrayList<>();
    try (Stream<Path> files = Files.walk(JAVA_HOME)) {
      for (Path file : files.filter(each -> !each.toString().endsWith(".jsa")).toList()) {
        Path copy = runtime.resolve(JAVA_HOME.relativize(file));
        if (Files.isDirectory(file) && !Files.isSymbolicLink(file)) {
          Files.createDirectories(copy);
        } else if (file.endsWith("bin/java")
            || file.endsWith("libjvm.so")
            || file.endsWith("libjli.so")) {
          Files.copy(file, copy); // These locate the runtime from their own real path.
        } else {
          links.add(Files.createSymbolicLink(copy, file));
        }
      }
    }
    environment.put("JAVA_HOME", runtime.toString());
    assertKeygenPrintsOnlyAKey();
    assertEquals(List.of(), archives());
    for (Path link : links) {
      Files.delete(link); // JUnit would log a warning for each.
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"JAVA_OPTS", "JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"})
  void usesTheCollectorThatTheUserSelects(String variable) throws Exception {
    environment.put(variable, "-XX:+UseG1GC -Xlog:gc");
    assertTrue(run(LAUNCHER, "keygen").out().contains("Using G1"));
  }

  @Test
  void keepsTheUsersJvmLogging() throws Exception {
    assertKeygenPrintsOnlyAKey();
    environment.put("JAVA_TOOL_OPTIONS", "-Xlog:gc");
    assertTrue(run(LAUNCHER, "keygen").out().contains("Using Serial"));
  }

  @Test
  void theImagesCollectorCanBeOverridden() throws Exception {
    List<String> command = new ArrayList<>(List.of(JAVA));
    new JsonArray(DeployFilesTest.image().get("ENTRYPOINT"))
        .stream()
            .map(String.class::cast)
            .filter(word -> word.startsWith("-X"))
            .forEach(command::add);
    command.addAll(List.of("-jar", JAR, "keygen"));
    environment.put("_JAVA_OPTIONS", "-XX:-UseSerialGC -XX:+UseG1GC -Xlog:gc");
    assertTrue(run(command.toArray(new String[0])).out().contains("Using G1"));
  }

  @Test
  void plainJavaKeepsItsCommandLineAndEnvironment() throws Exception {
    Files.createSymbolicLink(folder.resolve("gossip"), Path.of("deploy/gossip"));
    environment.putAll(Map.of("my.key", "1", "JAVA_OPTS", "-Dmine", "JAVA_HOME", "mine"));
    Observed agent = runAgent(JAVA, "-jar", JAR);
    assertEquals(List.of(JAVA, "-jar", JAR, "agent"), agent.command().subList(0, 4));
    environment.forEach(
        (name, value) -> assertTrue(agent.environment().contains(name + "=" + value), name));
    assertFalse(Files.exists(folder.resolve("cache")));
  }

  /** Starts an agent with a new database and stops it with SIGTERM. */
  private Observed runAgent(String... program) throws Exception {
    ProcessBuilder builder = process(program);
    Path db = Files.createTempDirectory(folder, "store").resolve("agent.db");
    builder.command().addAll(List.of("agent", "--name", NAME, "--bind=127.0.0.1:0", "--db=" + db));
    Process process = Processes.start(builder);
    Agent agent = Agent.of(process);
    try {
      agent.await(Pattern.compile(Pattern.quote("gossip - peer " + NAME + " listens on")), TIMEOUT);
      Path proc = Path.of("/proc/" + process.pid());
      Observed observed =
          new Observed(
              List.of(Files.readString(proc.resolve("cmdline")).split("\0")),
              List.of(Files.readString(proc.resolve("environ")).split("\0")),
              Files.readString(proc.resolve("maps")));
      agent.terminate();
      assertEquals(TERMINATED, agent.exitCode(TIMEOUT));
      for (String line : agent.lines()) {
        assertFalse(line.contains("warning"), line); // A newer JVM may deprecate a flag.
        assertFalse(line.contains("DbMigrate"), line); // Flyway's progress is not logged.
      }
      return observed;
    } finally {
      agent.close();
    }
  }

  private void assumeBaseArchive() throws Exception {
    Assumptions.assumeTrue(
        Jar.run(process(JAVA, "-Xshare:on", "-version")).exit() == 0,
        "needs a JDK with a base CDS archive");
  }

  private void assertKeygenPrintsOnlyAKey() throws Exception {
    Console result = run(LAUNCHER, "keygen");
    assertTrue(result.out().matches("[A-Za-z0-9+/]{43}=\n"), result.out());
    assertEquals("", result.err());
  }

  private List<Path> archives() throws IOException {
    try (Stream<Path> files = Files.list(folder.resolve("cache/gossip"))) {
      return files.toList();
    }
  }

  private static long truncate(Path archive) throws IOException {
    byte[] bytes = Files.readAllBytes(archive);
    Files.delete(archive); // The JVM makes it read-only.
    return Files.size(Files.write(archive, Arrays.copyOf(bytes, bytes.length / 4)));
  }

  private Console run(String... command) throws Exception {
    Console result = Jar.run(process(command));
    assertEquals(0, result.exit(), result.toString());
    return result;
  }

  private ProcessBuilder process(String... command) {
    ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile());
    Map<String, String> variables = builder.environment();
    variables.keySet().retainAll(List.of("PATH", "LANG", "LC_ALL"));
    variables.put("GOSSIP_JAR", JAR);
    variables.put("JAVA_HOME", JAVA_HOME.toString());
    variables.put("XDG_CACHE_HOME", folder.resolve("cache").toString());
    variables.putAll(environment);
    return builder;
  }
}
