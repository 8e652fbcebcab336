package io.gossip.bus;

import io.gossip.bus.internal.Fields;
import io.gossip.member.Bytes;
import io.vertx.core.json.JsonObject;
import java.util.Optional;

/**
 * An incoming query, delivered to the application on {@code gossip.queries.NAME}.
 *
 * @param from the name of the sender
 * @param deadline the response deadline in epoch milliseconds on the peer's clock, which ignores
 *     changes to the system clock; prefer {@code leftMillis}
 * @param leftMillis the time remaining until the deadline when the query was delivered; 0 if
 *     unknown
 */
public record QueryHeard(String name, Bytes payload, String from, long deadline, long leftMillis)
    implements Payload {

  public JsonObject toJson() {
    JsonObject json =
        new JsonObject()
            .put("name", name)
            .put("payload", Fields.base64(payload))
            .put("from", from)
            .put("deadline", deadline);
    return leftMillis > 0 ? json.put("leftMillis", leftMillis) : json;
  }

  public static QueryHeard ofJson(JsonObject json) {
    Fields fields = Fields.of(json);
    return new QueryHeard(
        fields.text("name"),
        fields.base64("payload"),
        fields.text("from"),
        fields.number("deadline"),
        fields.has("leftMillis") ? fields.number("leftMillis") : 0);
  }

  /** Encodes the application's reply as a JSON object with a {@code payload} field. */
  public static JsonObject answer(Bytes payload) {
    return new JsonObject().put("payload", Fields.base64(payload));
  }

  /**
   * Returns the payload of the application's reply, or empty if the application declined to
   * respond.
   */
  public static Optional<Bytes> answered(Object body) {
    Fields fields = Fields.ofRequest(body, "payload");
    return fields.has("payload") ? Optional.of(fields.base64("payload")) : Optional.empty();
  }
}
