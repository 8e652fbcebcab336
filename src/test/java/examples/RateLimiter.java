package examples;

import io.gossip.client.GossipClient;
import io.gossip.client.KeyOwnership;
import io.gossip.client.LiveGroup;
import io.gossip.node.GossipOptions;
import io.gossip.node.GossipVerticle;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * An HTTP server that limits each user's requests across the cluster. A user's requests are counted
 * on the member that owns the user name. Deploy one instance on each member.
 */
public final class RateLimiter extends VerticleBase {
  private final GossipClient gossip;
  private final int limit;
  private final Duration window;
  private volatile int port;
  private final Map<String, Integer> counts = new HashMap<>();

  RateLimiter(GossipClient gossip, int port, int limit, Duration window) {
    this.gossip = gossip;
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
    RateLimiter limiter =
        new RateLimiter(GossipClient.create(vertx), port + 1000, 5, Duration.ofMinutes(1));
    vertx
        .deployVerticle(new GossipVerticle(options))
        .compose(id -> vertx.deployVerticle(limiter))
        .onSuccess(id -> System.out.println("Listening on port " + limiter.actualPort()))
        .onFailure(Throwable::printStackTrace)
        .onFailure(cause -> vertx.close());
  }

  @Override
  public Future<?> start() {
    // tag::owner[]
    LiveGroup group = gossip.group();
    KeyOwnership ownership = group.ownership();

    gossip.onQueryJson(
        "rate-limit",
        request -> {
          int count = counts.merge(request.json().getString("user"), 1, Integer::sum);
          return Future.succeededFuture(new JsonObject().put("allowed", count <= limit));
        });
    ownership.onChange(change -> counts.keySet().removeIf(change::lost));
    vertx.setPeriodic(window.toMillis(), timer -> counts.clear());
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
