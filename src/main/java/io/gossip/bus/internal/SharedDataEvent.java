package io.gossip.bus.internal;

import io.gossip.bus.SharedDataConflict;
import io.gossip.member.StateEntry;
import io.vertx.core.json.JsonObject;

/**
 * Different sets of maps, locks and counters have met in one cluster. See {@code
 * schema/shared-data-event.json}.
 *
 * @param type {@link #CONFLICT} or {@link #DISCARDED}
 * @param id identifies the data concerned on all members
 * @param at epoch milliseconds
 * @param message a description for operators
 */
public record SharedDataEvent(String type, String id, long at, String message) {
  /** A {@link SharedDataConflict} has begun. */
  public static final String CONFLICT = "data-conflict";

  /** Nodes have given up acknowledged writes in favor of other data. */
  public static final String DISCARDED = "data-discarded";

  /** The state key in which a node lists its latest {@link #DISCARDED} events. */
  public static final String DISCARDS_KEY = StateEntry.CLUSTER + "discards";

  /** Reads an event and ignores unknown fields. */
  public static SharedDataEvent ofJson(JsonObject json) {
    Fields fields = Fields.of(json);
    return new SharedDataEvent(
        fields.text("type"), fields.text("id"), fields.number("at"), fields.text("message"));
  }

  /** The start of a conflict. */
  public static SharedDataEvent of(SharedDataConflict conflict, long at) {
    return new SharedDataEvent(CONFLICT, String.join(",", conflict.ids()), at, conflict.message());
  }

  public JsonObject toJson() {
    return new JsonObject().put("type", type).put("id", id).put("at", at).put("message", message);
  }
}
