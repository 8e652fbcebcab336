package io.gossip.shareddata.raft.data;

import io.gossip.shareddata.raft.model.Operation;
import io.gossip.shareddata.raft.model.Operation.Kind;
import io.gossip.shareddata.sessions.format.StoredSession;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** The most that the leader's uncommitted writes can add to the maps, counters and locks. */
public final class PendingGrowth {
  private final Set<String> newCounters = new HashSet<>();
  private final Map<DataKind, Long> bytes = new EnumMap<>(DataKind.class);
  private long total;

  /** Counts a write, and returns the action to run once it has been applied or has failed. */
  public Runnable add(Operation write, DataStateMachine state) {
    String name = write.name();
    if (write.kind().stores()) {
      DataKind kind = DataKind.of(write);
      boolean counts = kind != DataKind.SESSIONS || !StoredSession.isUnconfirmed(write.value());
      return add(kind, counts ? MapStore.maxGrowth(write) : 0);
    }
    if (write.kind() == Kind.LOCK) {
      return add(DataKind.LOCKS, LockTable.bytes(name, write.caller()));
    }
    if (createsCounter(write, state)) {
      newCounters.add(name);
      Runnable uncount = add(DataKind.COUNTERS, Counters.bytes(name));
      return () -> {
        newCounters.remove(name);
        uncount.run();
      };
    }
    return () -> {};
  }

  private Runnable add(DataKind kind, long growth) {
    change(kind, growth);
    return () -> change(kind, -growth);
  }

  private void change(DataKind kind, long change) {
    bytes.merge(kind, change, Long::sum);
    total += change;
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
    return total;
  }

  long bytes(DataKind kind) {
    return bytes.getOrDefault(kind, 0L);
  }
}
