package configured;

import io.gossip.bus.StateJson;
import io.gossip.client.GossipClient;
import io.gossip.client.KeyedOptions;
import io.gossip.client.KeyedService;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.math.BigDecimal;

/** Uses the library. It responds with plain text, so that no mapper alters a result. */
final class Shop extends VerticleBase {
  /** An object that only the application's mapper can encode. */
  public record Item(int unitPrice) {}

  private final String name;
  private final int port;

  Shop(String name, int port) {
    this.name = name;
    this.port = port;
  }

  @Override
  public Future<?> start() {
    GossipClient client = GossipClient.create(vertx);
    KeyedService orders = client.keyed("orders");
    Router router = Router.router(vertx);
    router.get("/item").handler(rc -> rc.end(Json.encode(new Item(3))));
    router
        .get("/orders/:key")
        .handler(
            rc ->
                respond(
                    rc,
                    orders
                        .<JsonObject>request(rc.pathParam("key"), order())
                        .map(JsonObject::getMap)));
    router
        .post("/rate")
        .handler(
            rc ->
                respond(
                    rc, client.state().set("rate", new BigDecimal("0.12345678901234567890123"))));
    router
        .get("/rate")
        .handler(
            rc ->
                respond(
                    rc,
                    client
                        .state()
                        .get("plain", "rate")
                        .map(entry -> StateJson.value(entry.value()))));
    router.post("/names").handler(rc -> respond(rc, client.state().sharedSet("names").add(name)));
    router.get("/names").handler(rc -> respond(rc, client.state().sharedSet("names").elements()));
    return orders
        .serve(
            new KeyedOptions().setExclusive(vertx.isClustered()),
            key -> Future.succeededFuture(name),
            (server, request) ->
                Future.succeededFuture(request.<JsonObject>body().put("server", server)),
            (key, server) -> Future.succeededFuture())
        .compose(
            served -> vertx.createHttpServer().requestHandler(router).listen(port, "127.0.0.1"));
  }

  private static JsonObject order() {
    return JsonObject.of("notes", JsonArray.of(), "items", JsonArray.of(new Item(3)));
  }

  private static void respond(RoutingContext rc, Future<?> result) {
    result.onComplete(value -> rc.end(String.valueOf(value)), rc::fail);
  }
}
