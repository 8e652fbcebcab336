package examples;

import io.gossip.web.GossipDashboard;
import io.gossip.web.WebOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.ext.web.Router;

/** An application that serves the dashboard next to its own routes. */
public final class MountedDashboard {
  private MountedDashboard() {}

  public static Future<HttpServer> start(Vertx vertx, String host, int port) {
    // tag::mount[]
    Router router = Router.router(vertx);
    router.get("/orders").handler(rc -> rc.end("orders"));

    return GossipDashboard.create(vertx, new WebOptions())
        .compose(
            dashboard -> {
              dashboard.mount(router, "/gossip");
              return vertx.createHttpServer().requestHandler(router).listen(port, host);
            });
    // end::mount[]
  }
}
