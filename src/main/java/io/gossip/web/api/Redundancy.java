package io.gossip.web.api;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;

/** Decides from a {@code gossip.cluster} reply whether any one node can stop without an outage. */
final class Redundancy {
  private Redundancy() {}

  /** Why a node must not stop now; empty if it may. */
  static String problem(JsonObject cluster) {
    JsonObject sharedData = cluster.getJsonObject("sharedData");
    if (sharedData == null) {
      return "no member with shared data has responded";
    }
    JsonObject raft = sharedData.getJsonObject("raft");
    if (raft == null) {
      return "";
    }
    if (!"available".equals(raft.getString("state"))) {
      return "the Raft group has no leader with a quorum";
    }
    List<JsonObject> voters =
        raft.getJsonArray("replicas", new JsonArray()).stream()
            .map(JsonObject.class::cast)
            .filter(replica -> replica.getBoolean("voter"))
            .toList();
    List<String> others =
        voters.stream()
            .filter(voter -> !"online".equals(voter.getString("state")))
            .map(voter -> voter.getString("name") + " is " + voter.getString("state"))
            .toList();
    // A voter that is leaving or catching up counts towards failuresTolerated, but is no
    // substitute.
    if (raft.getInteger("failuresTolerated") > 0
        && voters.size() - others.size() > raft.getInteger("quorum")) {
      return "";
    }
    String problem = "the Raft group would lose its quorum if a voter stopped";
    return others.isEmpty() ? problem : problem + ": " + String.join(", ", others);
  }
}
