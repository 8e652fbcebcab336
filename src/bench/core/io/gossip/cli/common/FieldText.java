package io.gossip.cli.common;

import io.gossip.config.input.JsonText;
import io.vertx.core.json.JsonObject;

/** One field of the gossip options, written {@code gossip.FIELD=VALUE}; fields may be nested. */
public final class FieldText {
  private static final String ROOT = "gossip.";

  private FieldText() {}

  /**
   * Puts it into the options.
   *
   * @throws WrongUsage if it has another form
   */
  public static void put(String text, JsonObject options) {
    int equals = text.indexOf('=');
    if (!text.startsWith(ROOT) || equals <= ROOT.length()) {
      throw new WrongUsage("--set must be gossip.FIELD=VALUE, was \"" + text + "\"");
    }
    String[] path = text.substring(ROOT.length(), equals).split("\\.", -1);
    JsonObject inner = options;
    for (int i = 0; i < path.length - 1; i++) {
      if (!(inner.getValue(path[i]) instanceof JsonObject)) {
        inner.put(path[i], new JsonObject());
      }
      inner = inner.getJsonObject(path[i]);
    }
    inner.put(path[path.length - 1], JsonText.valueOrText(text.substring(equals + 1)));
  }
}
