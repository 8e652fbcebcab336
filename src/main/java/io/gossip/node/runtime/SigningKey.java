package io.gossip.node.runtime;

import io.gossip.config.input.OptionRule;
import io.gossip.config.input.SecretFile;
import io.gossip.config.input.TextFile;
import io.gossip.core.message.Signer;
import io.gossip.core.wire.Ed25519;
import io.gossip.member.Bytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A peer's signing key pair as text: 64 bytes in Base64. It is generated once, and kept in the
 * store or in a file of its own. These methods are slow in a cold JVM, so do not call them on an
 * event loop.
 */
final class SigningKey {
  private static final Logger LOG = LoggerFactory.getLogger("io.gossip.node.GossipNode");

  /** The first test key pair of RFC 8032, section 7.1. It is used only for the warm-up. */
  private static final Bytes KNOWN =
      Bytes.ofHex(
          "9d61b19deffd5a60ba844af492ec2cc44449c5697b326919703bac031cae7f60"
              + "d75a980182b10ab7d54bfed3c964073a0ee172f3daa62325af021a68f707511a");

  private SigningKey() {}

  /** Loads the JDK's signature classes, which makes later uses ten times faster. */
  static Signer load() {
    return Ed25519.of(KNOWN);
  }

  static String generate() {
    return Base64.getEncoder().encodeToString(Ed25519.generate().toArray());
  }

  /**
   * Returns a signer for this key pair.
   *
   * @throws IllegalArgumentException if it is not a key pair; the message omits the text
   */
  static Signer signer(String text) {
    try {
      return Ed25519.of(Bytes.wrap(Base64.getDecoder().decode(text.strip())));
    } catch (IllegalArgumentException e) {
      throw OptionRule.broken(
          "signing key",
          "be a Base64-encoded key pair of 64 bytes",
          "a string of " + text.length() + " characters");
    }
  }

  /**
   * Reads the key pair from a file. A missing file is created, accessible to its owner only.
   *
   * @throws IllegalArgumentException if it can be neither read nor written
   */
  static String ofFile(String name) {
    Path file = Path.of(name).toAbsolutePath();
    if (Files.exists(file)) {
      String key = TextFile.read(file);
      signer(key); // An unrelated file keeps its permissions.
      SecretFile.restrictIfPublic(file, LOG::warn);
      return key;
    }
    String key = generate();
    try {
      TextFile.createDirectoryOf(file);
      TextFile.renew(file, key + "\n");
    } catch (IOException e) {
      throw new IllegalArgumentException(
          "cannot write signingKey " + file + ": " + TextFile.reason(file, e), e);
    }
    return key;
  }
}
