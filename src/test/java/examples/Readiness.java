package examples;

import io.gossip.integration.cluster.GossipClusterManager;
import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;

/** The readiness endpoint of a clustered application, however it was started. */
public final class Readiness {
  private Readiness() {}

  public static void serve(Vertx vertx, Router router) {
    GossipClusterManager manager = GossipClusterManager.of(vertx);
    router
        .get("/ready")
        .handler(
            rc ->
                manager
                    .ready()
                    .otherwise(false)
                    .onSuccess(ready -> rc.response().setStatusCode(ready ? 200 : 503).end()));
  }
}
