package examples;

import io.gossip.app.Gossip;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.ext.web.Router;

/** A verticle that starts a member and serves the dashboard next to its own routes. */
public final class WebApp extends VerticleBase {
  // tag::start[]
  @Override
  public Future<?> start() {
    Router router = Router.router(vertx);
    return Gossip.start(vertx)
        .compose(gossip -> gossip.mount(router, "/gossip"))
        .compose(dashboard -> vertx.createHttpServer().requestHandler(router).listen(8080));
  }
  // end::start[]
}
