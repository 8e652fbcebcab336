package examples;

import io.gossip.app.Gossip;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.Message;
import io.vertx.core.shareddata.Counter;
import io.vertx.core.shareddata.SharedData;

// tag::verticle[]
public class Orders extends VerticleBase {
  @Override
  public Future<?> start() {
    EventBus bus = vertx.eventBus();
    return Gossip.start(vertx) // reads vertx-gossip.yaml
        .map(Gossip::sharedData)
        .map(shared -> bus.<String>localConsumer("orders", order -> place(shared, order)));
  }

  private static void place(SharedData shared, Message<String> order) {
    shared
        .getCounter("order-numbers")
        .compose(Counter::incrementAndGet) // unique in the cluster
        .compose(
            number ->
                shared
                    .<Long, String>getAsyncMap("orders")
                    .compose(orders -> orders.put(number, order.body()))
                    .map(number))
        .onSuccess(order::reply)
        .onFailure(cause -> order.fail(503, cause.getMessage()));
  }
}
// end::verticle[]
