package io.gossip.routine;

import examples.Storefront;
import io.gossip.app.Gossip;
import io.gossip.client.NotExclusive;
import io.gossip.integration.cluster.FencedLock;
import io.vertx.core.Future;
import io.vertx.core.http.HttpServer;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Counter;
import io.vertx.core.shareddata.SharedData;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.HashMap;

/**
 * The production example with a second port, on which it takes orders as {@code Shop} does. It also
 * runs without the option {@code sharedData}, as long as it receives no order.
 */
public final class OrderingStorefront extends Storefront {
  static final int PORT = 8082;
  static final String TOKEN_HEADER = "x-token";

  private HttpServer server;
  private Future<Gossip> member;

  @Override
  public Future<?> start() {
    member = super.start().compose(started -> Gossip.start(vertx));
    Router router = Router.router(vertx);
    router.get("/").handler(RoutingContext::end);
    router.get("/job").handler(rc -> rc.end(String.valueOf(ExclusiveJob.runsHere())));
    router.get("/orders").respond(rc -> data().compose(OrderingStorefront::allOrders));
    router
        .post("/orders")
        .handler(rc -> data().compose(data -> order(data, rc)).onFailure(rc::fail));
    server = vertx.createHttpServer().requestHandler(router);
    return server
        .listen(PORT, System.getenv("NODE_ADDRESS"))
        .compose(listening -> member)
        .compose(OrderingStorefront::offerJob);
  }

  /** The job opts out only until the rollout that enables shared data. */
  private static Future<?> offerJob(Gossip gossip) {
    try {
      gossip.sharedData();
    } catch (IllegalStateException noSharedData) {
      return gossip.client().singleton("job", ExclusiveJob::new, NotExclusive.singleton());
    }
    return gossip.client().singleton("job", ExclusiveJob::new);
  }

  /** Serves requests for as long as the example does. */
  @Override
  public Future<?> stop() {
    return super.stop().compose(stopped -> server.shutdown());
  }

  private Future<SharedData> data() {
    return member.map(Gossip::sharedData);
  }

  /** Locks the item, takes the next number, and stores the lock's token under it. */
  private static Future<Void> order(SharedData data, RoutingContext rc) {
    return data.getLock("item " + rc.queryParams().get("item"))
        .compose(
            lock -> {
              long token = ((FencedLock) lock).fence();
              rc.response().putHeader(TOKEN_HEADER, String.valueOf(token));
              return store(data, token).andThen(done -> lock.release());
            })
        .compose(number -> rc.end("order " + number + " on " + System.getenv("NODE_NAME") + "\n"));
  }

  private static Future<Long> store(SharedData data, long token) {
    return data.getCounter("orders")
        .compose(Counter::incrementAndGet)
        .compose(
            number -> orders(data).compose(map -> map.put(number.toString(), token)).map(number));
  }

  private static Future<JsonObject> allOrders(SharedData data) {
    return orders(data).compose(AsyncMap::entries).map(all -> new JsonObject(new HashMap<>(all)));
  }

  private static Future<AsyncMap<String, Long>> orders(SharedData data) {
    return data.getAsyncMap("orders");
  }
}
