package io.gossip;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.harness.Poll;
import io.gossip.harness.Processes;
import io.gossip.interop.InstalledProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs each command of the README and the manual as written. Each page has its own directory and
 * network namespace. An agent that a page assumes is started first.
 */
@Timeout(900)
class PagesIT {
  private static final int PATIENCE_SECONDS = 240;

  private static final List<String> SHARED =
      List.of("target/gossip.jar", "conf", "deploy", "src/test/java/examples");

  /** A command that is not run here, by its first words, and why. */
  private record Elsewhere(String page, String start, String why) {}

  private static final String NEWCOMER = "src/build/newcomer.sh runs it, from an empty repository";
  private static final String TLS = "needs certificates: AgentTlsTest makes some and does it";
  private static final String KUBERNETES = "needs a control plane: KubernetesIT starts one";
  private static final List<Elsewhere> ELSEWHERE =
      List.of(
          new Elsewhere("README.md", "./mvnw -q install", NEWCOMER),
          new Elsewhere("start.adoc", "mvn -q package", NEWCOMER),
          new Elsewhere("start.adoc", "java -cp", NEWCOMER),
          new Elsewhere("README.md", "deploy/test.sh", "runs this test"),
          new Elsewhere("start.adoc", "./mvnw -q install", NEWCOMER),
          new Elsewhere("measuring.adoc", "src/bench/bench.sh", "takes minutes to hours"),
          new Elsewhere("security-tests.adoc", "./mvnw verify", "each of its tests runs by itself"),
          new Elsewhere("simulation.adoc", "./mvnw verify", "ClientIncidentsIT runs by itself"),
          new Elsewhere("simulation.adoc", "./mvnw test", "each of its tests runs by itself"),
          new Elsewhere("working.adoc", "./mvnw -q test", "SwimTest runs by itself"),
          new Elsewhere("kubernetes.adoc", "kubectl", KUBERNETES),
          new Elsewhere("kubernetes.adoc", "deploy/kubernetes", KUBERNETES),
          new Elsewhere("security.adoc", "gossip keys", "needs a cluster: RoutineIT runs it"),
          new Elsewhere("security.adoc", "gossip why b --web https", TLS),
          new Elsewhere("security.adoc", "gossip tags --web https", TLS),
          new Elsewhere(
              "kubernetes.adoc",
              "java -jar gossip.jar snapshot restore",
              "needs a cluster: DurabilityProceduresIT runs it"),
          new Elsewhere("durability.adoc", "", "needs a cluster: DurabilityProceduresIT runs it"),
          new Elsewhere("deploy.adoc", "java -cp", "needs an application: StartupIT runs it"),
          new Elsewhere("production.adoc", "", "needs one shell: ProductionChecklistIT runs it"),
          new Elsewhere(
              "cluster-production.adoc", "", "needs one shell: ProductionChecklistIT runs it"),
          new Elsewhere(
              "operate.adoc", "gossip why", "its members failed in ways that WhyTest makes"));

  /** The commands that run until they are stopped, and the output that shows that they work. */
  private static final Pattern LASTING = Pattern.compile("gossip\\.jar (agent|demo)\\b|curl -sN");

  private static final Pattern MARKDOWN = Pattern.compile("(?ms)^```sh\\n(.*?)^```");
  private static final Pattern ASCIIDOC =
      Pattern.compile(
          "(?ms)^(\\[source,(?:sh|shell|bash|console)[^\\n]*\\]\\n)?----\\n(.*?)^----$");

  private final List<Process> running = new ArrayList<>();

  /** Each command has its own shell, which first repeats these. */
  private final StringBuilder assignments = new StringBuilder();

  private long network;
  @TempDir private Path folder;

  @AfterEach
  void end() throws Exception {
    Processes.stop(running, 30);
    for (String shared : SHARED) {
      Files.deleteIfExists(folder.resolve(shared));
    }
  }

  static List<Path> pages() throws IOException {
    return Manual.pagesAndReadme().stream().filter(page -> !commands(page).isEmpty()).toList();
  }

  @ParameterizedTest
  @MethodSource("pages")
  void theCommandsOfAPageWorkAsWritten(Path page) throws Exception {
    List<String> commands =
        commands(page).stream().filter(command -> elsewhere(page, command).isEmpty()).toList();
    for (String shared : SHARED) {
      Path link = folder.resolve(shared);
      Files.createDirectories(link.getParent());
      Files.createSymbolicLink(link, Path.of(shared).toAbsolutePath());
    }
    Files.createDirectory(folder.resolve("bin"));
    Path gossip = folder.resolve("bin/gossip");
    List<String> java =
        ChildJvm.command("-jar", Path.of("target/gossip.jar").toAbsolutePath().toString());
    Files.writeString(gossip, "#!/bin/sh\nexec '" + String.join("' '", java) + "' \"$@\"\n");
    assertTrue(gossip.toFile().setExecutable(true));
    openNetwork();
    if (commands.stream().anyMatch(PagesIT::asksAnAgent)
        && commands.stream().noneMatch(command -> command.matches(".*jar agent.*"))) {
      carryOut("java -jar target/gossip.jar agent --name a --db a.db --web 127.0.0.1:8080");
    }
    for (String command : commands) {
      carryOut(command);
    }
  }

  /** The only program of the manual that has fixed ports and ends by itself. */
  @Test
  void thePeerThatIsQueriedOverUdpListsItself() throws Exception {
    openNetwork();
    String classes = Path.of("target/test-classes").toAbsolutePath().toString();
    String library = Path.of("target/gossip.jar").toAbsolutePath().toString();
    carryOut("java -cp " + classes + ":" + library + " examples.QuickStart");
    String said = Files.readString(folder.resolve("said-" + (running.size() - 1)));
    assertTrue(said.contains("first ALIVE"), said);
  }

  /** A command that is removed from its page must be removed from the list. */
  @Test
  void everyExcludedCommandIsStillOnItsPage() throws IOException {
    for (Elsewhere each : ELSEWHERE) {
      Path page =
          pages().stream()
              .filter(file -> file.endsWith(each.page()))
              .findFirst()
              .orElseThrow(() -> new AssertionError(each.page() + " has no commands"));
      assertTrue(
          commands(page).stream().anyMatch(command -> command.startsWith(each.start())),
          each.toString());
      assertTrue(!each.why().isBlank(), each.toString());
    }
  }

  private static List<Elsewhere> elsewhere(Path page, String command) {
    return ELSEWHERE.stream()
        .filter(each -> page.endsWith(each.page()) && command.startsWith(each.start()))
        .toList();
  }

  private static boolean asksAnAgent(String command) {
    return command.startsWith("curl")
        || !(LASTING.matcher(command).find() || command.contains(" simulate "));
  }

  private static List<String> commands(Path page) {
    List<String> commands = new ArrayList<>();
    String text;
    try {
      text = Files.readString(page).replace("\\\n", "");
    } catch (IOException e) {
      throw new AssertionError(e);
    }
    if (page.toString().endsWith(".md")) {
      MARKDOWN
          .matcher(text)
          .results()
          .forEach(block -> block.group(1).lines().forEach(commands::add));
    } else {
      ASCIIDOC
          .matcher(text)
          .results()
          .forEach(
              block ->
                  block
                      .group(2)
                      .lines()
                      .filter(line -> block.group(1) != null || line.startsWith("$ "))
                      .map(line -> line.startsWith("$ ") ? line.substring(2) : line)
                      .forEach(commands::add));
    }
    return commands.stream().filter(Predicate.not(String::isBlank)).toList();
  }

  /** One namespace for all commands of the page, in which their ports are free. */
  private void openNetwork() throws Exception {
    // The commands use fixed ports and example addresses, which must not reach the real network.
    assumeTrue(
        InstalledProgram.succeeds("unshare", "-n", "ip", "link", "set", "lo", "up"),
        "network namespaces need root and iproute2");
    Path ready = folder.resolve("network");
    Process holder =
        begin(
            ready,
            List.of(
                "unshare", "-n", "bash", "-c", "ip link set lo up && echo up && exec sleep 1d"));
    await(ready, holder, said -> said.contains("up"), "a network of its own");
    network = holder.pid();
  }

  private void carryOut(String command) throws Exception {
    if (command.matches("\\w+=\\$\\(.*\\)")) {
      assignments.append(command).append('\n');
      return;
    }
    Stream.of("curl", "sqlite3").filter(command::startsWith).forEach(InstalledProgram::assume);
    boolean lasting = LASTING.matcher(command).find();
    List<String> words = new ArrayList<>();
    words.addAll(List.of("nsenter", "-t", String.valueOf(network), "-n"));
    words.addAll(List.of("bash", "-c", assignments + command));
    Path said = folder.resolve("said-" + running.size());
    Process process = begin(said, words);
    if (lasting) {
      await(said, process, output -> !output.isBlank() && output.contains(sign(command)), command);
    } else {
      assertDoesNotThrow(() -> Processes.awaitSuccess(process, PATIENCE_SECONDS, said), command);
      // curl also succeeds if its request is refused.
      assertFalse(Files.readString(said).contains("\"status\":401"), command);
    }
  }

  /** The output that shows that the command works. */
  private static String sign(String command) {
    if (command.startsWith("curl")) {
      return "event:";
    }
    if (command.contains("jar demo")) {
      return "http://";
    }
    return command.contains("--join") ? ") joined" : "listens on";
  }

  private Process begin(Path output, List<String> words) throws IOException {
    Path typed = folder.resolve("typed");
    Files.writeString(
        typed, "correct horse battery staple\n"); // for the command that prompts for a password
    ProcessBuilder builder =
        new ProcessBuilder(words)
            .directory(folder.toFile())
            .redirectInput(typed.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    // keeps agents from creating a CDS archive
    builder.environment().put("XDG_CACHE_HOME", "/dev/null");
    builder.environment().merge("PATH", folder + "/bin", (path, ours) -> ours + ":" + path);
    Process process = Processes.start(builder);
    running.add(process);
    return process;
  }

  private static void await(Path output, Process process, Predicate<String> fits, String what)
      throws Exception {
    String text =
        new Poll(Duration.ofSeconds(PATIENCE_SECONDS), 100)
            .untilValue(
                what, () -> Files.readString(output), fits.or(any -> !process.isAlive()), () -> "");
    assertTrue(fits.test(text), what + " has exited:\n" + Files.readString(output));
  }
}
