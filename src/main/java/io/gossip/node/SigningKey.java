package io.gossip.node;

import io.gossip.bus.SecretFile;
import io.gossip.bus.TextFile;
import io.gossip.member.Bytes;
import io.gossip.message.Signer;
import io.gossip.wire.Ed25519;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The key pair that a peer signs with, as text: base64 of 64 bytes. It is made once and kept with
 * the peer's name, or in a file of its own. All of it takes long in a cold JVM: not for event
 * loops.
 */
final class SigningKey {
  private static final Logger LOG = LoggerFactory.getLogger(GossipNode.class);

  /** The first key pair of RFC 8032, section 7.1, which signs nothing that is sent. */
  private static final Bytes KNOWN =
      Bytes.ofHex(
          "9d61b19deffd5a60ba844af492ec2cc44449c5697b326919703bac031cae7f60"
              + "d75a980182b10ab7d54bfed3c964073a0ee172f3daa62325af021a68f707511a");

  private SigningKey() {}

  /** Loads what Java signs with; later uses take a tenth of the time. */
  static Signer load() {
    return Ed25519.of(KNOWN);
  }

  static String generate() {
    return Base64.getEncoder().encodeToString(Ed25519.generate().toArray());
  }

  /**
   * What signs with this key pair.
   *
   * @throws IllegalArgumentException if it is none; the text is not shown
   */
  static Signer signer(String text) {
    try {
      return Ed25519.of(Bytes.wrap(Base64.getDecoder().decode(text.strip())));
    } catch (IllegalArgumentException e) {
      throw Rule.broken(
          "signing key",
          "be a Base64-encoded key pair of 64 bytes",
          "a string of " + text.length() + " characters");
    }
  }

  /**
   * The key pair of a file, which is made if it is not there, for its owner alone.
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
      TextFile.renew(file, key + "\n");
    } catch (IOException e) {
      throw new IllegalArgumentException(
          "cannot write signingKey " + file + ": " + TextFile.reason(file, e), e);
    }
    return key;
  }
}
