package io.gossip.isolation;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class WorkersTest {
  private final Vertx vertx = Vertx.vertx();

  @AfterEach
  void close() throws Exception {
    vertx.close().await(30, SECONDS);
  }

  @Test
  void completesOnTheGivenContext() throws Exception {
    Context context = Contexts.detached(vertx);
    Future<Context> completed =
        Workers.COMPUTE.run(context, () -> 1).map(one -> Vertx.currentContext());
    assertSame(context, completed.await(30, SECONDS));
  }

  @Test
  void aPoolOutlivesItsVerticleAndAGarbageCollection() throws Exception {
    vertx
        .deployVerticle(context -> Workers.STORE.run(vertx, () -> 1))
        .compose(vertx::undeploy)
        .await(30, SECONDS);
    System.gc();
    assertEquals(2, Workers.STORE.run(vertx, () -> 2).await(30, SECONDS));
  }

  @Test
  void aPoolServesStoppingVerticlesAndThenEndsWithVertx() throws Exception {
    Thread worker = Workers.STORE.run(vertx, Thread::currentThread).await(30, SECONDS);
    AtomicInteger lastTasks = new AtomicInteger();
    vertx
        .deployVerticle(
            new VerticleBase() {
              @Override
              public Future<?> stop() {
                return Workers.STORE
                    .run(vertx, lastTasks::incrementAndGet)
                    .compose(done -> Workers.FILES.run(vertx, lastTasks::incrementAndGet));
              }
            })
        .await(30, SECONDS);
    close();
    assertEquals(2, lastTasks.get());
    worker.join(30_000);
    assertFalse(worker.isAlive());
  }

  @Test
  void noPoolStartsAfterVertxHasClosed() throws Exception {
    close();
    assertThrows(RejectedExecutionException.class, () -> Workers.DNS.run(vertx, () -> 1));
  }
}
