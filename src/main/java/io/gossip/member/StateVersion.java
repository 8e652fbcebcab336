package io.gossip.member;

/**
 * The version of a shared state entry. Versions increase monotonically for each owner.
 *
 * @param generation the start time of the owner's process in epoch milliseconds, at least 0
 * @param counter the write counter of that process, starting at 1; 0 before the first write
 */
public record StateVersion(long generation, long counter) implements Comparable<StateVersion> {
  /** The version that precedes all others. */
  public static final StateVersion ZERO = new StateVersion(0, 0);

  @Override
  public int compareTo(StateVersion other) {
    return generation == other.generation
        ? Long.compare(counter, other.counter)
        : Long.compare(generation, other.generation);
  }

  public boolean after(StateVersion other) {
    return compareTo(other) > 0;
  }

  /** Returns the later of the two versions. */
  public StateVersion max(StateVersion other) {
    return after(other) ? this : other;
  }

  /** Returns the next version in the same generation. */
  public StateVersion next() {
    return new StateVersion(generation, counter + 1);
  }

  /** Returns {@code generation.counter}. */
  @Override
  public String toString() {
    return generation + "." + counter;
  }
}
