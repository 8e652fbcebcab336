package io.gossip.core.protocol.sync;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;

/** Tracks the first round of joins after a start or a rejoin, until each attempt has ended. */
@NullMarked
final class FirstAttempts {
  /** A lookup or a seed that stays silent for this long counts as failed. */
  private static final long MAX_MILLIS = 10_000;

  private final Set<String> unresolved = new HashSet<>();
  private long startedAt;
  private boolean roundBegun;
  private boolean inProgress;

  void start(long now, List<String> seeds) {
    unresolved.addAll(seeds);
    startedAt = now;
    roundBegun = false;
    inProgress = true;
  }

  void roundBegun() {
    roundBegun = true;
  }

  void resolved(String seed) {
    unresolved.remove(seed);
  }

  /** Called after every input. Later rounds do not resume the attempts. */
  void update(long now, BooleanSupplier connecting) {
    inProgress =
        inProgress
            && now - startedAt < MAX_MILLIS
            && (!roundBegun || !unresolved.isEmpty() || connecting.getAsBoolean());
  }

  boolean inProgress() {
    return inProgress;
  }
}
