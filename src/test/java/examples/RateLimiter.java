package examples;

import io.gossip.app.Gossip;
import io.gossip.client.GossipClient;
import io.gossip.client.KeyOwnership;
import io.gossip.client.LiveGroup;
import io.gossip.node.GossipOptions;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.LocalMap;
import io.vertx.core.shareddata.Shareable;
import java.time.Duration;
import java.util.List;

/**
 * An HTTP server that limits each user's requests across the cluster. A user's requests are counted
 * on the member that owns the user name. It can have any number of instances.
 */
public final class RateLimiter extends VerticleBase {
  private final GossipClient client;
  private final int limit;
  private final Duration window;
  private volatile int port;

  /** A user's requests in the window that ends at {@code endNanos}. */
  private record Usage(int count, long endNanos) implements Shareable {
    static Usage first(Duration window) {
      return new Usage(1, System.nanoTime() + window.toNanos());
    }

    boolean expired() {
      return System.nanoTime() - endNanos >= 0;
    }

    Usage plus(Usage next) {
      return expired() ? next : new Usage(count + next.count, endNanos);
    }
  }

  RateLimiter(GossipClient client, int port, int limit, Duration window) {
    this.client = client;
    this.port = port;
    this.limit = limit;
    this.window = window;
  }

  /** Starts a member on the given gossip port. Its HTTP port is 1,000 higher. */
  public static void main(String[] args) {
    int port = Integer.parseInt(args[0]);
    GossipOptions options =
        new GossipOptions()
            .setName("limiter-" + port)
            .setHost("127.0.0.1")
            .setPort(port)
            .setSeeds(List.of("127.0.0.1:7946"));
    Vertx vertx = Vertx.vertx();
    int httpPort = port + 1000;
    Gossip.start(vertx, null, options, null)
        .compose(
            gossip ->
                vertx.deployVerticle(
                    () -> new RateLimiter(gossip.client(), httpPort, 5, Duration.ofMinutes(1)),
                    new DeploymentOptions().setInstances(4)))
        .onSuccess(id -> System.out.println("Listening on port " + httpPort))
        .onFailure(Throwable::printStackTrace)
        .onFailure(cause -> vertx.close());
  }

  @Override
  public Future<?> start() {
    // tag::owner[]
    LiveGroup group = client.group();
    KeyOwnership ownership = group.ownership();
    LocalMap<String, Usage> usages = vertx.sharedData().getLocalMap("rate-limit");

    client.onRequest(
        "rate-limit",
        request -> {
          String user = request.getString("user");
          Usage usage = usages.merge(user, Usage.first(window), Usage::plus);
          return Future.succeededFuture(new JsonObject().put("allowed", usage.count() <= limit));
        });
    ownership.onChange(
        change -> usages.keySet().stream().filter(change::lost).forEach(usages::remove));
    vertx.setPeriodic(window.toMillis(), timer -> removeExpired(usages));
    // end::owner[]

    return group
        .ready()
        .compose(
            members ->
                vertx
                    .createHttpServer()
                    .requestHandler(request -> handle(ownership, request))
                    .listen(port, "127.0.0.1"))
        .onSuccess(server -> port = server.actualPort());
  }

  private static void removeExpired(LocalMap<String, Usage> usages) {
    for (String user : usages.keySet()) {
      usages.computeIfPresent(user, (key, usage) -> usage.expired() ? null : usage);
    }
  }

  private static void handle(KeyOwnership ownership, HttpServerRequest request) {
    String user = request.getParam("user");
    if (user == null) {
      request.response().setStatusCode(400).end("The query parameter user is required\n");
      return;
    }
    // tag::request[]
    ownership
        .request(user, "rate-limit", new JsonObject().put("user", user))
        .map(response -> response.json().getBoolean("allowed") ? 200 : 429)
        .otherwise(503)
        .onSuccess(status -> request.response().setStatusCode(status).end());
    // end::request[]
  }

  int actualPort() {
    return port;
  }
}
