package io.gossip.shareddata.raft;

import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Checks whether the clients' results can be explained by a sequence of operations, each of which
 * takes effect at one moment between its call and its response. Uses Wing and Gong's search with
 * Lowe's memoization.
 */
public final class Linearizability {
  /**
   * The end of an operation with an unknown outcome, which may take effect at any later time or
   * never.
   */
  public static final long OPEN = Long.MAX_VALUE;

  /**
   * One operation on one object.
   *
   * @param what the operation and its result, for messages
   * @param effect the state after it; {@code null} if its result is impossible in the state before
   */
  public record Step(String what, long called, long answered, UnaryOperator<String> effect) {
    @Override
    public String toString() {
      return "%6d-%-6s %s".formatted(called, answered == OPEN ? "" : "" + answered, what);
    }
  }

  private final List<Step> steps;
  private final Set<Map.Entry<BitSet, String>> seen = new HashSet<>();
  private final BitSet done = new BitSet();

  private Linearizability(List<Step> steps) {
    this.steps = steps;
  }

  /** Whether some order explains all results, starting from this state. */
  public static boolean explains(String start, List<Step> steps) {
    return new Linearizability(steps).search(start);
  }

  private boolean search(String state) {
    if (!seen.add(Map.entry((BitSet) done.clone(), state))) {
      return false;
    }
    long first = OPEN;
    for (int i = done.nextClearBit(0); i < steps.size(); i = done.nextClearBit(i + 1)) {
      first = Math.min(first, steps.get(i).answered());
    }
    if (first == OPEN) {
      return true;
    }
    for (int i = done.nextClearBit(0); i < steps.size(); i = done.nextClearBit(i + 1)) {
      Step next = steps.get(i);
      String after = next.called() <= first ? next.effect().apply(state) : null;
      if (after != null) {
        done.set(i);
        if (search(after)) {
          return true;
        }
        done.clear(i);
      }
    }
    return false;
  }
}
