package io.gossip.client;

import io.gossip.bus.FailureCode;
import io.gossip.isolation.UserJson;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import org.jspecify.annotations.NullMarked;

/** Converts the bodies of requests, responses and events between JSON and bytes. */
@NullMarked
final class Bodies {
  private Bodies() {}

  static Buffer buffer(JsonObject body) {
    return UserJson.buffer(BusGossipClient.given("body", body));
  }

  static JsonObject ofRequest(String name, Buffer body) {
    return json(body, FailureCode.BAD_REQUEST, "the body of the request " + name);
  }

  static JsonObject ofResponse(String name, String member, Buffer body) {
    return json(
        body, FailureCode.INTERNAL, "the response of " + member + " to the request " + name);
  }

  static JsonObject ofEvent(String name, Buffer body) {
    return json(body, FailureCode.BAD_REQUEST, "the payload of the event " + name);
  }

  private static JsonObject json(Buffer body, FailureCode code, String what) {
    try {
      return body.length() == 0 ? new JsonObject() : UserJson.object(body);
    } catch (DecodeException e) {
      throw code.failure(what + " must be a JSON object: " + e.getMessage());
    }
  }
}
