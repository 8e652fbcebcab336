package examples;

import io.gossip.app.Gossip;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.ext.web.Router;

public class Storefront extends VerticleBase {
  @Override
  public Future<?> start() {
    LiveMembers members = new LiveMembers();
    Router router = Router.router(vertx);
    router.get("/members").handler(http -> http.end(members.names() + "\n"));
    return vertx
        .createHttpServer()
        .requestHandler(router)
        .listen(8080, System.getenv("NODE_ADDRESS"))
        .compose(server -> Gossip.start(vertx)) // reads vertx-gossip.yaml
        .map(gossip -> gossip.client().follow(members));
  }
}
