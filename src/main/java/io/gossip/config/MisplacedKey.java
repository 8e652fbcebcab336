package io.gossip.config;

import io.gossip.node.GossipOptions;
import io.vertx.core.json.JsonObject;
import org.slf4j.LoggerFactory;

/** Detects a key or keyring that is indented too far, where it does not enable encryption. */
final class MisplacedKey {
  private static final String ENCRYPT = Variable.ENCRYPT.key();
  private static final String KEYRING = Variable.KEYRING.key();

  private MisplacedKey() {}

  /** Rejects a key that was indented into a map of strings, where it would be published. */
  static void checkIndentation(String source, JsonObject strings) {
    if (strings.getValue(ENCRYPT) instanceof String value && isKey(value)) {
      throw new IllegalArgumentException(
          "contains the entry \"encrypt\" with a cluster key, which does not enable encryption"
              + " there; move it up one level");
    }
    if (strings.containsKey(KEYRING)) {
      LoggerFactory.getLogger(MisplacedKey.class)
          .warn(
              "{} contains the entry \"keyring\", which does not enable encryption there; check its"
                  + " indentation",
              source);
    }
  }

  private static boolean isKey(String text) {
    try {
      return new GossipOptions().setEncrypt(text).hasKey();
    } catch (IllegalArgumentException e) {
      return false;
    }
  }
}
