package io.gossip.web.auth;

import static java.nio.file.StandardOpenOption.WRITE;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A random token in a file that only the peer's user can read, which proves that a client is that
 * user. A local connection proves nothing: the machine has other users, and a local proxy forwards
 * remote requests. Each start creates a new token. Thread-safe; all methods but {@link #fits}
 * block.
 */
public final class OwnerToken {
  private static final Logger LOG = LoggerFactory.getLogger("io.gossip.web.OwnerToken");
  private static final int BYTES = 32;
  private static final String BEARER = "bearer ";
  private static final String ENDING = ".token";

  /**
   * The runtime directories of a systemd service and a login session, which are deleted with them.
   */
  private static final List<String> FOLDERS = List.of("RUNTIME_DIRECTORY", "XDG_RUNTIME_DIR");

  private final UnaryOperator<@Nullable String> environment;
  private final Path temporary;
  private final String text;
  private String prefix = "";
  private @Nullable Path file;

  /**
   * Creates a token without writing it.
   *
   * @param environment returns the value of a variable, or {@code null}
   * @param temporary the directory to use if no runtime directory is writable
   */
  public OwnerToken(UnaryOperator<@Nullable String> environment, Path temporary) {
    this.environment = environment;
    this.temporary = temporary;
    byte[] random = new byte[BYTES];
    new SecureRandom().nextBytes(random);
    this.text = Base64.getUrlEncoder().withoutPadding().encodeToString(random);
  }

  public String text() {
    return text;
  }

  /** Whether an {@code Authorization} header contains the token. */
  boolean fits(@Nullable String authorization) {
    if (authorization == null
        || !authorization.regionMatches(true, 0, BEARER, 0, BEARER.length())) {
      return false;
    }
    byte[] given =
        authorization.substring(BEARER.length()).strip().getBytes(StandardCharsets.UTF_8);
    return MessageDigest.isEqual(given, text.getBytes(StandardCharsets.UTF_8));
  }

  /** Writes the file once the port is bound, and deletes the files that a crash has left. */
  public synchronized void listening(int port) {
    if (file(port).isEmpty()) {
      LOG.warn(
          "Cannot write the owner token: no writable directory. Make java.io.tmpdir writable, or set actions to on");
    }
  }

  /** The file for clients of this port. A mounted dashboard learns the port from each request. */
  synchronized Optional<Path> file(int port) {
    String wanted = "gossip-web-" + port + "-";
    if (!prefix.equals(wanted)) {
      remove();
      prefix = wanted;
    }
    return file();
  }

  /** Returns the file, and writes it again if it was deleted. Empty if no directory is writable. */
  synchronized Optional<Path> file() {
    if (file == null || !Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
      file = folders().flatMap(folder -> written(folder).stream()).findFirst().orElse(null);
    }
    return Optional.ofNullable(file);
  }

  public synchronized void remove() {
    if (file != null) {
      delete(file);
    }
  }

  private Stream<Path> folders() {
    List<Path> folders = new ArrayList<>();
    for (String variable : FOLDERS) {
      String value = environment.apply(variable);
      if (value != null && !value.isEmpty()) {
        folders.add(Path.of(value.split(File.pathSeparator, 2)[0]));
      }
    }
    folders.add(temporary);
    return folders.stream();
  }

  /**
   * The file must be new and has a random name, so that a planted symbolic link is never followed.
   * Another user's directory is skipped, although root could write to it.
   */
  private Optional<Path> written(Path folder) {
    try {
      Path made = Files.createTempFile(folder, prefix, ENDING); // mode 0600
      UserPrincipal owner = Files.getOwner(made);
      if (!folder.equals(temporary) && !Files.getOwner(folder).equals(owner)) {
        delete(made);
        return Optional.empty();
      }
      Files.writeString(made, text + "\n", WRITE, LinkOption.NOFOLLOW_LINKS);
      removeOlder(folder, made, owner);
      return Optional.of(made);
    } catch (IOException e) {
      LOG.debug("Cannot write the owner token to {}", folder, e);
      return Optional.empty();
    }
  }

  /**
   * Older files belong to crashed peers, or to peers with this port on another address. The latter
   * write theirs again when a client asks. An empty file is kept, because it is still being
   * written.
   */
  private void removeOlder(Path folder, Path made, UserPrincipal owner) throws IOException {
    try (DirectoryStream<Path> same = Files.newDirectoryStream(folder, prefix + "*" + ENDING)) {
      for (Path each : same) {
        try {
          if (!each.equals(made)
              && Files.getOwner(each, LinkOption.NOFOLLOW_LINKS).equals(owner)
              && Files.size(each) > 0) {
            delete(each);
          }
        } catch (NoSuchFileException e) {
          LOG.debug("Another peer has deleted {}", each);
        }
      }
    }
  }

  private static void delete(Path file) {
    try {
      Files.deleteIfExists(file);
    } catch (IOException e) {
      LOG.debug("Cannot delete {}", file, e);
    }
  }
}
