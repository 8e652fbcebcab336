package examples;

import static io.gossip.Futures.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.testing.FakeGossip;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class SingletonsTest {
  private final Vertx vertx = Vertx.vertx();

  @AfterEach
  void close() throws Exception {
    await(vertx.close());
  }

  @Test
  void theSchedulerMovesHereWhenItsMemberFails() throws Exception {
    Promise<Void> report = Promise.promise();
    vertx.eventBus().consumer("reports", message -> report.tryComplete());
    // tag::fake[]
    FakeGossip fake = FakeGossip.create(vertx);
    fake.join("other");
    fake.singleton("other", "scheduler"); // it runs there
    await(vertx.deployVerticle(new Reports()));
    fake.fail("other"); // and now starts here
    // end::fake[]
    await(report.future());
  }

  @Test
  void billingPassesItsTokenToTheLedger() throws Exception {
    FakeGossip.create(vertx).enableConsensus();
    Promise<Long> charged = Promise.promise();
    await(
        Billing.offer(
            vertx,
            token -> {
              charged.tryComplete(token);
              return Future.succeededFuture();
            }));
    assertEquals(1, await(charged.future()));
  }
}
