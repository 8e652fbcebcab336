package io.gossip.monitoring.health;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Decides which of the periodic checks evaluate health: those that follow a change of its inputs or
 * a problem, and otherwise one in {@link #CHECKS_WHILE_CALM}. Not thread-safe.
 */
@NullMarked
public final class HealthSchedule {
  /** The shortest time between two checks. */
  public static final long CHECK_MILLIS = 2_000;

  static final int CHECKS_WHILE_CALM = 30;

  /** Enough to outlast the rule that waits longest after a change, and to confirm its result. */
  private static final long FOLLOW_UPS = PeerFindings.SPREADING_MILLIS / CHECK_MILLIS + 2;

  private @Nullable Object inputs;
  private long remaining;
  private int skipped;

  /**
   * Returns whether this check must evaluate health.
   *
   * @param current all inputs except the time, as a value that is never modified
   */
  public boolean due(Object current) {
    if (!current.equals(inputs)) {
      inputs = current;
      remaining = FOLLOW_UPS;
    }
    return remaining > 0 || ++skipped >= CHECKS_WHILE_CALM;
  }

  /** Takes the result. A problem can end with time alone, so it counts like a change. */
  public void evaluated(Health health) {
    skipped = 0;
    boolean problem = health.status().compareTo(Severity.NOTICE) > 0;
    remaining = problem ? FOLLOW_UPS : Math.max(0, remaining - 1);
  }
}
