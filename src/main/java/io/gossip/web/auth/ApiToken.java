package io.gossip.web.auth;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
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
  private static final int BYTES = 32;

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
    String token =
        TokenHash.PREFIX + Base64.getUrlEncoder().withoutPadding().encodeToString(random);
    LocalDate today = LocalDate.now(clock.withZone(ZoneOffset.UTC));
    TokenHash hash =
        new TokenHash(today, days == 0 ? null : today.plusDays(days), TokenHash.sum(token));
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
                TokenHash.of(entry.hash())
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
    if (entry == null || TokenHash.of(entry.hash()).isEmpty()) {
      throw new IllegalArgumentException(users + " has no token named " + name);
    }
    file.remove(name);
  }
}
