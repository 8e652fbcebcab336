package io.gossip.config;

import io.gossip.config.input.ConfigReader;
import io.gossip.config.input.OptionRule;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;

/** Finds options in the wrong section, which that section alone could only call unknown. */
public final class MisplacedOptions {
  private MisplacedOptions() {}

  /**
   * Checks the sections of a configuration.
   *
   * @param types the types of the top-level fields
   * @throws IllegalArgumentException with the place where an option belongs
   */
  public static void check(JsonObject given, Map<String, Class<?>> types) {
    for (String section : given.fieldNames()) {
      if (given.getValue(section) instanceof JsonObject fields && isSection(types, section)) {
        for (String field : fields.fieldNames()) {
          if (!has(types, section, field)) {
            checkUnknown(section, field, types);
          }
        }
      }
    }
  }

  private static void checkUnknown(String section, String field, Map<String, Class<?>> types) {
    List<String> owners =
        types.keySet().stream().filter(other -> has(types, other, field)).sorted().toList();
    if (types.containsKey(field) || !owners.isEmpty()) {
      throw new IllegalArgumentException(
          "%s is not an option of the section %s; move it %s"
              .formatted(
                  OptionRule.shown(field),
                  section,
                  types.containsKey(field)
                      ? "to the top level"
                      : "into the section " + String.join(" or ", owners)));
    }
  }

  private static boolean isSection(Map<String, Class<?>> types, String name) {
    return types.getOrDefault(name, Object.class).getName().endsWith("Options");
  }

  private static boolean has(Map<String, Class<?>> types, String section, String field) {
    return isSection(types, section)
        && ConfigReader.fieldTypes(types.getOrDefault(section, Object.class)).containsKey(field);
  }
}
