package io.gossip.services.keyed;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether and when a failed release runs again. A late save must not overwrite a
 * successor's data, so an attempt starts only while this server knows that it still has the key.
 */
final class Retries {
  private static final long MAX_PAUSE_MILLIS = 500;

  private final Workers workers;
  private final Fencing fencing;
  private final Takeovers takeovers;

  /** The instances between two attempts, the earliest due first. */
  private final SlotList pausing = new SlotList();

  private long lastSuccess = Long.MIN_VALUE;

  Retries(Workers workers, Fencing fencing, Takeovers takeovers) {
    this.workers = workers;
    this.fencing = fencing;
    this.takeovers = takeovers;
  }

  /** Notes that a release has succeeded. */
  void succeeded(long now) {
    lastSuccess = now;
  }

  /** Schedules the next attempt after a failed one, and returns false if there may be none. */
  boolean repeat(long now, Slot slot) {
    slot.releaseFailed = true;
    return schedule(now, slot, slot.firstRelease);
  }

  /** Schedules an attempt that was not {@linkplain #permits permitted}, unless it has expired. */
  boolean postpone(long now, Slot slot) {
    return schedule(now, slot, lastProgress(slot));
  }

  private boolean schedule(long now, Slot slot, long limitStart) {
    long timeout = workers.settings().timeoutMillis();
    long due = now + Math.min(MAX_PAUSE_MILLIS, timeout / 10 + 1);
    if (outdated(slot) || due - limitStart >= timeout) {
      return false;
    }
    slot.enter(Stage.RETRYING);
    slot.retryAt = due;
    pausing.add(slot);
    return true;
  }

  /** Returns an instance whose pause has ended, if there is one. */
  @Nullable Slot due(long now) {
    Slot slot = pausing.first();
    return slot != null && slot.retryAt <= now ? slot : null;
  }

  /** Whether an attempt whose turn has come may start. */
  boolean permits(long now, Slot slot) {
    Settings settings = workers.settings();
    return !outdated(slot)
        && now - lastProgress(slot) < settings.timeoutMillis()
        && (!settings.exclusive() || fencing.leased(now))
        && !takeovers.mayBeReplaced(now);
  }

  /**
   * A store that works again needs time for the releases that have piled up, so a waiting attempt
   * does not expire while others succeed.
   */
  private long lastProgress(Slot slot) {
    return Math.max(slot.firstRelease, lastSuccess);
  }

  private static boolean outdated(Slot slot) {
    return slot.contested || slot.ending == Ending.SUPERSEDED || slot.ending == Ending.DISCARDED;
  }

  List<Slot> toList() {
    return pausing.toList();
  }
}
