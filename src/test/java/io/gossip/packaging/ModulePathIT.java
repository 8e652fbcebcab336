package io.gossip.packaging;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.harness.Processes;
import io.gossip.integration.cluster.GossipClusterManager;
import io.gossip.integration.cluster.GossipClusterOptions;
import io.gossip.node.GossipOptions;
import io.gossip.web.WebOptions;
import io.gossip.web.WebVerticle;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpMethod;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses the optional dependencies while the library jar is a named module. */
class ModulePathIT {
  private static final String REQUIRED =
      "(vertx-(core|web|auth|eventbus-bridge|bridge|config|sql|jdbc)|netty|jackson-core|slf4j|sqlite"
          + "|jspecify|agroal)(?!.*(-tests|epoll))";
  private static final String METRICS = "micrometer|prometheus|HdrHistogram";
  private static final String OPTIONAL = "microraft|" + METRICS;

  @TempDir private Path folder;

  @Test
  void sharedDataAndMetricsWorkOnceTheirModulesAreAdded() throws Exception {
    String added = "io.gossip,microraft,micrometer.registry.prometheus";
    assertWorks(run(REQUIRED + "|" + OPTIONAL, "none", added, "raft"));
  }

  /** Build tools put a dependency on the class path if no module requires it. */
  @Test
  void sharedDataAndMetricsWorkWithTheirJarsOnTheClassPath() throws Exception {
    assertWorks(run(REQUIRED, OPTIONAL, "io.gossip", "raft"));
  }

  @Test
  void errorsNameTheModuleThatIsNotResolved() throws Exception {
    assertThat(run(REQUIRED + "|microraft", "none", "io.gossip"))
        .contains("--add-modules microraft", "requires microraft", "metrics: 404")
        .contains("io.micrometer:micrometer-registry-prometheus");
  }

  private void assertWorks(String output) {
    assertThat(output).contains("module: io.gossip", "counter: 1", "metrics: 200", "gossip_up 1");
    assertThat(folder.resolve("raft/raft.db")).exists();
    assertThat(output).as("the application controls the log level").contains("INFO io.microraft");
  }

  /** The argument, if any, is the data directory. */
  static final class Application {
    private Application() {}

    public static void main(String[] arguments) {
      GossipClusterOptions options =
          new GossipClusterOptions()
              .setGossip(new GossipOptions().setHost("127.0.0.1").setPort(0).setStorage(false));
      if (arguments.length > 0) {
        options.setSharedData("disk").setExpectNodes(1).setDataDirectory(arguments[0]);
      }
      try {
        use(
            Vertx.builder()
                .withClusterManager(new GossipClusterManager(options))
                .buildClustered()
                .await());
      } catch (Throwable e) {
        System.out.println(e);
      }
      System.exit(0);
    }

    private static void use(Vertx vertx) {
      System.out.println("module: " + GossipClusterManager.class.getModule().getName());
      String counter =
          vertx
              .sharedData()
              .getCounter("c")
              .compose(found -> found.incrementAndGet())
              .map(Object::toString)
              .otherwise(Throwable::getMessage)
              .await();
      System.out.println("counter: " + counter);
      WebVerticle web = new WebVerticle(new WebOptions().setHost("127.0.0.1").setPort(0));
      HttpClient http = vertx.createHttpClient();
      String metrics =
          vertx
              .deployVerticle(web)
              .compose(
                  id -> http.request(HttpMethod.GET, web.actualPort(), "127.0.0.1", "/metrics"))
              .compose(
                  request ->
                      request
                          .send()
                          .compose(
                              response ->
                                  response.body().map(body -> response.statusCode() + " " + body)))
              .await();
      System.out.println("metrics: " + metrics);
      http.close().await();
      vertx.close().await();
    }
  }

  private String run(String modules, String classPath, String added, String... arguments)
      throws Exception {
    Path tests = Path.of(getClass().getProtectionDomain().getCodeSource().getLocation().toURI());
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Djava.io.tmpdir=" + folder,
                "--module-path=" + path(System.getProperty("library.jar"), modules),
                "--add-modules=" + added,
                "--class-path=" + path(tests.toString(), classPath),
                Application.class.getName()));
    command.addAll(List.of(arguments));
    return Processes.run(new ProcessBuilder(command).directory(folder.toFile()), 120).output();
  }

  /** A first entry, and the jars of the test class path whose names start with the expression. */
  private static String path(String first, String names) {
    Stream<String> jars =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
            .filter(jar -> new File(jar).getName().matches("(" + names + ").*\\.jar"));
    return Stream.concat(Stream.of(first), jars).collect(joining(File.pathSeparator));
  }
}
