package io.gossip.integration.cluster;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Slow;
import io.gossip.integration.cluster.eventbus.BusProbe;
import io.gossip.node.Waiting;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
@Slow
class ClosingNodeTest {
  private final Managers managers = new Managers();

  /** A probe of its closed port would make Vert.x log a warning with a stack trace. */
  @Test
  void isNoLongerProbed() throws Exception {
    GossipClusterManager staying = managers.next();
    GossipClusterManager leaving = managers.next();
    Vertx a = Managers.start(staying, new VertxOptions()).await(60, SECONDS);
    Vertx b = Managers.start(leaving, new VertxOptions()).await(60, SECONDS);
    Promise<Void> stopped = Promise.promise();
    Future<Void> closed = null;
    try {
      AtomicInteger probes = new AtomicInteger();
      a.eventBus()
          .addOutboundInterceptor(
              delivery -> {
                if (BusProbe.isAddress(delivery.message().address())) {
                  probes.incrementAndGet();
                }
                delivery.next();
              });
      b.deployVerticle(
              new VerticleBase() {
                @Override
                public Future<?> start() {
                  return vertx.eventBus().consumer("work", message -> {}).completion();
                }

                @Override
                public Future<?> stop() {
                  return stopped.future();
                }
              })
          .await(30, SECONDS);
      a.setPeriodic(200, due -> a.eventBus().send("work", ""));
      Waiting.until(a, 30, () -> Future.succeededFuture(probes.get()), count -> count > 0);

      String name = Managers.nodeOf(leaving).name();
      closed = b.close();
      Waiting.until(
          a,
          30,
          () -> Managers.nodeOf(staying).state().get(name, "vertx.closing"),
          Optional::isPresent);
      int before = probes.get();
      a.timer(3, SECONDS).await(30, SECONDS); // three rounds
      assertTrue(probes.get() - before <= 1, "only a probe that was already on its way");
    } finally {
      stopped.complete();
      Future.join(closed == null ? b.close() : closed, a.close()).await(60, SECONDS);
    }
  }
}
