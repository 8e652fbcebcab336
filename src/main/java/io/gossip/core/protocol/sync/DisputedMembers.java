package io.gossip.core.protocol.sync;

import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/**
 * The members that a restarted peer remembers as gone, although the cluster that it joins lists
 * them as alive. Only their refutation revives them. A peer that was stopped during a partition
 * would otherwise believe that it has joined an empty cluster, and take all keys and singletons.
 */
@NullMarked
final class DisputedMembers {
  /** A member that has not refuted by then may have failed without the cluster knowing yet. */
  private static final long REFUTATION_MILLIS = 3_000;

  private final Predicate<String> gone;
  private final Set<String> names = new HashSet<>();
  private long deadline = Long.MAX_VALUE;

  DisputedMembers(Predicate<String> gone) {
    this.gone = gone;
  }

  /**
   * Notes a member that another peer lists as alive. Later lists count too, because the first may
   * come from a peer that has also just started.
   */
  void listedAlive(long now, String name) {
    deadline = Math.min(deadline, now + REFUTATION_MILLIS);
    if (now < deadline && gone.test(name)) {
      names.add(name);
    }
  }

  boolean awaited(long now) {
    names.removeIf(name -> now >= deadline || !gone.test(name));
    return !names.isEmpty();
  }
}
