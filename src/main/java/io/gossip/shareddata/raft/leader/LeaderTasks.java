package io.gossip.shareddata.raft.leader;

import static io.gossip.shareddata.raft.model.Later.ignore;
import static io.gossip.shareddata.raft.model.Later.then;

import io.gossip.shareddata.raft.engine.Replica;
import io.gossip.shareddata.raft.leader.Membership.Status;
import io.gossip.shareddata.raft.message.ControlMessage;
import io.gossip.shareddata.raft.message.Outbox;
import io.gossip.shareddata.raft.message.RaftCodec;
import io.gossip.shareddata.raft.message.Routes;
import io.gossip.shareddata.raft.model.Endpoint;
import io.gossip.shareddata.raft.model.Group;
import io.gossip.shareddata.raft.model.GroupSize;
import io.gossip.shareddata.raft.model.GroupView;
import io.gossip.shareddata.raft.model.Host;
import io.gossip.shareddata.raft.model.Operation;
import io.gossip.shareddata.raft.model.Operation.Caller;
import io.gossip.shareddata.raft.model.Settings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * The leader's duties: serving requests, expiry, cleanup after failed nodes, membership changes.
 */
public final class LeaderTasks {
  /** A lock holder that answers no ping for this long loses its locks. */
  private static final long SILENT_HOLDER_MILLIS = 14_000;

  /** An idle group commits an entry this often, which shows that it still can. */
  private static final long PROBE_MILLIS = 5_000;

  /** A request to remove a voter is repeated, so that it ends soon after its command has failed. */
  private static final long REMOVAL_MILLIS = 1_000;

  private final Host host;
  private final Settings settings;
  private final Outbox outbox;
  private final Routes routes;
  private final NodeTracker nodeTracker;
  private final Runnable changed;
  private final ClockSurvey clocks;
  private final LockLeases leases;
  private final RecoveredLocks recoveredLocks;
  private final Set<Endpoint> goneReplicas = new HashSet<>();

  /** The stopped voters that an operator has asked to remove, and until when that holds. */
  private final Map<Endpoint, Long> removals = new HashMap<>();

  /** The nodes that have asked for a standby, oldest first. */
  private final List<String> newcomers = new ArrayList<>();

  /** The processes that hosted the replicas when this node last logged the size of the group. */
  private Set<String> informedRuns = Set.of();

  private CompletableFuture<?> change = CompletableFuture.completedFuture(null);
  private long probeAt = Long.MAX_VALUE;
  private long probeIndex;
  private long probedLeaveAt = Long.MIN_VALUE;

  public LeaderTasks(
      Host host,
      Settings settings,
      Outbox outbox,
      Routes routes,
      NodeTracker nodeTracker,
      Runnable changed) {
    this.routes = routes;
    this.host = host;
    this.settings = settings;
    this.outbox = outbox;
    this.nodeTracker = nodeTracker;
    this.changed = changed;
    this.clocks = new ClockSurvey(host, outbox);
    this.leases = new LockLeases(host, nodeTracker);
    this.recoveredLocks = new RecoveredLocks(host, outbox, nodeTracker);
  }

  /** Forgets what belonged to this node's previous replica. */
  public void reset() {
    goneReplicas.clear();
    removals.clear();
    informedRuns = Set.of();
    change = CompletableFuture.completedFuture(null);
  }

  public void replicaGone(Endpoint replica) {
    goneReplicas.add(replica);
  }

  /** Removes a voter for an operator, unless its node has returned meanwhile. */
  public void removeVoter(Endpoint voter) {
    removals.put(voter, host.now() + REMOVAL_MILLIS);
  }

  /** Confirms once the node or a newer one holds a copy, so that all older nodes may stop. */
  public void standbyWanted(Replica leader, String node) {
    if (!newcomers.contains(node)) {
      newcomers.add(node);
    }
    List<String> newer = newcomers.subList(newcomers.indexOf(node), newcomers.size());
    GroupView view = leader.view();
    if (Stream.of(view.voters(), view.learners())
        .flatMap(each -> members(leader, each).stream())
        .anyMatch(
            each -> each.stays() && each.healthy() && newer.contains(each.endpoint().node()))) {
      outbox.send(node, new ControlMessage.StandbyReady());
    }
  }

  public void serve(Replica leader, String from, ControlMessage.Request request) {
    if (!leader.knowsTime() || !leases.admit(request.operation())) {
      return;
    }
    Caller caller = request.operation().caller();
    then(
        leader.serve(request.operation(), request.witness()),
        (outcome, problem) -> {
          // Without a response the caller backs off and retries under the same number.
          if (problem == null) {
            leader.respond(() -> outbox.respond(from, caller, outcome));
          }
        });
  }

  public void onTime(Replica leader, String from, ControlMessage.Time answer) {
    clocks.answered(leader, from, answer);
  }

  public void run(Replica leader) {
    if (!leader.appliedEarlierTerms()) {
      // An entry of an earlier leader may still change the size of the group, or release a lock.
      return;
    }
    clocks.run(leader);
    if (!leader.knowsTime()) {
      return;
    }
    if (probeIndex != leader.commitIndex()) {
      probeIndex = leader.commitIndex();
      probeAt = host.now() + PROBE_MILLIS;
    }
    // After a leave is announced, an entry shows at once which replicas still respond.
    if (leader.state().nextEnd() <= leader.time()
        || probedLeaveAt != nodeTracker.lastLeaveAt()
        || host.now() >= probeAt) {
      probedLeaveAt = nodeTracker.lastLeaveAt();
      ignore(leader.write(RaftCodec.newTerm()));
    }
    GroupView view = leader.view();
    leases.leads(view);
    Map<String, Long> lives = leader.state().callers();
    lives.forEach(
        (node, life) -> {
          if (nodeTracker.callerGone(node) && !leases.protects(node)) {
            evict(leader, node, life);
          }
        });
    evictSilentHolders(leader, lives);
    if (view.group().succession() > 1) {
      recoveredLocks.check(view, leader.state(), lives, (node, life) -> evict(leader, node, life));
    }
    if (change.isDone()) {
      changeMembership(leader, view);
    }
  }

  private void changeMembership(Replica leader, GroupView view) {
    List<String> candidates = nodeTracker.candidates();
    newcomers.retainAll(Set.copyOf(candidates));
    removals.values().removeIf(until -> until < host.now());
    boolean durable = view.voterNodes().stream().allMatch(host::durable);
    GroupSize stored = leader.state().groupSize();
    Membership membership =
        new Membership(
            host.self(),
            candidates,
            members(leader, view.voters()),
            members(leader, view.learners()),
            settings.voters(),
            durable ? stored.intended(view, settings.voters()) : 0,
            newcomers.isEmpty() ? null : newcomers.get(newcomers.size() - 1),
            new Placement(host::place));
    Optional<Membership.Step> step = membership.next();
    int voters = step.map(membership::sizeAfter).orElse(membership.size());
    GroupSize size = durable ? new GroupSize(view.group().succession(), voters) : GroupSize.NONE;
    if (!size.equals(stored)) {
      // The size comes first, so that the next leader can tell a removal from a loss.
      begin(logSize(leader, size));
    } else if (step.isPresent()) {
      begin(apply(leader, step.get()));
    } else if (durable && !informedRuns.containsAll(runs(view))) {
      // A node may have restarted from the snapshot of an older release, which omits the size.
      ignore(logSize(leader, size));
    }
  }

  private CompletableFuture<?> logSize(Replica leader, GroupSize size) {
    informedRuns = Set.copyOf(runs(leader.view()));
    return leader.write(Operation.recordGroupSize(size));
  }

  private List<String> runs(GroupView view) {
    return view.memberNodes().stream().filter(nodeTracker.able()::contains).map(host::run).toList();
  }

  /** Gossip keeps a member alive that reaches no voter, as long as some other member reaches it. */
  private void evictSilentHolders(Replica leader, Map<String, Long> lives) {
    leader.state().holders().stream()
        .filter(run -> routes.silentMillis(nodeTracker.nodeOf(run)) > SILENT_HOLDER_MILLIS)
        .filter(run -> !leases.inherited())
        .forEach(run -> evict(leader, run, lives.getOrDefault(run, 0L)));
  }

  private static void evict(Replica leader, String node, long life) {
    ignore(leader.write(Operation.gone(node, life)));
  }

  private List<Membership.Member> members(Replica leader, List<Endpoint> endpoints) {
    List<Membership.Member> members = new ArrayList<>();
    for (Endpoint each : endpoints) {
      boolean self = each.equals(leader.self());
      boolean healthy =
          self
              || (present(each)
                  && leader.followers().healthySince(each, nodeTracker.lastLeaveAt()));
      members.add(
          new Membership.Member(
              each, status(each), healthy, !self && leader.followers().silent(each)));
    }
    return members;
  }

  private boolean present(Endpoint member) {
    return nodeTracker.able().contains(member.node()) && !goneReplicas.contains(member);
  }

  private Status status(Endpoint member) {
    String node = member.node();
    if (present(member)) {
      if (!nodeTracker.leaving(node)) {
        // Writes are durable only if every voter has a disk.
        boolean displaced =
            !host.durable(node) && nodeTracker.staying().stream().anyMatch(host::durable);
        return displaced ? Status.LEAVING : Status.STAYING;
      }
      return nodeTracker.canWait(node) ? Status.LEAVING : Status.LEAVING_NOW;
    }
    boolean removed = nodeTracker.leaving(node) || removals.containsKey(member);
    boolean ended = goneReplicas.contains(member) || host.ended(node);
    boolean overdue = nodeTracker.absentFor(node, settings.replaceMillis());
    if (!host.durable(node)) {
      return removed || ended ? Status.ENDED : overdue ? Status.OVERDUE : Status.ABSENT;
    }
    if (removed) {
      return Status.LEAVING_NOW;
    }
    if (nodeTracker.able().contains(node)) {
      return Status.ENDED;
    }
    // A node that is present but not able has a failed disk, or follows other data.
    return ended || overdue || host.nodes().contains(node) ? Status.LOST : Status.STOPPED;
  }

  /** Passes the leadership to another voter that is up to date, if there is one. */
  public CompletableFuture<?> stepDown(Replica leader) {
    CompletableFuture<?> transfer =
        members(leader, leader.view().voters()).stream()
            .filter(
                each -> each.stays() && each.healthy() && !each.endpoint().equals(leader.self()))
            .findFirst()
            .<CompletableFuture<?>>map(each -> leader.transferLeadership(each.endpoint()))
            .orElse(CompletableFuture.completedFuture(null));
    // MicroRaft fails if the successor is removed during the transfer.
    change = CompletableFuture.allOf(change, transfer);
    return transfer;
  }

  /** Keeps fencing tokens above those of another group, which the cluster no longer uses. */
  public void exceedFenceBase(Replica leader, long other) {
    if (other > leader.state().fenceBase() + leader.commitIndex() && leader.knowsTime()) {
      long base = Group.originAt(host, other + Group.FENCE_MARGIN);
      ignore(leader.write(Operation.raiseFenceBase(base)));
    }
  }

  private static CompletableFuture<?> apply(Replica leader, Membership.Step step) {
    return switch (step.action()) {
      case ADD -> leader.add(step.member().node());
      case PROMOTE -> leader.promote(step.member());
      case REMOVE -> leader.remove(step.member());
      case TRANSFER_LEADERSHIP -> leader.transferLeadership(step.member());
    };
  }

  private void begin(CompletableFuture<?> next) {
    change = next;
    ignore(next.thenRun(changed));
  }
}
