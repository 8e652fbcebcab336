package io.gossip.shareddata.raft;

import io.gossip.member.MemberState;
import io.gossip.member.internal.SomeNames;
import io.gossip.shareddata.raft.leader.NodeTracker;
import io.gossip.shareddata.raft.leader.Quorum;
import io.gossip.shareddata.raft.leader.Reports;
import io.gossip.shareddata.raft.model.GroupView;
import io.gossip.shareddata.raft.model.Host;
import io.gossip.shareddata.raft.model.Settings;
import io.gossip.shareddata.raft.rules.DataSet;
import io.gossip.shareddata.raft.rules.GroupFacts;
import io.gossip.shareddata.raft.rules.GroupRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Explains a missing quorum, and names the remedies that can work with the nodes that are present.
 * Health, the errors of calls, the log and the refusals of {@link RecoveryCommand} use these texts.
 */
record QuorumAdvice(
    Host host,
    Settings settings,
    ViewTracker views,
    NodeTracker nodeTracker,
    Reports reports,
    Quorum quorum,
    GroupObserver observer) {
  private static final String MAY_LOSE = "The latest writes may be lost";

  /** Returns the cause, followed by the sentences of the remedy. */
  List<String> describe(GroupView view) {
    List<String> absent = quorum.absent(view);
    List<String> stalled =
        absent.stream().filter(host.nodes()::contains).filter(reports::stalled).toList();
    List<String> missing = absent.stream().filter(node -> !stalled.contains(node)).toList();
    if (!stalled.isEmpty()) {
      return List.of(
          "no majority of the voters %s can write: the disks of %s are full, failing or hanging%s"
              .formatted(
                  view.voterNodes(),
                  stalled,
                  missing.isEmpty() ? "" : ", and " + missing + " are missing"),
          "Repair the disks%s; no data is lost"
              .formatted(
                  missing.isEmpty()
                      ? ""
                      : " or start the missing nodes with their data directories"));
    }
    List<String> emptied = missing.stream().filter(this::runsWithoutItsData).toList();
    List<String> down = missing.stream().filter(node -> !emptied.contains(node)).toList();
    List<String> text = new ArrayList<>();
    text.add(
        emptied.isEmpty()
            ? "no majority of the voters is reachable (missing %s of %s)"
                .formatted(missing, view.voterNodes())
            : "no majority of the voters has the data: %s came back without it"
                .formatted(SomeNames.all(emptied)));
    text.addAll(views.durable() ? onDisk(view, down, emptied) : inMemory(view, down));
    return List.copyOf(text);
  }

  /** Whether the member of a missing voter runs, but does not hold that voter's replica. */
  boolean runsWithoutItsData(String node) {
    return host.nodes().contains(node)
        ? !reports.stalled(node)
        : host.ended(node) && host.memberState(node).equals(Optional.of(MemberState.ALIVE));
  }

  /** A recovery gives up writes that the disks still hold, so it is the last thing to advise. */
  private List<String> onDisk(GroupView view, List<String> down, List<String> emptied) {
    List<String> steps = new ArrayList<>();
    if (!emptied.isEmpty()) {
      steps.add("Restart " + withDirectories(emptied) + "; no data is lost");
    }
    if (!down.isEmpty()) {
      steps.add("Start " + withDirectories(down) + "; no data is lost");
      steps.add("If " + theyAre(down) + " already running, restore the network");
    }
    if (emptied.isEmpty() && nodeTracker.able().size() < view.voters().size()) {
      steps.add("If a directory is lost, start a node with an empty one");
    } else {
      steps.add("Only if the directories are lost, " + recovery(view));
    }
    return steps;
  }

  private List<String> inMemory(GroupView view, List<String> down) {
    GroupFacts facts = observer.facts();
    int lacking = lackingNodes();
    if (GroupRules.recoverable(facts)) {
      return List.of(
          lacking > 0
              ? "Start " + moreNodes(lacking) + ", and a recovery begins by itself"
              : "A recovery has begun, and needs a response from every node",
          (lacking > 0 ? "Otherwise, " : "If it does not end, ") + recovery(view));
    }
    List<String> silent = quorum.awaited(view);
    if (silent.isEmpty()) {
      return List.of("Make sure that no other nodes have taken over, and " + recovery(view));
    }
    // A restart starts no recovery if a voter may have handed its seat over.
    boolean restartHelps = !quorum.handedOver(view) && down.containsAll(silent);
    return List.of(
        "If %s %s still running, restore the network; no data is lost"
            .formatted(SomeNames.all(silent), silent.size() == 1 ? "is" : "are"),
        "Otherwise, "
            + (restartHelps ? "restart " + underTheirNames(silent) + ", or " : "")
            + recovery(view));
  }

  /** What brings shared data back without the missing voters, and at which price. */
  private String recovery(GroupView view) {
    if (nodeTracker.able().isEmpty()) {
      return "start nodes that can vote";
    }
    if (copyMissing()) {
      return "restore a snapshot, because no running node has a copy of the data (dataId)";
    }
    int lacking = lackingNodes();
    return (lacking > 0
            ? "run 'gossip recover --keep %d' to continue with only %s. "
                .formatted(view.group().dataId(), presentNodes())
            : "run 'gossip recover'. ")
        + MAY_LOSE;
  }

  /** Whether a recovery can succeed at all, if need be by naming the data. */
  boolean recoverable() {
    return !nodeTracker.able().isEmpty() && !copyMissing();
  }

  /** How many more nodes a recovery needs, unless the operator names the data. */
  int lackingNodes() {
    return Math.max(0, settings.expectNodes() - nodeTracker.able().size());
  }

  /** Why a recovery cannot succeed, and what can; empty if nothing stands in its way. */
  Optional<String> refusal(GroupView view, boolean namesData) {
    if (!recoverable()) {
      return Optional.of("Cannot recover. Start the missing voters, or " + recovery(view));
    }
    return namesData || lackingNodes() == 0
        ? Optional.empty()
        : Optional.of(
            "Cannot recover with too few nodes. Start %s first, or %s"
                .formatted(moreNodes(lackingNodes()), recovery(view)));
  }

  /** A node with the option {@code dataId} never agrees to continue with empty data. */
  private boolean copyMissing() {
    DataSet own = Objects.requireNonNull(observer.facts().own());
    return own.pinned()
        && own.holders().isEmpty()
        && nodeTracker.able().stream().allMatch(reports::has);
  }

  private String presentNodes() {
    return nodeTracker.able().size() + " of " + settings.expectNodes() + " nodes (expectNodes)";
  }

  private static String moreNodes(int count) {
    return count + (count == 1 ? " more node" : " more nodes");
  }

  private static String withDirectories(List<String> nodes) {
    return SomeNames.all(nodes)
        + (nodes.size() == 1 ? " with its data directory" : " with their data directories");
  }

  private static String underTheirNames(List<String> nodes) {
    return nodes.size() == 1 ? "it under its name" : "them under their names";
  }

  private static String theyAre(List<String> nodes) {
    return nodes.size() == 1 ? "it is" : "they are";
  }
}
