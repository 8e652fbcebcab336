package io.gossip.node.runtime;

import io.gossip.config.input.TextFile;
import io.gossip.member.Bytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * The keys that were removed from a keyring, which tell an outdated configuration from a wrong one.
 * They have a file of their own, because Serf and earlier releases read the keyring too. It holds
 * one SHA-256 hash per line, because a removed key still decrypts recorded traffic.
 */
@NullMarked
final class RetiredKeys {
  private final Path file;

  RetiredKeys(String keyring) {
    file = Path.of(keyring + ".retired");
  }

  Path file() {
    return file;
  }

  /**
   * Blocks.
   *
   * @throws IllegalArgumentException if the file exists but cannot be read
   */
  boolean contains(Bytes key) {
    return hashes().contains(hash(key));
  }

  /** Blocks, and throws like {@link #contains}. */
  void add(Bytes key) throws IOException {
    Set<String> hashes = hashes();
    if (hashes.add(hash(key))) {
      TextFile.renew(file, String.join("\n", hashes) + "\n");
    }
  }

  private Set<String> hashes() {
    return new LinkedHashSet<>(
        Files.exists(file) ? TextFile.read(file).lines().toList() : Set.of());
  }

  static String hash(Bytes key) {
    try {
      return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(key.toArray()));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("Every Java runtime has SHA-256", e);
    }
  }
}
