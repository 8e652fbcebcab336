package io.gossip.node.internal;

import io.gossip.config.input.OptionRule;
import io.gossip.core.protocol.Setting;
import io.gossip.core.wire.Keyring;
import io.gossip.member.Bytes;
import io.gossip.member.HostAndPort;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;

/** Checks the peer's keys, addresses and protocol settings. {@link OptionRule} has the rest. */
public final class Rule {
  private static final Pattern ANY = Pattern.compile("0+(\\.0+){3}|[0:]*::[0:]*|0+(:0+){7}");

  private Rule() {}

  /** {@code null} stands for "not set" and passes. */
  public static <N extends Number> N checked(Setting setting, N value) {
    if (value != null) {
      setting.checked(value.longValue());
    }
    return value;
  }

  /**
   * Base64 of 16, 24 or 32 bytes, or {@code null}; a secret, so that it is never shown. Files of
   * secrets end with a line end, which is no part of it.
   */
  public static String key(String field, String value) {
    if (value != null) {
      try {
        Keyring.ofBase64(List.of(value.strip()));
      } catch (IllegalArgumentException e) {
        throw OptionRule.broken(
            field,
            "be 16, 24 or 32 bytes in base64, or none",
            "a string of " + value.length() + " characters");
      }
      return value.strip();
    }
    return null;
  }

  /** Base64 of 32 bytes. */
  public static Bytes publicKey(String field, String value) {
    try {
      Bytes key = Bytes.wrap(Base64.getDecoder().decode(value.strip()));
      if (key.length() == 32) {
        return key;
      }
    } catch (IllegalArgumentException e) {
      // said below
    }
    throw OptionRule.broken(field, "be a 32-byte public key in base64", '"' + value + '"');
  }

  /** A host name or IP address alone. */
  public static String host(String field, String value) {
    String rule = "be a host name or IP address without a port";
    try {
      // A bare IPv6 address has colons, but no port.
      if (HostAndPort.parse(value, 0).host().equals(value)) {
        return value;
      }
    } catch (IllegalArgumentException e) {
      throw OptionRule.broken(field, rule + " (" + e.getMessage() + ")", value);
    }
    throw OptionRule.broken(field, rule, value);
  }

  /** A host, or {@code null}, that is not "all addresses", which mean each host to itself. */
  public static String reachable(String field, String value) {
    if (value != null && ANY.matcher(host(field, value)).matches()) {
      throw OptionRule.broken(field, "be an address that other members can reach", value);
    }
    return value;
  }

  /** A text that {@link HostAndPort#parseMember} can read. */
  public static String member(String field, String value) {
    try {
      HostAndPort.parseMember(value, 0);
      return value;
    } catch (IllegalArgumentException e) {
      throw OptionRule.broken(field, "be HOST or HOST:PORT (" + e.getMessage() + ")", value);
    }
  }

  /** A text that {@link HostAndPort} can read. */
  public static String hostAndPort(String field, String value) {
    try {
      HostAndPort.parse(value, 0);
      return value;
    } catch (IllegalArgumentException e) {
      throw OptionRule.broken(field, "be HOST or HOST:PORT (" + e.getMessage() + ")", value);
    }
  }
}
