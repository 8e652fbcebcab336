package io.gossip.web;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An API token. The users file stores its hash together with the users' password hashes. The static
 * methods block, and preserve the owner, group and mode of an existing file.
 *
 * @param name the token's name, which appears in the audit log
 * @param role {@code reader}, {@code operator} or {@code admin}
 * @param made the creation date, in UTC
 * @param until the last day on which it is valid, in UTC; {@code null} if it does not expire
 */
public record ApiToken(String name, String role, LocalDate made, @Nullable LocalDate until) {
  /** Tells people and scanners for secrets what a text is that they have found. */
  static final String PREFIX = "gossip_";

  private static final int BYTES = 32;

  /**
   * What the file keeps of a token: {@code $sha256$made=DAY,until=DAY$SUM}. A token is random, not
   * chosen by somebody, so its hash need not be slow.
   */
  record Hash(LocalDate made, @Nullable LocalDate until, String sum) {
    private static final Pattern FORM =
        Pattern.compile(
            "\\$sha256\\$made=(\\d{4}-\\d\\d-\\d\\d)(?:,until=(\\d{4}-\\d\\d-\\d\\d))?"
                + "\\$([A-Za-z0-9+/]{43})");

    /** Empty if the text is no such hash. */
    static Optional<Hash> of(String text) {
      Matcher form = FORM.matcher(text);
      if (!form.matches()) {
        return Optional.empty();
      }
      try {
        String until = form.group(2);
        return Optional.of(
            new Hash(
                LocalDate.parse(form.group(1)),
                until == null ? null : LocalDate.parse(until),
                form.group(3)));
      } catch (DateTimeParseException e) {
        return Optional.empty();
      }
    }

    /** Whether this is the sum of the token and its time is not over. */
    boolean fits(String sumOfToken) {
      return MessageDigest.isEqual(utf8(sum), utf8(sumOfToken)) && !over();
    }

    /** Whether a hash is that of a token whose time is over. */
    static boolean over(String text) {
      return of(text).map(Hash::over).orElse(false);
    }

    private boolean over() {
      return until != null && LocalDate.now(ZoneOffset.UTC).isAfter(until);
    }

    String text() {
      return "$sha256$made=" + made + (until == null ? "" : ",until=" + until) + "$" + sum;
    }
  }

  /**
   * Creates a token and adds its hash to the file. Creates the file if necessary.
   *
   * @param name must not be in use in the file
   * @param days the validity period; 0 for no expiry
   * @return the token, which is not stored
   * @throws IllegalArgumentException if the name, the role or the file is invalid
   */
  public static String add(Path users, String name, String role, int days, Clock clock)
      throws IOException {
    UsersFile.checkName(name);
    Role known = Role.parse(role);
    UsersFile file = new UsersFile(users);
    if (Files.exists(users) && file.read().containsKey(name)) {
      throw new IllegalArgumentException(
          users + " already has an entry named " + name + "; revoke it or choose another name");
    }
    byte[] random = new byte[BYTES];
    new SecureRandom().nextBytes(random);
    String token = PREFIX + Base64.getUrlEncoder().withoutPadding().encodeToString(random);
    LocalDate today = LocalDate.now(clock.withZone(ZoneOffset.UTC));
    Hash hash = new Hash(today, days == 0 ? null : today.plusDays(days), sum(token));
    file.put(name, new UsersFile.Entry(hash.text(), known));
    return token;
  }

  /** Lists the tokens in file order. */
  public static List<ApiToken> list(Path users) {
    List<ApiToken> tokens = new ArrayList<>();
    new UsersFile(users)
        .read()
        .forEach(
            (name, entry) ->
                Hash.of(entry.hash())
                    .map(hash -> new ApiToken(name, entry.role().text(), hash.made(), hash.until()))
                    .ifPresent(tokens::add));
    return tokens;
  }

  /**
   * Revokes a token by removing it from the file.
   *
   * @throws IllegalArgumentException if the file has no token of that name
   */
  public static void revoke(Path users, String name) throws IOException {
    UsersFile file = new UsersFile(users);
    // An invalid line elsewhere in the file must not prevent a revocation.
    UsersFile.Entry entry = file.contents().users().get(name);
    if (entry == null || Hash.of(entry.hash()).isEmpty()) {
      throw new IllegalArgumentException(users + " has no token named " + name);
    }
    file.remove(name);
  }

  /** What the file keeps of a token, in base64. */
  static String sum(String token) {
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
