package io.gossip.bus;

import io.gossip.bus.internal.Fields;
import io.gossip.member.StateEntry;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.json.JsonObject;

/**
 * A new Raft group has replaced one that lost its quorum, or an operator has chosen the data to
 * keep. Writes to maps, locks and counters may be lost. See {@code schema/recovery.json}.
 *
 * @param id identifies this recovery on all members
 * @param at epoch milliseconds, by the clock of the node that reported it
 * @param member the first voter of the new group, which has the surviving data if there is any
 * @param kept the ID of the data that an operator chose; empty if none was named
 */
public record Recovery(String id, long at, String member, String kept) {
  /** The state key in which the nodes that create the new group report it. */
  public static final String KEY = StateEntry.CLUSTER + "recovery";

  /** The action of a stored recovery. No HTTP action contains a dot. */
  public static final String ACTION = "raft.recovered";

  /** Reads a recovery and ignores unknown fields. */
  public static Recovery ofJson(JsonObject json) {
    Fields fields = Fields.of(json);
    return new Recovery(
        fields.text("id"),
        fields.number("at"),
        fields.text("member"),
        fields.has("kept") ? fields.text("kept") : "");
  }

  /** The failure of a request that finds nothing to recover. */
  public static ReplyException notNeeded() {
    return FailureCode.CONFLICT.failure(
        "Recovery refused: no reachable node reports a lost quorum or a data conflict");
  }

  /** A description for operators. */
  public String message() {
    if (!kept.isEmpty()) {
      return "Maps, locks and counters continue with data "
          + kept
          + ". Writes that it does not contain are no longer available";
    }
    return "Maps, locks and counters were recovered on "
        + member
        + " after a quorum loss. The latest writes may be lost";
  }

  public JsonObject toJson() {
    JsonObject json =
        new JsonObject()
            .put("id", id)
            .put("at", at)
            .put("member", member)
            .put("message", message());
    return kept.isEmpty() ? json : json.put("kept", kept);
  }
}
