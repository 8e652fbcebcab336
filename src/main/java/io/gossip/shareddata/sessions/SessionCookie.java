package io.gossip.shareddata.sessions;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The value of a session's cookie. {@code SessionHandler} sends a response without waiting for the
 * store, so the cookie tells the next request which write to wait for.
 *
 * @param version the version that the write produces; 0 if the value is only an ID
 * @param issuedAt in epoch milliseconds
 */
record SessionCookie(String id, int version, long issuedAt) {
  private static final Pattern FORMAT = Pattern.compile("([^-]+)-(\\d{1,9})-(\\d{1,18})");

  /** After this time, the write has taken effect or timed out. */
  private static final long WRITE_MILLIS = 10_000;

  static SessionCookie parse(String value) {
    Matcher parts = FORMAT.matcher(value);
    return parts.matches()
        ? new SessionCookie(
            parts.group(1), Integer.parseInt(parts.group(2)), Long.parseLong(parts.group(3)))
        : new SessionCookie(value, 0, 0);
  }

  String value() {
    return id + "-" + version + "-" + issuedAt;
  }

  /** How much longer the write may be under way. */
  long pendingMillis(long now) {
    return issuedAt > now + WRITE_MILLIS
        ? 0
        : Math.clamp(issuedAt + WRITE_MILLIS - now, 0, WRITE_MILLIS);
  }
}
