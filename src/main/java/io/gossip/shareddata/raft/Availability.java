package io.gossip.shareddata.raft;

import io.gossip.shareddata.raft.client.Requests;
import io.gossip.shareddata.raft.engine.Replica;
import io.gossip.shareddata.raft.leader.Quorum;
import io.gossip.shareddata.raft.leader.Reports;
import io.gossip.shareddata.raft.model.Endpoint;
import io.gossip.shareddata.raft.model.GroupView;
import io.gossip.shareddata.raft.model.Host;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Whether shared data works, judged by answers, commits and acknowledgements. */
final class Availability {
  /** Long enough for several elections to fail, and half the timeout of a call. */
  private static final long FAILING_MILLIS = 5_000;

  /** A voter that is silent or behind for this long no longer counts as a spare vote. */
  private static final long IDLE_MILLIS = 3_000;

  /** Elections are slow while the processes of a cluster are still starting. */
  private static final long STARTING_MILLIS = 60_000;

  /** What this node observes. */
  enum State {
    WORKING,
    /** This node is new, and its first leader has yet to answer calls that are overdue. */
    FIRST_LEADER,
    /** The group has a leader, but it does not answer this node. */
    CUT_OFF,
    /** This node leads, and its writes do not commit. */
    NO_COMMITS,
    /** There is no group, or it has no leader. */
    NO_LEADER
  }

  private final Host host;
  private final ViewTracker views;
  private final LocalReplica local;
  private final Requests requests;
  private final Quorum quorum;
  private final Reports reports;

  /** When each voter was last known to acknowledge the current entries. */
  private final Map<Endpoint, Long> workedAt = new HashMap<>();

  private List<String> idle = List.of();
  private long leaderlessSince = Long.MAX_VALUE;
  private long writingSince = Long.MAX_VALUE;
  private long commitIndex;
  private long startedAt = Long.MAX_VALUE;
  private boolean hadLeader;
  private long firstLeaderAt = Long.MIN_VALUE;

  Availability(
      Host host,
      ViewTracker views,
      LocalReplica local,
      Requests requests,
      Quorum quorum,
      Reports reports) {
    this.host = host;
    this.views = views;
    this.local = local;
    this.requests = requests;
    this.quorum = quorum;
    this.reports = reports;
  }

  void tick() {
    long now = host.now();
    GroupView view = local.effectiveView();
    startedAt = Math.min(startedAt, now);
    if (!hadLeader && knowsCurrentLeader()) {
      hadLeader = true;
      firstLeaderAt = now;
    }
    boolean leaderless = view != null && quorum.present(view) && local.leader().isEmpty();
    leaderlessSince = leaderless ? Math.min(leaderlessSince, now) : Long.MAX_VALUE;
    Replica leader = local.leads() ? local.replica() : null;
    if (leader == null || (leader.knowsTime() && leader.pendingBytes() == 0)) {
      writingSince = Long.MAX_VALUE;
    } else {
      writingSince = leader.commitIndex() == commitIndex ? Math.min(writingSince, now) : now;
      commitIndex = leader.commitIndex();
    }
    if (view == null) {
      return;
    }
    workedAt.keySet().retainAll(view.voters());
    if (leader == null) {
      // A successor continues from what the previous leader has announced.
      idle = reports.idle(view);
      view.voters()
          .forEach(
              voter -> workedAt.put(voter, idle.contains(voter.node()) ? Long.MIN_VALUE : now));
      return;
    }
    for (Endpoint voter : view.voters()) {
      if (voter.equals(leader.self()) || leader.followers().healthySince(voter, Long.MIN_VALUE)) {
        workedAt.put(voter, now);
      } else if (!host.nodes().contains(voter.node())) {
        // After its return, it counts again once it has caught up.
        workedAt.put(voter, Long.MIN_VALUE);
      }
    }
    idle =
        view.voters().stream()
            .filter(voter -> workedAt.computeIfAbsent(voter, first -> now) < now - IDLE_MILLIS)
            .map(Endpoint::node)
            .toList();
  }

  /** After a restart, the stored view still names the leader of the previous run. */
  private boolean knowsCurrentLeader() {
    Replica replica = local.replica();
    return !local.leader().isEmpty() && (replica == null || replica.leader() != null);
  }

  State state() {
    State observed = observe();
    // A start excuses a silent leader, but health must not be ok while calls are overdue.
    boolean overdue =
        hadLeader
            ? observed == State.WORKING && requests.waitingSince() <= firstLeaderAt - FAILING_MILLIS
            : observed == State.CUT_OFF
                && starting()
                && requests.waitingSince() <= host.now() - 2 * FAILING_MILLIS;
    return overdue ? State.FIRST_LEADER : observed;
  }

  private State observe() {
    long limit = host.now() - FAILING_MILLIS;
    // The time that calls have waited for the first election is not blamed on the new leader.
    long waitingSince = Math.max(requests.waitingSince(), firstLeaderAt);
    if (Math.min(waitingSince, Math.min(leaderlessSince, writingSince)) > limit) {
      return State.WORKING;
    }
    if (local.leads()) {
      boolean waits = Math.min(writingSince, waitingSince) <= limit;
      return waits ? State.NO_COMMITS : State.WORKING;
    }
    GroupView view = views.known();
    boolean led =
        view != null
            && view.term() > 0
            && !view.leader().equals(host.self())
            && host.nodes().contains(view.leader())
            && !views.resigned(view)
            && !reports.stalled(view.leader());
    return led ? State.CUT_OFF : State.NO_LEADER;
  }

  /** Whether shared data fails for a reason that a normal start does not explain. */
  boolean failing() {
    State state = state();
    return state != State.WORKING && state != State.FIRST_LEADER && !starting();
  }

  private boolean starting() {
    return !hadLeader && host.now() - startedAt < STARTING_MILLIS;
  }

  /** Whether calls have failed, and no later one shows yet that they work again. */
  boolean needsProbe() {
    return requests.waitingSince() != Long.MAX_VALUE && requests.isEmpty();
  }

  /** Whether {@link #tick} has something to watch. */
  boolean pending() {
    return needsProbe() || leaderlessSince != Long.MAX_VALUE;
  }

  /** The voters that this node has seen not to acknowledge writes; none unless it leads. */
  List<String> observedIdle() {
    return local.leads() ? idle : List.of();
  }

  /** The nodes of all voters that are known not to acknowledge writes. */
  List<String> idle(GroupView view) {
    List<String> absent = quorum.absent(view);
    List<String> silent = local.leads() ? idle : reports.idle(view);
    return view.voterNodes().stream()
        .filter(node -> absent.contains(node) || silent.contains(node))
        .toList();
  }
}
