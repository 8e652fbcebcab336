package examples;

import static io.gossip.Futures.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.client.GossipClient;
import io.gossip.node.Waiting;
import io.gossip.testing.FakeGossip;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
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
  void theWaitingRoomMovesHereWhenItsMemberFails() throws Exception {
    // tag::fake[]
    FakeGossip fake = FakeGossip.create(vertx);
    fake.join("other");
    fake.singleton("other", "waiting-room"); // it runs there
    await(vertx.deployVerticle(new Tickets()));
    fake.fail("other"); // and now starts here
    // end::fake[]
    GossipClient client = GossipClient.create(vertx);
    JsonObject ada = JsonObject.of("visitor", "ada");
    Waiting.until(
        vertx,
        20,
        () -> client.request(FakeGossip.SELF, "enter", ada).map(true).otherwise(false),
        entered -> entered);
    assertEquals(
        JsonObject.of("result", "ada"),
        await(client.request(FakeGossip.SELF, "admit", JsonObject.of())));
  }

  @Test
  void billingPassesItsTokenToTheLedger() throws Exception {
    FakeGossip.create(vertx).enableConsensus();
    Promise<Long> charged = Promise.promise();
    await(
        Billing.offer(
            vertx,
            (invoice, token) -> {
              charged.tryComplete(token);
              return Future.succeededFuture();
            }));
    Waiting.until(
        vertx,
        20,
        () -> vertx.eventBus().request("invoices", "42").map(true).otherwise(false),
        sent -> sent);
    assertEquals(1, await(charged.future()));
  }
}
