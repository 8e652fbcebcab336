package io.gossip.bench;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.NullMarked;

/** Measures the time until a consumer is complete, and until every other node has reached it. */
@NullMarked
final class NewConsumers {
  private static final int PER_TURN = 25;
  private static final int TURNS = 16;
  private static final long TIMEOUT_SECONDS = 30;

  private final Vertx vertx;
  private final int nodes;
  private final Random random = new Random(0);
  private final List<Double> completeMillis = new ArrayList<>();
  private final List<Double> reachableMillis = new ArrayList<>();
  private int addresses;

  /** For the node with number 0. */
  NewConsumers(Vertx vertx, int nodes) {
    this.vertx = vertx;
    this.nodes = nodes;
  }

  /** Makes another node send to each address that the first node names. */
  static void serve(Vertx vertx, int number) {
    vertx
        .eventBus()
        .<String>consumer(
            "reach." + number, wanted -> reached(vertx, wanted.body()).onSuccess(wanted::reply));
  }

  /** Sends a request every millisecond until a consumer responds. */
  private static Future<String> reached(Vertx vertx, String address) {
    return vertx
        .eventBus()
        .request(address, "", new DeliveryOptions().setSendTimeout(2_000))
        .map("")
        .recover(nobody -> vertx.timer(1).compose(again -> reached(vertx, address)));
  }

  /** Adds the medians and the 99th percentiles, without the times of earlier calls. */
  void measure(JsonObject figures, Runnable awaitTurn) throws TimeoutException {
    completeMillis.clear();
    reachableMillis.clear();
    for (int turn = 0; turn < TURNS; turn++) {
      awaitTurn.run();
      registerSome();
    }
    ClusterRun.addPercentiles("complete", completeMillis, figures);
    ClusterRun.addPercentiles("reachable", reachableMillis, figures);
  }

  /** Registers consumers one after the other, and then removes them. */
  void registerSome() throws TimeoutException {
    List<MessageConsumer<Object>> consumers = new ArrayList<>();
    for (int i = 0; i < PER_TURN; i++) {
      consumers.add(register("consumer." + addresses++));
    }
    Future.all(consumers.stream().map(MessageConsumer::unregister).toList())
        .await(TIMEOUT_SECONDS, TimeUnit.SECONDS);
  }

  private MessageConsumer<Object> register(String address) throws TimeoutException {
    List<Future<?>> reached = new ArrayList<>();
    for (int number = 1; number < nodes; number++) {
      reached.add(vertx.eventBus().request("reach." + number, address));
    }
    // The others are sending by then, and the registration falls anywhere between two attempts.
    LockSupport.parkNanos(random.nextLong(2_000_000, 3_000_000));
    AtomicLong arrived = new AtomicLong();
    long begun = System.nanoTime();
    MessageConsumer<Object> consumer =
        vertx
            .eventBus()
            .consumer(
                address,
                message -> {
                  arrived.set(System.nanoTime());
                  message.reply("");
                });
    consumer.completion().await(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    completeMillis.add((System.nanoTime() - begun) / 1e6);
    Future.all(reached).await(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    reachableMillis.add((arrived.get() - begun) / 1e6);
    return consumer;
  }
}
