package io.gossip.cli.common;

import io.gossip.config.input.ConfigReader;
import io.gossip.config.input.JsonText;
import io.gossip.config.input.TextFile;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;

/** Reads the JSON files that are passed to commands. */
public final class JsonFile {
  private JsonFile() {}

  /**
   * Reads an object and removes its comments.
   *
   * @param option the option that names the file
   * @throws WrongUsage with the option, the file and the position of the error
   */
  public static JsonObject object(String option, Path file) {
    try {
      return ConfigReader.readJson(file);
    } catch (IllegalArgumentException e) {
      throw new WrongUsage(option + ": " + e.getMessage());
    }
  }

  /** Reads an array. */
  static JsonArray array(String option, Path file) {
    String text;
    try {
      text = TextFile.read(file);
    } catch (IllegalArgumentException e) {
      throw new WrongUsage(option + ": " + e.getMessage());
    }
    try {
      return JsonText.array(text);
    } catch (IllegalArgumentException e) {
      throw new WrongUsage(option + ": " + file + " " + e.getMessage());
    }
  }
}
