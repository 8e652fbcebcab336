package examples;

import io.gossip.client.GossipClient;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.json.JsonObject;

/** A verticle that every member deploys, and that keeps a scheduler running on one of them. */
// tag::singleton[]
public class Reports extends VerticleBase {
  @Override
  public Future<?> start() {
    return GossipClient.create(vertx).singleton("scheduler", Scheduler::new);
  }

  /** An ordinary verticle, which runs on one member at a time. */
  static class Scheduler extends VerticleBase {
    @Override
    public Future<?> start() {
      vertx.setPeriodic(0, 60_000, due -> vertx.eventBus().send("reports", new JsonObject()));
      return Future.succeededFuture();
    }
  }
}
// end::singleton[]
