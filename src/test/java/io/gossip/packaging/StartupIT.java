package io.gossip.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.ChildJvm;
import io.gossip.WrittenPage;
import io.gossip.harness.ChildProcess;
import io.gossip.harness.Poll;
import io.gossip.interop.InstalledProgram;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the settings that shorten the start, by the classes that the JVM loads. */
class StartupIT {
  private static final int TIMEOUT_SECONDS = 180;
  private static final String LOG_CLASSES = "-Xlog:class+load:file=classes.log";
  private static final String RECORDER = "jdk.jfr.FlightRecorder";
  private static final String VERTICLE = "io.gossip.node.GossipVerticle";
  private static final String ARCHIVE = "shared objects file";
  private static final Pattern DEPENDENCY =
      Pattern.compile(
          "(vertx-(core|web|auth|eventbus-bridge|bridge|config|sql|jdbc)|netty|jackson-core|slf4j"
              + "|sqlite|agroal)(?!.*(-tests|epoll)).*\\.jar");

  @TempDir private Path folder;
  private ChildProcess child;

  @BeforeEach
  void create() throws IOException {
    child = new ChildProcess("java", folder.resolve("java.log"), "");
  }

  @AfterEach
  void kill() throws InterruptedException {
    child.kill();
  }

  @Test
  void commandsLoadFlightRecorderOnlyOnRequest() throws Exception {
    warmUp();
    assertThat(source(RECORDER)).isEmpty();

    warmUp("-Dio.netty.jfr.enabled=true");
    assertThat(source(RECORDER)).isNotEmpty();
  }

  @Test
  void anApplicationUsesTheArchiveOfTheManualUntilItsJarChanges() throws Exception {
    // The page uses fixed ports.
    assumeTrue(
        InstalledProgram.succeeds("unshare", "-n", "ip", "link", "set", "lo", "up"),
        "network namespaces need root and iproute2");
    assumeTrue(
        Files.exists(Path.of(System.getProperty("java.home"), "lib/server/classes.jsa")),
        "needs a JDK with a base CDS archive");
    List<String> commands =
        Files.readAllLines(WrittenPage.file("deploy")).stream()
            .filter(line -> line.startsWith("java -cp"))
            .toList();
    assertThat(commands).as("the training run and the start").hasSize(2);
    buildApplication();

    runUntilReady(commands.get(0));
    runUntilReady(commands.get(1));
    assertThat(List.of(VERTICLE, "io.gossip.storage.StorageVerticle", "io.gossip.web.WebVerticle"))
        .allSatisfy(name -> assertThat(source(name)).contains(ARCHIVE));
    assertThat(source(RECORDER)).isEmpty();

    tool("jar", "-uf", path("target/app-1.0.jar"), "-C", path(""), "App.java");
    runUntilReady(commands.get(1).replace("-Dio.netty.jfr.enabled=false", ""));
    assertThat(source(VERTICLE)).endsWith("vertx-gossip.jar");
    assertThat(source(RECORDER)).as("the library keeps Netty's default").isNotEmpty();
  }

  /** Creates the files that Maven builds from the project of Getting started. */
  private void buildApplication() throws IOException {
    String classPath = System.getProperty("java.class.path");
    Path jars = Files.createDirectories(folder.resolve("target/dependency"));
    Files.copy(Path.of(System.getProperty("library.jar")), jars.resolve("vertx-gossip.jar"));
    for (String entry : classPath.split(File.pathSeparator, -1)) {
      String name = new File(entry).getName();
      if (DEPENDENCY.matcher(name).matches()) {
        Files.copy(Path.of(entry), jars.resolve(name));
      }
    }
    String source = Files.readString(Path.of("src/test/java/examples/App.java"));
    Files.writeString(folder.resolve("App.java"), source.replace("package examples;", ""));
    tool("javac", "-proc:none", "-cp", classPath, path("App.java"));
    tool("jar", "-cf", path("target/app-1.0.jar"), "-C", path(""), "App.class");
  }

  private String path(String file) {
    return folder.resolve(file).toString();
  }

  private static void tool(String name, String... arguments) {
    ToolProvider tool = ToolProvider.findFirst(name).orElseThrow();
    assertThat(tool.run(System.out, System.err, arguments)).as(name).isZero();
  }

  private void runUntilReady(String command) throws Exception {
    String script = "ip link set lo up && exec \"$JAVA_HOME\"/bin/" + command;
    ProcessBuilder builder = new ProcessBuilder("unshare", "-n", "sh", "-c", script);
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder.environment().put("JAVA_TOOL_OPTIONS", LOG_CLASSES);
    int earlier = child.log().length();
    child.start(builder.directory(folder.toFile()), line -> {});
    new Poll(Duration.ofSeconds(TIMEOUT_SECONDS), 100)
        .until(
            "the dashboard",
            () -> !child.alive() || child.log().substring(earlier).contains("127.0.0.1:8946"),
            () -> " of " + command);
    assertThat(child.alive()).as(child.log()).isTrue();
    child.terminate(TIMEOUT_SECONDS);
    child.awaitShutdown();
  }

  private void warmUp(String... options) throws Exception {
    List<String> command = ChildJvm.command(options);
    command.addAll(List.of(LOG_CLASSES, "-jar", System.getProperty("gossip.jar"), "warm-up"));
    child.start(new ProcessBuilder(command).directory(folder.toFile()), line -> {});
    child.awaitExit(TIMEOUT_SECONDS);
    assertThat(source("io.gossip.web.WebVerticle")).as(child.log()).isNotEmpty();
  }

  /** The log line that says where the latest JVM found the class; empty if it was not loaded. */
  private String source(String className) throws IOException {
    return Files.readAllLines(folder.resolve("classes.log")).stream()
        .filter(line -> line.contains(" " + className + " source: "))
        .findFirst()
        .orElse("");
  }
}
