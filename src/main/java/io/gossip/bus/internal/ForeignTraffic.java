package io.gossip.bus.internal;

import io.vertx.core.json.JsonObject;

/**
 * Rejected traffic from another cluster, published periodically on {@code gossip.foreign} for each
 * host and kind.
 *
 * @param at the time in epoch milliseconds
 * @param kind the kind of mismatch: {@code label}, {@code key}, {@code plaintext}, {@code dialect}
 *     or {@code version}
 * @param source the source IP address
 * @param count the number of occurrences since the source was first seen
 * @param reason a one-line explanation, with the settings of both sides if they are known
 */
public record ForeignTraffic(long at, String kind, String source, long count, String reason) {

  public JsonObject toJson() {
    return new JsonObject()
        .put("at", at)
        .put("kind", kind)
        .put("source", source)
        .put("count", count)
        .put("reason", reason);
  }

  public static ForeignTraffic ofJson(JsonObject json) {
    Fields fields = Fields.of(json);
    return new ForeignTraffic(
        fields.number("at"),
        fields.text("kind"),
        fields.text("source"),
        fields.number("count"),
        fields.text("reason"));
  }
}
