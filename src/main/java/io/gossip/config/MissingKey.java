package io.gossip.config;

import io.gossip.node.GossipOptions;
import io.vertx.core.json.JsonObject;
import java.util.Map;
import org.slf4j.LoggerFactory;

/** Detects configurations that appear to enable encryption, but do not. */
public final class MissingKey {
  private static final String ENCRYPT = Variable.ENCRYPT.key();
  private static final String KEYRING = Variable.KEYRING.key();

  private MissingKey() {}

  /**
   * Logs a warning if a key or keyring was left empty and nothing else supplies one.
   *
   * @param file the expanded configuration file
   * @param options the result of all layers
   */
  public static void warnIfEmpty(
      JsonObject file, Map<String, String> environment, GossipOptions options) {
    if (options.getEncrypt() != null || options.getKeyring() != null) {
      return;
    }
    JsonObject gossip = file.getValue("gossip") instanceof JsonObject section ? section : file;
    for (Variable setting : new Variable[] {Variable.ENCRYPT, Variable.KEYRING}) {
      String field = "\"" + setting.key() + "\" in the configuration file";
      if (gossip.getValue(setting.key()) != null) {
        warnUnencrypted(field + " is overridden by " + Variable.GOSSIP.variable());
      } else if (file.containsKey(setting.key()) || gossip.containsKey(setting.key())) {
        warnUnencrypted(field + " is empty");
      } else if (environment.containsKey(setting.variable())) {
        warnUnencrypted(setting.variable() + " is empty");
      }
    }
  }

  /** Rejects a key that was indented into a map of strings, where it would be published. */
  static void checkIndentation(String source, JsonObject strings) {
    if (strings.getValue(ENCRYPT) instanceof String value && isKey(value)) {
      throw new IllegalArgumentException(
          "contains the entry \"encrypt\" with a cluster key, which does not enable encryption"
              + " there; move it up one level");
    }
    if (strings.containsKey(KEYRING)) {
      LoggerFactory.getLogger(MissingKey.class)
          .warn(
              "{} contains the entry \"keyring\", which does not enable encryption there; check its"
                  + " indentation",
              source);
    }
  }

  private static boolean isKey(String text) {
    try {
      new GossipOptions().setEncrypt(text);
      return true;
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  private static void warnUnencrypted(String cause) {
    LoggerFactory.getLogger(MissingKey.class).warn("{}, so gossip is not encrypted", cause);
  }
}
