package io.gossip.web.auth;

import io.gossip.member.internal.Newest;
import java.util.Map;

/**
 * Slows those who guess passwords: after some wrong ones a source has to wait, each time twice as
 * long. It remembers so many sources and no more; the one that was silent longest goes first. Knows
 * no clock: times are milliseconds that only grow.
 */
public final class LoginLimit {
  public static final int FREE_FAILURES = 5;
  static final int MAX_SOURCES = 1_000;
  static final long LONGEST_WAIT_MILLIS = 300_000;

  private static final long FIRST_WAIT_MILLIS = 1_000;

  private final Map<String, FailedLogins> bySource = Newest.used(MAX_SOURCES);

  /** How long this source still has to wait, in milliseconds; 0 if it may try. */
  long waitMillis(String source, long now) {
    FailedLogins failures = bySource.get(source);
    if (failures == null || failures.count() < FREE_FAILURES) {
      return 0;
    }
    int doublings = Math.min(failures.count() - FREE_FAILURES, 20);
    long wait = Math.min(LONGEST_WAIT_MILLIS, FIRST_WAIT_MILLIS << doublings);
    return Math.max(0, failures.last() + wait - now);
  }

  /**
   * A password is about to be checked. A source that has used up its free ones is charged at once,
   * or it would guess many times at the same moment.
   *
   * @return whether it was charged, so that a failure is not counted again
   */
  boolean taken(String source, long now) {
    FailedLogins failures = bySource.get(source);
    if (failures == null || failures.count() < FREE_FAILURES) {
      return false;
    }
    failed(source, now);
    return true;
  }

  /** A wrong password came from there. */
  void failed(String source, long now) {
    bySource.computeIfAbsent(source, key -> new FailedLogins()).add(now);
  }

  /** A right password came from there. */
  void succeeded(String source) {
    bySource.remove(source);
  }

  /** How many sources are remembered. */
  int sources() {
    return bySource.size();
  }
}
