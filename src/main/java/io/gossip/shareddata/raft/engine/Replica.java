package io.gossip.shareddata.raft.engine;

import static io.gossip.shareddata.raft.model.Later.ignore;

import io.gossip.shareddata.raft.data.BuiltData;
import io.gossip.shareddata.raft.data.DataCopy;
import io.gossip.shareddata.raft.data.DataStateMachine;
import io.gossip.shareddata.raft.data.DataStateMachine.Waiting;
import io.gossip.shareddata.raft.data.DataSummary;
import io.gossip.shareddata.raft.data.LogClock;
import io.gossip.shareddata.raft.data.WriteBatches;
import io.gossip.shareddata.raft.message.ControlMessage;
import io.gossip.shareddata.raft.message.Outbox;
import io.gossip.shareddata.raft.message.RaftCodec;
import io.gossip.shareddata.raft.message.RaftCodec.Saved;
import io.gossip.shareddata.raft.message.RetainedLog;
import io.gossip.shareddata.raft.message.TermWitness;
import io.gossip.shareddata.raft.model.Endpoint;
import io.gossip.shareddata.raft.model.Group;
import io.gossip.shareddata.raft.model.GroupView;
import io.gossip.shareddata.raft.model.Host;
import io.gossip.shareddata.raft.model.Limits;
import io.gossip.shareddata.raft.model.Operation;
import io.gossip.shareddata.raft.model.Outcome;
import io.gossip.shareddata.raft.store.DurableStore;
import io.gossip.shareddata.raft.store.RestoredLog;
import io.microraft.MembershipChangeMode;
import io.microraft.Ordered;
import io.microraft.RaftConfig;
import io.microraft.RaftEndpoint;
import io.microraft.RaftNode;
import io.microraft.RaftNodeStatus;
import io.microraft.model.message.AppendEntriesRequest;
import io.microraft.model.message.InstallSnapshotRequest;
import io.microraft.model.message.PreVoteRequest;
import io.microraft.model.message.PreVoteResponse;
import io.microraft.model.message.RaftMessage;
import io.microraft.model.message.TriggerLeaderElectionRequest;
import io.microraft.report.RaftGroupMembers;
import io.microraft.report.RaftNodeReport;
import io.microraft.report.RaftTerm;
import io.microraft.transport.Transport;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * One replica of the state, driven by MicroRaft. It ends with its node, or when it is replaced.
 *
 * <p>This class connects MicroRaft to the node and to the parts that hold the rules:
 *
 * <ul>
 *   <li>{@link ReplicaData} applies the log, and {@link LogTail} knows what is not applied yet.
 *   <li>{@link IncomingSnapshot} builds the data of a snapshot from the leader.
 *   <li>{@link Admission}, {@link Writes} and {@link Reads} serve calls on the leader.
 *   <li>{@link SecondCopy} delays the responses of a sole voter without a disk.
 *   <li>{@link Snapshots} bounds the log, and {@link Followers} adapts what the leader sends.
 *   <li>{@link Elections} and {@link RaftClock} time the elections.
 *   <li>{@link Turns} runs MicroRaft's tasks.
 * </ul>
 */
public final class Replica {
  /**
   * What a replica starts from.
   *
   * @param log {@code null} for an empty replica
   * @param data the data of the log; {@code null} if the replica must build it
   * @param clock the time of inherited data; {@code null} if the log is the replica's own
   * @param store {@code null} on a node without a disk
   */
  public record Start(
      Group group,
      Endpoint self,
      @Nullable RestoredLog log,
      @Nullable BuiltData data,
      @Nullable LogClock clock,
      @Nullable DurableStore store) {}

  private final Group group;
  private final Endpoint self;
  private final Host host;
  private final @Nullable DurableStore store;
  private final ToLongFunction<List<String>> flushMillis;
  private final RaftNode raft;
  private final RaftClock raftClock;
  private final Turns turns;
  private final LogTail tail;
  private final ReplicaData data;
  private final IncomingSnapshot incoming;
  private final Elections elections;
  private final Snapshots snapshots;
  private final Writes writes;
  private final Reads reads;
  private final Admission admission;
  private final Followers followers;
  private final SecondCopy secondCopy;
  private int followersTerm;
  private boolean diverged;

  /**
   * Starts the replica. One of the first voters looks for a leader; any other waits to be added.
   *
   * @param mayContact whether messages may be sent to a node
   * @param flushMillis how long a majority of the given voters takes to flush
   * @param changed called when the leader or the members may have changed
   * @param granted called when a waiting request gets its lock
   */
  public Replica(
      Start start,
      Host host,
      Limits limits,
      Outbox outbox,
      Predicate<String> mayContact,
      ToLongFunction<List<String>> flushMillis,
      Runnable changed,
      Consumer<Waiting> granted) {
    this.group = start.group;
    this.self = start.self;
    this.host = host;
    this.store = start.store;
    this.flushMillis = flushMillis;
    this.raftClock = new RaftClock(host);
    this.turns = new Turns(host, new TurnOwner());
    this.tail = new LogTail(start.log);
    tail.committed(start.data == null ? 0 : start.data.index());
    RetainedLog log = new RetainedLog(limits.logBytes());
    this.data = new ReplicaData(start, host, tail, log, granted, changed);
    tail.onAppend(data::appending);
    this.followers = new Followers(host, outbox, raftClock::roundMillis);
    this.secondCopy = new SecondCopy(host, this::followers, this::learnersOfSoleCopy);
    RaftNode.RaftNodeBuilder builder = RaftNode.newBuilder().setGroupId(group);
    if (start.log != null) {
      builder.setRestoredState(start.log.toRaftState());
    } else {
      builder
          .setLocalEndpoint(self)
          .setInitialGroupMembers(List.<RaftEndpoint>copyOf(group.voters()));
    }
    this.raft =
        builder
            .setStore(tail.watching(store))
            .setConfig(
                config(
                    start.log == null
                        ? Snapshots.FALLBACK_ENTRIES
                        : Snapshots.fallbackEntries(
                            start.log.snapshotIndex(), start.log.lastIndex())))
            .setRandom(host.random())
            .setClock(raftClock)
            .setModelFactory(RaftCodec.MODEL)
            .setStateMachine(data)
            .setExecutor(turns)
            .setTransport(new Sender(outbox, mayContact))
            .setRaftNodeReportListener(
                report -> {
                  reported(report);
                  changed.run();
                })
            .build();
    this.incoming = new IncomingSnapshot(host, group, data, raft::handle);
    this.elections = new Elections(host, self, raft, raftClock, turns::heartbeatNow);
    this.snapshots = new Snapshots(raft, log, tail, data);
    this.writes = new Writes(self, limits, log, new WriteBatches(host, group, this::replicate));
    this.reads =
        new Reads(raft, data, writes, witness -> leads() && witness.confirms(self, view()));
    this.admission = new Admission(this, host, writes, limits);
    scaleTimeouts();
    ignore(raft.start());
    data.started();
  }

  private static RaftConfig config(int snapshotEntries) {
    return RaftConfig.newBuilder()
        .setLeaderHeartbeatPeriodSecs(1)
        .setLeaderHeartbeatTimeoutSecs(RaftClock.LEADER_TIMEOUT_SECONDS)
        .setLeaderElectionTimeoutMillis(RaftClock.ELECTION_MILLIS)
        .setCommitCountToTakeSnapshot(snapshotEntries)
        .setMaxPendingLogEntryCount(1_000)
        .setAppendEntriesRequestBatchSize(500)
        .setTransferSnapshotsFromFollowersEnabled(false)
        // Its timer keeps an ended replica and its data in memory for this long.
        .setRaftNodeReportPublishPeriodSecs(25)
        .build();
  }

  public Endpoint self() {
    return self;
  }

  public DataStateMachine state() {
    return data.state();
  }

  private void reported(RaftNodeReport report) {
    elections.reported(report.getTerm());
    followers.retain(report.getEffectiveMembers().getMembers());
    snapshots.reported(report.getReason());
  }

  /** Adjusts the timeouts to the disks of the voters. Call it regularly. */
  public void scaleTimeouts() {
    raftClock.scale(flushMillis.applyAsLong(effectiveView().voterNodes()));
  }

  /** Its applied data, at the position that {@link #end} would give it; {@code null} if none. */
  public @Nullable DataCopy copy() {
    return data.copy();
  }

  public Group group() {
    return group;
  }

  /** The index of the last entry in its log or snapshot. */
  public long lastIndex() {
    return Math.max(data.appliedIndex(), tail.lastIndex());
  }

  public boolean hasData() {
    return data.hasData();
  }

  /** Describes the writes in its data and in the rest of its log. */
  public DataSummary summary() {
    return data.summary(commitIndex());
  }

  /** A separate copy that includes the rest of the log; {@code null} without data. */
  public @Nullable DataCopy copyWithTail() {
    return data.copyWithTail(commitIndex());
  }

  /** What its state machine has thrown; {@code null} if nothing. */
  public @Nullable Throwable failure() {
    return data.failure();
  }

  /** The other replicas as seen in the current term; meaningful on the leader. */
  public Followers followers() {
    if (followersTerm != raft.getTerm().getTerm()) {
      // Another leader may have replaced the entries that a follower had in an earlier term.
      followersTerm = raft.getTerm().getTerm();
      followers.retain(List.of());
    }
    return followers;
  }

  /** Whether the time of the log is known, without which a leader must not serve. */
  public boolean knowsTime() {
    return data.knowsTime();
  }

  /** Whether this leader has applied the entries of all earlier terms. */
  public boolean appliedEarlierTerms() {
    return leads() && data.appliedTermStart();
  }

  /** Continues the time of the log from the given time, unless it is already later. */
  public void setTime(long time) {
    data.clock().observe(Math.max(1, time), true);
  }

  /** The time of the log; for the leader only. */
  public long time() {
    return data.clock().time();
  }

  /**
   * Whether it has caught up with the log and its time. An added or restarted replica finds out by
   * requesting a {@code TIME} entry and waiting until it has applied it.
   */
  public boolean caughtUp() {
    return data.caughtUp();
  }

  public boolean needsTimeEntry() {
    return data.needsTimeEntry();
  }

  /** The number of the latest {@code TIME} request of this process that has been applied. */
  public long appliedTimeRequest() {
    return data.appliedTimeRequest();
  }

  /** The index of the latest committed operation or membership change. */
  public long commitIndex() {
    return Math.max(data.appliedIndex(), raft.getCommittedMembers().getLogIndex());
  }

  /** The size of the writes that are not committed yet. */
  public long pendingBytes() {
    return writes.pendingBytes();
  }

  /** When it last took a snapshot, epoch ms; 0 for never. */
  public long snapshotAt() {
    return data.snapshotAt();
  }

  /** Handles a message. Snapshots share values with the existing data, to avoid holding both. */
  public void received(RaftMessage message, DataStateMachine existing) {
    if (message instanceof InstallSnapshotRequest request && request.getSnapshotChunk() != null) {
      ((Saved) request.getSnapshotChunk().getOperation()).part().replaceAll(existing::share);
    }
    diverged |=
        message.getTerm() >= raft.getTerm().getTerm()
            && tail.committed().missingAtSenderOf(message);
    if (diverged || !incoming.received(message) || !elections.received(message)) {
      return;
    }
    // A late response from an earlier term says nothing about the entries of this one.
    boolean ownTerm = leads() && message.getTerm() == raft.getTerm().getTerm();
    if (!ownTerm) {
      raft.handle(message);
    } else if (followers().admits(message, lastIndex())) {
      raft.handle(followers().received(message));
      secondCopy.heard((Endpoint) message.getSender());
    }
  }

  /** Whether its leader lacks entries that it has seen committed. It then takes no more input. */
  public boolean diverged() {
    return diverged;
  }

  /** Whether this replica has ended, has failed or was removed from the group. */
  public boolean over() {
    return data.stopped() || RaftNodeStatus.isTerminal(raft.getStatus());
  }

  public boolean leads() {
    return !over() && self.equals(raft.getTerm().getLeaderEndpoint());
  }

  public @Nullable Endpoint leader() {
    return over() ? null : (Endpoint) raft.getTerm().getLeaderEndpoint();
  }

  /** The group's committed membership, as far as this replica knows. */
  public GroupView view() {
    return view(raft.getCommittedMembers());
  }

  /** The members including a change that is not committed yet. */
  public GroupView effectiveView() {
    return view(raft.getEffectiveMembers());
  }

  private GroupView view(RaftGroupMembers members) {
    List<Endpoint> voters = endpoints(members.getVotingMembers());
    List<Endpoint> learners = new ArrayList<>(endpoints(members.getMembers()));
    learners.removeAll(voters);
    RaftTerm term = raft.getTerm();
    Endpoint leader = (Endpoint) term.getLeaderEndpoint();
    return new GroupView(
        group,
        term.getTerm(),
        members.getLogIndex(),
        leader == null ? "" : leader.node(),
        voters,
        learners);
  }

  private static List<Endpoint> endpoints(Collection<RaftEndpoint> all) {
    return all.stream().map(each -> (Endpoint) each).toList();
  }

  /** Serves the request of a node. */
  public CompletableFuture<Outcome> serve(Operation request, @Nullable TermWitness witness) {
    return admission.serve(request, witness);
  }

  /**
   * Replicates a change; completes when a majority has it. Fails if this is not the leader or it is
   * overloaded. A retry of a pending write is not appended again.
   */
  public CompletableFuture<Outcome> write(Operation operation) {
    return writes.write(operation, state());
  }

  private boolean soleVoter() {
    return raft.getEffectiveMembers().getVotingMembers().size() == 1;
  }

  /** The learners, if a commit means only that an entry is in this process's memory. */
  private List<Endpoint> learnersOfSoleCopy() {
    return store == null && soleVoter() && leads() ? effectiveView().learners() : List.of();
  }

  /** Sends a response once the data that it may reveal can outlast this process. */
  public void respond(Runnable send) {
    secondCopy.respond(data.appliedIndex(), send);
  }

  private CompletableFuture<Object> replicate(Operation entry) {
    return raft.replicate(new RetainedLog.Payload(entry.at(time()))).thenApply(Ordered::getResult);
  }

  /** A linearizable read. */
  public CompletableFuture<Outcome> read(Operation operation, @Nullable TermWitness witness) {
    if (soleVoter()) {
      // A sole voter commits at once, so it can serve calls in the order of their arrival.
      writes.flush();
    }
    return reads.read(operation, witness, time());
  }

  /** {@code null} if this replica has ended. */
  public @Nullable TermWitness witness() {
    return over() ? null : new TermWitness(group, self, raft.getTerm().getTerm());
  }

  public CompletableFuture<?> transferLeadership(Endpoint voter) {
    return raft.transferLeadership(voter);
  }

  /** Adds a learner. Its number derives from the log index, so no earlier replica had it. */
  public CompletableFuture<?> add(String node) {
    long index = raft.getCommittedMembers().getLogIndex();
    // The first voters have number 0, which no later replica may share.
    Endpoint learner = new Endpoint(node, index + 1);
    followers().adding(learner);
    return change(learner, MembershipChangeMode.ADD_LEARNER);
  }

  public CompletableFuture<?> promote(Endpoint learner) {
    return change(learner, MembershipChangeMode.ADD_OR_PROMOTE_TO_FOLLOWER);
  }

  public CompletableFuture<?> remove(Endpoint member) {
    return change(member, MembershipChangeMode.REMOVE_MEMBER);
  }

  private CompletableFuture<?> change(Endpoint member, MembershipChangeMode mode) {
    return raft.changeMembership(member, mode, raft.getCommittedMembers().getLogIndex());
  }

  /** The leader seems to be gone, so the election need not wait for its heartbeats to time out. */
  public void leaderGone() {
    elections.leaderGone(effectiveView().voterNodes());
  }

  /** Stops the replica, and returns its data including the rest of the log. Call it once. */
  public @Nullable DataCopy end() {
    ignore(raft.terminate());
    data.end();
    secondCopy.end();
    if (store != null) {
      store.close();
    }
    return data.finalCopy(commitIndex());
  }

  private final class TurnOwner implements Turns.Owner {
    @Override
    public void afterTasks() {
      if (!over() && snapshots.due() && maySnapshot()) {
        ignore(raft.takeSnapshot());
        turns.drain();
      }
      while (writes.resumeOne(Replica.this::leads)) {
        turns.drain();
      }
    }

    private boolean maySnapshot() {
      // MicroRaft does not support snapshots on candidates.
      return leads() ? !snapshots.wouldDisturb(followers()) : leader() != null;
    }

    @Override
    public long hostDelay(Runnable task, long delay, TimeUnit unit) {
      return elections.hostDelay(task, delay, unit);
    }

    @Override
    public boolean ended() {
      return data.ended();
    }
  }

  /** Sends MicroRaft's messages, except those that would do harm. */
  private final class Sender implements Transport {
    private final Outbox outbox;
    private final Predicate<String> mayContact;

    Sender(Outbox outbox, Predicate<String> mayContact) {
      this.outbox = outbox;
      this.mayContact = mayContact;
    }

    @Override
    public void send(RaftEndpoint to, RaftMessage message) {
      // An ended replica's store no longer records what it would confirm. The target is null if
      // installing a snapshot has made MicroRaft forget its leader.
      if (data.stopped()
          || !(to instanceof Endpoint target)
          || !mayContact.test(target.node())
          || (message instanceof PreVoteRequest
              && !elections.mayStand(effectiveView().voterNodes()))) {
        return;
      }
      if (store != null && soleVoter()) {
        // After a crash, its disk must contain every entry that a learner has. It would otherwise
        // write different entries with the same index and term.
        store.flush();
      }
      if (message instanceof PreVoteResponse response) {
        elections.responding(target, response, effectiveView().voterNodes());
      }
      if (message instanceof TriggerLeaderElectionRequest) {
        elections.handingOver();
      }
      RaftMessage adapted =
          followers().ahead(target) && message instanceof AppendEntriesRequest append
              ? Followers.showing(tail.committed(), append)
              : followers().sending(target, message, snapshots.latest());
      outbox.send(target.node(), new ControlMessage.Raft(group, target.number(), adapted));
    }

    @Override
    public boolean isReachable(RaftEndpoint endpoint) {
      return host.nodes().contains(((Endpoint) endpoint).node());
    }
  }
}
