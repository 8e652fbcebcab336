package io.gossip.shareddata.replicated;

import io.gossip.bus.internal.DataProblems;
import io.gossip.member.internal.Problem;
import io.gossip.shareddata.raft.ConsensusStatus;
import io.gossip.shareddata.raft.leader.Placement;
import io.gossip.shareddata.raft.model.GroupView;
import io.gossip.shareddata.raft.model.Host;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Warns if the loss of one zone would cost the quorum. A cluster whose nodes name fewer than two
 * zones is not meant to survive that, and gets no warning.
 *
 * @param names gives the member name for a node ID
 */
record ZoneCheck(Host host, UnaryOperator<String> names) {
  /** Missing and idle voters have their own findings, which come first. */
  Optional<Problem> problem(ConsensusStatus status) {
    GroupView view = status.effectiveView();
    if (view == null
        || !view.voterNodes().contains(host.self())
        || status.problem() != null
        || !status.idleVoters().isEmpty()) {
      return Optional.empty();
    }
    List<String> voters = view.voterNodes();
    List<String> critical = new Placement(host::place).criticalZone(voters);
    if (critical.isEmpty() || zones() < 2) {
      return Optional.empty();
    }
    boolean tagged = !host.place(critical.get(0)).zone().isEmpty();
    String nodes = status.durable() ? "nodes with data directories" : "nodes that can vote";
    String text =
        (critical.size() == voters.size() ? "All" : critical.size() + " of " + voters.size())
            + " Raft voters have "
            + (tagged
                ? "the same zone tag. If that zone"
                : "no zone tag. If they share a zone and it");
    return Optional.of(
        DataProblems.of(
            DataProblems.ZONE_QUORUM,
            false,
            critical.stream().map(names).toList(),
            text + " fails, maps, locks and counters become unavailable",
            tagged ? advice(voters.size(), nodes) : "Set the zone tag on all nodes."));
  }

  private static String advice(int voters, String nodes) {
    String needed =
        voters < 3
            ? "Run " + nodes + " in three zones, and set voters to 3 or 5."
            : voters < 5
                ? "Run " + nodes + " in three zones."
                : "Run five " + nodes + " so that no zone has more than two, or set voters to 3.";
    return needed + " The leader then spreads the voters by itself.";
  }

  private long zones() {
    return host.nodes().stream()
        .map(node -> host.place(node).zone())
        .filter(zone -> !zone.isEmpty())
        .distinct()
        .count();
  }
}
