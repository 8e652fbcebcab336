package io.gossip.shareddata.raft.leader;

import io.gossip.member.internal.Newest;
import io.gossip.shareddata.raft.model.Group;
import io.gossip.shareddata.raft.model.Host;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Tracks which nodes are absent, leaving or unable to host a replica. */
public final class NodeTracker {
  private record Leave(String run, boolean canWait) {}

  /**
   * How long a node counts as stalled after it has declined a replica because of its disk. Node
   * reports also show a stall, but they exist only once there is a group.
   */
  private static final long STALLED_MILLIS = 3_000;

  /** A caller that this node has never seen may just have joined. */
  private static final long UNSEEN_MILLIS = 5_000;

  private final Host host;
  private final Presence nodes;
  private final Presence runs;

  /** The value is the run that has reported it. */
  private final Map<String, String> unable = Newest.added(Presence.MAX_ABSENT);

  private final Map<String, Long> stalledAt = Newest.added(Presence.MAX_ABSENT);
  private final Map<String, Leave> leaving = Newest.added(Presence.MAX_ABSENT);
  private final Map<String, Boolean> abandoned = Newest.added(Presence.MAX_ABSENT);
  private final Map<String, Boolean> closed = Newest.added(Presence.MAX_ABSENT);
  private final Reports reports;
  private @Nullable Group group;
  private long lastLeaveAt = Long.MIN_VALUE;

  public NodeTracker(Host host, Reports reports) {
    this.reports = reports;
    this.host = host;
    this.nodes = new Presence(host);
    this.runs = new Presence(host);
  }

  public void update() {
    List<String> present = host.nodes();
    if (nodes.update(present)) {
      unable.keySet().removeIf(nodes::vanished);
    }
    if (runs.update(present.stream().map(host::run).toList())) {
      // A durable node returns under its old ID.
      for (String node : present) {
        String run = host.run(node);
        unable.computeIfPresent(node, (same, marked) -> marked.equals(run) ? marked : null);
        leaving.computeIfPresent(node, (same, leave) -> leave.run.equals(run) ? leave : null);
      }
    }
  }

  /** Whether the node was present once and is absent now. */
  public boolean vanished(String node) {
    return nodes.vanished(node);
  }

  Stream<String> vanishedSince(long time) {
    return nodes.vanishedSince(time);
  }

  /** Whether the node has been absent for this long, counted from the first such query. */
  boolean absentFor(String node, long millis) {
    return nodes.absentFor(node, millis);
  }

  /** Whether a process that has made calls has vanished, or has not appeared in time. */
  boolean callerGone(String run) {
    return runs.vanished(run) || runs.absentFor(run, UNSEEN_MILLIS);
  }

  /** Whether a process counts as gone without a sign that it has crashed or left. */
  boolean callerMayStillRun(String run) {
    return host.timedOut(run) || (callerGone(run) && !runs.vanished(run));
  }

  /** Whether the calls of a process have arrived before the news that it has joined. */
  public boolean callerJoining(String run) {
    return !runs.present(run) && !callerGone(run);
  }

  /** The node that runs the given process; the process itself if it is absent. */
  public String nodeOf(String run) {
    return host.nodes().stream().filter(node -> host.run(node).equals(run)).findAny().orElse(run);
  }

  /** Sets the group for which nodes are chosen. */
  public void follow(Group next) {
    if (group != null && !group.related(next)) {
      // A node that declined a replica of the previous data may accept one of the new data.
      unable.keySet().removeIf(node -> !node.equals(host.self()));
    }
    group = next;
  }

  public void markAbandoned(String node) {
    abandoned.put(node, true);
  }

  public void markClosed(String node) {
    closed.put(node, true);
  }

  /** Whether a voter is known to have closed, or to be closing, without a successor. */
  public boolean closed(String node) {
    return closed.containsKey(node) || (abandoned.containsKey(node) && host.ended(node));
  }

  /** Whether no node is known that stays and could take the data. */
  public boolean allLeaving() {
    return able().stream().allMatch(this::leaving);
  }

  /** Whether an absent node may have handed its seat to nodes that this one cannot see. */
  boolean mayHaveHandedOver(String node) {
    return host.leftInOrder(node) && !abandoned.containsKey(node) && !closed(node);
  }

  public void markUnable(String node) {
    unable.put(node, host.run(node));
  }

  boolean unable(String node) {
    return unable.containsKey(node);
  }

  public void markStalled(String node) {
    stalledAt.put(node, host.now());
  }

  /** Ends this node's stall at once, instead of after {@link #STALLED_MILLIS}. */
  public void markOwnDiskWorking() {
    stalledAt.remove(host.self());
  }

  private boolean stalled(String node) {
    // This node's own report can be a tick behind its disk.
    return (!node.equals(host.self()) && reports.stalled(node))
        || stalledAt.getOrDefault(node, Long.MIN_VALUE) > host.now() - STALLED_MILLIS;
  }

  public void markLeaving(String node, boolean canWait) {
    if (!leaving.containsKey(node)) {
      lastLeaveAt = host.now();
    }
    leaving.put(node, new Leave(host.run(node), canWait && canWait(node)));
  }

  public boolean leaving(String node) {
    return leaving.containsKey(node);
  }

  boolean canWait(String node) {
    Leave leave = leaving.get(node);
    return leave == null || leave.canWait;
  }

  /** When the latest leave was first announced. */
  long lastLeaveAt() {
    return lastLeaveAt;
  }

  /** The present nodes that can host a replica, and do not follow another group. */
  public List<String> able() {
    return host.nodes().stream()
        .filter(node -> !unable.containsKey(node) && !host.client(node) && !stalled(node))
        .filter(node -> group == null || !reports.followsOther(node, group))
        .toList();
  }

  /** The present nodes that can host a replica of the current group and are not leaving. */
  public List<String> staying() {
    return able().stream().filter(node -> !leaving(node)).toList();
  }

  /** The staying nodes that should host replicas: the durable ones, if there are any. */
  public List<String> candidates() {
    return preferDurable(staying());
  }

  public List<String> preferDurable(List<String> nodes) {
    List<String> durable = nodes.stream().filter(host::durable).toList();
    return durable.isEmpty() ? nodes : durable;
  }
}
