package examples;

import io.gossip.client.GossipClient;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;

/** An exclusive singleton that passes its fencing token to a store. */
public class Billing extends VerticleBase {
  /** A store that refuses tokens lower than the highest that it has seen. */
  interface Ledger {
    Future<Void> charge(String invoice, long token);
  }

  private final Ledger ledger;
  private final long token;

  Billing(Ledger ledger, long token) {
    this.ledger = ledger;
    this.token = token;
  }

  static Future<?> offer(Vertx vertx, Ledger ledger) {
    // tag::exclusive[]
    return GossipClient.create(vertx)
        .exclusiveSingleton("billing", token -> new Billing(ledger, token));
    // end::exclusive[]
  }

  @Override
  public Future<?> start() {
    return vertx
        .eventBus()
        .<String>consumer(
            "invoices",
            invoice ->
                ledger
                    .charge(invoice.body(), token)
                    .onComplete(invoice::reply, cause -> invoice.fail(500, cause.getMessage())))
        .completion();
  }
}
