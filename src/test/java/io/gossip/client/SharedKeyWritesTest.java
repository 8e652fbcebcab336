package io.gossip.client;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.testing.FakeGossip;
import io.vertx.core.Deployable;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class SharedKeyWritesTest {
  private static SharedSet flags(Vertx vertx) {
    return GossipClient.create(vertx).state().sharedSet("flags");
  }

  @Test
  void fourInstancesKeepTheirElementsAndTheirContexts(Vertx vertx) throws Exception {
    FakeGossip.create(vertx);
    AtomicInteger instances = new AtomicInteger();
    vertx
        .deployVerticle(
            () -> {
              String flag = "flag-" + instances.incrementAndGet();
              return context ->
                  flags(vertx).add(flag).expecting(added -> context.equals(Vertx.currentContext()));
            },
            new DeploymentOptions().setInstances(4))
        .await(10, SECONDS);
    assertEquals(
        Set.of("flag-1", "flag-2", "flag-3", "flag-4"), flags(vertx).elements().await(10, SECONDS));
  }

  @Test
  void anUndeployedVerticleAndAFailedChangeDoNotBlockLaterChanges(Vertx vertx) throws Exception {
    FakeGossip.create(vertx);
    Deployable writer =
        context -> {
          IntStream.range(0, 50).forEach(i -> flags(vertx).add("flag-" + i));
          return Future.succeededFuture();
        };
    vertx.deployVerticle(writer).compose(vertx::undeploy).await(10, SECONDS);
    Future<Void> tooLarge = flags(vertx).add("x".repeat(100_000));
    flags(vertx).add("last").await(10, SECONDS);
    assertTrue(tooLarge.failed());
    assertEquals(51, flags(vertx).elements().await(10, SECONDS).size());
  }
}
