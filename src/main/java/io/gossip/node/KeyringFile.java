package io.gossip.node;

import io.gossip.bus.JsonText;
import io.gossip.bus.SecretFile;
import io.gossip.bus.TextFile;
import io.gossip.isolation.JsonFormat;
import io.gossip.isolation.Workers;
import io.gossip.member.Bytes;
import io.gossip.wire.Keyring;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A file of keys: a JSON array of base64, the primary first (serf §8). */
final class KeyringFile {
  private static final Logger LOG = LoggerFactory.getLogger(GossipNode.class);

  private final String path;
  private final RetiredKeys retired;

  private KeyringFile(String path) {
    this.path = path;
    this.retired = new RetiredKeys(path);
  }

  /**
   * The keys that these options name. Fails with {@link IllegalArgumentException} if the options do
   * not go with what is on disk.
   */
  static Future<NodeKeys> open(Vertx vertx, GossipOptions options) {
    return options.getKeyring() == null
        ? Future.succeededFuture(new NodeKeys(given(options), null, given(options).keys()))
        : Workers.FILES.run(vertx, () -> new KeyringFile(options.getKeyring()).keys(options));
  }

  private static Keyring given(GossipOptions options) {
    return options.getEncrypt() == null
        ? Keyring.off()
        : Keyring.ofBase64(List.of(options.getEncrypt()));
  }

  private NodeKeys keys(GossipOptions options) {
    List<Bytes> configured = given(options).keys();
    // Vert.x would look in vertx.cwd and on the class path, and a missed file would be overwritten.
    if (Files.exists(Path.of(path))) {
      Keyring keyring = read();
      SecretFile.restrictIfPublic(Path.of(path), LOG::warn);
      configured.stream()
          .filter(key -> !keyring.keys().contains(key))
          .forEach(this::requireRetired);
      return new NodeKeys(keyring, this, configured);
    }
    if (options.getEncrypt() == null) {
      throw Rule.broken(
          "keyring", "be an existing file, unless encrypt provides its first key", path);
    }
    Keyring keyring = given(options);
    write(keyring.toBase64());
    return new NodeKeys(keyring, this, configured);
  }

  /** An unknown key may be that of another cluster, which the keyring must not silently replace. */
  private void requireRetired(Bytes configured) {
    if (!retired.contains(configured)) {
      throw Rule.broken(
          "encrypt",
          "be omitted once the keyring " + path + " exists, or be one of its keys",
          "a different key");
    }
  }

  /** Records a removal. A failure must not keep a compromised key in use, so it is only logged. */
  void retire(Bytes key) {
    try {
      retired.add(key);
    } catch (IOException | IllegalArgumentException e) {
      LOG.warn(
          "Cannot write {}, so this peer will not start if the option encrypt has the removed key: {}",
          retired.file(),
          e.toString());
    }
  }

  private Keyring read() {
    String text;
    try {
      text = TextFile.read(Path.of(path));
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("keyring: " + e.getMessage(), e);
    }
    JsonArray keys;
    try {
      keys = JsonText.array(text);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("the keyring " + path + " " + e.getMessage(), e);
    }
    try {
      if (!keys.isEmpty() && keys.stream().allMatch(String.class::isInstance)) {
        return Keyring.ofBase64(keys.stream().map(key -> ((String) key).strip()).toList());
      }
    } catch (IllegalArgumentException e) {
      // Said below: the problem's own text could show a key.
    }
    throw new IllegalArgumentException(
        "the keyring " + path + " must be a JSON array of keys of 16, 24 or 32 bytes in base64");
  }

  /**
   * Puts the new file in place of the old one, whole or not at all. A few bytes, seldom: done at
   * once, since whoever asked for the change is told whether it is kept.
   *
   * @throws IllegalStateException with a plain text if that fails
   */
  void write(List<String> keys) {
    try {
      TextFile.renew(Path.of(path), JsonFormat.indented(new JsonArray(keys)) + "\n");
    } catch (IOException e) {
      LOG.warn(
          "Cannot write the keyring {}, so a restart would load the old keys: {}",
          path,
          e.toString());
      throw new IllegalStateException("cannot write the keyring " + path + ": " + e, e);
    }
  }
}
