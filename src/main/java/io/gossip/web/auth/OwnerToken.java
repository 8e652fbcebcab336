package io.gossip.web.auth;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A random token in a file that only the peer's user can read, which proves that a client is that
 * user. A local connection proves nothing: the machine has other users, and a local proxy forwards
 * remote requests. Each start creates a new token. Thread-safe; the synchronized methods block.
 */
public final class OwnerToken {
  private static final Logger LOG = LoggerFactory.getLogger("io.gossip.web.OwnerToken");
  private static final int BYTES = 32;
  private static final String BEARER = "bearer ";

  private final RuntimeFiles files;
  private final String text;
  private final @Nullable String exec;
  private String addressDigits = "";
  private String prefix = "";
  private volatile @Nullable Path file;
  private volatile @Nullable Path page;
  private boolean removed;

  /**
   * Creates a token without writing it.
   *
   * @param environment returns the value of a variable, or {@code null}
   * @param temporary the directory to use if no runtime directory is writable
   * @param exec the result of {@link ContainerExec#detect}
   */
  public OwnerToken(
      UnaryOperator<@Nullable String> environment, Path temporary, Optional<String> exec) {
    this.files = new RuntimeFiles(environment, temporary);
    this.exec = exec.orElse(null);
    byte[] random = new byte[BYTES];
    new SecureRandom().nextBytes(random);
    this.text = Base64.getUrlEncoder().withoutPadding().encodeToString(random);
  }

  public String text() {
    return text;
  }

  /** The link that gives the token to the page at this URL. Browsers do not send a fragment. */
  public String link(String url) {
    return url + "/#token=" + text;
  }

  /** The words that run a command in the container that has the file; empty outside one. */
  Optional<String> exec() {
    return Optional.ofNullable(exec);
  }

  boolean linkLogged() {
    return page != null;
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

  /**
   * Writes the file and a page that forwards to the dashboard with the token, and logs a link to
   * that page. A log has other readers than the owner, so it must not contain the token.
   *
   * @param url where a local browser finds the dashboard
   */
  public synchronized void listening(String address, int port, String url) {
    // Peers with one port on different addresses must not take each other's files for leftovers.
    addressDigits = String.valueOf(1000 + Math.floorMod(address.hashCode(), 9000));
    Path written =
        file(port)
            .flatMap(token -> files.replace(prefix, ".html", forwardingPage(link(url))))
            .orElse(null);
    page = written;
    if (written == null) {
      LOG.warn(
          "Cannot write the owner token: no writable directory. Make java.io.tmpdir writable, or log in with a users file");
    } else {
      LOG.info("Open the dashboard with {}", written.toUri());
      exec()
          .ifPresent(
              run -> LOG.info("Outside the container, get its token with: {} cat {}", run, file));
    }
  }

  /**
   * Returns the file for clients of this port, and writes it again if it was deleted. A mounted
   * dashboard learns the port from each request.
   *
   * @return empty if no directory is writable
   */
  synchronized Optional<Path> file(int port) {
    if (removed) {
      return Optional.empty();
    }
    String wanted = "gossip-web-" + port + "-" + addressDigits;
    if (file == null || !prefix.equals(wanted) || !Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
      RuntimeFiles.delete(file);
      prefix = wanted;
      file = files.replace(prefix, ".token", text + "\n").orElse(null);
    }
    return Optional.ofNullable(file);
  }

  /** The file that was written last, which may have been deleted since. */
  Optional<Path> lastFile() {
    return Optional.ofNullable(file);
  }

  /** Deletes the files. A request that is still in progress does not write them again. */
  public synchronized void remove() {
    removed = true;
    RuntimeFiles.delete(file);
    RuntimeFiles.delete(page);
  }

  private static String forwardingPage(String link) {
    return """
      <!doctype html>
      <html lang="en">
      <meta charset="utf-8">
      <meta http-equiv="refresh" content="0; url=%1$s">
      <title>gossip</title>
      <p><a href="%1$s">Open the dashboard</a></p>
      </html>
      """
        .formatted(link);
  }
}
