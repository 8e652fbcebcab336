package io.gossip.shareddata.raft.leader;

import io.gossip.member.MemberState;
import io.gossip.shareddata.raft.message.NodeReport.Knowledge;
import io.gossip.shareddata.raft.message.Routes;
import io.gossip.shareddata.raft.model.Group;
import io.gossip.shareddata.raft.model.GroupView;
import io.gossip.shareddata.raft.model.Host;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether the present nodes know their group only from hearsay.
 *
 * <p>Closing voters cannot tell a node that they do not know yet that they have no successor, and
 * the view that it has heard may name voters that it never sees. If no node has a sign that the
 * group still runs, waiting for it is no safer than starting a moment later would have been.
 */
public final class Witnesses {
  /** This long after its first answer, a voter hands over to a node or tells it that it closes. */
  private static final long KNOWN_MILLIS = 5_000;

  /** The time for the members and their reports to reach a new node. */
  private static final long SETTLE_MILLIS = 3_000;

  private final Host host;
  private final NodeTracker nodeTracker;
  private final Quorum quorum;
  private final Reports reports;
  private final Routes routes;
  private final BooleanSupplier hostsData;
  private @Nullable Group group;

  /** Since when the quorum has been present, counted from the first answer of a voter. */
  private long answeredSince = Long.MAX_VALUE;

  private boolean awaitsAnswer;
  private boolean known;

  /**
   * Creates the tracker of one node.
   *
   * @param hostsData whether this node runs a replica or holds a copy
   */
  public Witnesses(
      Host host,
      NodeTracker nodeTracker,
      Quorum quorum,
      Reports reports,
      Routes routes,
      BooleanSupplier hostsData) {
    this.host = host;
    this.nodeTracker = nodeTracker;
    this.quorum = quorum;
    this.reports = reports;
    this.routes = routes;
    this.hostsData = hostsData;
  }

  /** Returns what this node knows of its group. Call it after every change of the voters' nodes. */
  public Knowledge update(GroupView view) {
    if (!view.group().equals(group)) {
      group = view.group();
      answeredSince = Long.MAX_VALUE;
      known = false;
    }
    known |= hostsData.getAsBoolean() || answeredSince <= host.now() - KNOWN_MILLIS;
    if (quorum.present(view)) {
      if (!known && answeredSince == Long.MAX_VALUE && answered(view)) {
        answeredSince = host.now();
      }
      awaitsAnswer = !known && answeredSince == Long.MAX_VALUE;
      return Knowledge.FIRST_HAND;
    }
    answeredSince = Long.MAX_VALUE;
    awaitsAnswer = false;
    List<String> awaited = quorum.awaited(view);
    if (awaited.stream().anyMatch(this::failed) || reports.failureLeftBehind(view)) {
      return Knowledge.FAILURE;
    }
    return known || awaited.stream().anyMatch(this::running)
        ? Knowledge.FIRST_HAND
        : Knowledge.HEARSAY;
  }

  private boolean answered(GroupView view) {
    return view.voterNodes().stream().anyMatch(routes::heardFrom);
  }

  /** Whether this node should ping the voters, because none has shown yet that it knows it. */
  public boolean awaitsAnswer() {
    return awaitsAnswer;
  }

  /**
   * A voter does not announce its leave to a node that it does not know, so that node sees only
   * that its port refuses connections.
   */
  private boolean failed(String node) {
    boolean exited = !known && nodeTracker.vanished(node) && !host.timedOut(node);
    return host.memberState(node)
        .map(state -> state == MemberState.DEAD && !exited)
        .orElse(nodeTracker.vanished(node) && !host.leftInOrder(node));
  }

  private boolean running(String node) {
    return host.memberState(node)
        .filter(state -> state == MemberState.ALIVE || state == MemberState.SUSPECT)
        .isPresent();
  }

  /** Whether no present node has a sign of the group, and this one could create a first group. */
  public boolean none(GroupView view) {
    return settled(view)
        && host.minority().isEmpty()
        && host.nodes().stream()
            .allMatch(
                node ->
                    reports.onlyHeardOf(node, view.group())
                        || (!reports.has(node) && nodeTracker.unable(node)));
  }

  /** The nodes whose answer is missing. One without MicroRaft answers only if it is addressed. */
  public List<String> unheard(GroupView view) {
    return settled(view)
        ? host.nodes().stream()
            .filter(node -> !reports.has(node) && !nodeTracker.unable(node))
            .toList()
        : List.of();
  }

  private boolean settled(GroupView view) {
    return quorum.missingFor(SETTLE_MILLIS) && reports.onlyHeardOf(host.self(), view.group());
  }
}
