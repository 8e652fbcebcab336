package io.gossip.shareddata.raft.data;

import java.util.stream.Stream;

/**
 * The names and sizes in one copy of the shared data. It exposes no map keys or values and visits
 * no map entries. Read it on the host's thread, in the turn in which it was obtained.
 */
public final class Inventory {
  /** A map that has entries. Its bytes are the heap that it takes. */
  public record MapSize(String name, int entries, long bytes) {}

  /** A counter that is not zero. */
  public record Counter(String name, long value) {}

  /** A held lock and the number of requests that wait for it. */
  public record Lock(String name, String node, long fence, long since, int waiting) {}

  private final DataStateMachine state;

  public Inventory(DataStateMachine state) {
    this.state = state;
  }

  /** What counts towards {@code maxDataBytes}. */
  public long bytes() {
    return state.countedBytes();
  }

  public long bytes(DataKind kind) {
    return state.countedBytes(kind);
  }

  /** Like {@link #bytes()}, with the sessions whose cookie has not come back. */
  public long storedBytes() {
    return state.bytes();
  }

  public Stream<MapSize> maps() {
    return state.mapSizes();
  }

  /** In the order of their names. */
  public Stream<Counter> counters() {
    return state.counters().list();
  }

  public int counterCount() {
    return state.counters().size();
  }

  /** The number of writes that were refused because of {@code maxDataBytes}. */
  public long refusedWrites() {
    return state.counters().get(Capacity.REFUSALS);
  }

  public int lockCount() {
    return state.heldCount();
  }

  /** In the order of their names. */
  public Stream<Lock> locks() {
    return state
        .held()
        .map(
            each ->
                new Lock(
                    each.lock(),
                    each.owner().node(),
                    each.fence(),
                    each.since(),
                    state.waiting(each.lock())));
  }
}
