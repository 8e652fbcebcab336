package io.gossip.web.auth;

/** Counts the failed logins of one address or user. Times are monotonic milliseconds. */
class FailedLogins {
  /** The count is reset after this long without a failure. */
  private static final long FORGIVEN_MILLIS = 900_000;

  private int count;
  private long last;

  void add(long now) {
    count = forgiven(now) ? 1 : count + 1;
    last = now;
  }

  boolean forgiven(long now) {
    return now - last > FORGIVEN_MILLIS;
  }

  int count() {
    return count;
  }

  /** The time of the latest failure. */
  long last() {
    return last;
  }
}
