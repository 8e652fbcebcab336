package io.gossip.shareddata.sessions;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The value of a session's cookie. {@code SessionHandler} sends it without waiting for the store,
 * so it names the member that knows whether the first save has ended.
 *
 * @param version 1 in the cookies of this release, and 0 if the value is only an ID
 * @param issuedAt the epoch second, followed by three digits with the tag of that member
 */
record SessionCookie(String id, int version, long issuedAt) {
  static final int TAGS = 1_000;

  private static final Pattern FORMAT = Pattern.compile("([^-]+)-(\\d{1,9})-(\\d{1,18})");

  static SessionCookie issue(String id, long now, int tag) {
    return new SessionCookie(id, 1, now - now % TAGS + tag);
  }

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

  boolean isPlainId() {
    return version == 0;
  }

  int tag() {
    return (int) (issuedAt % TAGS);
  }
}
