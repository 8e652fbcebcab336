package io.gossip.bus.internal;

import io.vertx.core.json.JsonObject;

/**
 * A period during which a member's view differed from the reporting peer's.
 *
 * @param name the member's name
 * @param since the time of the first observation, in epoch milliseconds
 * @param until the time of the last observation, in epoch milliseconds
 */
public record Disagreement(String name, long since, long until) {
  public JsonObject toJson() {
    return new JsonObject().put("name", name).put("since", since).put("until", until);
  }

  /** Decodes the output of {@link #toJson()}. */
  public static Disagreement ofJson(JsonObject json) {
    Fields fields = Fields.of(json);
    return new Disagreement(fields.text("name"), fields.number("since"), fields.number("until"));
  }
}
