package io.gossip.shareddata.raft.engine;

import io.gossip.shareddata.raft.data.BuiltData;
import io.gossip.shareddata.raft.data.DataCopy;
import io.gossip.shareddata.raft.data.DataStateMachine;
import io.gossip.shareddata.raft.data.DataStateMachine.Waiting;
import io.gossip.shareddata.raft.data.DataSummary;
import io.gossip.shareddata.raft.data.LogClock;
import io.gossip.shareddata.raft.data.WriteHistory;
import io.gossip.shareddata.raft.message.RaftCodec;
import io.gossip.shareddata.raft.message.RaftCodec.Saved;
import io.gossip.shareddata.raft.message.RetainedLog;
import io.gossip.shareddata.raft.model.Endpoint;
import io.gossip.shareddata.raft.model.Group;
import io.gossip.shareddata.raft.model.Host;
import io.gossip.shareddata.raft.model.Operation;
import io.gossip.shareddata.raft.model.Operation.Kind;
import io.gossip.shareddata.raft.store.DurableStore;
import io.microraft.model.log.LogEntry;
import io.microraft.statemachine.StateMachine;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Applies a replica's log and snapshots to its data, and knows how current that data and its time
 * are. It also provides the copies that outlive the replica.
 *
 * <p>A restarted replica starts with data that contains the entries known to be committed.
 * MicroRaft commits its whole log again in one turn. These entries are then skipped, and the others
 * are applied in slices, so that no log blocks the event loop.
 */
final class ReplicaData implements StateMachine {
  private static final int SLICE_BYTES = 256 * 1024;

  /** What skipping an entry counts towards a slice. */
  private static final int SKIPPED_BYTES = 16;

  /** No caller waits for an entry that is applied during a replay. */
  private static final Object NO_RESULT = new Object();

  private final Host host;
  private final Group group;
  private final Endpoint self;
  private final LogClock clock;
  private final LogTail tail;
  private final RetainedLog log;
  private final @Nullable DurableStore store;
  private final Consumer<Waiting> granted;
  private final Runnable changed;

  /** Whether entries are applied as they are written, so that their timestamps are current. */
  private final boolean seesLiveLog;

  private DataStateMachine state;

  /** The last entry that the state contained when it was built. */
  private long builtIndex;

  /** The data of the snapshot that MicroRaft is about to install. */
  private @Nullable BuiltData offered;

  /** While it exists, the state may be ahead of MicroRaft's commit index or behind it. */
  private @Nullable Replay replay;

  private boolean sliceDue;
  private boolean started;
  private boolean ended;
  private long committedIndex;
  private long appliedIndex; // Rises with each entry, and never passes committedIndex.
  private long appliedTimeRequest;
  private long snapshotAt;

  /** What the state machine has thrown. Its data may differ from that of other replicas since. */
  private @Nullable Throwable failure;

  /** The first entry of this replica's latest term as the leader, until it is applied. */
  private @Nullable Object termStart;

  ReplicaData(
      Replica.Start start,
      Host host,
      LogTail tail,
      RetainedLog log,
      Consumer<Waiting> granted,
      Runnable changed) {
    this.host = host;
    this.group = start.group();
    this.self = start.self();
    this.granted = granted;
    this.changed = changed;
    this.tail = tail;
    this.log = log;
    this.store = start.store();
    LogClock inherited = start.clock();
    this.clock = inherited == null ? new LogClock(host) : inherited;
    this.replay = inherited == null && start.log() != null ? new Replay(host, start.log()) : null;
    this.seesLiveLog = self.number() == 0 && replay == null;
    use(
        start.data() == null
            ? new BuiltData(new DataStateMachine(group, granted), 0)
            : start.data());
  }

  private void use(BuiltData data) {
    state = data.state();
    builtIndex = data.index();
    state.onGranted(granted);
  }

  /** MicroRaft has loaded the restored log. What it applies from now on, a leader has confirmed. */
  void started() {
    started = true;
  }

  /** Stops applying entries, which would change data that now belongs to a copy. */
  void end() {
    ended = true;
  }

  boolean ended() {
    return ended;
  }

  /** Whether it has ended or failed. */
  boolean stopped() {
    return ended || failure != null;
  }

  @Nullable Throwable failure() {
    return failure;
  }

  void fail(Throwable cause) {
    failure = cause;
  }

  DataStateMachine state() {
    return state;
  }

  LogClock clock() {
    return clock;
  }

  /** The last operation or snapshot that MicroRaft has committed. */
  long committedIndex() {
    return committedIndex;
  }

  /** Whether entries are applied apart from their commit, and so have no result. */
  boolean replaying() {
    return replay != null;
  }

  long appliedIndex() {
    return appliedIndex;
  }

  long appliedTimeRequest() {
    return appliedTimeRequest;
  }

  long snapshotAt() {
    return snapshotAt;
  }

  boolean appliedTermStart() {
    return termStart == null && appliedIndex > 0 && replay == null;
  }

  boolean knowsTime() {
    if (!clock.synced() && seesLiveLog && state.time() == 0 && tail.lastWrite(group) == null) {
      // Nothing can expire in a new log, so any clock may start it.
      clock.observe(Math.max(1, host.time()), true);
    }
    // A leader that knows the time serves calls, which need the current data and a result.
    return clock.synced() && replay == null;
  }

  boolean caughtUp() {
    return seesLiveLog ? appliedIndex > 0 : clock.synced() && replay == null;
  }

  boolean needsTimeEntry() {
    return !seesLiveLog && !caughtUp();
  }

  /** An entry that is not applied here counts too: the leader may have acknowledged it. */
  boolean hasData() {
    // A recovery chooses its first voter by copy(), and would wait forever if end() kept nothing.
    return appliedIndex > 0
        || tail.lastWrite(group) != null
        || (replay != null && replay.lastIndex() > 0);
  }

  DataSummary summary(long commitIndex) {
    state.reached(commitIndex);
    WriteHistory.Mark pending = tail.lastWrite(group);
    WriteHistory history = pending == null ? state.history() : state.history().writing(pending);
    DataCopy copy = copy();
    if (copy == null) {
      return new DataSummary(history, 0, 0, 0, 0);
    }
    DataSummary applied = DataSummary.of(copy, history);
    return replay != null && !replay.confirmed() && pending != null && pending.index() > builtIndex
        ? replay.complete(applied)
        : applied;
  }

  @Nullable DataCopy copy() {
    return positionIndex() == 0 ? null : new DataCopy(position(), state, clock);
  }

  /** Leaves this replica's data as it is, because a leader may still replace the tail. */
  @Nullable DataCopy copyWithTail(long commitIndex) {
    return withTail(
        DataStateMachine.of(group, state.parts(), Math.max(appliedIndex, builtIndex)), commitIndex);
  }

  /** Applies the tail to the data itself, so that the data need not fit into the heap twice. */
  @Nullable DataCopy finalCopy(long commitIndex) {
    return withTail(state, commitIndex);
  }

  /** The position stays that of the committed entries, which no other copy can contradict. */
  private @Nullable DataCopy withTail(DataStateMachine target, long commitIndex) {
    if (!hasData()) {
      return null;
    }
    DataCopy.Position position = position();
    // After a failure, the tail would be applied on top of a missing entry.
    if (failure == null) {
      target.reached(commitIndex);
      tail.applyTo(target, builtIndex);
    } else if (Math.max(appliedIndex, builtIndex) == 0) {
      return null;
    }
    return new DataCopy(position, target, clock);
  }

  private long positionIndex() {
    // Without a leader, any entry from disk may be committed. A recovery that ranked this copy by
    // its applied entries could prefer one that lacks acknowledged writes.
    return replay != null && !replay.confirmed()
        ? replay.lastIndex()
        : Math.max(committedIndex, builtIndex);
  }

  private DataCopy.Position position() {
    long base = Math.max(state.fenceBase(), replay == null ? 0 : replay.fenceBase());
    return new DataCopy.Position(group.succession(), base + Math.max(1, positionIndex()));
  }

  /** MicroRaft is about to append entries, in place of any others from this index on. */
  void appending(long index) {
    Replay restored = replay;
    if (restored != null && !stopped()) {
      restored.appending(index);
      // A leader replaces committed entries only if a majority of the directories was rolled back.
      // This replica would then keep writes that no other has.
      if (index <= builtIndex) {
        rewind(restored);
      }
    }
  }

  private void rewind(Replay restored) {
    rebuild(appliedIndex, () -> restored.build(appliedIndex));
  }

  private void rebuild(long index, Supplier<DataStateMachine> builder) {
    try {
      use(new BuiltData(builder.get(), index));
    } catch (RuntimeException | Error e) {
      failure = e;
    }
  }

  private void committed(long index) {
    committedIndex = index;
    if (store != null) {
      store.committed(index);
    }
  }

  private void applied(long index) {
    appliedIndex = index;
    tail.applied(index);
  }

  @Override
  public Object runOperation(long index, Object operation) {
    if (stopped()) {
      return new IllegalStateException("The replica has ended");
    }
    if (!(operation instanceof RetainedLog.Payload payload)) {
      return state.look((Operation) operation);
    }
    committed(index);
    if (replay == null) {
      return tryApply(index, payload);
    }
    if (started) {
      replay.confirm();
      if (index > replay.lastIndex()) {
        // The slices alone might never catch up with a busy leader.
        applyCommitted(payload.operation().size());
      }
      scheduleSlice();
    }
    return NO_RESULT;
  }

  private Object tryApply(long index, RetainedLog.Payload payload) {
    try {
      return apply(index, payload);
    } catch (RuntimeException | Error e) {
      // MicroRaft would count the entry as applied, and continue.
      failure = e;
      return e;
    }
  }

  private void scheduleSlice() {
    if (!sliceDue && replay != null && !stopped() && appliedIndex < committedIndex) {
      sliceDue = true;
      // The event loop may run a chain of immediate tasks without reading its sockets.
      host.after(
          1,
          () -> {
            sliceDue = false;
            applyCommitted(SLICE_BYTES);
            scheduleSlice();
          });
    }
  }

  /** Applies waiting entries of about this size, and ends the replay after a new entry. */
  private void applyCommitted(long bytes) {
    for (long left = bytes; left > 0 && !stopped(); ) {
      LogEntry next = tail.firstOperation(committedIndex);
      if (next == null) {
        break;
      }
      RetainedLog.Payload payload = (RetainedLog.Payload) next.getOperation();
      left -= next.getIndex() <= builtIndex ? SKIPPED_BYTES : payload.operation().size();
      tryApply(next.getIndex(), payload);
    }
    if (replay != null && appliedIndex == committedIndex && appliedIndex > replay.lastIndex()) {
      replay = null;
      changed.run();
    }
  }

  private Object apply(long index, RetainedLog.Payload payload) {
    assert appliedIndex < index && index <= committedIndex : index + " after " + appliedIndex;
    Operation change = payload.operation();
    termStart = payload.equals(termStart) ? null : termStart;
    applied(index);
    log.applied(index, payload);
    boolean requestedHere =
        change.kind() == Kind.TIME && change.caller().node().equals(host.run(self.node()));
    if (requestedHere) {
      appliedTimeRequest = Math.max(appliedTimeRequest, change.caller().number());
    }
    // An old entry must not pass for the current time: as the leader, this replica would set the
    // time of the log back, and entries would expire late.
    clock.observe(change.time(), seesLiveLog || requestedHere);
    if (index <= builtIndex) {
      return NO_RESULT;
    }
    return change.kind() == Kind.BATCH
        ? state.applyBatch(index, change)
        : state.apply(index, change);
  }

  @Override
  public void takeSnapshot(long index, Consumer<Object> chunks) {
    Replay restored = replay;
    if (restored != null) {
      // MicroRaft's own snapshot cannot wait, and must contain exactly the entries up to its index.
      applyCommitted(Long.MAX_VALUE);
      if (appliedIndex < builtIndex) {
        rewind(restored);
      }
      replay = null;
    }
    if (stopped()) {
      throw new IllegalStateException("The replica has ended", failure);
    }
    snapshotAt = host.time();
    if (store != null) {
      store.takingSnapshot(state.bytes());
    }
    state.save(part -> chunks.accept(new Saved(part)));
  }

  /** Runs a task in which MicroRaft may install the snapshot that this data was built from. */
  void offer(BuiltData data, Runnable task) {
    offered = data;
    try {
      task.run();
    } finally {
      offered = null;
    }
  }

  @Override
  public void installSnapshot(long index, List<Object> chunks) {
    if (!stopped() && (started || builtIndex < index)) {
      rebuild(index, () -> load(index, chunks));
    }
    if (stopped()) {
      return;
    }
    // MicroRaft installs a snapshot at the start, or else in place of the whole log.
    if (started) {
      tail.applied(Long.MAX_VALUE);
      replay = null;
    }
    committed(index);
    applied(index);
    clock.observe(state.time(), false);
  }

  private DataStateMachine load(long index, List<Object> chunks) {
    return offered != null && offered.index() == index
        ? offered.state()
        : DataStateMachine.of(
            group, chunks.stream().map(chunk -> ((Saved) chunk).part()).toList(), index);
  }

  @Override
  public Object getNewTermOperation() {
    termStart = new RetainedLog.Payload(RaftCodec.newTerm());
    return termStart;
  }
}
