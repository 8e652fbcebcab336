package io.gossip.cli.demo;

import io.gossip.client.GossipClient;
import io.gossip.client.KeyedInstance;
import io.gossip.client.KeyedOptions;
import io.gossip.client.KeyedService;
import io.gossip.client.SingletonOptions;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The application of every demo: a keyed service under load, and a singleton. Both tell the {@link
 * Measurements} where they ran.
 */
final class DemoCarts extends VerticleBase {
  static final String SERVICE = "carts";
  static final String SINGLETON = "billing";

  private static final int CARTS = 40;
  private static final long REQUEST_MILLIS = 100;

  /** One request in this many goes to the first cart, so that there is a busiest key. */
  private static final int BUSY_CART_EVERY = 7;

  private final String peer;
  private final Machine machine;
  private final Measurements measurements;
  private final AtomicLong turns;
  private volatile boolean sending = true;

  /** All peers share the turns, so that they request the carts in rotation. */
  DemoCarts(String peer, Machine machine, Measurements measurements, AtomicLong turns) {
    this.peer = peer;
    this.machine = machine;
    this.measurements = measurements;
    this.turns = turns;
  }

  @Override
  public Future<?> start() {
    GossipClient client = GossipClient.create(vertx);
    KeyedService carts = client.keyed(SERVICE);
    KeyedInstance cart = request -> Future.succeededFuture(peer);
    boolean sharedData = vertx.isClustered();
    SingletonOptions billing = new SingletonOptions().setExclusive(sharedData);
    return carts
        .serve(new KeyedOptions().setExclusive(sharedData), key -> Future.succeededFuture(cart))
        .compose(serving -> client.singleton(SINGLETON, Billing::new, billing))
        .onSuccess(offered -> vertx.setPeriodic(REQUEST_MILLIS, due -> send(carts)));
  }

  /** Ends the load, for whose requests a peer would wait before it stops. */
  void stopSending() {
    sending = false;
  }

  private void send(KeyedService carts) {
    if (!sending) {
      return;
    }
    long turn = turns.getAndIncrement();
    long number = turn % BUSY_CART_EVERY == 0 ? 0 : (turn - turn / BUSY_CART_EVERY) % CARTS;
    request(carts, "cart-" + (number + 1));
    measurements.keysToCheck(peer).forEach(key -> request(carts, key));
  }

  private void request(KeyedService carts, String key) {
    long start = measurements.sent(peer);
    carts
        .<String>request(key, "add an item")
        .onComplete(
            server -> measurements.answered(peer, key, server, start),
            cause -> measurements.failed(peer, start));
  }

  private final class Billing extends VerticleBase {
    @Override
    public Future<?> start() {
      return report(true);
    }

    @Override
    public Future<?> stop() {
      return report(false);
    }

    private Future<?> report(boolean running) {
      if (!machine.crashed()) {
        measurements.singleton(peer, running);
      }
      return Future.succeededFuture();
    }
  }
}
