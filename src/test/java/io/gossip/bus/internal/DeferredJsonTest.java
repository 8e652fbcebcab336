package io.gossip.bus.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.gossip.OnOldestVertx;
import io.gossip.bus.QueryHeard;
import io.gossip.member.Bytes;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
@OnOldestVertx
class DeferredJsonTest {
  private static final Bytes VALUE = Bytes.ofText("hi");
  private static final JsonObject ENCODED = JsonObject.of("payload", "aGk=");

  private final JsonObject sent = new DeferredJson<>(VALUE, QueryHeard::answer);

  @Test
  void theEventBusDeliversTheValue() throws Exception {
    Vertx vertx = Vertx.vertx();
    try {
      vertx.eventBus().localConsumer("value", message -> message.reply(sent));

      JsonObject received =
          new LocalBus(vertx).request("value", JsonObject.of()).await(10, TimeUnit.SECONDS);

      assertSame(VALUE, DeferredJson.valueOf(received, Bytes.class));
      assertNull(DeferredJson.valueOf(received, QueryHeard.class));
    } finally {
      vertx.close().await(10, TimeUnit.SECONDS);
    }
  }

  @Test
  void aCopyIsAnOrdinaryObject() {
    assertEquals(ENCODED, sent.copy());
    assertEquals(sent.copy(), ENCODED);
    assertEquals(ENCODED.hashCode(), sent.copy().hashCode());
    assertEquals(ENCODED.encode(), sent.copy().encode());
    assertEquals(ENCODED, sent.copy().copy());
  }

  @Test
  void aChangedCopyHasNoValueAndLeavesTheOriginal() {
    JsonObject received = sent.copy();

    received.put("added", 1).remove("payload");

    assertEquals(JsonObject.of("added", 1), received);
    assertNull(DeferredJson.valueOf(received, Bytes.class));
    assertEquals(ENCODED, sent.copy());
  }

  @Test
  void aChangeBeforeSendingReachesTheCopy() {
    sent.put("payload", "");

    assertNull(DeferredJson.valueOf(sent.copy(), Bytes.class));
    assertEquals(JsonObject.of("payload", ""), sent.copy());
  }
}
