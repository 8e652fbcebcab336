package io.gossip.routine;

import examples.Storefront;
import io.gossip.app.Gossip;
import io.gossip.client.GossipClient;
import io.gossip.client.NotExclusive;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;

/** The production example with a keyed service and registers, which a second port exposes. */
public final class ServingStorefront extends Storefront {
  static final int PORT = 8082;

  @Override
  public Future<?> start() {
    return super.start()
        .compose(started -> Gossip.start(vertx))
        .compose(gossip -> serve(gossip.client()));
  }

  private Future<?> serve(GossipClient client) {
    Router router = Router.router(vertx);
    router
        .post("/carts")
        .respond(rc -> client.keyed("carts").request("ada", "").map(new JsonObject()));
    router.post("/registers/:name").respond(rc -> fill(client, rc).map(new JsonObject()));
    return client
        .keyed("carts")
        .serve(
            NotExclusive.keyed(),
            key -> Future.succeededFuture(""),
            (cart, request) -> Future.succeededFuture(cart),
            (key, cart) -> Future.succeededFuture())
        .compose(
            serving ->
                vertx
                    .createHttpServer()
                    .requestHandler(router)
                    .listen(PORT, System.getenv("NODE_ADDRESS")));
  }

  /** Writes more than half of what a peer's registers may hold. */
  private static Future<?> fill(GossipClient client, RoutingContext rc) {
    return client.state().register(rc.pathParam("name")).set("x".repeat(40_000));
  }
}
