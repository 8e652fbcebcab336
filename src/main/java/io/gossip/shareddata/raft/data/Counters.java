package io.gossip.shareddata.raft.data;

import io.gossip.shareddata.raft.model.HeapSize;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * The counters and their total size. A counter at zero reads like a missing one, and is dropped.
 */
final class Counters {
  /** The tree node, the value, and the record in the latest snapshot. */
  private static final int OVERHEAD = 132;

  /** Sorted, so that the first counters can be listed without visiting the others. */
  private final Map<String, Long> values = new TreeMap<>();

  /** The counter {@link Capacity#REFUSALS}, which is saved but neither listed nor counted. */
  private long refusals;

  private long bytes;

  static long bytes(String name) {
    return OVERHEAD + HeapSize.of(name);
  }

  long bytes() {
    return bytes;
  }

  int size() {
    return values.size();
  }

  long get(String name) {
    return name.equals(Capacity.REFUSALS) ? refusals : values.getOrDefault(name, 0L);
  }

  void set(String name, long value) {
    if (name.equals(Capacity.REFUSALS)) {
      refusals = value;
    } else if (value == 0) {
      bytes -= values.remove(name) == null ? 0 : bytes(name);
    } else if (values.put(name, value) == null) {
      bytes += bytes(name);
    }
  }

  long add(String name, long increment) {
    long sum = get(name) + increment;
    set(name, sum);
    return sum;
  }

  Stream<Inventory.Counter> list() {
    return values.entrySet().stream()
        .map(each -> new Inventory.Counter(each.getKey(), each.getValue()));
  }

  /** Visits what a snapshot must contain. */
  void forEach(BiConsumer<String, Long> action) {
    values.forEach(action);
    if (refusals != 0) {
      action.accept(Capacity.REFUSALS, refusals);
    }
  }
}
