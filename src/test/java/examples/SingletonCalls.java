package examples;

import io.gossip.bus.FailureCode;
import io.gossip.bus.NotDeliveredException;
import io.gossip.client.GossipClient;
import io.gossip.client.SingletonDeployment;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;

/**
 * Calls a singleton that registers {@code onRequest("invoice", ...)}, without a cluster manager.
 */
public record SingletonCalls(Vertx vertx, GossipClient client, SingletonDeployment billing) {
  // tag::call[]
  /** Repeats the request only if the singleton has certainly not received it. */
  public Future<JsonObject> invoice(JsonObject order, int retries) {
    return billing
        .member()
        .map(host -> client.request(host, "invoice", order))
        .orElseGet(
            () ->
                Future.failedFuture(
                    new NotDeliveredException(FailureCode.NOT_STARTED, "billing is not running")))
        .recover(
            cause ->
                cause instanceof NotDeliveredException && retries > 0
                    ? vertx.timer(100).compose(due -> invoice(order, retries - 1))
                    : Future.failedFuture(cause));
  }
  // end::call[]
}
