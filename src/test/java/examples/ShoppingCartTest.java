package examples;

import static io.gossip.Futures.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.client.GossipClient;
import io.gossip.client.KeyedService;
import io.gossip.testing.FakeGossip;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ShoppingCartTest {
  private final Vertx vertx = Vertx.vertx();
  private final Map<String, JsonObject> saved = new ConcurrentHashMap<>();

  private final ShoppingCart.Store store =
      new ShoppingCart.Store() {
        @Override
        public Future<JsonObject> load(String user) {
          return Future.succeededFuture(saved.getOrDefault(user, new JsonObject()).copy());
        }

        @Override
        public Future<Void> save(String user, JsonObject cart) {
          saved.put(user, cart.copy());
          return Future.succeededFuture();
        }
      };

  @AfterEach
  void close() throws TimeoutException {
    await(vertx.close());
  }

  private Future<JsonObject> addTea() {
    // tag::request[]
    KeyedService carts = GossipClient.create(vertx).keyed("carts");
    Future<JsonObject> cart = carts.request("alice", "tea");
    // end::request[]
    return cart;
  }

  @Test
  void aCartSurvivesARedeployment() throws TimeoutException {
    FakeGossip.create(vertx);
    String deployment = await(vertx.deployVerticle(new ShoppingCart(store)));
    assertEquals(JsonObject.of("tea", 1), await(addTea()));
    assertEquals(Map.of(), saved);

    await(vertx.undeploy(deployment));
    assertEquals(Map.of("alice", JsonObject.of("tea", 1)), saved);

    await(vertx.deployVerticle(new ShoppingCart(store)));
    assertEquals(JsonObject.of("tea", 2), await(addTea()));
  }

  @Test
  void anotherMemberCanServeTheCarts() throws TimeoutException {
    // tag::fake[]
    FakeGossip gossip = FakeGossip.create(vertx);
    gossip.join("b");
    gossip.serveKeyed("b", "carts", request -> JsonObject.of(request.body(), 7));
    // end::fake[]
    assertEquals(JsonObject.of("tea", 7), await(addTea()));
  }
}
