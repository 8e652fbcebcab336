package examples;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.testing.FakeGossip;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.Message;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import io.vertx.junit5.VertxTestContext;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

// tag::test[]
@ExtendWith(VertxExtension.class)
class DatabasesTest {
  @Test
  void aDatabaseThatFailsIsNotListed(Vertx vertx, VertxTestContext test) {
    FakeGossip gossip = FakeGossip.create(vertx); // replaces GossipVerticle
    gossip.join("db-1", Map.of("role", "db"));
    gossip.join("db-2", Map.of("role", "db"));
    vertx
        .deployVerticle(new Databases())
        .onSuccess(deployed -> gossip.fail("db-1"))
        .compose(deployed -> vertx.eventBus().<JsonArray>request("shop.databases", ""))
        .map(Message::body)
        .onComplete(
            test.succeeding(
                databases ->
                    test.verify(
                        () -> {
                          assertEquals(new JsonArray().add("db-2"), databases);
                          test.completeNow();
                        })));
  }

  // end::test[]

  @Test
  void theNextShopTakesOver(Vertx vertx, VertxTestContext test) {
    FakeGossip gossip = FakeGossip.create(vertx);
    gossip.tags(FakeGossip.SELF, Map.of("role", "shop"));
    gossip.join("another", Map.of("role", "shop"));
    vertx
        .deployVerticle(new Databases())
        .compose(deployed -> vertx.eventBus().<Integer>request("shop.midnight", ""))
        .onSuccess(first -> test.verify(() -> assertEquals(0, first.body())))
        .onSuccess(first -> gossip.fail("another"))
        .compose(first -> vertx.eventBus().<Integer>request("shop.midnight", ""))
        .onComplete(
            test.succeeding(
                second ->
                    test.verify(
                        () -> {
                          assertEquals(1, second.body());
                          test.completeNow();
                        })));
  }

  @Test
  void anEventReachesTheApplication(Vertx vertx, VertxTestContext test) {
    FakeGossip gossip = FakeGossip.create(vertx);
    JsonObject prices = new JsonObject().put("tea", 3);
    vertx
        .eventBus()
        .<JsonObject>localConsumer(
            "shop.prices",
            heard ->
                test.verify(
                    () -> {
                      assertEquals(prices, heard.body());
                      test.completeNow();
                    }));
    vertx
        .deployVerticle(new Databases())
        .onComplete(test.succeeding(deployed -> gossip.event("prices", prices)));
  }
  // tag::test[]
}
// end::test[]
