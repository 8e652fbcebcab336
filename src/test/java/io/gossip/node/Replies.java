package io.gossip.node;

import static io.gossip.Futures.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.Future;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.json.JsonObject;

/** Sends event bus requests to test peers and checks their outcomes. */
public final class Replies {
  private Replies() {}

  public static Future<JsonObject> request(LoopbackPeers peers, String address, JsonObject body) {
    return peers.vertx().eventBus().<JsonObject>request(address, body).map(reply -> reply.body());
  }

  public static ReplyException assertFails(int code, String text, Future<?> result) {
    ReplyException failure = assertThrows(ReplyException.class, () -> await(result));
    assertEquals(code, failure.failureCode(), failure.getMessage());
    assertTrue(String.valueOf(failure.getMessage()).contains(text), failure.getMessage());
    return failure;
  }
}
