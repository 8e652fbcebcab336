package io.gossip.cli;

import static org.assertj.core.api.Assertions.assertThat;

import examples.Readiness;
import io.gossip.NoRetry;
import io.gossip.client.GossipClient;
import io.gossip.harness.Poll;
import io.gossip.integration.cluster.GossipClusterManager;
import io.gossip.integration.cluster.Managers;
import io.gossip.member.Member;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.ext.web.Router;
import io.vertx.launcher.application.VertxApplication;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Real processes that share one configuration file and differ only in their environment. */
@Timeout(300)
@NoRetry
public class OneFileIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final Pattern STARTED = Pattern.compile("started: gossip (\\S+), http (\\d+)");
  private static final HttpClient HTTP = HttpClient.newHttpClient();

  private final List<Agent> processes = new ArrayList<>();

  @TempDir private Path folder;

  /** An application that has no reference to its cluster manager. */
  public static final class Application extends VerticleBase {
    @Override
    public Future<?> start() {
      Router router = Router.router(vertx);
      Readiness.serve(vertx, router);
      router
          .get("/count")
          .respond(request -> vertx.sharedData().getCounter("c").compose(c -> c.incrementAndGet()));
      router
          .get("/members")
          .respond(
              request ->
                  GossipClient.create(vertx)
                      .members()
                      .map(list -> list.members().stream().map(this::describe).sorted().toList()));
      Object gossip = Managers.nodeOf(GossipClusterManager.of(vertx)).address();
      return vertx
          .createHttpServer()
          .requestHandler(router)
          .listen(0, "127.0.0.1")
          .onSuccess(
              http ->
                  System.err.println("started: gossip " + gossip + ", http " + http.actualPort()));
    }

    private String describe(Member member) {
      return member.name() + " in " + member.tags().get("zone");
    }
  }

  @AfterEach
  void killAll() throws InterruptedException {
    for (Agent process : processes) {
      process.close();
    }
  }

  @Test
  void threeLaunchedNodesFormOneDurableCluster() throws Exception {
    Files.writeString(
        folder.resolve("cluster.yaml"),
        """
        gossip:
          name: ${POD_NAME:-unnamed}
          storage: false
          tags:
            zone: ${ZONE}
        client: ${CLIENT:-false}
        sharedData: ${MODE:-disk}
        dataDirectory: ${DATA_DIR:-}
        expectNodes: 2
        """);
    Matcher a =
        launch(Map.of("POD_NAME", "a", "ZONE", "x", "DATA_DIR", "a")).await(STARTED, TIMEOUT);
    assertThat(get(a, "/ready").statusCode()).isEqualTo(503);
    String seed = a.group(1);
    Agent second =
        launch(Map.of("POD_NAME", "b", "ZONE", "y", "DATA_DIR", "b", "GOSSIP_JOIN", seed));
    Agent third =
        launch(
            Map.of(
                "GOSSIP_NAME",
                "c",
                "ZONE",
                "z",
                "CLIENT",
                "true",
                "MODE",
                "memory",
                "GOSSIP_JOIN",
                seed));
    List<Matcher> nodes = List.of(a, second.await(STARTED, TIMEOUT), third.await(STARTED, TIMEOUT));
    for (Matcher node : nodes) {
      await(node, "/members", got -> got.body().equals("[\"a in x\",\"b in y\",\"c in z\"]"));
      await(node, "/ready", got -> got.statusCode() == 200);
    }
    List<String> counts = new ArrayList<>();
    for (Matcher node : nodes) {
      counts.add(get(node, "/count").body());
    }
    assertThat(counts).containsExactly("1", "2", "3");
    assertThat(folder.resolve("a/raft.db")).exists();
    assertThat(folder.resolve("b/raft.db")).exists();
  }

  /** These names are relative to the working directory, so they need a process of their own. */
  @Test
  void anAgentDoesNotAbandonAStoreThatAnEarlierReleaseMisnamed() throws Exception {
    Files.writeString(folder.resolve("false"), "data");
    assertThat(refusal("db: false")).contains("false now disables the store", "write ./false");

    String literal = "gossip-__POD_-a_-45d77f51.db";
    Files.writeString(folder.resolve(literal), "data");
    assertThat(refusal("name: ${POD:-a}")).contains(literal, "gossip-a.db");
  }

  private String refusal(String yaml) throws Exception {
    Files.writeString(folder.resolve("agent.yaml"), yaml);
    Console result = Jar.run(folder, "agent", "--config", "agent.yaml", "--bind", "127.0.0.1:0");
    assertThat(result.exit()).as(result.toString()).isEqualTo(2);
    return result.err();
  }

  private Agent launch(Map<String, String> environment) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Djava.io.tmpdir=" + folder,
                "-Dvertx.gossip.config=cluster.yaml",
                "--class-path=" + absoluteClassPath(),
                VertxApplication.class.getName(),
                Application.class.getName(),
                "-cluster")
            .directory(folder.toFile());
    builder.environment().clear();
    builder.environment().put("GOSSIP_BIND", "127.0.0.1:0");
    builder.environment().putAll(environment);
    Agent process = Agent.of(builder.start());
    processes.add(process);
    return process;
  }

  private static String absoluteClassPath() {
    return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
        .map(entry -> new File(entry).getAbsolutePath())
        .collect(Collectors.joining(File.pathSeparator));
  }

  private static void await(Matcher node, String path, Predicate<HttpResponse<String>> expected)
      throws Exception {
    new Poll(TIMEOUT, 50)
        .untilValue(path, () -> get(node, path), expected, () -> ": " + get(node, path).body());
  }

  private static HttpResponse<String> get(Matcher node, String path) throws Exception {
    URI uri = URI.create("http://127.0.0.1:" + node.group(2) + path);
    return HTTP.send(
        HttpRequest.newBuilder(uri).timeout(TIMEOUT).build(), HttpResponse.BodyHandlers.ofString());
  }
}
