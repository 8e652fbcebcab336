package mixed;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.gossip.app.Gossip;
import io.gossip.node.GossipOptions;
import io.gossip.storage.StorageOptions;
import io.gossip.web.WebOptions;
import io.gossip.web.WebVerticle;
import io.vertx.core.Deployable;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Supplier;

/** Runs a route of its own and a member, and prints their responses for postbuild.groovy. */
public final class Main {
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  private Main() {}

  public static void main(String[] arguments) throws Exception {
    System.err.println("mixed: starting");
    Vertx vertx = Vertx.vertx();
    try {
      int dashboard = startMember(vertx);
      // On the stream of the log, so that the lines of a run stay together.
      System.err.println("orders: " + get(startRoute(vertx), "/orders?page=1").statusCode());
      System.err.println("ready: " + get(dashboard, "/health/ready").statusCode());
      System.err.println("health: " + get(dashboard, "/api/v1/health").body());
      get(dashboard, "/metrics")
          .body()
          .lines()
          .filter(line -> line.startsWith("gossip_cluster_findings"))
          .forEach(System.err::println);
    } finally {
      vertx.close().await(60, SECONDS);
    }
  }

  /** Four instances share the member. Returns the port of its dashboard. */
  private static int startMember(Vertx vertx) throws Exception {
    Path file = Files.createTempDirectory(Path.of("target"), "store").resolve("gossip.db");
    StorageOptions storage = new StorageOptions().setFile(file.toString());
    GossipOptions options = new GossipOptions().setHost("127.0.0.1").setPort(0);
    Supplier<Deployable> instance = () -> context -> Gossip.start(vertx, storage, options, null);
    vertx.deployVerticle(instance, new DeploymentOptions().setInstances(4)).await(90, SECONDS);
    awaitModuleCheck();
    WebVerticle web = new WebVerticle(new WebOptions().setReading("open").setPort(0));
    vertx.deployVerticle(web).await(60, SECONDS);
    return web.actualPort();
  }

  /** A start does not wait for the check. */
  private static void awaitModuleCheck() throws InterruptedException {
    for (Thread thread : Thread.getAllStackTraces().keySet()) {
      if (thread.getName().equals("gossip-module-check")) {
        thread.join(60_000);
      }
    }
  }

  private static int startRoute(Vertx vertx) throws Exception {
    Router router = Router.router(vertx);
    router.get("/orders").handler(http -> http.end("page " + http.queryParam("page")));
    return vertx
        .createHttpServer()
        .requestHandler(router)
        .listen(0, "127.0.0.1")
        .await(60, SECONDS)
        .actualPort();
  }

  private static HttpResponse<String> get(int port, String path) throws Exception {
    URI uri = URI.create("http://127.0.0.1:" + port + path);
    return HTTP.send(
        HttpRequest.newBuilder(uri).timeout(Duration.ofSeconds(60)).build(),
        HttpResponse.BodyHandlers.ofString());
  }
}
