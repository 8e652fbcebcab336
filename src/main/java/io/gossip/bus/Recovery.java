package io.gossip.bus;

import io.gossip.member.StateEntry;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.json.JsonObject;

/**
 * A new Raft group has replaced one that lost its quorum. The latest writes to maps, locks and
 * counters may be lost. See {@code schema/recovery.json}.
 *
 * @param id identifies this recovery on all members
 * @param at epoch milliseconds, by the clock of the node that reported it
 * @param member the first voter of the new group, which has the surviving data if there is any
 */
public record Recovery(String id, long at, String member) {
  /** The state key in which the nodes that create the new group report it. */
  public static final String KEY = StateEntry.CLUSTER + "recovery";

  /** The action of a stored recovery. No HTTP action contains a dot. */
  public static final String ACTION = "raft.recovered";

  /** Reads a recovery and ignores unknown fields. */
  public static Recovery ofJson(JsonObject json) {
    Fields fields = Fields.of(json);
    return new Recovery(fields.text("id"), fields.number("at"), fields.text("member"));
  }

  /** The failure of a request that finds nothing to recover. */
  public static ReplyException notNeeded() {
    return FailureCode.CONFLICT.failure(
        "Recovery refused: no reachable node reports a lost quorum");
  }

  /** A description for operators. */
  public String message() {
    return "Maps, locks and counters were recovered on "
        + member
        + " after a quorum loss. The latest writes may be lost";
  }

  /** The form in which the history stores it. */
  public AuditEntry toAuditEntry() {
    return new AuditEntry(at, "", member, "", ACTION, message(), "done", 200);
  }

  public JsonObject toJson() {
    return new JsonObject()
        .put("id", id)
        .put("at", at)
        .put("member", member)
        .put("message", message());
  }
}
