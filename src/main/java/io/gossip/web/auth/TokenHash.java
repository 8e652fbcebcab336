package io.gossip.web.auth;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The stored form of an API token: {@code $sha256$made=DAY,until=DAY$SUM}. Tokens are random, so
 * the hash need not be slow.
 */
public record TokenHash(LocalDate made, @Nullable LocalDate until, String sum) {
  /** Lets people and secret scanners recognize a token. */
  public static final String PREFIX = "gossip_";

  private static final Pattern FORM =
      Pattern.compile(
          "\\$sha256\\$made=(\\d{4}-\\d\\d-\\d\\d)(?:,until=(\\d{4}-\\d\\d-\\d\\d))?"
              + "\\$([A-Za-z0-9+/]{43})");

  /** Empty if the text is not a token hash. */
  public static Optional<TokenHash> of(String text) {
    Matcher form = FORM.matcher(text);
    if (!form.matches()) {
      return Optional.empty();
    }
    try {
      String until = form.group(2);
      return Optional.of(
          new TokenHash(
              LocalDate.parse(form.group(1)),
              until == null ? null : LocalDate.parse(until),
              form.group(3)));
    } catch (DateTimeParseException e) {
      return Optional.empty();
    }
  }

  /** Whether the token has this sum and has not expired. */
  boolean fits(String sumOfToken) {
    return MessageDigest.isEqual(utf8(sum), utf8(sumOfToken)) && !over();
  }

  /** Whether the text is the hash of an expired token. */
  static boolean over(String text) {
    return of(text).map(TokenHash::over).orElse(false);
  }

  private boolean over() {
    return until != null && LocalDate.now(ZoneOffset.UTC).isAfter(until);
  }

  public String text() {
    return "$sha256$made=" + made + (until == null ? "" : ",until=" + until) + "$" + sum;
  }

  /** The SHA-256 sum of a token, in Base64. */
  public static String sum(String token) {
    try {
      byte[] sum = MessageDigest.getInstance("SHA-256").digest(utf8(token));
      return Base64.getEncoder().withoutPadding().encodeToString(sum);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("SHA-256 is not available", e);
    }
  }

  private static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
