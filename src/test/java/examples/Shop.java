package examples;

import io.gossip.integration.cluster.GossipClusterManager;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.core.eventbus.Message;
import io.vertx.core.http.HttpServer;
import io.vertx.core.shareddata.Counter;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import org.slf4j.LoggerFactory;

public class Shop extends VerticleBase {
  private HttpServer server;

  public static void main(String[] args) {
    var bus = new EventBusOptions().setPort(15701);
    try {
      Vertx vertx =
          Vertx.builder()
              .with(new VertxOptions().setEventBusOptions(bus))
              .withClusterManager(new GossipClusterManager()) // reads vertx-gossip.yaml
              .buildClustered()
              .await();
      Runtime.getRuntime().addShutdownHook(new Thread(() -> vertx.close().await()));
      vertx.deployVerticle(new Shop()).await();
    } catch (Exception e) {
      LoggerFactory.getLogger(Shop.class).error("Cannot start", e);
      System.exit(1);
    }
  }

  /** Replace the orders with your own application, and keep the readiness check. */
  @Override
  public Future<?> start() {
    Router router = Router.router(vertx);
    router.get("/ready").handler(Shop::ready);
    router.post("/orders").handler(Shop::order);
    server = vertx.createHttpServer().requestHandler(router);
    var consumer = vertx.eventBus().consumer("orders", this::number);
    return consumer.completion().compose(v -> server.listen(8080, System.getenv("NODE_ADDRESS")));
  }

  /** The node is no longer ready. Serve requests until the load balancer has noticed. */
  @Override
  public Future<?> stop() {
    return vertx.timer(2_000).compose(noticed -> server.shutdown());
  }

  private static void ready(RoutingContext rc) {
    Future<Boolean> check = GossipClusterManager.of(rc.vertx()).ready().otherwise(false);
    check.onSuccess(ready -> rc.response().setStatusCode(ready ? 200 : 503).end());
  }

  private static void order(RoutingContext rc) {
    Future<Message<String>> reply = rc.vertx().eventBus().request("orders", "");
    reply.onSuccess(message -> rc.end(message.body() + "\n")).onFailure(rc::fail);
  }

  private void number(Message<?> order) {
    vertx
        .sharedData()
        .getCounter("orders")
        .compose(Counter::incrementAndGet)
        .onSuccess(number -> order.reply("order " + number + " on " + System.getenv("NODE_NAME")))
        .onFailure(cause -> order.fail(503, cause.getMessage()));
  }
}
