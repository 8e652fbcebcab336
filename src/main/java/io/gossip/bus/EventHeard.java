package io.gossip.bus;

import io.gossip.bus.internal.Fields;
import io.gossip.member.Bytes;
import io.vertx.core.json.JsonObject;

/**
 * A user event, published on {@code gossip.events} on every peer, including the sender.
 *
 * @param name the event name, which need not be unique
 * @param payload the opaque payload
 * @param lamport the Lamport time at which the event was sent
 * @param coalesce whether events with the same name may be coalesced, so that only the latest is
 *     delivered
 */
public record EventHeard(String name, Bytes payload, long lamport, boolean coalesce)
    implements Payload {

  public JsonObject toJson() {
    return new JsonObject()
        .put("name", name)
        .put("payload", Fields.base64(payload))
        .put("lamport", lamport)
        .put("coalesce", coalesce);
  }

  public static EventHeard ofJson(JsonObject json) {
    Fields fields = Fields.of(json);
    return new EventHeard(
        fields.text("name"),
        fields.base64("payload"),
        fields.number("lamport"),
        fields.flag("coalesce"));
  }
}
