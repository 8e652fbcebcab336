package io.gossip.node.runtime;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;

/**
 * The default member name, {@code HOST-vertx-PORT}. Serf and Consul agents use the host name, so
 * this name cannot conflict with theirs. The port distinguishes peers on one host.
 */
public final class DefaultName {
  /** Keeps the whole name within 255 bytes, even with multibyte characters. */
  private static final int MOST_OF_HOST = 60;

  private static final Pattern FORM = Pattern.compile(".+-vertx-\\d+");

  private DefaultName() {}

  /**
   * Returns the default name of a peer on this host. May block.
   *
   * @param port the port that the peer is bound to
   * @throws IllegalStateException if the host name cannot be determined
   */
  public static String of(int port) {
    return of(host(), port);
  }

  /**
   * Returns the variable {@code HOSTNAME}, or else the system's host name.
   *
   * @throws IllegalStateException if neither is available
   */
  public static String host() {
    return host(System.getenv(), DefaultName::systemName);
  }

  /** The JDK also resolves the name, which can fail before the network is up. */
  private static String systemName() throws UnknownHostException {
    try {
      return InetAddress.getLocalHost().getHostName();
    } catch (UnknownHostException unresolved) {
      try {
        return Files.readAllLines(Path.of("/proc/sys/kernel/hostname")).get(0);
      } catch (IOException notLinux) {
        throw unresolved;
      }
    }
  }

  static String of(String host, int port) {
    return host.codePoints()
            .limit(MOST_OF_HOST)
            .map(c -> Character.isWhitespace(c) || Character.isISOControl(c) ? '-' : c)
            .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
        + "-vertx-"
        + port;
  }

  /** Whether a name has the form of a default name. */
  static boolean matches(String name) {
    return FORM.matcher(name).matches();
  }

  /**
   * Returns the default name of this host, with a random part if that is the name that is taken.
   */
  static String insteadOf(String taken, String host, int port, RandomGenerator random) {
    String name = of(host, port);
    if (!name.equals(taken)) {
      return name;
    }
    String part = "-" + HexFormat.of().toHexDigits(random.nextInt(), 6);
    int end =
        host.offsetByCodePoints(
            0, Math.min(host.codePointCount(0, host.length()), MOST_OF_HOST - part.length()));
    return of(host.substring(0, end) + part, port);
  }

  /** An empty variable counts as unset, because Compose files and shells pass such variables on. */
  static String host(Map<String, String> environment, SystemName system) {
    String variable = environment.getOrDefault("HOSTNAME", "").strip();
    if (!variable.isEmpty()) {
      return variable;
    }
    try {
      return system.get();
    } catch (UnknownHostException e) {
      throw new IllegalStateException(
          "name must be set because the local host name cannot be determined ("
              + e.getMessage()
              + ")",
          e);
    }
  }

  /** Asks the system for the host's name. */
  interface SystemName {
    String get() throws UnknownHostException;
  }
}
