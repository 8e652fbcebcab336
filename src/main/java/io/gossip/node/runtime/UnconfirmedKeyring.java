package io.gossip.node.runtime;

import io.gossip.config.input.TextFile;
import io.gossip.member.Bytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Marks a keyring that this peer has created from its configured key, until it meets a member with
 * that key. Otherwise one start with a wrong key would lock the right one out.
 *
 * <p>The mark is a file of its own, because Serf and earlier releases read the keyring too. It
 * holds the SHA-256 hash of the keyring's text, so it does not apply to a keyring that someone else
 * has written since. All methods block.
 */
@NullMarked
final class UnconfirmedKeyring {
  private final Path file;

  UnconfirmedKeyring(String keyring) {
    file = Path.of(keyring + ".unconfirmed");
  }

  Path file() {
    return file;
  }

  /** Whether a keyring with this text is marked. An unreadable mark protects the keyring. */
  boolean covers(String text) {
    try {
      return Files.exists(file) && TextFile.read(file).lines().anyMatch(hash(text)::equals);
    } catch (IllegalArgumentException unreadable) {
      return false;
    }
  }

  /** Marks the keyrings with these texts, and no other. */
  void mark(List<String> texts) throws IOException {
    TextFile.renew(
        file, texts.stream().map(text -> hash(text) + "\n").collect(Collectors.joining()));
  }

  void clear() throws IOException {
    // On a read-only volume, deleting a missing file fails too.
    if (Files.exists(file)) {
      Files.deleteIfExists(file);
    }
  }

  private static String hash(String text) {
    return RetiredKeys.hash(Bytes.ofText(text));
  }
}
