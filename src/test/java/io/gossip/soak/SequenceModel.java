package io.gossip.soak;

import java.util.HashSet;
import java.util.Set;

/**
 * Checks counter values or fencing tokens: each is unique, and higher than all that were returned
 * before its call began. Concurrent calls may return in any order. Thread-safe.
 */
public final class SequenceModel {
  private final String name;
  private final Set<Long> seen = new HashSet<>();
  private long highest;
  private long calls;

  public SequenceModel(String name) {
    this.name = name;
  }

  /** Returns the value that the result of this call must exceed. */
  public synchronized long beginCall() {
    calls++;
    return highest;
  }

  public synchronized void returned(long floor, long value) {
    if (value < floor) {
      throw new AssertionError(name + " decreased from " + floor + " to " + value);
    }
    if (!seen.add(value)) {
      throw new AssertionError(name + " " + value + " was returned twice");
    }
    highest = Math.max(highest, value);
  }

  synchronized long calls() {
    return calls;
  }
}
