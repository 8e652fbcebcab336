package io.gossip.integration.cluster.raft;

import static io.gossip.integration.cluster.raft.model.Later.ignore;

import io.gossip.integration.cluster.raft.client.CallerContext;
import io.gossip.integration.cluster.raft.client.LockClient;
import io.gossip.integration.cluster.raft.client.RequestRouter;
import io.gossip.integration.cluster.raft.client.Requests;
import io.gossip.integration.cluster.raft.data.Backup;
import io.gossip.integration.cluster.raft.data.DataCopy;
import io.gossip.integration.cluster.raft.data.DataStateMachine;
import io.gossip.integration.cluster.raft.data.Inventory;
import io.gossip.integration.cluster.raft.engine.Replica;
import io.gossip.integration.cluster.raft.leader.LeaderTasks;
import io.gossip.integration.cluster.raft.leader.Membership;
import io.gossip.integration.cluster.raft.leader.Quorum;
import io.gossip.integration.cluster.raft.leader.ReplicaStatus;
import io.gossip.integration.cluster.raft.leader.ReplicaSurvey;
import io.gossip.integration.cluster.raft.leader.Roster;
import io.gossip.integration.cluster.raft.message.BootstrapPaxos;
import io.gossip.integration.cluster.raft.message.ControlMessage;
import io.gossip.integration.cluster.raft.message.Outbox;
import io.gossip.integration.cluster.raft.message.RaftCodec;
import io.gossip.integration.cluster.raft.message.TermWitness;
import io.gossip.integration.cluster.raft.model.ByteReader;
import io.gossip.integration.cluster.raft.model.ByteWriter;
import io.gossip.integration.cluster.raft.model.DataConflict;
import io.gossip.integration.cluster.raft.model.Endpoint;
import io.gossip.integration.cluster.raft.model.Group;
import io.gossip.integration.cluster.raft.model.GroupView;
import io.gossip.integration.cluster.raft.model.Held;
import io.gossip.integration.cluster.raft.model.Host;
import io.gossip.integration.cluster.raft.model.LogCategory;
import io.gossip.integration.cluster.raft.model.Operation;
import io.gossip.integration.cluster.raft.model.Outcome;
import io.gossip.integration.cluster.raft.model.RoleTimes;
import io.gossip.integration.cluster.raft.model.Settings;
import io.gossip.integration.cluster.raft.store.DurableStore;
import io.gossip.integration.cluster.raft.store.Persistence;
import io.gossip.integration.cluster.raft.store.RestoredLog;
import io.gossip.integration.cluster.raft.store.Storage;
import io.gossip.integration.cluster.raft.store.StoredState;
import io.gossip.member.Bytes;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One node's part in the cluster's maps, locks and counters. This facade owns the current view of
 * the Raft group and the local replica, and drives its collaborators. Nothing runs before shared
 * data is first used somewhere in the cluster.
 */
public final class Consensus implements CallerContext {
  /** The feature level of this version. Level 1 adds fence bases, recovery and standbys. */
  public static final int FEATURE_LEVEL = 1;

  private static final Logger LOG = LoggerFactory.getLogger(LogCategory.RAFT);
  private static final String CLOSED = "This node has left its cluster";
  private static final long TICK_MILLIS = 100;
  private static final long CLOCK_SYNC_MILLIS = 2_000;

  /** Lets the founder's replica request votes first. */
  private static final long HEAD_START_MILLIS = 300;

  /** Responses carry no run ID, so each process numbers its calls from a random point. */
  private static final long CALL_NUMBERS = 1L << 40;

  private final Host host;
  private final Settings settings;
  private final Inbox inbox = new Inbox();
  private final Outbox outbox;
  private final Roster roster;
  private final Quorum quorum;
  private final Requests requests;
  private final RequestRouter router;
  private final LockClient locks;
  private final Bootstrap bootstrap;
  private final LeaderTasks leaderTasks;
  private final CopyTransfer transfer;
  private final GroupMerge merge;
  private final Rivals rivals;
  private final Departure departure;
  private final Persistence persistence;
  private @Nullable GroupView known;
  private @Nullable GroupView announced;

  /** The latest view whose leader is known to have stepped down. */
  private @Nullable GroupView resigned;

  private RoleTimes roleTimes = RoleTimes.NONE;
  private @Nullable Replica replica;
  private @Nullable Endpoint missedLeader;

  /** The data of a former replica, kept until the group no longer depends on a single copy. */
  private @Nullable DataCopy spare;

  private long knownSince;
  private long clockSyncAt = Long.MIN_VALUE;

  private boolean standbyReady;
  private boolean ticking;
  private boolean closed;

  /** Creates it. With a storage, {@link #restore} must be the first call. */
  public Consensus(Host host, Settings settings, @Nullable Storage storage) {
    this.host = host;
    this.settings = settings;
    persistence = new Persistence(host.self(), storage, this::stopHosting);
    outbox = new Outbox(host, persistence.whenFlushed(), message -> deliver(host.self(), message));
    roster = new Roster(host);
    quorum = new Quorum(host, settings, roster);
    requests =
        new Requests(
            host.run(host.self()), settings.limits(), host.random().nextLong(CALL_NUMBERS));
    router = new RequestRouter(host, this, outbox, requests);
    locks = new LockClient(host, this::ask, requests);
    bootstrap = new Bootstrap(host, settings, this, outbox, roster, quorum, persistence);
    leaderTasks = new LeaderTasks(host, settings, outbox, roster, this::tickSoon);
    transfer = new CopyTransfer(host, this, outbox);
    merge = new GroupMerge(host, this, outbox);
    rivals = new Rivals(host, quorum);
    departure =
        new Departure(
            host,
            this,
            roster,
            leaderTasks,
            persistence,
            () -> new Handover(host, settings, this, outbox, roster, quorum, transfer));
  }

  /** Continues where this node's previous process stopped. */
  public void restore(StoredState stored) {
    BootstrapPaxos.Vote vote = stored.vote();
    if (vote != null) {
      bootstrap.restore(vote);
    }
    GroupView view = stored.view();
    if (view == null) {
      return;
    }
    known = view;
    knownSince = host.now();
    roster.requireLevel(view.group().featureLevel());
    RestoredLog log = stored.takeLog();
    if (log != null) {
      DurableStore store = persistence.resume(log);
      if (log.group().equals(view.group()) && !view.removed(log.self())) {
        start(new Replica.Start(log.group(), log.self(), log, null, store));
      } else {
        spare = log.replay(host);
      }
    }
    wake();
  }

  // Calls of the application

  /** Runs an operation on a map or a counter. */
  public CompletableFuture<Outcome> ask(Operation operation, long timeoutMillis) {
    if (closed) {
      return CompletableFuture.failedFuture(new IllegalStateException(CLOSED));
    }
    CompletableFuture<Outcome> outcome = router.submit(operation, timeoutMillis);
    wake();
    return outcome;
  }

  /** Waits for a lock; fails if it is not free in time. */
  public CompletableFuture<Held> lock(String name, long timeoutMillis) {
    return locks.lock(name, timeoutMillis);
  }

  /** Releases a lock, waiting for a quorum as long as necessary. */
  public CompletableFuture<Boolean> unlock(Held lock) {
    return locks.unlock(lock);
  }

  /** Whether this node held the lock at some moment during the call. */
  public CompletableFuture<Boolean> holds(Held lock, long timeoutMillis) {
    return locks.holds(lock, timeoutMillis);
  }

  /**
   * Declares the missing voters lost, and continues from the most advanced copy among the present
   * nodes, or empty if they have none. Completes with the successor group. Fails with an {@link
   * IllegalStateException} if no quorum is missing, and with a {@link TimeoutException} if the
   * nodes do not agree in time.
   */
  public CompletableFuture<Group> recover(long timeoutMillis) {
    return recover(null, timeoutMillis);
  }

  /** Like {@link #recover(long)}, but first discards all data except the one with the given ID. */
  public CompletableFuture<Group> recover(@Nullable String keep, long timeoutMillis) {
    if (closed) {
      return CompletableFuture.failedFuture(new IllegalStateException(CLOSED));
    }
    CompletableFuture<Group> successor = bootstrap.recover(timeoutMillis);
    wake();
    return successor;
  }

  /**
   * Copies the maps and counters, including every write that was acknowledged before this call.
   * Fails with an {@link IllegalStateException} if this node has no replica, and with a {@link
   * TimeoutException} if the replica cannot confirm in time that it is up to date.
   */
  public CompletableFuture<Backup> backup(long timeoutMillis) {
    return new BackupBarrier(host, this, () -> replica, requests.next()).start(timeoutMillis);
  }

  /** Closes. A durable node keeps its seat; any other first hands its replica over. */
  public CompletableFuture<Void> leave(long timeoutMillis) {
    return departure.leave(replica, timeoutMillis).whenComplete((done, problem) -> close());
  }

  /**
   * Hands this node's replica over and deletes its stored copy. The node remains a client, and
   * hosts no replica until it restarts. Fails with an {@link IllegalStateException} if the other
   * nodes cannot take over.
   */
  public CompletableFuture<Void> decommission(long timeoutMillis) {
    return closed
        ? CompletableFuture.failedFuture(new IllegalStateException(CLOSED))
        : departure.decommission(timeoutMillis);
  }

  /** Stops at once. */
  public void close() {
    closed = true;
    retireReplica();
    persistence.close();
    spare = null;
    bootstrap.failRecovery(new IllegalStateException(CLOSED));
    requests.failAll(CLOSED);
    locks.failAll(new IllegalStateException(CLOSED));
  }

  // Input from the host

  /** Handles a message that another node passed to {@link Host#send}. */
  public void received(Bytes message) {
    ControlMessage.Envelope envelope = ControlMessage.decode(message);
    if (envelope == null) {
      LOG.debug("Ignoring a message of unknown type {}", message.at(0));
    } else if (!closed) {
      outbox.acknowledge(envelope.from(), message);
      deliver(envelope.from(), envelope.message());
    }
  }

  private void deliver(String from, ControlMessage message) {
    if (!closed) {
      message.deliver(from, inbox);
    }
  }

  /** Handles a view that another node passed to {@link Host#announce}. */
  public void announced(Bytes announcement) {
    if (!closed) {
      ByteReader in = new ByteReader(announcement);
      GroupView view = GroupView.read(in);
      learn(view);
      if (in.more() && view.equals(known)) {
        roleTimes = RoleTimes.read(in);
        if (in.trailingFlag()) {
          resigned = view;
        }
      }
    }
  }

  /** Nodes have joined or gone. */
  public void nodesChanged() {
    transfer.nodesChanged();
    roster.update();
    chooseGroup();
    wake();
  }

  /** The response of a node without MicroRaft to any message. */
  public static Bytes unable(String node) {
    return new ControlMessage.Unable().encode(node);
  }

  // The view and the local replica

  void learn(GroupView view) {
    if (known != null && rivals.conflicts(known, view.group())) {
      rivals.add(view);
      chooseGroup();
    } else if (known == null || view.newerThan(known)) {
      follow(view, false);
    }
  }

  /** Decides between groups with unrelated data. Data on disk is never given up for another's. */
  private void chooseGroup() {
    GroupView own = known;
    GroupView rival = rivals.running().orElse(null);
    if (closed || own == null || rival == null) {
      return;
    }
    boolean stored = persistence.stores(own.group());
    if (!rivals.prevails(rival, own, stored, () -> copy() != null)) {
      return;
    }
    if (stored) {
      stopHosting(Rivals.describe(own.group(), rival.group()));
    }
    // Older data may be what the operator wants, so its node does not serve the rival's instead.
    if (!stored || rival.group().lineage() < own.group().lineage()) {
      DataCopy discarded = copy();
      if (discarded != null && discarded.state().size() > 0) {
        LOG.error(
            "Discarding {} map entries and counters of the in-memory Raft group created by {}: the cluster has a durable group",
            discarded.state().size(),
            own.group().founder());
      }
      rivals.switched(own, rival);
      roster.forgetUnable();
      follow(rival, true);
    }
  }

  private void follow(GroupView view, boolean unrelated) {
    GroupView previous = known;
    if (previous == null || !view.group().equals(previous.group())) {
      retireReplica();
      if (previous != null) {
        spare = unrelated ? null : merge.groupChanged(previous, view.group(), spare);
        if (!unrelated || (view.group().startedEmpty() && !quorum.present(previous))) {
          reportRecovery(previous.group(), view.group());
        }
      }
      roster.requireLevel(view.group().featureLevel());
      roleTimes = RoleTimes.NONE;
      knownSince = host.now();
    } else if (replica != null && view.removed(replica.self())) {
      retireReplica();
    }
    known = view;
    persistence.saveView(view);
    if (unrelated && announced != null) {
      // Replaces this node's announcement of the other group.
      announced = view;
      publish(view);
    }
    roleTimes = roleTimes.with(view, host.time());
    bootstrap.reset();
    startIfFirstVoter(view);
    merge.offer(view);
    router.follow(view.leader());
    if (previous == null || previous.term() != view.term()) {
      router.retry(true);
    }
    wake();
  }

  private void reportRecovery(Group previous, Group next) {
    if (next.succession() > previous.succession()) {
      LOG.error(
          "The quorum for maps, locks and counters was lost. A new Raft group continues on {} with the data that survived there, if any. The latest writes may be lost",
          next.first());
      host.recovered(next);
    }
  }

  /** Keeps the copy of a node that leaves, for a later recovery. */
  void keep(DataCopy copy) {
    spare = copy;
    wake();
  }

  /** A first voter starts without being contacted, because the founder may have failed. */
  private void startIfFirstVoter(GroupView view) {
    Group group = view.group();
    boolean due =
        group.first().indexOf(host.self()) == 0 || host.now() - knownSince >= HEAD_START_MILLIS;
    if (due
        && persistence.latestReplica(group) < 0
        && view.voters().contains(new Endpoint(host.self(), 0))) {
      startReplica(group, 0);
    }
  }

  /** The first voters of a group without a leader. They may have missed its creation. */
  private List<String> unstartedVoters() {
    return known == null || known.term() > 0 || replica != null
        ? List.of()
        : known.voterNodes().stream().filter(host.nodes()::contains).toList();
  }

  private void startReplica(Group group, long number) {
    if (!persistence.canHost(group)) {
      return;
    }
    retireReplica();
    DataCopy seed = number == 0 && group.first().size() == 1 ? spare : null;
    RestoredLog log =
        seed == null ? null : RestoredLog.seeded(group, seed.state(), seed.position().index());
    start(
        new Replica.Start(
            group,
            new Endpoint(host.self(), number),
            log,
            seed == null ? null : seed.clock(),
            persistence.create(group, number, log)));
    wake();
  }

  private void start(Replica.Start start) {
    leaderTasks.reset();
    replica = new Replica(start, host, settings.limits(), outbox, this::tickSoon, this::granted);
  }

  /** Drops the copy of a former replica, which the group no longer needs. */
  void releaseSpare(GroupView view) {
    spare = null;
    if (replica == null
        && !view.memberNodes().contains(host.self())
        && view.voterNodes().stream().allMatch(host::durable)) {
      persistence.erase(view.group());
    }
  }

  private void stopHosting(String cause) {
    if (persistence.fault() == null) {
      persistence.fail(cause);
      LOG.error("This node cannot store maps, locks and counters: {}", cause);
      roster.markUnable(host.self());
      retireReplica();
      spare = null;
    }
  }

  private void retireReplica() {
    Replica retired = replica;
    if (retired != null) {
      spare = copy();
      replica = null;
      retired.end();
    }
  }

  private void granted(DataStateMachine.Waiting lock) {
    if (leads()) {
      outbox.send(
          roster.nodeOf(lock.owner().node()),
          new ControlMessage.Granted(lock.owner().number(), lock.fence()));
    }
  }

  void sendView(String node) {
    // After a failed write, the view may rest on an entry that never reached a majority.
    if (known != null && !persistence.writeFailed()) {
      outbox.send(node, new ControlMessage.View(known));
    }
  }

  private void announce(GroupView view) {
    if (!view.equals(announced)) {
      boolean newTerm = announced == null || announced.term() != view.term();
      announced = view;
      known = view;
      persistence.saveView(view);
      roleTimes = roleTimes.with(view, host.time());
      publish(view);
      router.retry(newTerm);
    }
  }

  private void publish(GroupView view) {
    ByteWriter out = new ByteWriter();
    view.write(out);
    roleTimes.write(out);
    Bytes announcement = out.trailingFlag(view.equals(resigned)).done();
    if (!persistence.writeFailed()) {
      persistence.whenFlushed().execute(() -> host.announce(announcement));
    }
  }

  /** Without a successor, nodes that have no replica would not learn that the leader is gone. */
  private void announceResignation() {
    GroupView view = announced;
    if (view != null
        && view.term() > 0
        && view.leader().equals(host.self())
        && !leads()
        && view.equals(known)
        && !view.equals(resigned)) {
      resigned = view;
      publish(view);
    }
  }

  // Periodic work

  /** Ticks now, and then periodically while there is work. */
  private void wake() {
    if (ticking || closed) {
      return;
    }
    ticking = true;
    host.after(
        TICK_MILLIS,
        () -> {
          ticking = false;
          if (needed()
              || spare != null
              || !requests.isEmpty()
              || bootstrap.wanted()
              || !unstartedVoters().isEmpty()
              || quorum.missingFor(0)
              || problem() != null) {
            wake();
          }
        });
    tick();
  }

  private void tickSoon() {
    host.after(1, this::tick);
  }

  private void tick() {
    if (closed) {
      return;
    }
    roster.update();
    requests.expire(host.now(), this::timeoutCause);
    chooseGroup();
    if (replica != null) {
      tick(replica);
    }
    announceResignation();
    GroupView view = effectiveView();
    if (view != null) {
      quorum.update(view);
      bootstrap.checkRecovery(view);
      startIfFirstVoter(view);
      unstartedVoters().forEach(this::sendView);
      boolean redundant =
          view.term() > 0 && view.voters().size() >= Membership.REDUNDANT && quorum.present(view);
      if (replica == null ? redundant : replica.caughtUp() && quorum.present(view)) {
        releaseSpare(view);
      }
      merge.offer(view);
      merge.decide(replica, view.group());
    }
    boolean survivor = quorum.missing() && copy() != null;
    if (survivor && known != null) {
      // The leader's announcement vanishes with it, and new nodes must not start an empty group.
      announce(known);
    }
    if ((view == null || quorum.lost(view))
        && (survivor || !requests.isEmpty() || bootstrap.wanted())) {
      bootstrap.run();
    }
    router.retry(false);
  }

  private void tick(Replica local) {
    if (local.over()) {
      retireReplica();
      return;
    }
    Endpoint leader = local.leader();
    if (local.leads()) {
      missedLeader = null;
      announce(local.view());
      leaderTasks.exceedFenceBase(local, rivals.fenceBaseBelow(local.view()));
      leaderTasks.run(local);
    } else if (leader != null) {
      if (!leader.equals(missedLeader)
          && (roster.vanished(leader.node()) || !local.view().has(leader))) {
        missedLeader = leader;
        local.leaderGone();
      }
      router.follow(leader.node());
      if (local.needsTimeEntry() && host.now() >= clockSyncAt) {
        clockSyncAt = host.now() + CLOCK_SYNC_MILLIS;
        ignore(ask(RaftCodec.newTerm(), CLOCK_SYNC_MILLIS));
      }
    }
  }

  private String timeoutCause() {
    String cause =
        known == null
            ? bootstrap.describe()
            : Objects.requireNonNullElse(problem(), "the leader did not respond");
    String storage = storageProblem();
    return storage == null ? cause : cause + ". On this node, " + storage;
  }

  /**
   * Copies this node's maps and counters without asking the leader, so the latest writes may be
   * missing. Fails with an {@link IllegalStateException} if this node holds no copy.
   */
  public CompletableFuture<Backup> localBackup() {
    DataCopy copy = copy();
    return copy == null
        ? CompletableFuture.failedFuture(new IllegalStateException("this node has no replica"))
        : CompletableFuture.completedFuture(new Backup(copy, host.run(host.self()), host.time()));
  }

  // Status

  public Consensus status() {
    return this;
  }

  /** The bodies of data between which an operator must choose; {@code null} if there are none. */
  public @Nullable DataConflict conflict() {
    return null;
  }

  /** The members of the group as its leader announced them; {@code null} if there is none yet. */
  @Override
  public @Nullable GroupView group() {
    return known;
  }

  /** Like {@link #group}, but with later changes from the local log, which decide elections. */
  public @Nullable GroupView effectiveView() {
    GroupView local = replica == null ? null : replica.effectiveView();
    return local != null && known != null && local.index() > known.index() ? local : known;
  }

  /** Why the group has no quorum and what to do about it; {@code null} if nothing is wrong. */
  public @Nullable String problem() {
    GroupView view = effectiveView();
    return view == null || quorum.present(view) ? null : quorum.describe(view);
  }

  /** Why this node's data directory is not in use; {@code null} if nothing is wrong. */
  public @Nullable String storageProblem() {
    GroupView own = known;
    if (persistence.fault() != null
        || own == null
        || !persistence.stores(own.group())
        || quorum.present(own)) {
      return persistence.fault();
    }
    return rivals.running().map(rival -> Rivals.describe(own.group(), rival.group())).orElse(null);
  }

  /** Whether every voter has a disk, so that acknowledged writes survive a full restart. */
  public boolean durable() {
    GroupView view = effectiveView();
    return view != null && view.voterNodes().stream().allMatch(host::durable);
  }

  /**
   * Whether the group has all its voters, and this node or a newer one holds a copy. Asks the
   * leader for such a copy, so that a later handover does not depend on the size of the data.
   */
  public boolean ready() {
    GroupView view = known;
    if (view == null) {
      return true;
    }
    if (persistence.fault() != null || !host.nodes().contains(view.leader())) {
      return false;
    }
    List<String> staying = roster.candidates();
    if (!persistence.durable() && staying.stream().anyMatch(host::durable)) {
      return quorum.present(view) && durable();
    }
    outbox.send(view.leader(), new ControlMessage.StandbyWanted());
    boolean olderLeader = host.featureLevel(view.leader()) == 0;
    long voters = view.voterNodes().stream().filter(staying::contains).count();
    boolean holdsCopy = view.memberNodes().size() == 1 || view.memberNodes().contains(host.self());
    return quorum.present(view)
        && voters >= Membership.odd(Math.min(settings.voters(), staying.size()))
        && (holdsCopy ? replica != null && replica.caughtUp() : standbyReady || olderLeader);
  }

  /** The node that currently leads as far as this node can tell; empty if there is none. */
  public String leader() {
    GroupView view = known;
    if (view == null || problem() != null) {
      return "";
    }
    GroupView local = replica == null ? null : replica.view();
    if (local != null && local.term() >= view.term()) {
      view = local;
    }
    String leader = view.leader();
    boolean steppedDown =
        leader.equals(host.self())
            ? !leads()
            : resigned != null
                && resigned.group().equals(view.group())
                && resigned.term() == view.term();
    // The view of term 0 only names the voter that is expected to win the first election.
    return view.term() > 0 && !steppedDown && host.nodes().contains(leader) ? leader : "";
  }

  /** When the current leader took over, in epoch milliseconds; 0 if that is unknown. */
  public long leaderSince() {
    return !roleTimes.leader().isEmpty() && roleTimes.leader().equals(leader())
        ? roleTimes.leads()
        : 0;
  }

  /** The voters, then the learners. */
  public List<ReplicaStatus> replicas() {
    GroupView view = effectiveView();
    Replica leader = leads() ? replica : null;
    return view == null ? List.of() : new ReplicaSurvey(host, roster, leader).of(view);
  }

  /** The contents of this node's most advanced copy; {@code null} if it has none. */
  public @Nullable Inventory inventory() {
    DataCopy copy = copy();
    return copy == null ? null : new Inventory(copy.state());
  }

  /** Since when the leader and the voters have had their roles. */
  public RoleTimes roleTimes() {
    return roleTimes;
  }

  /**
   * A lock that some node holds.
   *
   * @param since epoch milliseconds by the leader's clock
   */
  public record Taken(String name, String node, long fence, long since) {}

  /** The held locks; empty if this node has no replica. */
  public List<Taken> taken() {
    DataStateMachine state = state();
    return state == null
        ? List.of()
        : state.held().stream()
            .map(each -> new Taken(each.lock(), each.owner().node(), each.fence(), each.since()))
            .toList();
  }

  /** When this node last took a snapshot, in epoch milliseconds; 0 for never. */
  public long snapshotAt() {
    return replica == null ? 0 : replica.snapshotAt();
  }

  @Override
  public @Nullable TermWitness witness() {
    return replica == null ? null : replica.witness();
  }

  @Nullable DataStateMachine state() {
    return replica == null ? null : replica.state();
  }

  /** The most advanced data on this node. */
  @Nullable DataCopy copy() {
    DataCopy current = replica == null ? null : replica.copy();
    if (current == null || spare == null) {
      return current == null ? spare : current;
    }
    return current.position().isBefore(spare.position()) ? spare : current;
  }

  /** Whether this node has a replica, has yet to start one, or offers a copy to the leader. */
  boolean needed() {
    boolean starting =
        known != null
            && persistence.canHost(known.group())
            && persistence.latestReplica(known.group()) < 0
            && known.voterNodes().contains(host.self());
    return !closed && (replica != null || starting || merge.offering());
  }

  @Override
  public boolean leads() {
    return replica != null && replica.leads();
  }

  private final class Inbox implements ControlMessage.Receiver {
    @Override
    public void onRaft(String from, ControlMessage.Raft message) {
      Group group = message.group();
      if (!persistence.canHost(group)) {
        outbox.send(from, new ControlMessage.Unable());
        sendView(from);
        return;
      }
      if (known == null
          || (group.compareTo(known.group()) > 0 && !rivals.conflicts(known, group))) {
        learn(GroupView.of(group));
      } else if (!group.equals(known.group())) {
        sendView(from);
        return;
      }
      if (message.replica() > persistence.latestReplica(group)) {
        startReplica(group, message.replica());
      }
      if (replica != null && replica.self().number() == message.replica() && !replica.over()) {
        replica.received(message.message(), spare == null ? replica.state() : spare.state());
      } else {
        outbox.send(from, new ControlMessage.ReplicaGone(message.replica()));
      }
    }

    @Override
    public void onRequest(String from, ControlMessage.Request message) {
      if (replica != null && replica.leads()) {
        if (!merge.deciding()) {
          leaderTasks.serve(replica, from, message);
        }
      } else {
        Endpoint leader = replica == null ? null : replica.leader();
        outbox.send(from, new ControlMessage.Redirect(leader == null ? "" : leader.node()));
      }
    }

    @Override
    public void onResponse(String from, ControlMessage.Response message) {
      router.answered(message);
    }

    @Override
    public void onRedirect(String from, ControlMessage.Redirect message) {
      router.redirected(from, message.hint());
    }

    @Override
    public void onGranted(String from, ControlMessage.Granted message) {
      locks.granted(message.number(), message.fence());
    }

    @Override
    public void onGroupWanted(String from, ControlMessage.GroupWanted message) {
      bootstrap.onWanted(from);
      wake();
    }

    @Override
    public void onPropose(String from, ControlMessage.Propose message) {
      if (persistence.canHost()) {
        bootstrap.onPropose(from, message);
      } else {
        outbox.send(from, new ControlMessage.Unable());
      }
    }

    @Override
    public void onPromise(String from, ControlMessage.Promise message) {
      bootstrap.onPromise(from, message);
    }

    @Override
    public void onView(String from, ControlMessage.View message) {
      learn(message.view());
    }

    @Override
    public void onLeaving(String from, ControlMessage.Leaving message) {
      roster.markLeaving(from, message.canWait());
      if (leads()) {
        // MicroRaft does not tell a follower that it has been removed.
        sendView(from);
        tickSoon();
      }
    }

    @Override
    public void onReplicaGone(String from, ControlMessage.ReplicaGone message) {
      leaderTasks.replicaGone(new Endpoint(from, message.replica()));
    }

    @Override
    public void onUnable(String from, ControlMessage.Unable message) {
      roster.markUnable(from);
      bootstrap.proceed();
    }

    @Override
    public void onReceipt(String from, ControlMessage.Receipt message) {
      outbox.acknowledged(from, message.hash());
    }

    @Override
    public void onStandbyWanted(String from) {
      if (replica != null && replica.leads()) {
        leaderTasks.standbyWanted(replica, from);
      }
    }

    @Override
    public void onStandbyReady(String from) {
      standbyReady = true;
    }

    @Override
    public void onLockCheck(String from, ControlMessage.LockCheck message) {
      locks.releaseIfUnused(message.lock());
    }

    @Override
    public void onCopyPart(String from, ControlMessage.CopyPart message) {
      transfer.onPart(from, message);
    }

    @Override
    public void onCopyProgress(String from, ControlMessage.CopyProgress message) {
      transfer.onProgress(from, message);
    }

    @Override
    public void onCopyOffer(String from, ControlMessage.CopyOffer message) {
      merge.onOffer(from, message);
    }

    @Override
    public void onCopyDeclined(String from, ControlMessage.CopyDeclined message) {
      merge.onDeclined(message.group());
    }
  }
}
