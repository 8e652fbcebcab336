package io.gossip;

import io.gossip.core.protocol.Setting;
import io.gossip.node.GossipOptions;
import io.gossip.node.runtime.OptionValues;
import io.gossip.node.runtime.StateDefaults;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Writes the tables of options of the manual, from the data objects and their javadoc. */
final class OptionsPage {
  private static final Pattern SETTER =
      Pattern.compile(
          "/\\*\\*((?:(?!\\*/).)*)\\*/\\s*(?:@\\w+\\s*)*public [\\w<>]+ set(\\w+)\\(",
          Pattern.DOTALL);
  private static final Pattern DEFAULT = Pattern.compile(" Defaults to (\\S+)\\.$");
  private static final String TOP =
      """
      = Options
      // Generated from the Javadoc of the option classes. To update, run OptionsPageTest with -Doptions.write=true.

      Pass options to a verticle in code or as its JSON deployment configuration. The agent reads them from its
      configuration file (`--config`). An invalid value is rejected with an error that names the option, the value and
      the rule.

      In the Default column, a dash means that there is no fixed value; see the description. Options that depend on
      `profile` show the `lan` value, followed by the `wan` and `local` values where they differ.

      The guides list xref:keyed.adoc#options[`KeyedOptions`], xref:singletons.adoc#failures[`SingletonOptions`] and
      xref:ownership.adoc#_weights[`OwnershipOptions`], which are set only in code.
      """;

  private OptionsPage() {}

  static String of(List<Class<?>> dataObjects) throws Exception {
    StringBuilder page = new StringBuilder(TOP);
    for (Class<?> type : dataObjects) {
      page.append("\n== `").append(type.getSimpleName()).append("`\n\n");
      page.append("[cols=\"3,2,7\",options=\"header\"]\n|===\n|Option |Default |Description\n");
      Object defaults = type.getConstructor().newInstance();
      for (Class<?> level : levels(type)) {
        rows(page, level, defaults);
      }
      page.append("|===\n");
    }
    return page.toString();
  }

  /** A class and what it inherits from, its own options first. */
  private static List<Class<?>> levels(Class<?> type) {
    List<Class<?>> levels = new ArrayList<>();
    for (Class<?> level = type; level != Object.class; level = level.getSuperclass()) {
      levels.add(level);
    }
    return levels;
  }

  private static void rows(StringBuilder page, Class<?> level, Object defaults) throws Exception {
    for (var setter : SETTER.matcher(source(level)).results().toList()) {
      String property = setter.group(2);
      String name = property.substring(0, 1).toLowerCase(Locale.ROOT) + property.substring(1);
      String value = value(defaults, property);
      page.append("\n|`").append(name).append("`\n|").append(value);
      page.append("\n|").append(withoutRepetition(prose(setter.group(1)), value)).append('\n');
    }
  }

  /** Leaves out a closing sentence that only repeats the Default column. */
  private static String withoutRepetition(String description, String value) {
    var sentence = DEFAULT.matcher(description);
    return sentence.find() && value.equals("`" + sentence.group(1).replaceAll("[`+,]", "") + "`")
        ? description.substring(0, sentence.start())
        : description;
  }

  private static String source(Class<?> type) throws IOException {
    return Files.readString(Path.of("src/main/java", type.getName().replace('.', '/') + ".java"));
  }

  private static String value(Object defaults, String property) throws Exception {
    Object value = getter(defaults, property);
    if (value == null && defaults instanceof GossipOptions) {
      String name = property.substring(0, 1).toLowerCase(Locale.ROOT) + property.substring(1);
      var setting = Setting.of(name);
      if (setting.isPresent()) {
        return ofProfiles(setting.get());
      }
      value = StateDefaults.byOption().get(name);
    }
    String text = value == null ? "" : value.toString();
    return text.isEmpty() || text.equals("[]") || text.equals("{}") || text.contains("@")
        ? "–"
        : "`" + text + "`";
  }

  /** What each profile has for an option that nobody set. */
  private static String ofProfiles(Setting setting) {
    String lan = ofProfile(setting, "lan");
    StringBuilder text = new StringBuilder("`" + lan + "`");
    for (String profile : List.of("wan", "local")) {
      String value = ofProfile(setting, profile);
      if (!value.equals(lan)) {
        text.append(", ").append(profile).append(" `").append(value).append('`');
      }
    }
    return text.toString();
  }

  private static String ofProfile(Setting setting, String profile) {
    long value = setting.in(OptionValues.protocol(new GossipOptions().setProfile(profile)));
    return setting.isSwitch() ? String.valueOf(value == 1) : String.valueOf(value);
  }

  private static Object getter(Object defaults, String property) throws Exception {
    for (String prefix : List.of("get", "is")) {
      for (var method : defaults.getClass().getMethods()) {
        if (method.getName().equals(prefix + property) && method.getParameterCount() == 0) {
          method.setAccessible(true); // public methods of package-private ancestors
          return method.invoke(defaults);
        }
      }
    }
    throw new AssertionError("no getter of " + property);
  }

  private static String prose(String javadoc) {
    return javadoc
        .replaceAll("(?m)^\\s*\\* ?", "")
        .replaceAll("(?s)\\n@(?:throws|param|return|since).*", "")
        .replaceAll("</?p>", "")
        .replaceAll("(?s)\\{@code\\s+([^}]*)\\}", "`+$1+`")
        .replaceAll("\\{@link(?:plain)?\\s+#?([^}\\s]+)\\}", "`+$1+`")
        .replaceAll("\\s+", " ")
        .replace("|", "\\|")
        .trim();
  }
}
