package io.gossip.node;

import io.gossip.bus.OptionRule;
import io.gossip.member.Bytes;
import io.gossip.member.HostAndPort;
import io.gossip.protocol.Setting;
import io.gossip.wire.Keyring;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;

/** The checks of single values; each failure names the field, the rule and the value. */
final class Rule {
  private static final Pattern ANY = Pattern.compile("0+(\\.0+){3}|[0:]*::[0:]*|0+(:0+){7}");

  private Rule() {}

  /** {@code null} stands for "not set" and passes. */
  static <N extends Number> N range(String field, N value, long min, long max) {
    if (value != null && (value.longValue() < min || value.longValue() > max)) {
      String rule =
          max == Long.MAX_VALUE ? "be at least " + min : "be between " + min + " and " + max;
      throw broken(field, rule, value);
    }
    return value;
  }

  /** {@code null} stands for "not set" and passes. */
  static <N extends Number> N checked(Setting setting, N value) {
    if (value != null) {
      setting.checked(value.longValue());
    }
    return value;
  }

  static String oneOf(String field, String value, List<String> allowed) {
    return OptionRule.oneOf(field, value, allowed);
  }

  /** A text whose UTF-8 form takes 1 to {@code max} bytes, or {@code null}. */
  static String text(String field, String value, int max) {
    if (value != null) {
      int length = value.getBytes(StandardCharsets.UTF_8).length;
      if (length < 1 || length > max) {
        throw broken(field, "be 1 to " + max + " bytes long", '"' + value + '"');
      }
    }
    return value;
  }

  /**
   * Base64 of 16, 24 or 32 bytes, or {@code null}; a secret, so that it is never shown. Files of
   * secrets end with a line end, which is no part of it.
   */
  static String key(String field, String value) {
    if (value != null) {
      try {
        Keyring.ofBase64(List.of(value.strip()));
      } catch (IllegalArgumentException e) {
        throw broken(
            field,
            "be 16, 24 or 32 bytes in base64, or none",
            "a string of " + value.length() + " characters");
      }
      return value.strip();
    }
    return null;
  }

  /** Base64 of 32 bytes. */
  static Bytes publicKey(String field, String value) {
    try {
      Bytes key = Bytes.wrap(Base64.getDecoder().decode(value.strip()));
      if (key.length() == 32) {
        return key;
      }
    } catch (IllegalArgumentException e) {
      // said below
    }
    throw broken(field, "be a 32-byte public key in base64", '"' + value + '"');
  }

  /** A host name or IP address alone. */
  static String host(String field, String value) {
    String rule = "be a host name or IP address without a port";
    try {
      // A bare IPv6 address has colons, but no port.
      if (HostAndPort.parse(value, 0).host().equals(value)) {
        return value;
      }
    } catch (IllegalArgumentException e) {
      throw broken(field, rule + " (" + e.getMessage() + ")", value);
    }
    throw broken(field, rule, value);
  }

  /** A host, or {@code null}, that is not "all addresses", which mean each host to itself. */
  static String reachable(String field, String value) {
    if (value != null && ANY.matcher(host(field, value)).matches()) {
      throw broken(field, "be an address that other members can reach", value);
    }
    return value;
  }

  /** A text that {@link HostAndPort#parseMember} can read. */
  static String member(String field, String value) {
    try {
      HostAndPort.parseMember(value, 0);
      return value;
    } catch (IllegalArgumentException e) {
      throw broken(field, "be HOST or HOST:PORT (" + e.getMessage() + ")", value);
    }
  }

  /** A text that {@link HostAndPort} can read. */
  static String hostAndPort(String field, String value) {
    try {
      HostAndPort.parse(value, 0);
      return value;
    } catch (IllegalArgumentException e) {
      throw broken(field, "be HOST or HOST:PORT (" + e.getMessage() + ")", value);
    }
  }

  static IllegalArgumentException broken(String field, String rule, Object value) {
    return OptionRule.broken(field, rule, value);
  }
}
