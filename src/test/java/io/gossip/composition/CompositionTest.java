package io.gossip.composition;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class CompositionTest {
  private final Vertx vertx = Vertx.vertx();
  private final Promise<Void> mayStop = Promise.promise();

  @AfterEach
  void close() {
    mayStop.tryComplete();
    vertx.close().await();
  }

  @Test
  void stopWaitsForAPartThatOtherCodeIsUndeploying() {
    VerticleBase slow =
        new VerticleBase() {
          @Override
          public Future<?> stop() {
            return mayStop.future();
          }
        };
    Composition parts = new Composition(vertx, "gossip").peer(slow);
    parts.start().await();
    vertx.undeploy(slow.deploymentID());
    parts.partStopping().await();

    Future<Boolean> stoppedAfterThePart = parts.stop().map(done -> mayStop.future().isComplete());
    vertx.setTimer(50, due -> mayStop.complete());

    assertThat(stoppedAfterThePart.await()).isTrue();
  }
}
