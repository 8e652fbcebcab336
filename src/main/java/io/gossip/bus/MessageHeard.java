package io.gossip.bus;

import io.gossip.bus.internal.Fields;
import io.gossip.member.Bytes;
import io.vertx.core.json.JsonObject;

/**
 * An opaque message, published on {@code gossip.messages}.
 *
 * @param payload the payload as sent
 * @param from the sender's name; empty if the sender is not a vertx-gossip peer
 * @param channel the channel to which it was sent, always one of this peer's; empty if there is
 *     none
 * @param via the {@code host:port} from which it was received, which may not be the sender's
 */
public record MessageHeard(Bytes payload, String from, String channel, String via)
    implements Payload {

  public JsonObject toJson() {
    JsonObject json = new JsonObject().put("payload", Fields.base64(payload)).put("via", via);
    if (!channel.isEmpty()) {
      json.put("channel", channel);
    }
    return from.isEmpty() ? json : json.put("from", from);
  }

  public static MessageHeard ofJson(JsonObject json) {
    Fields fields = Fields.of(json);
    return new MessageHeard(
        fields.base64("payload"),
        fields.has("from") ? fields.text("from") : "",
        fields.has("channel") ? fields.text("channel") : "",
        fields.text("via"));
  }
}
