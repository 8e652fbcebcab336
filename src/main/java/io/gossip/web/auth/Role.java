package io.gossip.web.auth;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** What somebody may do. Each may also do what those before it may. */
public enum Role {
  /** Looks at everything but the keys of the group. */
  READER,
  /** Changes this peer, and what it says to the group. */
  OPERATOR,
  /** Takes members out of the group, reads its keys and changes them. */
  ADMIN;

  /** As the file of users has it. */
  public String text() {
    return name().toLowerCase(Locale.ROOT);
  }

  static Optional<Role> of(String text) {
    return Arrays.stream(values()).filter(role -> role.text().equals(text)).findFirst();
  }

  /**
   * Parses a role.
   *
   * @throws IllegalArgumentException listing the valid roles
   */
  public static Role parse(String text) {
    return of(text)
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "the role must be one of " + names() + ", was " + text));
  }

  /** All of them, for a message. */
  static String names() {
    return Arrays.stream(values()).map(Role::text).collect(Collectors.joining(", "));
  }

  boolean covers(Role needed) {
    return compareTo(needed) >= 0;
  }
}
