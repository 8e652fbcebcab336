package io.gossip.shareddata.raft.engine;

import static io.gossip.shareddata.raft.model.Later.then;

import io.gossip.shareddata.raft.data.DataStateMachine;
import io.gossip.shareddata.raft.data.PendingGrowth;
import io.gossip.shareddata.raft.data.WriteBatches;
import io.gossip.shareddata.raft.message.RetainedLog;
import io.gossip.shareddata.raft.model.Endpoint;
import io.gossip.shareddata.raft.model.Limits;
import io.gossip.shareddata.raft.model.Operation;
import io.gossip.shareddata.raft.model.Operation.Caller;
import io.gossip.shareddata.raft.model.Outcome;
import io.microraft.exception.CannotReplicateException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/**
 * Admits writes to the leader's log. It bounds the memory that they take, both before they are
 * committed and until a snapshot releases them.
 */
final class Writes {
  private final Endpoint self;
  private final Limits limits;
  private final RetainedLog log;
  private final WriteBatches batches;

  /** Without a pending write, {@link #growth} and {@link #pendingBytes} are 0. */
  private final Map<Object, CompletableFuture<Outcome>> pending = new HashMap<>();

  private final PendingGrowth growth = new PendingGrowth();
  private long pendingBytes;

  /** Writes that wait for room in the log. */
  private final Deque<Runnable> delayed = new ArrayDeque<>();

  Writes(Endpoint self, Limits limits, RetainedLog log, WriteBatches batches) {
    this.self = self;
    this.limits = limits;
    this.log = log;
    this.batches = batches;
  }

  long pendingBytes() {
    return pendingBytes;
  }

  PendingGrowth growth() {
    return growth;
  }

  private static Object identity(Operation operation) {
    Caller caller = operation.caller();
    return caller.equals(Caller.NONE)
        ? Map.entry(operation.kind(), operation.name())
        : new Caller(caller.node(), caller.life(), caller.number(), 0);
  }

  /** Whether a copy of this request is pending. */
  boolean isPending(Operation operation) {
    return pending.containsKey(identity(operation));
  }

  CompletableFuture<Outcome> write(Operation operation, DataStateMachine state) {
    Caller caller = operation.caller();
    // A retry joins the pending write. Callers retry when the log is slow, and their copies would
    // make it slower still.
    Object identity = identity(operation);
    CompletableFuture<Outcome> open = pending.get(identity);
    if (open != null) {
      return open;
    }
    // Locks and the leader's own entries are small and never wait. A burst of map writes would
    // otherwise delay the release of a lock, or of all locks of a failed node.
    boolean throttled = !caller.isLeader() && !operation.kind().concernsLock();
    if (throttled && pendingBytes >= limits.logBytes()) {
      // Many callers together could exhaust the heap. They keep the write and send it again.
      return CompletableFuture.failedFuture(new CannotReplicateException(self));
    }
    CompletableFuture<Outcome> written = new CompletableFuture<>();
    pending.put(identity, written);
    long bytes = operation.heapBytes();
    pendingBytes += bytes;
    Runnable uncount = growth.add(operation, state);
    Runnable append =
        () ->
            then(
                batches.write(operation),
                (done, problem) -> {
                  pending.remove(identity);
                  pendingBytes -= bytes;
                  uncount.run();
                  assert !pending.isEmpty() || (pendingBytes == 0 && growth.bytes() == 0);
                  if (problem == null) {
                    written.complete(done);
                  } else {
                    written.completeExceptionally(problem);
                  }
                });
    // The log would grow without bound while a slow replica postpones the snapshot. A write also
    // waits behind delayed ones, which it would otherwise overtake.
    if (throttled && (log.full() || !delayed.isEmpty())) {
      delayed.add(append);
    } else {
      append.run();
    }
    return written;
  }

  /**
   * Appends the oldest delayed write if the log has room, and returns whether it did. A former
   * leader does not wait for room: the write fails, so that its caller turns to the new leader.
   */
  boolean resumeOne(BooleanSupplier leads) {
    if (delayed.isEmpty() || (log.full() && leads.getAsBoolean())) {
      return false;
    }
    delayed.remove().run();
    return true;
  }

  /** Appends the writes that were collected in this turn of the event loop. */
  void flush() {
    batches.flush();
  }
}
