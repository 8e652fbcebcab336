package examples;

import io.gossip.app.Gossip;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.http.HttpServer;
import io.vertx.ext.web.Router;

public class Storefront extends VerticleBase {
  private HttpServer server;

  @Override
  public Future<?> start() {
    LiveMembers members = new LiveMembers();
    Router router = Router.router(vertx);
    router.get("/members").handler(http -> http.end(members.names() + "\n"));
    server = vertx.createHttpServer().requestHandler(router);
    return server
        .listen(8080, System.getenv("NODE_ADDRESS"))
        .compose(listening -> Gossip.start(vertx)) // reads vertx-gossip.yaml
        .map(gossip -> gossip.client().follow(members));
  }

  /** The member is no longer ready. Serve requests until the load balancer has noticed. */
  @Override
  public Future<?> stop() {
    return vertx.timer(2_000).compose(noticed -> server.shutdown());
  }
}
