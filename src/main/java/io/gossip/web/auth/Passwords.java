package io.gossip.web.auth;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Sets passwords in a users file. */
public final class Passwords {
  private Passwords() {}

  /**
   * Adds a user or replaces a user's password. An existing file keeps its owner, group and mode; a
   * new one is accessible to its owner only. Blocks.
   *
   * @param hash the result of {@link PasswordHash#of}
   * @param role {@code reader}, {@code operator} or {@code admin}. If {@code null}, an existing
   *     user keeps the current role and a new user becomes an admin.
   * @return the user's role
   * @throws IllegalArgumentException if an argument or the file is invalid, or if the name belongs
   *     to an API token
   */
  public static String set(Path users, String name, String hash, @Nullable String role)
      throws IOException {
    UsersFile.checkName(name);
    if (!PasswordHash.wellFormed(hash)) {
      throw new IllegalArgumentException("the hash must be a result of PasswordHash.of");
    }
    UsersFile file = new UsersFile(users);
    UsersFile.Entry current = Files.exists(users) ? file.read().get(name) : null;
    if (current != null && TokenHash.of(current.hash()).isPresent()) {
      throw new IllegalArgumentException(
          name + " is an API token in " + users + "; revoke it or choose another name");
    }
    Role assigned = role != null ? Role.parse(role) : current == null ? Role.ADMIN : current.role();
    file.put(name, new UsersFile.Entry(hash, assigned));
    return assigned.text();
  }
}
