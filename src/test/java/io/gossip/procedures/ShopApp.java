package io.gossip.procedures;

import io.gossip.integration.cluster.GossipClusterManager;
import io.gossip.integration.cluster.GossipClusterOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Counter;
import java.util.HashMap;
import org.slf4j.LoggerFactory;

/**
 * An application that reads and writes shared data from the moment it starts, without waiting for
 * readiness. It prints each order whose write was acknowledged.
 */
public final class ShopApp {
  private static final long PAUSE_MILLIS = 100;

  private final Vertx vertx;
  private final String process;

  private ShopApp(Vertx vertx, String process) {
    this.vertx = vertx;
    this.process = process;
  }

  /** Takes a name that no other process has had, an HTTP port, and the cluster options as JSON. */
  public static void main(String[] args) {
    try {
      var manager = new GossipClusterManager(new GossipClusterOptions(new JsonObject(args[2])));
      Vertx vertx = Vertx.builder().withClusterManager(manager).buildClustered().await();
      Runtime.getRuntime().addShutdownHook(new Thread(() -> vertx.close().await()));
      ShopApp shop = new ShopApp(vertx, args[0]);
      shop.placeOrders(1);
      shop.serve(manager, Integer.parseInt(args[1])).await();
      // The input ends only if the test has died.
      System.in.readAllBytes();
    } catch (Exception e) {
      LoggerFactory.getLogger(ShopApp.class).error("The node failed", e);
    }
    Runtime.getRuntime().halt(1);
  }

  private Future<AsyncMap<String, Long>> orders() {
    return vertx.sharedData().getAsyncMap("orders");
  }

  private void placeOrders(int number) {
    String key = process + "-" + number;
    orders()
        .compose(orders -> orders.get(key))
        .compose(absent -> vertx.sharedData().getCounter("invoices"))
        .compose(Counter::incrementAndGet)
        .compose(invoice -> orders().compose(orders -> orders.put(key, invoice)).map(invoice))
        .onSuccess(invoice -> System.out.println(key + " " + invoice))
        .onFailure(e -> LoggerFactory.getLogger(ShopApp.class).info("{} failed: {}", key, e + ""))
        .onComplete(done -> vertx.setTimer(PAUSE_MILLIS, timer -> placeOrders(number + 1)));
  }

  private Future<?> serve(GossipClusterManager manager, int port) {
    return vertx
        .createHttpServer()
        .requestHandler(
            request ->
                (request.path().equals("/orders") ? allOrders() : status(manager))
                    .onSuccess(body -> request.response().end(body.toBuffer()))
                    .onFailure(e -> request.response().setStatusCode(500).end(e.toString())))
        .listen(port, "127.0.0.1");
  }

  private Future<JsonObject> allOrders() {
    return orders().compose(AsyncMap::entries).map(all -> new JsonObject(new HashMap<>(all)));
  }

  private static Future<JsonObject> status(GossipClusterManager manager) {
    return manager
        .ready()
        .map(ready -> JsonObject.of("ready", ready, "nodes", manager.getNodes().size()));
  }
}
