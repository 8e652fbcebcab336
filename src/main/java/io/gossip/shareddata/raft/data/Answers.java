package io.gossip.shareddata.raft.data;

import io.gossip.member.Bytes;
import io.gossip.shareddata.raft.model.HeapSize;
import io.gossip.shareddata.raft.model.Outcome;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** The outcomes of one node's requests by their numbers, so that a retry is not applied twice. */
public final class Answers {
  /** The tree node, the number and the outcome. */
  private static final int OVERHEAD = 100;

  private final NavigableMap<Long, Outcome> outcomes = new TreeMap<>();
  private long bytes;

  Answers() {}

  /** The heap that an outcome keeps. A write that was not applied shares the entry's value. */
  public static long bytes(Outcome outcome) {
    Bytes value = outcome.value();
    return OVERHEAD + (value != null && outcome.done() ? HeapSize.of(value) : 0);
  }

  long bytes() {
    return bytes;
  }

  /** What {@link #forgetBefore} would free. */
  long bytesBefore(long number) {
    return outcomes.headMap(number).values().stream().mapToLong(Answers::bytes).sum();
  }

  @Nullable Outcome get(long number) {
    return outcomes.get(number);
  }

  /** Returns the bytes that it has added. */
  long add(long number, Outcome outcome) {
    long added = bytes(outcome);
    outcomes.put(number, outcome);
    bytes += added;
    return added;
  }

  /** Returns the bytes that it has freed. */
  long forgetBefore(long number) {
    long before = bytes;
    while (!outcomes.isEmpty() && outcomes.firstKey() < number) {
      bytes -= bytes(outcomes.pollFirstEntry().getValue());
    }
    return before - bytes;
  }

  void forEach(BiConsumer<Long, Outcome> action) {
    outcomes.forEach(action);
  }
}
