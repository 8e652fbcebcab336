package io.gossip.cli.common;

import io.gossip.member.HostAndPort;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The address of an agent's HTTP API, or of a proxy in front of it.
 *
 * @param tls whether it uses HTTPS
 * @param at the host and port that the user gave
 * @param path the proxy's path prefix; empty for none
 */
record WebAddress(boolean tls, HostAndPort at, String path) {
  private static final Pattern URL =
      Pattern.compile("(?i)(https?)://([^/?#@]+)((?:/[\\w.~%-]+)*)/?");

  private static final int HTTP = 80;
  private static final int HTTPS = 443;

  /**
   * Parses {@code HOST:PORT}, or a URL with an optional port.
   *
   * @param option the name for error messages
   */
  static WebAddress parse(String option, String text) {
    if (!text.contains("://")) {
      return new WebAddress(false, HostPort.parse(option, text), "");
    }
    Matcher url = URL.matcher(text);
    if (!url.matches()) {
      throw new WrongUsage(option + " must be HOST:PORT or https://HOST:PORT, was " + text);
    }
    boolean tls = url.group(1).equalsIgnoreCase("https");
    try {
      HostAndPort at = HostAndPort.parse(url.group(2), tls ? HTTPS : HTTP);
      return new WebAddress(tls, at, url.group(3));
    } catch (IllegalArgumentException e) {
      throw new WrongUsage(option + " must be https://HOST:PORT: " + e.getMessage());
    }
  }

  /** Replaces a wildcard address, which a client cannot connect to, with loopback. */
  WebAddress reachable() {
    return switch (at.host()) {
      case "0.0.0.0" -> new WebAddress(tls, new HostAndPort("127.0.0.1", at.port()), path);
      case "::" -> new WebAddress(tls, new HostAndPort("::1", at.port()), path);
      default -> this;
    };
  }

  /** Formats the address as a URL. */
  @Override
  public String toString() {
    return (tls ? "https://" : "http://") + at + path;
  }
}
