package io.gossip.bus;

import io.gossip.bus.internal.Fields;
import io.vertx.core.json.JsonObject;

/**
 * A name conflict between two members, published on {@code gossip.conflict}.
 *
 * @param at the time in epoch milliseconds
 * @param name the conflicting name
 * @param address the {@code host:port} that this peer has on record for the name
 * @param rival the {@code host:port} of the other member that claims it
 * @param lost whether this peer lost its own name and has stopped
 */
public record NameConflict(long at, String name, String address, String rival, boolean lost) {

  public JsonObject toJson() {
    return new JsonObject()
        .put("at", at)
        .put("name", name)
        .put("address", address)
        .put("rival", rival)
        .put("lost", lost);
  }

  public static NameConflict ofJson(JsonObject json) {
    Fields fields = Fields.of(json);
    return new NameConflict(
        fields.number("at"),
        fields.text("name"),
        fields.text("address"),
        fields.text("rival"),
        fields.flag("lost"));
  }
}
