package io.gossip.integration.cluster;

import io.gossip.bus.VertxNode;
import io.gossip.integration.cluster.raft.Consensus;
import io.gossip.integration.cluster.raft.GroupView;
import io.gossip.integration.cluster.raft.Tenure;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;

/** Who decides about maps, locks and counters, as {@code gossip.stats} and metrics tell it. */
final class Voting {
  private Voting() {}

  static void add(JsonObject stats, Consensus consensus, GroupView group, List<String> nodes) {
    JsonArray locks = new JsonArray();
    for (Consensus.Taken each : consensus.taken()) {
      locks.add(
          new JsonObject()
              .put("name", each.name())
              .put("member", VertxNode.member(each.node()))
              .put("fence", each.fence())
              .put("since", each.since()));
    }
    List<String> missing =
        group.voterNodes().stream().filter(node -> !nodes.contains(node)).toList();
    Tenure tenure = consensus.tenure();
    JsonObject voting =
        new JsonObject()
            .put("leader", VertxNode.member(group.leader()))
            .put("leaderSince", tenure.leads())
            .put("term", group.term())
            .put("voters", members(group.voterNodes()))
            .put("votersSince", new JsonArray(List.copyOf(tenure.votes().values())))
            .put("missing", members(missing))
            .put("locks", locks);
    if (consensus.snapshotAt() > 0) {
      voting.put("snapshotAt", consensus.snapshotAt());
    }
    stats.put("voting", voting);
    String problem = consensus.problem();
    if (problem != null) {
      stats.put(
          "problems",
          stats
              .getJsonArray("problems", new JsonArray())
              .copy()
              .add("Maps, locks and counters are unavailable: " + problem));
    }
    stats
        .getJsonObject("gauges")
        .put("voting.voters", group.voters().size())
        .put("voting.missing", missing.size())
        .put("voting.quorum", problem == null ? 1 : 0)
        .put("voting.recoveries", group.group().succession() - 1)
        .put("voting.term", group.term())
        .put("voting.locks", locks.size());
  }

  private static JsonArray members(List<String> nodes) {
    return new JsonArray(nodes.stream().map(VertxNode::member).toList());
  }
}
