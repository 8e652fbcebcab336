package io.gossip.bus;

import io.gossip.bus.internal.Fields;
import io.gossip.member.StateEntry;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;

/**
 * A node's report that its Raft group cannot commit.
 *
 * @param reportedBy the member name of that node
 * @param voters the member names of all voters
 * @param missing the voters that it cannot reach
 * @param reason the cause and the remedy
 * @param idle the voters that are reachable, but do not acknowledge writes
 * @param durable whether every voter is known to have a data directory
 * @param cause the reason without the remedy; may be empty
 * @param recoverable whether a recovery can succeed with the nodes that are present
 * @param keep the data ID that this recovery must name, because fewer than {@code expectNodes}
 *     nodes are present; otherwise empty
 */
public record QuorumLoss(
    String reportedBy,
    List<String> voters,
    List<String> missing,
    String reason,
    List<String> idle,
    boolean durable,
    String cause,
    boolean recoverable,
    String keep) {
  /** The state key that holds the report for as long as the quorum is lost. */
  public static final String KEY = StateEntry.CLUSTER + "quorum-loss";

  /** The field of {@code gossip.stats} that holds the report. */
  public static final String FIELD = "quorumLoss";

  public QuorumLoss {
    voters = List.copyOf(voters);
    missing = List.copyOf(missing);
    idle = List.copyOf(idle);
  }

  /** A report about unreachable voters that are not known to be durable. */
  public QuorumLoss(String reportedBy, List<String> voters, List<String> missing, String reason) {
    this(reportedBy, voters, missing, reason, List.of(), false, "", true, "");
  }

  /** Reads a report and ignores unknown fields. */
  public static QuorumLoss ofJson(JsonObject json) {
    Fields fields = Fields.of(json);
    return new QuorumLoss(
        fields.text("reportedBy"),
        fields.array("voters").stream().map(String::valueOf).toList(),
        fields.array("missing").stream().map(String::valueOf).toList(),
        fields.text("reason"),
        fields.has("idle")
            ? fields.array("idle").stream().map(String::valueOf).toList()
            : List.of(),
        Boolean.TRUE.equals(json.getValue("durable")),
        json.getString("cause", ""),
        json.getBoolean("recoverable", true),
        json.getString("keep", ""));
  }

  /** Adds this report, its problem and its gauge to a reply of {@code gossip.stats}. */
  public void addTo(JsonObject stats) {
    JsonArray problems = stats.getJsonArray("problems", new JsonArray()).copy();
    stats.put("problems", problems.add("Maps, locks and counters are unavailable: " + reason));
    stats.put(FIELD, toJson()).getJsonObject("gauges").put("voting.quorum", 0);
  }

  public JsonObject toJson() {
    JsonObject json =
        new JsonObject()
            .put("reportedBy", reportedBy)
            .put("voters", new JsonArray(voters))
            .put("missing", new JsonArray(missing))
            .put("reason", reason)
            .put("idle", new JsonArray(idle))
            .put("durable", durable);
    if (!cause.isEmpty()) {
      json.put("cause", cause);
    }
    if (!recoverable) {
      json.put("recoverable", false);
    }
    return keep.isEmpty() ? json : json.put("keep", keep);
  }
}
