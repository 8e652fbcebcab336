package io.gossip.services.keyed;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides when and which way the batch of a {@link Channel} is sent. A batch that is not
 * acknowledged soon is also sent through other members, because two members that cannot reach each
 * other stay alive as long as a third reaches both. The receiver ignores duplicates.
 */
final class Route {
  static final long RELAY_AFTER_MILLIS = 500;

  private static final long RETEST_MILLIS = 1_000;
  private static final long REPORT_MILLIS = 5_000;
  private static final long FIRST_PAUSE_MILLIS = 10;
  private static final long LONGEST_PAUSE_MILLIS = 500;
  private static final long UNSET = Long.MIN_VALUE;

  /** The member through which the last acknowledgement came; null if it came directly. */
  private @Nullable String via;

  private long detourSince = Long.MAX_VALUE;
  private boolean reported;
  private boolean directOpen;
  private long directAt = Long.MIN_VALUE;
  private long relayAt = UNSET;
  private int relayAttempts;
  private long pauseMillis = FIRST_PAUSE_MILLIS;
  private long undeliverableSince = Long.MAX_VALUE;

  @Nullable String via() {
    return via;
  }

  /** Returns whether a direct attempt begins now. On a detour, it tests the link. */
  boolean startDirect(long now) {
    if (directOpen || now < directAt) {
      return false;
    }
    directOpen = true;
    directAt = via == null ? now : now + RETEST_MILLIS;
    return true;
  }

  /** Returns whether the waiting batch is due to be sent through another member. */
  boolean relayDue(long now) {
    if (relayAt == UNSET) {
      relayAt = via == null ? now + RELAY_AFTER_MILLIS : now;
    }
    return now >= relayAt;
  }

  /** Chooses the member for a relayed attempt: the last one that worked, and then each in turn. */
  @Nullable String startRelay(long now, List<String> candidates) {
    relayAt = now + RELAY_AFTER_MILLIS;
    if (candidates.isEmpty()) {
      return null;
    }
    int first = via == null ? 0 : Math.max(0, candidates.indexOf(via));
    return candidates.get((first + relayAttempts++) % candidates.size());
  }

  /** The other endpoint has responded to a direct attempt, for this batch or an earlier one. */
  void directWorks() {
    directOpen = false;
    directAt = Long.MIN_VALUE;
    via = null;
    detourSince = Long.MAX_VALUE;
    reported = false;
  }

  /**
   * Notes a relayed batch, and returns true once for each detour that has lasted long enough to
   * report.
   */
  boolean reportDetour(long now) {
    detourSince = Math.min(detourSince, now);
    boolean due = !reported && now - detourSince >= REPORT_MILLIS;
    reported |= due;
    return due;
  }

  /** The current batch has been accepted; through this member, unless it is null. */
  void accepted(@Nullable String relay) {
    via = relay;
    relayAt = UNSET;
    relayAttempts = 0;
    pauseMillis = FIRST_PAUSE_MILLIS;
    undeliverableSince = Long.MAX_VALUE;
  }

  /**
   * Ends a direct attempt that was not accepted.
   *
   * @param undelivered whether it certainly had no effect
   */
  void directFailed(long now, boolean undelivered) {
    directOpen = false;
    directAt = Math.max(directAt, now + pauseMillis);
    pauseMillis = Math.min(2 * pauseMillis, LONGEST_PAUSE_MILLIS);
    undeliverableSince = undelivered ? Math.min(now, undeliverableSince) : Long.MAX_VALUE;
  }

  boolean undeliverableSince(long time) {
    return undeliverableSince <= time;
  }
}
