package io.gossip.shareddata.raft;

import io.gossip.member.internal.SomeNames;
import io.gossip.shareddata.raft.data.DataCopy;
import io.gossip.shareddata.raft.data.DataStateMachine;
import io.gossip.shareddata.raft.data.DataSummary;
import io.gossip.shareddata.raft.data.Inventory;
import io.gossip.shareddata.raft.engine.Replica;
import io.gossip.shareddata.raft.leader.Membership;
import io.gossip.shareddata.raft.leader.NodeTracker;
import io.gossip.shareddata.raft.leader.Quorum;
import io.gossip.shareddata.raft.leader.ReplicaStatus;
import io.gossip.shareddata.raft.leader.ReplicaSurvey;
import io.gossip.shareddata.raft.message.NodeReport.Service;
import io.gossip.shareddata.raft.message.Routes;
import io.gossip.shareddata.raft.message.TermWitness;
import io.gossip.shareddata.raft.model.DataConflict;
import io.gossip.shareddata.raft.model.GroupSize;
import io.gossip.shareddata.raft.model.GroupView;
import io.gossip.shareddata.raft.model.Host;
import io.gossip.shareddata.raft.model.RoleTimes;
import io.gossip.shareddata.raft.model.Settings;
import io.gossip.shareddata.raft.rules.DataSet;
import io.gossip.shareddata.raft.rules.GroupFacts;
import io.gossip.shareddata.raft.store.Persistence;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What a node knows about the shared data. No method changes anything or sends a message. */
public final class ConsensusStatus {
  /**
   * A lock that some node holds.
   *
   * @param since epoch milliseconds by the leader's clock
   */
  public record Taken(String name, String node, long fence, long since) {}

  private static final String CHECK_VOTERS =
      "Check the logs, CPU load and disks of the voters, and the network between them";

  /** A lost ping can cause a short detour. */
  private static final long DETOUR_MILLIS = 3_000;

  private final Host host;
  private final Settings settings;
  private final Persistence persistence;
  private final ViewTracker views;
  private final LocalReplica local;
  private final NodeTracker nodeTracker;
  private final Quorum quorum;
  private final GroupObserver observer;
  private final Availability availability;
  private final Disks disks;
  private final Routes routes;
  private final Bootstrap bootstrap;
  private final QuorumAdvice advice;

  ConsensusStatus(
      Host host,
      Settings settings,
      Persistence persistence,
      ViewTracker views,
      LocalReplica local,
      NodeTracker nodeTracker,
      Quorum quorum,
      GroupObserver observer,
      Availability availability,
      Disks disks,
      Routes routes,
      Bootstrap bootstrap,
      QuorumAdvice advice) {
    this.advice = advice;
    this.availability = availability;
    this.disks = disks;
    this.routes = routes;
    this.bootstrap = bootstrap;
    this.host = host;
    this.settings = settings;
    this.persistence = persistence;
    this.views = views;
    this.local = local;
    this.nodeTracker = nodeTracker;
    this.quorum = quorum;
    this.observer = observer;
  }

  /** The members of the group as its leader announced them; {@code null} if there is none yet. */
  public @Nullable GroupView group() {
    return views.known();
  }

  /** Like {@link #group}, but with later changes from the local log, which decide elections. */
  public @Nullable GroupView effectiveView() {
    return local.effectiveView();
  }

  /** Why nothing can commit, and what to do about it; {@code null} if nothing is wrong. */
  public @Nullable String problem() {
    List<String> loss = loss();
    return loss.isEmpty() ? null : String.join(". ", loss);
  }

  /** The {@link #problem} without its remedy; empty if there is none. */
  public String lossCause() {
    return loss().stream().findFirst().orElse("");
  }

  private List<String> loss() {
    GroupView view = effectiveView();
    if (view == null && settings.dataId() != 0) {
      return List.of(
          "no reachable node holds the data " + settings.dataId() + " (dataId)",
          "Start the nodes that hold it, or correct the option");
    }
    if (view != null && !quorum.present(view)) {
      return advice.describe(view);
    }
    return switch (availability.state()) {
      case WORKING, CUT_OFF -> List.of();
      case FIRST_LEADER ->
          List.of(
              "the leader has not answered the first calls of this node yet",
              "This is normal during a start. " + checkVoters(view));
      case NO_COMMITS ->
          List.of(
              "the leader " + host.self() + " gets no confirmation from a majority of the voters",
              checkVoters(view));
      case NO_LEADER ->
          view == null
              ? List.of(bootstrap.describe())
              : List.of(
                  "the voters " + view.voterNodes() + " have not elected a leader",
                  checkVoters(view));
    };
  }

  private String checkVoters(@Nullable GroupView view) {
    List<String> stopped =
        view == null
            ? List.of()
            : view.voterNodes().stream().filter(node -> !host.nodes().contains(node)).toList();
    return CHECK_VOTERS
        + (stopped.isEmpty() || !views.durable()
            ? ""
            : ". Start " + SomeNames.all(stopped) + " again");
  }

  /** Whether a recovery request can succeed with the nodes that are present. */
  public boolean recoverable() {
    GroupView view = effectiveView();
    return view != null && !quorum.present(view) && advice.recoverable();
  }

  /** The data ID that such a request must name, because too few nodes are present; or empty. */
  public String dataToKeep() {
    GroupView view = effectiveView();
    return view != null && recoverable() && advice.lackingNodes() > 0
        ? Long.toString(view.group().dataId())
        : "";
  }

  /** The voters whose members cannot be reached, as opposed to those that run without the data. */
  public List<String> unreachableVoters() {
    GroupView view = effectiveView();
    return view == null
        ? List.of()
        : view.voterNodes().stream()
            .filter(node -> !host.nodes().contains(node) && !advice.runsWithoutItsData(node))
            .toList();
  }

  /** Why this node's calls get no answer although the group has a leader; else {@code null}. */
  public @Nullable String callProblem() {
    GroupView view = views.known();
    return view == null
            || !availability.failing()
            || availability.state() != Availability.State.CUT_OFF
            || problem() != null
        ? null
        : "the leader "
            + view.leader()
            + " does not answer, neither directly nor through another node";
  }

  /** Which nodes this one reaches only through another node; {@code null} if there are none. */
  public @Nullable String linkProblem() {
    List<String> nodes = routes.detours(DETOUR_MILLIS);
    return nodes.isEmpty()
        ? null
        : "the direct connection to " + nodes + " does not work, so other nodes relay the messages";
  }

  /** The nodes of the voters that are absent or do not acknowledge writes. */
  public List<String> idleVoters() {
    GroupView view = effectiveView();
    return view == null ? List.of() : availability.idle(view);
  }

  /** The number of voters that should work. Only a durable group can have fewer than that. */
  public int intendedVoters() {
    GroupView view = effectiveView();
    if (view == null) {
      return 0;
    }
    int voters = view.voters().size();
    DataStateMachine state = state();
    GroupSize size = state == null ? GroupSize.NONE : state.groupSize();
    return durable() ? Math.max(voters, size.intended(view, maxVoters(view))) : voters;
  }

  /**
   * The leader's option {@code voters}. A node with a higher value would otherwise wait for ever
   * for voters that the leader does not add, and stall the rollout that raises the option.
   */
  private int maxVoters(GroupView view) {
    return host.voters(view.leader()).orElse(settings.voters());
  }

  /** How many more voters may fail before nothing can commit. */
  public int failuresTolerated() {
    GroupView view = effectiveView();
    return view == null || problem() != null
        ? 0
        : Math.max(0, (view.voters().size() - 1) / 2 - idleVoters().size());
  }

  /** The time of this node's recent flushes, including one in progress; 0 without a disk. */
  public long flushMillis() {
    return persistence.flushMillis();
  }

  /** Why this node cannot write to its data directory; {@code null} if nothing is wrong. */
  public @Nullable String storageProblem() {
    return disks.problem();
  }

  /** The sets of data between which an operator must choose; {@code null} if there are none. */
  public @Nullable DataConflict conflict() {
    List<DataSet> all = observer.conflict();
    if (all.isEmpty()) {
      return null;
    }
    Stream<DataConflict.DataSetStatus> expected =
        views.known() != null
            ? Stream.empty()
            : Stream.of(
                new DataConflict.DataSetStatus(
                    Long.toString(settings.dataId()),
                    true,
                    false,
                    false,
                    -1,
                    0,
                    0,
                    List.of(host.self())));
    return new DataConflict(
        Stream.concat(expected, all.stream().map(dataSet -> describe(dataSet, all)))
            .sorted(Comparator.comparing(DataConflict.DataSetStatus::id))
            .toList());
  }

  private DataConflict.DataSetStatus describe(DataSet dataSet, List<DataSet> all) {
    DataSummary data = dataSet.data();
    // A voter that is present but has no copy of this data now follows another group.
    Stream<String> voters =
        dataSet.view().voterNodes().stream()
            .filter(
                node ->
                    dataSet.service() != Service.DOWN
                        || dataSet.unreported()
                        || !host.nodes().contains(node));
    return new DataConflict.DataSetStatus(
        GroupObserver.id(dataSet, all),
        views.follows(dataSet.group()),
        dataSet.durable(),
        dataSet.service() != Service.DOWN,
        data == null ? -1 : data.size(),
        data == null ? 0 : data.bytes(),
        data == null ? 0 : data.lastWriteAt(),
        Stream.concat(voters, dataSet.holders().stream()).distinct().sorted().toList());
  }

  /** Whether every voter has a disk, so that acknowledged writes survive a full restart. */
  public boolean durable() {
    GroupView view = effectiveView();
    return view != null
        && view.voterNodes().stream()
            .allMatch(
                node -> host.durable(node) || (!host.nodes().contains(node) && views.durable()));
  }

  /** See {@link Consensus#ready}. */
  boolean ready(boolean standbyReady) {
    GroupView view = views.known();
    if (view == null) {
      return settings.dataId() == 0 && settings.enoughToCreate(host);
    }
    if (persistence.stalled()
        || !host.nodes().contains(view.leader())
        || !quorum.present(view)
        || observer.undecided()) {
      return false;
    }
    if (!wantsCopy()) {
      return settings.client() || durable();
    }
    List<String> staying = nodeTracker.candidates();
    long voters =
        view.voterNodes().stream()
            .filter(staying::contains)
            .filter(node -> !quorum.absent(view).contains(node))
            .count();
    boolean holdsCopy = view.memberNodes().size() == 1 || view.memberNodes().contains(host.self());
    return voters >= Membership.odd(Math.min(maxVoters(view), staying.size()))
        && (holdsCopy ? local.running() == GroupFacts.Running.CAUGHT_UP : standbyReady);
  }

  /** Whether this node is one of those from which the replicas are chosen. */
  boolean wantsCopy() {
    return !settings.client()
        && (persistence.durable() || nodeTracker.candidates().stream().noneMatch(host::durable));
  }

  /** The node that currently leads as far as this node can tell; empty if there is none. */
  public String leader() {
    GroupView view = effectiveView();
    return view == null || !quorum.present(view) ? "" : local.leader();
  }

  /** When the current leader took over, in epoch milliseconds; 0 if that is unknown. */
  public long leaderSince() {
    RoleTimes times = views.roleTimes();
    return !times.leader().isEmpty() && times.leader().equals(leader()) ? times.leads() : 0;
  }

  /** The voters, then the learners. */
  public List<ReplicaStatus> replicas() {
    GroupView view = effectiveView();
    return view == null
        ? List.of()
        : new ReplicaSurvey(host, nodeTracker, leads() ? local.replica() : null, idleVoters())
            .of(view);
  }

  /** The applied contents of this node's most advanced copy; {@code null} if it has none. */
  public @Nullable Inventory inventory() {
    DataCopy copy = copy();
    return copy == null ? null : new Inventory(copy.state());
  }

  /** Since when the leader and the voters have had their roles. */
  public RoleTimes roleTimes() {
    return views.roleTimes();
  }

  /** The number of held locks; 0 if this node has no replica. */
  public int takenCount() {
    DataStateMachine state = state();
    return state == null ? 0 : state.heldCount();
  }

  /** The first held locks by name; empty if this node has no replica. */
  public List<Taken> taken(int limit) {
    DataStateMachine state = state();
    return state == null
        ? List.of()
        : state
            .held()
            .limit(limit)
            .map(each -> new Taken(each.lock(), each.owner().node(), each.fence(), each.since()))
            .toList();
  }

  /** When this node last took a snapshot, in epoch milliseconds; 0 for never. */
  public long snapshotAt() {
    Replica replica = local.replica();
    return replica == null ? 0 : replica.snapshotAt();
  }

  @Nullable TermWitness witness() {
    return local.witness();
  }

  boolean leads() {
    return local.leads();
  }

  @Nullable DataStateMachine state() {
    Replica replica = local.replica();
    return replica == null ? null : replica.state();
  }

  @Nullable DataCopy copy() {
    return local.copy();
  }
}
