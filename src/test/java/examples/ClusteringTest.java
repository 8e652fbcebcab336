package examples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.LocalHttp;
import io.gossip.OnOldestVertx;
import io.gossip.Slow;
import io.gossip.client.Leadership;
import io.gossip.integration.cluster.GossipClusterManager;
import io.gossip.integration.cluster.GossipClusterOptions;
import io.gossip.integration.cluster.Managers;
import io.gossip.interop.LoopbackPorts;
import io.gossip.node.GossipOptions;
import io.gossip.node.Waiting;
import io.gossip.web.WebOptions;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;

/** Runs the examples of the cluster manager's page. */
@Timeout(60)
@OnOldestVertx
@Slow
class ClusteringTest {
  private final Managers managers = new Managers();
  private final List<Vertx> started = new ArrayList<>();

  @TempDir Path folder;

  @AfterEach
  void close() throws Exception {
    for (Vertx vertx : started) {
      vertx.close().await(20, TimeUnit.SECONDS);
    }
  }

  private Vertx start(VertxOptions vertxOptions) throws Exception {
    vertxOptions.getEventBusOptions().setHost("127.0.0.1");
    Vertx vertx =
        Vertx.builder()
            .with(vertxOptions)
            .withClusterManager(managers.next())
            .buildClustered()
            .await(20, TimeUnit.SECONDS);
    started.add(vertx);
    return vertx;
  }

  private static String ask(Vertx vertx) throws Exception {
    return vertx.eventBus().<String>request("who", "").await(20, TimeUnit.SECONDS).body();
  }

  @Test
  void allThreeAnswerInTurn() throws Exception {
    for (String name : List.of("a", "b", "c")) {
      ClusteredApp.run(start(new VertxOptions()), name);
    }
    Set<String> heard = new TreeSet<>();
    while (heard.size() < 3) { // the timeout of the class applies
      heard.add(ask(started.get(0)));
    }
    assertEquals(Set.of("a", "b", "c"), heard);
  }

  @Test
  void exactlyOneNodeLeadsTheTask() throws Exception {
    GossipClusterManager manager = managers.next();
    EventBusOptions bus = new EventBusOptions().setHost("127.0.0.1");
    Vertx vertx =
        Vertx.builder()
            .with(new VertxOptions().setEventBusOptions(bus))
            .withClusterManager(manager)
            .buildClustered()
            .await(20, TimeUnit.SECONDS);
    started.add(vertx);
    vertx.deployVerticle(manager.relay()).await(20, TimeUnit.SECONDS);
    BlockingQueue<String> told = new LinkedBlockingQueue<>();
    Leadership cron = Clustering.cron(vertx, fence -> told.add("start"), () -> told.add("stop"));
    assertEquals("start", told.poll(20, TimeUnit.SECONDS));
    cron.close().await(20, TimeUnit.SECONDS);
    assertEquals("stop", told.poll(20, TimeUnit.SECONDS));
  }

  @Test
  void readinessFollowsTheNode() throws Exception {
    Vertx web = Vertx.vertx();
    started.add(web);
    Router router = Router.router(web);
    assertThrows(IllegalArgumentException.class, () -> Readiness.serve(web, router));
    Vertx vertx =
        Vertx.builder()
            .withClusterManager(managers.next())
            .buildClustered()
            .await(20, TimeUnit.SECONDS);
    started.add(vertx);
    Readiness.serve(vertx, router);
    int port =
        web.createHttpServer()
            .requestHandler(router)
            .listen(0, "127.0.0.1")
            .await(20, TimeUnit.SECONDS)
            .actualPort();
    HttpRequest probe =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/ready")).build();
    HttpClient http = HttpClient.newHttpClient();
    assertEquals(200, http.send(probe, HttpResponse.BodyHandlers.discarding()).statusCode());
    vertx.close().await(20, TimeUnit.SECONDS);
    assertEquals(503, http.send(probe, HttpResponse.BodyHandlers.discarding()).statusCode());
  }

  @Test
  void theDashboardShowsTheNodes() throws Exception {
    start(new VertxOptions());
    int port = LoopbackPorts.next();
    String store = folder.resolve("gossip.db").toString();
    GossipClusterOptions clusterOptions = managers.options();
    clusterOptions.setGossip(clusterOptions.getGossip().setStorage(true));
    started.add(Clustering.withDashboard(clusterOptions, store, port).await(20, TimeUnit.SECONDS));
    String answer =
        Waiting.until(
            started.get(0),
            20,
            () ->
                LocalHttp.asOwner(started.get(0), port, "/api/v1/members")
                    .map(Object::toString)
                    .otherwise(""),
            body -> !body.isEmpty());
    assertEquals(2, new JsonObject(answer).getJsonArray("members").size());
    assertTrue(Files.exists(Path.of(store)));
  }

  private static List<JsonObject> manifest(String file) throws Exception {
    String yaml = Files.readString(Path.of("deploy/kubernetes/clustered", file));
    return StreamSupport.stream(
            new Yaml(new SafeConstructor(new LoaderOptions())).loadAll(yaml).spliterator(), false)
        .map(each -> new JsonObject(Json.encode(each)))
        .toList();
  }

  @Test
  void theDataDirectoryIsOnTheVolumeOfItsPod() throws Exception {
    List<JsonObject> objects = manifest("statefulset.yaml");
    String config = objects.get(0).getJsonObject("data").getString("cluster.json");
    Path directory = Path.of(new GossipClusterOptions(new JsonObject(config)).getDataDirectory());
    JsonObject set = objects.get(2).getJsonObject("spec");
    assertEquals("Parallel", set.getString("podManagementPolicy"));
    JsonObject claim = set.getJsonArray("volumeClaimTemplates").getJsonObject(0);
    JsonObject mount =
        new JsonObject()
            .put("name", claim.getJsonObject("metadata").getString("name"))
            .put("mountPath", directory.getParent().toString());
    JsonObject pod = set.getJsonObject("template").getJsonObject("spec");
    assertTrue(pod.encode().contains(mount.encode()), pod::encode);
    assertEquals(
        "OnRootMismatch", pod.getJsonObject("securityContext").getString("fsGroupChangePolicy"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"vertx.yaml", "statefulset.yaml"})
  void actionsRequireTheOwnerToken(String file) throws Exception {
    String config = manifest(file).get(0).getJsonObject("data").getString("cluster.json");
    WebOptions web = new WebOptions(new JsonObject(config).getJsonObject("web"));
    assertEquals(8081, web.getPort());
    assertEquals("token", web.toJson().getString("actions"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"vertx.yaml", "statefulset.yaml"})
  void thePodsAreConfiguredWithWhatTheLibraryReads(String file) throws Exception {
    List<JsonObject> objects = manifest(file);
    String config = objects.get(0).getJsonObject("data").getString("cluster.json");
    GossipOptions options = new GossipClusterOptions(new JsonObject(config)).getGossip();
    JsonObject service = objects.get(1);
    String name = service.getJsonObject("metadata").getString("name");
    assertEquals(List.of(name + ":" + GossipOptions.DEFAULT_PORT), options.getSeeds());
    assertTrue(service.getJsonObject("spec").getBoolean("publishNotReadyAddresses"));
    String pod = objects.get(2).encode();
    assertTrue(pod.contains("-Dvertx.gossip.config=/etc/vertx/cluster.json"), pod);
    assertTrue(pod.contains("\"mountPath\":\"" + Path.of(options.getKeyring()).getParent()), pod);
  }
}
