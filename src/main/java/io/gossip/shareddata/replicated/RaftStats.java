package io.gossip.shareddata.replicated;

import io.gossip.bus.QuorumLoss;
import io.gossip.bus.SharedDataConflict;
import io.gossip.bus.internal.ClusterStatus;
import io.gossip.bus.internal.VertxNode;
import io.gossip.shareddata.raft.Consensus;
import io.gossip.shareddata.raft.ConsensusStatus;
import io.gossip.shareddata.raft.data.Inventory;
import io.gossip.shareddata.raft.model.DataConflict;
import io.gossip.shareddata.raft.model.GroupView;
import io.gossip.shareddata.raft.model.RoleTimes;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;

/** Adds the Raft group's status to {@code gossip.stats} and the metrics. */
final class RaftStats {
  private RaftStats() {}

  static void addTo(JsonObject stats, RaftHost host) {
    Consensus started = host.inUse();
    GroupView group = started == null ? null : started.status().group();
    if (started != null && group != null) {
      add(stats, started, group, host);
    }
    DataDirectory directory = host.directory();
    if (directory != null) {
      stats.getJsonObject("histograms").put("data.flush", directory.flushes().toJson());
    }
  }

  private static void add(JsonObject stats, Consensus consensus, GroupView group, RaftHost host) {
    JsonArray locks = new JsonArray();
    for (ConsensusStatus.Taken each : consensus.status().taken(ClusterStatus.MAX_ITEMS)) {
      locks.add(
          ClusterStatus.named(each.name())
              .put("member", VertxNode.member(each.node()))
              .put("fence", each.fence())
              .put("since", each.since()));
    }
    List<String> missing = missing(group, host);
    QuorumLoss loss = host.check().ownLoss(consensus.status());
    RoleTimes roleTimes = consensus.status().roleTimes();
    JsonObject voting =
        new JsonObject()
            .put("dataId", group.group().dataId())
            .put("leader", host.member(consensus.status().leader()))
            .put("leaderSince", consensus.status().leaderSince())
            .put("term", group.term())
            .put("voters", new JsonArray(members(group.voterNodes(), host)))
            .put("votersSince", new JsonArray(List.copyOf(roleTimes.votes().values())))
            .put("durable", consensus.status().durable())
            .put("missing", new JsonArray(missing))
            .put("locks", locks);
    if (consensus.status().snapshotAt() > 0) {
      voting.put("snapshotAt", consensus.status().snapshotAt());
    }
    stats.put("voting", voting);
    if (loss != null) {
      stats.put(QuorumLoss.FIELD, loss.toJson());
    }
    stats
        .getJsonObject("gauges")
        .put("voting.voters", group.voters().size())
        .put("voting.missing", missing.size())
        .put("voting.idle", consensus.status().idleVoters().size())
        .put("voting.failures.tolerated", consensus.status().failuresTolerated())
        .put("voting.quorum", 1)
        .put("voting.recoveries", group.group().succession() - 1)
        .put("voting.durable", consensus.status().durable() ? 1 : 0)
        .put("voting.term", group.term())
        .put("voting.locks", consensus.status().takenCount());
    Inventory inventory = consensus.status().inventory();
    if (inventory != null) {
      stats
          .getJsonObject("gauges")
          .put("data.bytes", inventory.bytes())
          .put("data.max.bytes", host.maxDataBytes());
    }
  }

  static SharedDataConflict conflict(DataConflict conflict, RaftHost host) {
    return new SharedDataConflict(
        host.member(host.self()),
        conflict.dataSets().stream()
            .map(
                dataSet ->
                    new SharedDataConflict.Data(
                        dataSet.id(),
                        holders(dataSet, host),
                        dataSet.durable(),
                        dataSet.serving(),
                        dataSet.size(),
                        dataSet.bytes(),
                        dataSet.lastWriteAt()))
            .toList());
  }

  /**
   * The members that hold this data. A stopped voter whose member has restarted with other data is
   * omitted, or it would be listed on both sides of the conflict.
   */
  private static List<String> holders(DataConflict.DataSetStatus dataSet, RaftHost host) {
    List<String> running = members(host.nodes(), host);
    return dataSet.nodes().stream()
        .filter(node -> host.nodes().contains(node) || !running.contains(host.member(node)))
        .map(host::member)
        .sorted()
        .distinct()
        .toList();
  }

  private static List<String> missing(GroupView view, RaftHost host) {
    return members(
        view.voterNodes().stream().filter(node -> !host.nodes().contains(node)).toList(), host);
  }

  private static List<String> members(List<String> nodes, RaftHost host) {
    return nodes.stream().map(host::member).toList();
  }
}
