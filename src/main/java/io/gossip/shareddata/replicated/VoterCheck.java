package io.gossip.shareddata.replicated;

import io.gossip.bus.internal.DataProblems;
import io.gossip.member.internal.Problem;
import io.gossip.shareddata.raft.ConsensusStatus;
import io.gossip.shareddata.raft.model.GroupView;
import io.gossip.shareddata.raft.model.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Reports a group in which fewer voters work than it is meant to have.
 *
 * @param names gives the member name for a node ID
 */
record VoterCheck(Host host, UnaryOperator<String> names) {
  /** A group whose voters all work is as tolerant as its size allows, even with one voter. */
  Optional<Problem> problem(ConsensusStatus status) {
    GroupView view = status.effectiveView();
    if (view == null || !view.voterNodes().contains(host.self()) || status.problem() != null) {
      return Optional.empty();
    }
    List<String> idle = status.idleVoters();
    int working = view.voters().size() - idle.size();
    if (working >= status.intendedVoters()) {
      return Optional.empty();
    }
    List<String> absent = idle.stream().filter(node -> !host.nodes().contains(node)).toList();
    // A durable voter has ended if its member has restarted with another directory, or with none.
    List<String> returned =
        absent.stream().filter(node -> status.durable() && host.ended(node)).toList();
    List<String> stopped = absent.stream().filter(node -> !returned.contains(node)).toList();
    boolean last = status.failuresTolerated() == 0;

    List<String> text = new ArrayList<>();
    List<String> advice = new ArrayList<>();
    text.add(
        "Only " + working + " of " + status.intendedVoters() + " Raft voters acknowledge writes");
    if (absent.size() < idle.size()) {
      advice.add(
          "Check the log, CPU load, disk and network of each voter that does not acknowledge writes.");
    }
    if (!returned.isEmpty()) {
      text.add(list(returned) + " came back without the data directory that holds the seat");
      advice.add(
          "Restart "
              + list(returned)
              + " with dataDirectory set to that directory, or to an empty one if it is lost.");
    }
    if (!stopped.isEmpty()) {
      advice.add(
          status.durable()
              ? "Start %s with %s."
                  .formatted(
                      list(stopped),
                      stopped.size() == 1 ? "its data directory" : "their data directories")
              : "Restart " + list(stopped) + ", or add a node.");
      advice.add(
          "If "
              + (stopped.size() == 1 ? "it is" : "they are")
              + " already running, restore the network.");
    }
    if (view.voters().size() < status.intendedVoters()) {
      advice.add(
          "A seat is empty: start a node with a data directory, or lower the option voters.");
    }
    if (last) {
      text.add("If another one fails, maps, locks and counters become unavailable");
      advice.add("Do not stop another voter until then.");
    }
    return Optional.of(
        DataProblems.of(
            last ? DataProblems.TOLERANCE : DataProblems.VOTERS,
            false,
            idle.stream().map(names).toList(),
            String.join(". ", text),
            String.join(" ", advice)));
  }

  private String list(List<String> nodes) {
    return String.join(" and ", nodes.stream().map(names).toList());
  }
}
