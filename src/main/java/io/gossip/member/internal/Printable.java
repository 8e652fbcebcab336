package io.gossip.member.internal;

import java.util.regex.Pattern;

/**
 * Replaces control characters in untrusted text, such as names and tags, for terminals and logs.
 */
public final class Printable {
  private Printable() {}

  /** Includes the C1 controls, Unicode line separators and bidirectional controls. */
  private static final Pattern UNSAFE =
      Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}\\x{202a}-\\x{202e}\\x{2066}-\\x{2069}]");

  public static String of(String text) {
    return UNSAFE.matcher(text).replaceAll("?");
  }
}
