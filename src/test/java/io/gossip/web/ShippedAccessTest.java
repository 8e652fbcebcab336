package io.gossip.web;

import static io.gossip.Futures.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.Slow;
import io.gossip.cli.common.AgentApi;
import io.gossip.harness.Poll;
import io.gossip.node.LoopbackPeers;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Route;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import picocli.CommandLine;

/** What each shipped configuration that opens its port to the network gives to a client. */
@Slow
@Timeout(120)
class ShippedAccessTest {
  private static final String SECRET = "confidential";
  private static final String PAYLOAD = Base64.getEncoder().encodeToString(SECRET.getBytes(UTF_8));
  private static final Poll POLL = new Poll(Duration.ofSeconds(30), 20);

  /** The page needs its files and the session to ask for the token, and commands to find it. */
  private static final String PUBLIC =
      "/health(/\\w+)?|/metrics|/|(/lib)?/[\\w.-]+\\.(html|js|css|svg)|/docs/.*|/api(/v1)?/(session|login|logout)";

  private final LoopbackPeers peers = new LoopbackPeers();

  @AfterEach
  void close() throws Exception {
    peers.close();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "conf/member/vertx-gossip.yaml",
        "conf/shared-data/vertx-gossip.yaml",
        "conf/production/vertx-gossip.yaml",
        "conf/kubernetes.json",
        "deploy/kubernetes/gossip.yaml",
        "deploy/kubernetes/clustered/vertx.yaml",
        "deploy/kubernetes/clustered/statefulset.yaml"
      })
  void anAnonymousClientGetsOnlyHealthChecksAndMetrics(String file) throws Exception {
    Site site = start(file);
    AgentApi owner = commandLine(site);
    owner.post("tags", JsonObject.of("tags", JsonObject.of(SECRET, SECRET)));
    owner.post("state/set", JsonObject.of("key", SECRET, "value", SECRET));
    owner.post("event", JsonObject.of("name", SECRET, "payload", PAYLOAD));
    POLL.untilValue(
        "the owner to read the payload",
        () -> owner.get("events", Map.of()).encode(),
        events -> events.contains(PAYLOAD),
        () -> "");

    Set<String> paths = paths(site);
    assertThat(paths).contains("/api/v1/events", "/api/film", "/api/v1/members/a/why", "/metrics");
    for (String path : paths) {
      for (HttpMethod method :
          List.of(HttpMethod.GET, HttpMethod.HEAD, HttpMethod.POST, HttpMethod.OPTIONS)) {
        String body = method.equals(HttpMethod.POST) ? "{}" : null;
        Site.Answer answer = site.ask(method, path, body, "content-type", "application/json");
        assertThat(answer.headers() + answer.body())
            .as("%s %s", method, path)
            .doesNotContain(SECRET, PAYLOAD);
        if (!path.matches(PUBLIC)) {
          assertThat(answer.status()).as("%s %s", method, path).isEqualTo(401);
        }
      }
    }
    assertThat(site.get("/metrics").body()).contains("gossip_up 1");
    assertThat(site.get("/health/live").status()).isEqualTo(200);
    assertThat(site.get("/health/ready").status()).isEqualTo(200);
  }

  /** Findings and reasons name addresses, and quote the application's error messages. */
  @Test
  void onlyTheOwnerLearnsWhyACheckFails() throws Exception {
    Site site = start("conf/member/vertx-gossip.yaml");
    await(peers.client("a").leave());

    for (String check : List.of("/health", "/health/ready", "/health/redundancy")) {
      assertThat(site.get(check).json().fieldNames()).as(check).containsExactly("status");
      assertThat(site.get(check, "authorization", "Bearer wrong").json().fieldNames())
          .containsExactly("status");
      assertThat(new JsonObject(commandLine(site).text(check)).fieldNames())
          .as(check)
          .containsAnyOf("reason", "findings");
    }
  }

  private Site start(String file) throws Exception {
    peers.start("a");
    WebOptions web = webOptions(file).setHost("127.0.0.1").setPort(0).setAddress("a");
    return new Site(peers.vertx(), web).anonymous();
  }

  private static AgentApi commandLine(Site site) {
    return CommandLine.populateCommand(new AgentApi(), "--web", site.verticle.url());
  }

  private static Set<String> paths(Site site) {
    assertThat(site.routes().stream().filter(route -> route.getPath() == null).count())
        .as("routes without a path to request: the common guards and the failure handler")
        .isEqualTo(2);
    Set<String> paths = new TreeSet<>();
    site.routes().stream()
        .map(Route::getPath)
        .filter(Objects::nonNull)
        .forEach(path -> paths.add(path.replaceAll(":\\w+", "a")));
    return paths;
  }

  /** Reads an application's or an agent's file, which a manifest has in its first object. */
  private static WebOptions webOptions(String file) throws IOException {
    Yaml yaml = new Yaml(new SafeConstructor(new LoaderOptions()));
    Object first = yaml.loadAll(Files.readString(Path.of(file))).iterator().next();
    JsonObject config = new JsonObject(Json.encode(first));
    if (config.containsKey("data")) {
      config = new JsonObject(config.getJsonObject("data").iterator().next().getValue().toString());
    }
    return config.getValue("web") instanceof JsonObject web
        ? new WebOptions(web)
        : new WebOptions(config.getJsonObject("webOptions", new JsonObject()))
            .setActions(config.getString("webActions", WebOptions.DEFAULT_ACTIONS));
  }
}
