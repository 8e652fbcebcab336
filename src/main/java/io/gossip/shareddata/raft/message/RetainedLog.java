package io.gossip.shareddata.raft.message;

import io.gossip.shareddata.raft.model.Operation;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Bounds the applied part of the log by bytes.
 *
 * <p>MicroRaft keeps a fixed number of entries behind a snapshot, whatever their size. Its entries
 * therefore hold a {@link Payload}, which is emptied once a snapshot covers it. {@code Followers}
 * offers the snapshot to a replica that needs such an entry.
 */
public final class RetainedLog {
  /** Approximate heap use of an entry apart from its content. */
  private static final int ENTRY_OVERHEAD = 256;

  /** How many snapshot intervals the log may span while a replica catches up. */
  private static final int MAX_INTERVALS = 4;

  /** The operation of a log entry. */
  public static final class Payload {
    private @Nullable Operation operation;

    public Payload(Operation operation) {
      this.operation = operation;
    }

    public boolean released() {
      return operation == null;
    }

    public Operation operation() {
      return Objects.requireNonNull(operation, "log entry was released");
    }
  }

  private record Applied(long index, Payload payload, long bytes) {}

  private final long intervalBytes;

  /** The latest entries, which outlive a snapshot for the sake of slightly slower voters. */
  private final Deque<Applied> tail = new ArrayDeque<>();

  private final List<Payload> releasable = new ArrayList<>();
  private long releasableIndex;
  private long tailBytes;
  private long bytesSinceSnapshot;
  private long snapshotBytes;

  public RetainedLog(long intervalBytes) {
    this.intervalBytes = intervalBytes;
  }

  public void applied(long index, Payload payload) {
    long bytes = ENTRY_OVERHEAD + payload.operation().heapBytes();
    tail.add(new Applied(index, payload, bytes));
    tailBytes += bytes;
    bytesSinceSnapshot += bytes;
    while (tailBytes > intervalBytes / 2 && tail.size() > 1) {
      Applied oldest = tail.remove();
      tailBytes -= oldest.bytes;
      releasable.add(oldest.payload);
      releasableIndex = oldest.index;
    }
  }

  /** The last entry that a snapshot would release now. */
  public long releasableIndex() {
    return releasableIndex;
  }

  /** Removed data counts too, because the previous snapshot still refers to it. */
  public boolean snapshotDue(long stateBytes) {
    return bytesSinceSnapshot + Math.max(0, snapshotBytes - stateBytes) >= intervalBytes;
  }

  public boolean full() {
    return bytesSinceSnapshot >= MAX_INTERVALS * intervalBytes;
  }

  public void snapshotted(long stateBytes) {
    releasable.forEach(payload -> payload.operation = null);
    releasable.clear();
    bytesSinceSnapshot = 0;
    snapshotBytes = stateBytes;
  }
}
