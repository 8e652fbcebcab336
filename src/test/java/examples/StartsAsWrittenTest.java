package examples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.LocalHttp;
import io.gossip.Slow;
import io.gossip.client.GossipClient;
import io.gossip.harness.Processes;
import io.gossip.interop.InstalledProgram;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Vertx;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the examples of "Getting started" as written, in an empty directory and with their own ports
 * and seeds. A network namespace keeps them from reaching other hosts.
 */
@Slow
class StartsAsWrittenTest {
  private static final int SECONDS = 200;
  private static final Pattern YAML = Pattern.compile("(?ms)^\\[source,yaml]\\n----\\n(.*?)^----$");

  /** Marks the application's line among those of its log. */
  private static final String SAID = "the peer is called ";

  @TempDir private Path folder;

  @BeforeEach
  void requireNamespaces() throws InterruptedException {
    assumeTrue(
        InstalledProgram.succeeds("unshare", "-rn", "ip", "link", "set", "lo", "up"),
        "needs user namespaces, unshare and iproute2");
  }

  @ParameterizedTest
  @ValueSource(strings = {"one call", "verticles"})
  void theExampleStartsInAnEmptyDirectoryAndKeepsItsName(String example) throws Exception {
    String page = Files.readString(Path.of("src/main/asciidoc/start.adoc"));
    String yaml = YAML.matcher(page).results().findFirst().orElseThrow().group(1);
    Files.writeString(folder.resolve("vertx-gossip.yaml"), yaml);
    String first = run(example, "here");
    assertEquals("here-vertx-7946", first);
    assertTrue(Files.exists(folder.resolve("gossip.db")));
    assertEquals(first, run(example, "elsewhere"), "the store remembers it");
  }

  /** The name that the peer reports. */
  private String run(String example, String host) throws Exception {

    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    String alone = "ip link set lo up && exec \"$@\"";
    String main = Application.class.getName();
    String classPath = folder + File.pathSeparator + classPath();
    ProcessBuilder process =
        new ProcessBuilder(
            "unshare", "-rn", "sh", "-c", alone, "sh", java, "-cp", classPath, main, example);
    process.environment().put("HOSTNAME", host);
    process.environment().put("CLUSTER_KEY", "MDEyMzQ1Njc4OWFiY2RlZg==");
    String output = Processes.runChecked(process.directory(folder.toFile()), SECONDS);
    return output
        .lines()
        .filter(line -> line.startsWith(SAID))
        .map(line -> line.substring(SAID.length()))
        .findFirst()
        .orElseThrow(() -> new AssertionError(output));
  }

  /** Uses absolute paths, because the application runs in its own directory. */
  private static String classPath() {
    return Pattern.compile(File.pathSeparator)
        .splitAsStream(System.getProperty("java.class.path"))
        .map(entry -> Path.of(entry).toAbsolutePath().toString())
        .collect(Collectors.joining(File.pathSeparator));
  }

  /** The application around the example. It starts, prints the peer's name and exits. */
  public static final class Application {
    private Application() {}

    public static void main(String[] arguments) throws Exception {
      Vertx vertx = Vertx.vertx();
      try {
        if (arguments[0].equals("verticles")) {
          ExistingApplication.start(vertx).await(150, TimeUnit.SECONDS);
        } else {
          vertx
              .deployVerticle(WebApp::new, new DeploymentOptions().setInstances(4))
              .await(150, TimeUnit.SECONDS);
          String page =
              LocalHttp.body(vertx, 8080, "/gossip/").await(20, TimeUnit.SECONDS).toString();
          assertTrue(page.contains("<title>"), page);
        }
        String name =
            GossipClient.create(vertx)
                .members()
                .await(10, TimeUnit.SECONDS)
                .members()
                .get(0)
                .name();
        System.out.println(SAID + name);
      } finally {
        vertx.close().await(20, TimeUnit.SECONDS);
      }
    }
  }
}
