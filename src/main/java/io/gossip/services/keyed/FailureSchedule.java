package io.gossip.services.keyed;

/**
 * Decides when failures move keys, so that an incident causes a few large changes instead of one
 * per member. The first failure is applied at once. Later ones wait for a pause in the failures: a
 * short one for the second change, and a longer one for the rest. All times are in milliseconds.
 */
public final class FailureSchedule {
  /** By the number of changes so far: the pause that a batch waits for, and its longest wait. */
  private static final long[] PAUSE = {0, 200, 1_000};

  private static final long[] MAX_WAIT = {0, 1_000, 3_000};

  /** A failure after a pause of this length begins a new incident. */
  private static final long INCIDENT_PAUSE = 2_000;

  private long lastFailure = Long.MIN_VALUE;
  private long batchStart;
  private boolean waiting;
  private int changes;

  /** Records a failure, and returns when it and all that are waiting should be applied. */
  public long failed(long now) {
    if (!waiting) {
      waiting = true;
      batchStart = now;
      if (now - INCIDENT_PAUSE >= lastFailure) {
        changes = 0;
      }
    }
    lastFailure = now;
    return Math.min(now + PAUSE[changes], batchStart + MAX_WAIT[changes]);
  }

  /** Records that the waiting failures have been applied. */
  public void applied() {
    if (waiting) {
      waiting = false;
      changes = Math.min(changes + 1, PAUSE.length - 1);
    }
  }
}
