package io.gossip.shareddata.raft;

import io.gossip.member.Bytes;
import io.gossip.shareddata.raft.client.LockClient;
import io.gossip.shareddata.raft.client.RequestRouter;
import io.gossip.shareddata.raft.client.Requests;
import io.gossip.shareddata.raft.data.Backup;
import io.gossip.shareddata.raft.data.DataCopy;
import io.gossip.shareddata.raft.engine.Replica;
import io.gossip.shareddata.raft.leader.LeaderTasks;
import io.gossip.shareddata.raft.leader.NodeTracker;
import io.gossip.shareddata.raft.leader.Quorum;
import io.gossip.shareddata.raft.leader.Reports;
import io.gossip.shareddata.raft.leader.Witnesses;
import io.gossip.shareddata.raft.message.BootstrapPaxos;
import io.gossip.shareddata.raft.message.ControlMessage;
import io.gossip.shareddata.raft.message.NodeReport;
import io.gossip.shareddata.raft.message.Outbox;
import io.gossip.shareddata.raft.message.RaftCodec;
import io.gossip.shareddata.raft.message.Routes;
import io.gossip.shareddata.raft.model.ByteReader;
import io.gossip.shareddata.raft.model.ByteWriter;
import io.gossip.shareddata.raft.model.Endpoint;
import io.gossip.shareddata.raft.model.Group;
import io.gossip.shareddata.raft.model.GroupView;
import io.gossip.shareddata.raft.model.Held;
import io.gossip.shareddata.raft.model.Host;
import io.gossip.shareddata.raft.model.Later;
import io.gossip.shareddata.raft.model.LogCategory;
import io.gossip.shareddata.raft.model.Operation;
import io.gossip.shareddata.raft.model.Outcome;
import io.gossip.shareddata.raft.model.RoleTimes;
import io.gossip.shareddata.raft.model.Settings;
import io.gossip.shareddata.raft.store.Persistence;
import io.gossip.shareddata.raft.store.Storage;
import io.gossip.shareddata.raft.store.StoredState;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One node's part in the cluster's maps, locks and counters. This facade connects the parts and
 * gives them time. Nothing runs before shared data is first used somewhere in the cluster.
 */
public final class Consensus {
  private static final Logger LOG = LoggerFactory.getLogger(LogCategory.RAFT);
  private static final String CLOSED = "This node has left its cluster";
  private static final long TICK_MILLIS = 100;
  private static final long CLOCK_SYNC_MILLIS = 2_000;

  /** Responses carry no run ID, so each process numbers its calls from a random point. */
  private static final long CALL_NUMBERS = 1L << 40;

  private final Host host;
  private final Settings settings;
  private final Persistence persistence;
  private final Disks disks;
  private final Routes routes;
  private final Outbox outbox;
  private final Reports reports;
  private final NodeTracker nodeTracker;
  private final Quorum quorum;
  private final Witnesses witnesses;
  private final ViewTracker views;
  private final LeaderTasks leaderTasks;
  private final RestartCheck check;
  private final LocalReplica local;
  private final Requests requests;
  private final RequestRouter router;
  private final LockClient locks;
  private final Availability availability;
  private final Announcer announcer;
  private final GroupObserver observer;
  private final Bootstrap bootstrap;
  private final GroupControl control;
  private final RecoveryCommand recovery;
  private final CopyTransfer transfer;
  private final ConsensusStatus status;
  private final Departure departure;
  private final ControlDispatcher dispatcher;
  private @Nullable Endpoint missedLeader;
  private long clockSyncAt = Long.MIN_VALUE;
  private boolean ticking;
  private boolean tickDue;
  private boolean unavailable;
  private boolean closed;

  /** Connects the parts. With a storage, {@link #restore} must be the first call. */
  public Consensus(Host host, Settings settings, @Nullable Storage storage) {
    this.host = host;
    this.settings = settings;
    persistence = new Persistence(host.self(), host::now, storage, error -> tickSoon());
    disks = new Disks(host, persistence);
    routes = new Routes(host, new RouteOwner());
    outbox =
        new Outbox(
            host,
            routes::send,
            persistence.whenFlushed(),
            persistence::stalled,
            message -> deliver(host.self(), message));
    reports = new Reports(host);
    nodeTracker = new NodeTracker(host, reports);
    quorum = new Quorum(host, settings, nodeTracker, reports);
    views = new ViewTracker(host, persistence);
    leaderTasks = new LeaderTasks(host, settings, outbox, routes, nodeTracker, this::tickSoon);
    check = new RestartCheck(host, outbox);
    local =
        new LocalReplica(
            host,
            settings,
            persistence,
            outbox,
            views,
            nodeTracker,
            leaderTasks,
            check,
            disks,
            this::tickSoon);
    requests =
        new Requests(
            host.run(host.self()), settings.limits(), host.random().nextLong(CALL_NUMBERS));
    router = new RequestRouter(host, local, outbox, requests);
    locks = new LockClient(host, this::ask, requests);
    availability = new Availability(host, views, local, requests, quorum, reports);
    witnesses =
        new Witnesses(
            host,
            nodeTracker,
            quorum,
            reports,
            routes,
            () -> local.replica() != null || local.holdsCopy());
    announcer =
        new Announcer(
            host,
            settings,
            persistence,
            outbox,
            views,
            local,
            nodeTracker,
            quorum,
            reports,
            witnesses,
            availability);
    observer =
        new GroupObserver(host, settings, persistence, views, local, quorum, reports, witnesses);
    bootstrap =
        new Bootstrap(
            host,
            settings,
            persistence,
            outbox,
            views,
            local,
            nodeTracker,
            quorum,
            announcer,
            observer,
            this::created);
    control =
        new GroupControl(
            host,
            persistence,
            views,
            local,
            nodeTracker,
            reports,
            announcer,
            observer,
            router,
            bootstrap,
            this::tickSoon);
    transfer =
        new CopyTransfer(host, local, announcer, outbox, node -> nodeTracker.able().contains(node));
    QuorumAdvice advice =
        new QuorumAdvice(host, settings, views, nodeTracker, reports, quorum, observer);
    status =
        new ConsensusStatus(
            host,
            settings,
            persistence,
            views,
            local,
            nodeTracker,
            quorum,
            observer,
            availability,
            disks,
            routes,
            bootstrap,
            advice);
    recovery =
        new RecoveryCommand(
            host, local, quorum, announcer, observer, bootstrap, advice, status::problem);
    departure =
        new Departure(
            host,
            local,
            status,
            nodeTracker,
            leaderTasks,
            persistence,
            () ->
                new Handover(
                    host, settings, local, observer, outbox, nodeTracker, quorum, transfer));
    dispatcher =
        new ControlDispatcher(
            host,
            outbox,
            views,
            local,
            check,
            nodeTracker,
            announcer,
            control,
            bootstrap,
            transfer,
            leaderTasks,
            router,
            locks,
            persistence,
            this::tickSoon);
  }

  private final class RouteOwner implements Routes.Owner {
    @Override
    public List<String> voters() {
      GroupView view = views.known();
      return view == null ? List.of() : view.voterNodes();
    }

    @Override
    public long flushMillis() {
      return persistence.recentFlushMillis();
    }

    @Override
    public void flushMillisOf(String node, long millis) {
      disks.heard(node, millis);
    }

    @Override
    public void rerouted(String node) {
      router.retry(node.equals(router.target()));
      tickSoon();
    }
  }

  private void created(Group group) {
    control.created(group);
  }

  /**
   * Continues where this node's previous process stopped.
   *
   * @throws IllegalStateException if the disk holds other data than {@code dataId} requires
   */
  public void restore(StoredState stored) {
    BootstrapPaxos.Vote vote = stored.vote();
    if (vote != null) {
      bootstrap.restore(vote);
    }
    if (stored.id() != null) {
      control.restore(stored, settings.dataId());
      wake();
    }
  }

  public ConsensusStatus status() {
    return status;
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

  /** The timeout starts with the leader's response, or after {@code graceMillis} at the latest. */
  public CompletableFuture<Held> lock(String name, long timeoutMillis, long graceMillis) {
    return locks.lock(name, timeoutMillis, graceMillis);
  }

  /** Releases a lock, waiting for a quorum as long as necessary. */
  public CompletableFuture<Boolean> unlock(Held lock) {
    return locks.unlock(lock);
  }

  /** Whether this node held the lock at some moment during the call. */
  public CompletableFuture<Boolean> holds(Held lock, long timeoutMillis) {
    return locks.holds(lock, timeoutMillis);
  }

  /** Like {@link #recover(String, long)}, if only one set of data exists. */
  public CompletableFuture<Group> recover(long timeoutMillis) {
    return recover(null, timeoutMillis);
  }

  /**
   * Gives up all sets of data except the one with the given ID. If that one has no quorum, declares
   * the missing voters lost, and continues from the most advanced copy among the present nodes, or
   * empty if they have none. Completes with the resulting group.
   *
   * <p>Fails with an {@link IllegalArgumentException} for an unknown ID, an {@link
   * IllegalStateException} if there is nothing to do, a choice is missing or too few nodes are
   * present, and a {@link TimeoutException} if the nodes do not agree in time.
   */
  public CompletableFuture<Group> recover(@Nullable String keep, long timeoutMillis) {
    if (closed) {
      return CompletableFuture.failedFuture(new IllegalStateException(CLOSED));
    }
    CompletableFuture<Group> result = recovery.start(keep, timeoutMillis);
    tickSoon();
    return result;
  }

  /**
   * Copies the maps and counters, including every write that was acknowledged before this call.
   * Fails with an {@link IllegalStateException} if this node has no replica, and with a {@link
   * TimeoutException} if the replica cannot confirm in time that it is up to date.
   */
  public CompletableFuture<Backup> backup(long timeoutMillis) {
    return new BackupBarrier(host, this::ask, status, local::replica, requests.next())
        .start(timeoutMillis);
  }

  /**
   * Copies this node's maps and counters without asking the leader, so the latest writes may be
   * missing. Fails with an {@link IllegalStateException} if this node holds no copy.
   */
  public CompletableFuture<Backup> localBackup() {
    DataCopy copy = local.copyWithTail();
    return copy == null
        ? CompletableFuture.failedFuture(new IllegalStateException("this node has no replica"))
        : CompletableFuture.completedFuture(new Backup(copy, host.run(host.self()), host.time()));
  }

  /**
   * Whether the group has all its voters, and this node or a newer one holds a copy. Asks the
   * leader for such a copy, so that a later handover does not depend on the size of the data.
   */
  public boolean ready() {
    GroupView view = views.known();
    if (view != null
        && local.canHost()
        && status.wantsCopy()
        && host.nodes().contains(view.leader())) {
      outbox.send(view.leader(), new ControlMessage.StandbyWanted());
    }
    return status.ready(dispatcher.standbyReady());
  }

  /** Closes. A durable node keeps its seat; any other first hands its replica over. */
  public CompletableFuture<Void> leave(long timeoutMillis) {
    return departure
        .leave(timeoutMillis)
        .whenComplete(
            (done, problem) -> {
              if (!closed && !persistence.durable()) {
                announcer.closing();
              }
              close();
            });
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

  /**
   * Removes the voter on a node that has stopped. A spare node takes its seat, or else the group
   * becomes smaller. Fails with an {@link IllegalStateException} if that node runs or the quorum is
   * missing, and with a {@link TimeoutException} if the leader does not remove it in time.
   *
   * @param name what the operator calls the node
   */
  public CompletableFuture<Void> removeVoter(String node, String name, long timeoutMillis) {
    return closed
        ? CompletableFuture.failedFuture(new IllegalStateException(CLOSED))
        : new VoterRemoval(host, status, outbox, node, name).start(timeoutMillis);
  }

  /** Stops at once. */
  public void close() {
    closed = true;
    local.stop();
    persistence.close();
    local.keep(null);
    recovery.fail(new IllegalStateException(CLOSED));
    requests.failAll(CLOSED);
    locks.failAll(new IllegalStateException(CLOSED));
  }

  // Input from the host

  /** Handles a message that another node passed to {@link Host#send}. */
  public void received(Bytes message) {
    if (!closed) {
      routes.received(message, this::arrived);
    }
  }

  private void arrived(Bytes message) {
    ControlMessage.Envelope envelope = ControlMessage.decode(message);
    if (envelope == null) {
      LOG.debug("Ignoring a message of unknown type {}", message.at(0));
    } else {
      outbox.acknowledge(envelope.from(), message);
      deliver(envelope.from(), envelope.message());
    }
  }

  private void deliver(String from, ControlMessage message) {
    if (!closed) {
      message.deliver(from, dispatcher);
    }
  }

  /** Handles a view that another node passed to {@link Host#announce}. */
  public void announced(Bytes announcement) {
    if (closed) {
      return;
    }
    ByteReader in = new ByteReader(announcement);
    GroupView view = GroupView.read(in);
    RoleTimes roleTimes = in.more() ? RoleTimes.read(in) : null;
    boolean resigned = in.trailingFlag();
    control.heard(view, NodeReport.readTrailing(in));
    if (roleTimes != null && view.equals(views.known())) {
      views.announced(roleTimes, resigned);
    }
  }

  /** Nodes have joined or gone. */
  public void nodesChanged() {
    transfer.nodesChanged();
    nodeTracker.update();
    tickSoon();
  }

  /**
   * The connection to a node has broken, and a new one was refused. If that node leads, the
   * election need not wait for gossip to confirm a crash: voters that still reach it refuse the
   * pre-vote.
   */
  public void connectionLost(String node) {
    Replica replica = local.replica();
    if (!closed && replica != null && !replica.over()) {
      Endpoint leader = replica.leader();
      if (leader != null && leader.node().equals(node)) {
        replica.leaderGone();
      }
    }
  }

  /** The response of a node without MicroRaft to any message. */
  public static ByteWriter unable(String node) {
    return new ControlMessage.Unable().encode(node);
  }

  // Periodic work

  /** Ticks now, unless the timer is running. */
  private void wake() {
    if (!ticking) {
      tick();
    }
  }

  private void tickSoon() {
    if (!tickDue) {
      tickDue = true;
      host.after(
          1,
          () -> {
            tickDue = false;
            tick();
          });
    }
  }

  private void keepTicking() {
    if (!ticking) {
      ticking = true;
      host.after(
          TICK_MILLIS,
          () -> {
            ticking = false;
            if (hasWork()) {
              tick();
            }
          });
    }
  }

  private boolean hasWork() {
    GroupView view = local.effectiveView();
    return local.replica() != null
        || local.holdsCopy()
        || !requests.isEmpty()
        || requests.owesConfirmation()
        || bootstrap.wanted()
        || announcer.pending()
        || availability.pending()
        || disks.pending()
        || pingsVoters()
        || unavailable
        || !routes.detours(0).isEmpty()
        || quorum.missingFor(0)
        || (view != null
            && (view.term() == 0
                || view.voterNodes().contains(host.self())
                || status.leader().isEmpty()));
  }

  /** A durable group is never given up, so it needs no witnesses. */
  private boolean pingsVoters() {
    return witnesses.awaitsAnswer() && !views.durable();
  }

  private void tick() {
    if (closed) {
      return;
    }
    keepTicking();
    nodeTracker.update();
    routes.tick();
    disks.tick();
    if (persistence.stalled()) {
      nodeTracker.markStalled(host.self());
    }
    requests.expire(host.now(), this::timeoutCause);
    Replica replica = local.replica();
    if (replica != null && !replica.over()) {
      tick(replica);
    }
    GroupView view = local.effectiveView();
    if (view != null) {
      quorum.update(view);
      if (pingsVoters()) {
        view.voterNodes().forEach(routes::watch);
      }
      witnesses.unheard(view).forEach(announcer::sendView);
      recovery.tick(view);
      if (view.term() == 0 && view.index() == 0 && replica == null) {
        // The first voters of a group without a leader may have missed its creation.
        view.voterNodes().stream().filter(host.nodes()::contains).forEach(announcer::sendView);
      }
    }
    observe();
    // New nodes wait for a quorum before they become ready, and so make no call that asks for one.
    control.step(!requests.isEmpty() || bootstrap.wanted() || quorum.missing());
    router.retry(false);
  }

  private void observe() {
    if (availability.needsProbe()) {
      Later.ignore(router.submit(RaftCodec.newTerm(), Long.MAX_VALUE));
    }
    if (requests.owesConfirmation()) {
      // Removed values count towards maxDataBytes until then. No lock request has the number 0.
      Later.ignore(router.submit(Operation.unlock("", 0), Long.MAX_VALUE));
    }
    if (!requests.isEmpty()) {
      routes.watch(router.target());
    }
    availability.tick();
    boolean failing = (unavailable ? quorum.missing() : quorum.lost()) || availability.failing();
    if (failing && !unavailable) {
      LOG.error("Maps, locks and counters are unavailable: {}", timeoutCause());
    } else if (unavailable && !failing) {
      LOG.info("Maps, locks and counters are available again");
    }
    unavailable = failing;
  }

  private void tick(Replica replica) {
    replica.scaleTimeouts();
    check.tick(replica.effectiveView());
    Endpoint leader = replica.leader();
    if (replica.leads()) {
      missedLeader = null;
      if (!replica.view().equals(views.known())) {
        control.advance(replica.view());
      }
      if (!persistence.stalled()) {
        // A leader that still counted itself as lost would give its seat away after a repair, if
        // need be to a node without a data directory.
        nodeTracker.markOwnDiskWorking();
        leaderTasks.exceedFenceBase(replica, reports.tokenFloor(replica.group()));
        leaderTasks.run(replica);
      }
    } else if (leader != null) {
      if (!leader.equals(missedLeader)
          && (nodeTracker.vanished(leader.node()) || !replica.view().has(leader))) {
        missedLeader = leader;
        replica.leaderGone();
      }
      routes.watch(leader.node());
      router.elected(replica.view().term(), leader.node());
      if (replica.needsTimeEntry() && host.now() >= clockSyncAt) {
        clockSyncAt = host.now() + CLOCK_SYNC_MILLIS;
        Later.ignore(ask(RaftCodec.newTerm(), CLOCK_SYNC_MILLIS));
      }
    }
  }

  private String timeoutCause() {
    String cause =
        Objects.requireNonNullElse(
            status.problem(),
            views.known() == null ? bootstrap.describe() : "the leader did not respond");
    String storage = status.storageProblem();
    return storage == null ? cause : cause + ". On this node, " + storage;
  }
}
