package io.gossip.shareddata.raft.engine;

import io.gossip.shareddata.raft.data.DataStateMachine;
import io.gossip.shareddata.raft.data.DataSummary;
import io.gossip.shareddata.raft.model.Host;
import io.gossip.shareddata.raft.store.RestoredLog;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The log that a replica has read from its disk, until it has applied or lost all its entries. */
final class Replay {
  private record Totals(long size, long bytes) {}

  private final Host host;
  private final RestoredLog log;
  private final long fenceBase;
  private long lastIndex;
  private boolean confirmed;
  private @Nullable CompletableFuture<Totals> totals;

  Replay(Host host, RestoredLog log) {
    this.host = host;
    this.log = log;
    this.fenceBase = log.raisedFenceBase();
    this.lastIndex = log.lastIndex();
  }

  /** The index of the last entry from disk that no leader has replaced. */
  long lastIndex() {
    return lastIndex;
  }

  /** The highest fence base that an entry from disk sets. */
  long fenceBase() {
    return fenceBase;
  }

  void appending(long index) {
    lastIndex = Math.min(lastIndex, index - 1);
  }

  /** Whether a leader has said how much of the log is committed. */
  boolean confirmed() {
    return confirmed;
  }

  void confirm() {
    confirmed = true;
  }

  /** Builds separate data from the entries up to the index. Blocks. */
  DataStateMachine build(long index) {
    return log.build(index);
  }

  /**
   * Adds the entries that are not applied to the size in a summary, once a worker has counted them.
   * An operator who chooses between copies could otherwise take a full one for an empty one.
   */
  DataSummary complete(DataSummary applied) {
    if (totals == null) {
      totals =
          host.compute(
              () -> {
                DataStateMachine whole = log.build(log.lastIndex());
                return new Totals(whole.size(), whole.bytes());
              });
    }
    if (!totals.isDone() || totals.isCompletedExceptionally()) {
      return applied;
    }
    Totals whole = totals.join();
    return new DataSummary(
        applied.history(), whole.size, whole.bytes, applied.lastWriteAt(), applied.highestToken());
  }
}
