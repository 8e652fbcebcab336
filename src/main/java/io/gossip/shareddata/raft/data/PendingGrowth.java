package io.gossip.shareddata.raft.data;

import io.gossip.shareddata.raft.model.Operation;
import io.gossip.shareddata.raft.model.Operation.Kind;
import java.util.HashSet;
import java.util.Set;

/** The most that the leader's uncommitted writes can add to the maps, counters and locks. */
public final class PendingGrowth {
  private final Set<String> newCounters = new HashSet<>();
  private long mapBytes;
  private long counterBytes;
  private long lockBytes;

  /** Counts a write, and returns the action to run once it has been applied or has failed. */
  public Runnable add(Operation write, DataStateMachine state) {
    if (write.kind().stores()) {
      long bytes = MapStore.maxGrowth(write);
      mapBytes += bytes;
      return () -> mapBytes -= bytes;
    }
    String name = write.name();
    if (write.kind() == Kind.LOCK) {
      long bytes = LockTable.bytes(name, write.caller());
      lockBytes += bytes;
      return () -> lockBytes -= bytes;
    }
    if (createsCounter(write, state)) {
      newCounters.add(name);
      counterBytes += Counters.bytes(name);
      return () -> {
        newCounters.remove(name);
        counterBytes -= Counters.bytes(name);
      };
    }
    return () -> {};
  }

  /** Whether a write creates a counter that neither exists nor is created by a pending write. */
  boolean createsCounter(Operation write, DataStateMachine state) {
    boolean changesZero =
        switch (write.kind()) {
          case ADD -> write.increment() != 0;
          case SET_IF -> write.expectedCount() == 0 && write.newCount() != 0;
          default -> false;
        };
    return changesZero
        && state.counters().get(write.name()) == 0
        && !newCounters.contains(write.name());
  }

  public long bytes() {
    return mapBytes + counterBytes + lockBytes;
  }

  long counterBytes() {
    return counterBytes;
  }

  long lockBytes() {
    return lockBytes;
  }
}
