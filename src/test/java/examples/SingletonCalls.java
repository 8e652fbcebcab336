package examples;

import io.gossip.bus.DirectRequest;
import io.gossip.bus.FailureCode;
import io.gossip.bus.NotDeliveredException;
import io.gossip.client.GossipClient;
import io.gossip.client.SingletonDeployment;
import io.gossip.member.Bytes;
import io.vertx.core.Future;
import io.vertx.core.Vertx;

/** Calls a singleton that registers {@code onQuery("invoice", ...)}, without a cluster manager. */
public record SingletonCalls(Vertx vertx, GossipClient client, SingletonDeployment billing) {
  // tag::call[]
  /** Repeats the request only if the singleton has certainly not received it. */
  public Future<Bytes> invoice(Bytes order, int retries) {
    return billing
        .member()
        .map(host -> client.request(new DirectRequest(host, "invoice", order, 5_000)))
        .orElseGet(
            () ->
                Future.failedFuture(
                    new NotDeliveredException(FailureCode.NOT_STARTED, "billing is not running")))
        .map(response -> response.payload())
        .recover(
            cause ->
                cause instanceof NotDeliveredException && retries > 0
                    ? vertx.timer(100).compose(due -> invoice(order, retries - 1))
                    : Future.failedFuture(cause));
  }
  // end::call[]
}
