package io.gossip.node.runtime;

import io.gossip.config.input.JsonText;
import io.gossip.config.input.OptionRule;
import io.gossip.config.input.SecretFile;
import io.gossip.config.input.TextFile;
import io.gossip.core.wire.Keyring;
import io.gossip.isolation.JsonFormat;
import io.gossip.isolation.Workers;
import io.gossip.member.Bytes;
import io.gossip.node.GossipOptions;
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
  private static final Logger LOG = LoggerFactory.getLogger("io.gossip.node.GossipNode");

  private final String path;
  private final RetiredKeys retired;
  private final UnconfirmedKeyring unconfirmed;

  private KeyringFile(String path) {
    this.path = path;
    this.retired = new RetiredKeys(path);
    this.unconfirmed = new UnconfirmedKeyring(path);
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
    return options.getEncrypt() == null || !options.hasKey()
        ? Keyring.off()
        : Keyring.ofBase64(List.of(options.getEncrypt()));
  }

  private NodeKeys keys(GossipOptions options) {
    Keyring given = given(options);
    List<Bytes> configured = given.keys();
    // Vert.x would look in vertx.cwd and on the class path, and a missed file would be overwritten.
    if (!Files.exists(Path.of(path))) {
      if (options.getEncrypt() == null) {
        throw OptionRule.broken(
            "keyring", "be an existing file, unless encrypt provides its first key", path);
      }
      return create(given);
    }
    String text = read();
    Keyring keyring = parse(text);
    SecretFile.restrictIfPublic(Path.of(path), LOG::warn);
    if (!keyring.keys().containsAll(configured) && unconfirmed.covers(text)) {
      return replace(text, given);
    }
    configured.stream().filter(key -> !keyring.keys().contains(key)).forEach(this::requireRetired);
    return new NodeKeys(keyring, this, configured);
  }

  private NodeKeys create(Keyring keyring) {
    // Only at the start: a directory that vanishes later may be a volume that was unmounted.
    try {
      TextFile.createDirectoryOf(Path.of(path));
    } catch (IOException e) {
      throw new IllegalStateException("cannot write the keyring " + path + ": " + e, e);
    }
    // First, so that a crash cannot leave a protected keyring with a wrong key.
    mark(List.of(text(keyring.toBase64())));
    write(keyring.toBase64());
    return new NodeKeys(keyring, this, keyring.keys());
  }

  private NodeKeys replace(String previous, Keyring keyring) {
    String next = text(keyring.toBase64());
    // Both texts are marked meanwhile, so that a crash leaves a keyring that can be replaced.
    mark(List.of(previous, next));
    write(keyring.toBase64());
    mark(List.of(next));
    LOG.info(
        "The configured key has replaced the one in the keyring {}, with which this peer had never met a member",
        path);
    return new NodeKeys(keyring, this, keyring.keys());
  }

  /** A failure only protects the keyring early, so it does not prevent the start. */
  private void mark(List<String> texts) {
    try {
      unconfirmed.mark(texts);
    } catch (IOException e) {
      LOG.warn(
          "Cannot write {}, so another configured key cannot replace this one: {}",
          unconfirmed.file(),
          e.toString());
    }
  }

  /** Protects the keyring against another configured key from now on. Blocks. */
  void confirm() {
    try {
      unconfirmed.clear();
    } catch (IOException e) {
      LOG.warn(
          "Cannot delete {}, so another configured key would replace the keyring: {}",
          unconfirmed.file(),
          e.toString());
    }
  }

  /** An unknown key may be that of another cluster, and must not silently replace the keyring. */
  private void requireRetired(Bytes configured) {
    if (!retired.contains(configured)) {
      throw OptionRule.broken(
          "encrypt",
          "be one of the keys in the keyring " + path,
          "a different key; restore the previous key, or delete the keyring to use the new one");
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

  private String read() {
    try {
      return TextFile.read(Path.of(path));
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("keyring: " + e.getMessage(), e);
    }
  }

  private Keyring parse(String text) {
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

  private static String text(List<String> keys) {
    return JsonFormat.indented(new JsonArray(keys)) + "\n";
  }

  /**
   * Puts the new file in place of the old one, whole or not at all. A few bytes, seldom: done at
   * once, since whoever asked for the change is told whether it is kept.
   *
   * @throws IllegalStateException with a plain text if that fails
   */
  void write(List<String> keys) {
    try {
      TextFile.renew(Path.of(path), text(keys));
    } catch (IOException e) {
      LOG.warn(
          "Cannot write the keyring {}, so a restart would load the old keys: {}",
          path,
          e.toString());
      throw new IllegalStateException("cannot write the keyring " + path + ": " + e, e);
    }
  }
}
