package io.gossip.shareddata.raft;

import io.gossip.shareddata.raft.client.CallerContext;
import io.gossip.shareddata.raft.data.BuiltData;
import io.gossip.shareddata.raft.data.DataCopy;
import io.gossip.shareddata.raft.data.DataStateMachine;
import io.gossip.shareddata.raft.data.DataSummary;
import io.gossip.shareddata.raft.engine.Replica;
import io.gossip.shareddata.raft.leader.LeaderTasks;
import io.gossip.shareddata.raft.leader.NodeTracker;
import io.gossip.shareddata.raft.message.ControlMessage;
import io.gossip.shareddata.raft.message.Outbox;
import io.gossip.shareddata.raft.message.TermWitness;
import io.gossip.shareddata.raft.model.Endpoint;
import io.gossip.shareddata.raft.model.Group;
import io.gossip.shareddata.raft.model.GroupView;
import io.gossip.shareddata.raft.model.Host;
import io.gossip.shareddata.raft.model.LogCategory;
import io.gossip.shareddata.raft.model.Operation;
import io.gossip.shareddata.raft.model.Settings;
import io.gossip.shareddata.raft.rules.GroupFacts.Running;
import io.gossip.shareddata.raft.rules.GroupFacts.Spare;
import io.gossip.shareddata.raft.store.DurableStore;
import io.gossip.shareddata.raft.store.Persistence;
import io.gossip.shareddata.raft.store.RestoredLog;
import io.gossip.shareddata.raft.store.StoredReplica;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** This node's replica, and the data that it keeps after a replica has ended. */
final class LocalReplica implements CallerContext {
  private static final Logger LOG = LoggerFactory.getLogger(LogCategory.RAFT);

  private final Host host;
  private final Settings settings;
  private final Persistence persistence;
  private final Outbox outbox;
  private final ViewTracker views;
  private final NodeTracker nodeTracker;
  private final LeaderTasks leaderTasks;
  private final RestartCheck check;
  private final Disks disks;
  private final Runnable changed;

  /** Whether an earlier process has used this node's ID. */
  private boolean restarted;

  /** It ends before the next one starts, because both would write to the disk. */
  private @Nullable Replica replica;

  /** The data of a former replica, kept until the group no longer depends on a single copy. */
  private @Nullable DataCopy spare;

  /** Whether the leader has committed an entry that was requested after the spare copy was made. */
  private boolean superseded;

  LocalReplica(
      Host host,
      Settings settings,
      Persistence persistence,
      Outbox outbox,
      ViewTracker views,
      NodeTracker nodeTracker,
      LeaderTasks leaderTasks,
      RestartCheck check,
      Disks disks,
      Runnable changed) {
    this.disks = disks;
    this.host = host;
    this.settings = settings;
    this.persistence = persistence;
    this.outbox = outbox;
    this.views = views;
    this.nodeTracker = nodeTracker;
    this.leaderTasks = leaderTasks;
    this.check = check;
    this.changed = changed;
  }

  @Nullable Replica replica() {
    return replica;
  }

  boolean canHost() {
    return persistence.canHost() && !settings.client();
  }

  // Starting and stopping

  void restarted() {
    restarted = true;
  }

  /** Runs the replica that was found on disk. */
  void resume(StoredReplica stored, DurableStore store) {
    RestoredLog log = stored.log();
    spare = null;
    check.begin(log.group(), log.self());
    run(new Replica.Start(log.group(), log.self(), log, stored.data(), null, store));
  }

  /**
   * Runs a restarted sole voter in its new group. The replica takes over the data of the copy, so
   * that it need not build it again.
   *
   * @param parts a snapshot of the copy
   */
  void continueIn(Group group, DataCopy copy, List<List<Operation>> parts) {
    RestoredLog log = RestoredLog.seeded(group, parts, copy.position().index());
    spare = null;
    copy.state().continueIn(group, log.lastIndex());
    BuiltData data = new BuiltData(copy.state(), log.lastIndex());
    run(
        new Replica.Start(
            group, log.self(), log, data, copy.clock(), persistence.create(group, 0, log)));
  }

  /** Starts a new replica. The only first voter of a group starts from the spare copy. */
  void start(Group group, long number) {
    stop();
    boolean founds = number == 0 && group.first().size() == 1;
    DataCopy seed = founds ? spare : null;
    RestoredLog log =
        seed == null
            ? null
            : RestoredLog.seeded(group, seed.state().parts(), seed.position().index());
    Endpoint self = new Endpoint(host.self(), number);
    if (restarted && !founds) {
      check.begin(group, self);
    }
    run(
        new Replica.Start(
            group,
            self,
            log,
            null,
            seed == null ? null : seed.clock(),
            persistence.create(group, number, log)));
  }

  private void run(Replica.Start start) {
    assert replica == null;
    leaderTasks.reset();
    replica =
        new Replica(
            start,
            host,
            settings.limits(),
            outbox,
            check::allows,
            disks::quorumFlushMillis,
            changed,
            this::granted);
  }

  private void granted(DataStateMachine.Waiting lock) {
    Replica leader = replica;
    if (leader != null && leader.leads()) {
      var grant = new ControlMessage.Granted(lock.owner().number(), lock.fence());
      leader.respond(() -> outbox.send(nodeTracker.nodeOf(lock.owner().node()), grant));
    }
  }

  /** Ends the replica, if there is one. Its data becomes the spare copy. */
  void stop() {
    Replica stopped = replica;
    if (stopped == null) {
      return;
    }
    replica = null;
    DataCopy data = stopped.end();
    if (stopped.failure() != null) {
      LOG.error(
          "This node's replica of maps, locks and counters has failed. It stops voting, and copies the data again if the other voters have a quorum",
          stopped.failure());
      // The disk is unaffected, and serves a restart better than data that may be inconsistent.
      data = data == null || persistence.durable() ? null : data.asLastResort();
    } else if (stopped.diverged()) {
      setAside(stopped, data);
      data = null;
    } else if (behind(stopped)) {
      LOG.error(
          "The data directory holds less than this node has acknowledged, so it must be an older copy. The node stops voting, and copies the data again if the other voters have a quorum");
      persistence.retire();
    }
    check.end();
    keep(later(data, spare));
  }

  /** Its files are the only copy of the writes that a rolled-back majority has lost. */
  private void setAside(Replica stopped, @Nullable DataCopy data) {
    DataSummary held =
        data == null ? DataSummary.EMPTY : DataSummary.of(data, data.state().history());
    String message =
        "Discarded the copy of "
            + host.self()
            + ", which has committed entries that the leader lacks (last write: "
            + Instant.ofEpochMilli(held.lastWriteAt())
            + "). Most voters must have started from older copies of their data directories. The node copies the data again"
            + (persistence.stores() ? ". The replaced files remain in its data directory" : "");
    host.discarded(
        stopped.group().origin() + "-" + host.self() + "-" + stopped.self().number(), message);
    persistence.setAside();
  }

  /**
   * Whether the replica has lost entries that it acknowledged. A sole voter must at least have the
   * entry that made it the sole voter.
   */
  private boolean behind(Replica checked) {
    GroupView known = views.known();
    return check.behind()
        || (known != null
            && known.voters().equals(List.of(checked.self()))
            && checked.lastIndex() < known.index());
  }

  Running running() {
    if (replica == null) {
      return Running.NONE;
    }
    if (replica.over() || replica.diverged() || behind(replica)) {
      return Running.UNUSABLE;
    }
    return replica.caughtUp() ? Running.CAUGHT_UP : Running.CATCHING_UP;
  }

  // The data

  @Nullable DataCopy spare() {
    return spare;
  }

  void keep(@Nullable DataCopy copy) {
    spare = copy;
    superseded = false;
  }

  /** The leader has committed an entry that was requested while this was the spare copy. */
  @SuppressWarnings("ReferenceEquality") // A copy that has arrived since needs an entry of its own.
  void superseded(@Nullable DataCopy copy) {
    superseded |= copy == spare;
  }

  Spare spareState() {
    if (spare == null) {
      return Spare.NONE;
    }
    DataCopy running = replica == null || !replica.caughtUp() ? null : replica.copy();
    return superseded || (running != null && !running.position().isBefore(spare.position()))
        ? Spare.SUPERSEDED
        : Spare.UNCONFIRMED;
  }

  /** Removes the stored data, or sets it aside unless the group is known to have it. */
  void erase(Group current) {
    persistence.clear(current);
  }

  /** Whether the disk holds data that other disks hold too. */
  boolean erasable(GroupView view) {
    return persistence.stores() && view.voterNodes().stream().allMatch(host::durable);
  }

  boolean holdsCopy() {
    return spare != null || (replica != null && replica.hasData());
  }

  /** The most advanced copy on this node, without the entries that are not applied yet. */
  @Nullable DataCopy copy() {
    return later(replica == null ? null : replica.copy(), spare);
  }

  /** Like {@link #copy}, but with the entries that are not known to be committed. */
  @Nullable DataCopy copyWithTail() {
    return later(replica == null ? null : replica.copyWithTail(), spare);
  }

  private static @Nullable DataCopy later(@Nullable DataCopy one, @Nullable DataCopy other) {
    return one == null || (other != null && one.position().isBefore(other.position()))
        ? other
        : one;
  }

  /** Describes all writes that this node holds. */
  DataSummary summary() {
    DataSummary kept =
        spare == null ? DataSummary.EMPTY : DataSummary.of(spare, spare.state().history());
    return replica == null || !replica.hasData() ? kept : replica.summary().max(kept);
  }

  // The group as this node sees it

  @Override
  public @Nullable GroupView group() {
    return views.known();
  }

  /** Like {@link #group}, but with later changes from the local log, which decide elections. */
  @Nullable GroupView effectiveView() {
    GroupView known = views.known();
    // No leader corrects the log of a removed replica, so an undone change would keep it running.
    if (replica == null || known == null || known.removed(replica.self())) {
      return known;
    }
    GroupView local = replica.effectiveView();
    return local.index() > known.index() ? local : known;
  }

  /** The node that currently leads as far as this node can tell; empty if there is none. */
  String leader() {
    GroupView view = views.known();
    if (view == null) {
      return "";
    }
    // A change of leader may have undone the addition of the replica, which then hears nothing.
    GroupView local =
        (replica == null || (replica.leader() == null && !view.has(replica.self())))
            ? null
            : replica.view();
    if (local != null && local.term() >= view.term()) {
      view = local;
    }
    String leader = view.leader();
    boolean steppedDown = leader.equals(host.self()) ? !leads() : views.resigned(view);
    // The view of term 0 only names the voter that is expected to win the first election.
    return view.term() > 0 && !steppedDown && host.nodes().contains(leader) ? leader : "";
  }

  @Override
  public boolean leads() {
    return replica != null && replica.leads();
  }

  @Override
  public @Nullable TermWitness witness() {
    return replica == null ? null : replica.witness();
  }
}
