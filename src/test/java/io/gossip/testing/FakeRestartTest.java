package io.gossip.testing;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gossip.bus.Schemas;
import io.gossip.bus.internal.MemberJson;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class FakeRestartTest {
  @Test
  void onlyARestartSaysSoInJsonAndInJava(Vertx vertx) throws Exception {
    FakeGossip fake = FakeGossip.create(vertx);
    fake.join("b");
    BlockingQueue<JsonObject> events = new LinkedBlockingQueue<>();
    vertx.eventBus().<JsonObject>localConsumer("gossip.members", event -> events.add(event.body()));

    fake.restart("b");
    fake.fail("b");
    fake.join("b");
    fake.fail("b");
    fake.restart("b");
    fake.leave("b");
    fake.restart("b");

    for (String expected :
        List.of(
            "update restarted",
            "failed",
            "alive",
            "failed",
            "alive restarted",
            "update",
            "leave",
            "join restarted")) {
      JsonObject event = events.poll(10, SECONDS);
      Schemas.assertValid("event", event);
      boolean restarted = event.getBoolean("restarted", false);
      assertEquals("member-" + expected, event.getString("type") + (restarted ? " restarted" : ""));
      assertEquals(restarted, MemberJson.decodeEvent(event).restarted());
    }
    assertThrows(IllegalArgumentException.class, () -> fake.restart(FakeGossip.SELF));
  }
}
