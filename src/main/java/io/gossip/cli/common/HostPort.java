package io.gossip.cli.common;

import io.gossip.config.SettingText;
import io.gossip.member.HostAndPort;
import java.util.Locale;

/** Reads addresses that users give, and names the option that is wrong. */
public final class HostPort {
  private HostPort() {}

  /**
   * Splits {@code HOST:PORT}; the port must be there.
   *
   * @param option named in the failure
   */
  public static HostAndPort parse(String option, String text) {
    try {
      return parse(text, -1);
    } catch (IllegalArgumentException e) {
      String rule = e.getMessage();
      throw new WrongUsage(
          source(option, text)
              + (rule.startsWith("must be") ? " " : " must be HOST:PORT: ")
              + rule);
    }
  }

  /**
   * As {@link HostAndPort#parse}, for where to listen: a port alone is told from a host.
   *
   * @throws IllegalArgumentException with the rule that is broken
   */
  public static HostAndPort parse(String text, int defaultPort) {
    return SettingText.listenAddress(text, defaultPort);
  }

  /** The variable, if the value is that of the environment and no flag was given. */
  private static String source(String option, String text) {
    String variable =
        "GOSSIP_" + option.replaceFirst("^--", "").replace('-', '_').toUpperCase(Locale.ROOT);
    String value = System.getenv(variable);
    return value != null && SettingText.plain(value).equals(text) ? variable : option;
  }
}
