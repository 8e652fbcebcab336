package io.gossip.config.member;

import io.gossip.config.input.ConfigReader;
import io.gossip.config.input.Loopback;
import io.gossip.integration.cluster.GossipClusterOptions;
import io.gossip.node.GossipOptions;
import io.vertx.core.json.JsonObject;
import java.io.File;
import java.net.URL;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds configuration files that a member does not read, and whose key, label and seeds it would
 * otherwise drop silently. A file that says the same as the member's source is not reported,
 * because builds copy files and applications pass their content on. Blocks.
 */
final class UnreadFiles {
  private final ConfigReader reader = ConfigReader.of(GossipClusterOptions.class);
  private final String source;
  private final JsonObject written;
  private final GossipClusterOptions options;

  /**
   * Prepares the search for one member.
   *
   * @param source the name or location of what was read
   * @param written its content, before variables were applied
   * @param options the result
   */
  UnreadFiles(String source, JsonObject written, GossipClusterOptions options) {
    this.source = source;
    this.written = written;
    this.options = options;
  }

  List<String> warnings() {
    Map<String, String> warnings = new LinkedHashMap<>();
    String named = System.getProperty(ConfigFile.PROPERTY);
    if (named != null && !named.equals(source) && differs(new File(named))) {
      warnings.put(url(new File(named)), precedence());
    }
    for (URL resource : ConfigFile.resources()) {
      if (!resource.toString().equals(source)
          && differs(() -> reader.read(resource))
          && (!source.equals(named) || losesKey(() -> reader.read(resource)))
          && !harmlessBesideJson(() -> reader.read(resource))) {
        warnings.put(resource.toString(), precedence());
      }
    }
    for (String name : ConfigFile.RESOURCES) {
      File file = new File(name);
      if (differs(file) && !harmlessBesideJson(() -> reader.read(file.toPath()))) {
        warnings.putIfAbsent(
            url(file),
            source.equals(ConfigFile.NO_FILE)
                ? "the working directory is not searched; put the file on the class path, or name it in the system property "
                    + ConfigFile.PROPERTY
                : precedence());
      }
    }
    return warnings.entrySet().stream()
        .map(file -> "Ignoring " + file.getKey() + " because " + file.getValue())
        .toList();
  }

  /** Has the form of a class path location, so that a file is reported once however it is found. */
  private static String url(File file) {
    return file.toURI().normalize().toString();
  }

  private String precedence() {
    return source + " takes precedence, and the two are not merged; remove one of them";
  }

  private boolean differs(File file) {
    return file.isFile() && differs(() -> reader.read(file.toPath()));
  }

  private boolean differs(Supplier<JsonObject> file) {
    JsonObject content = contentOf(file);
    try {
      return content == null
          || !(content.equals(written)
              || new GossipClusterOptions(content).toJson().equals(options.toJson()));
    } catch (IllegalArgumentException needsVariables) {
      return true;
    }
  }

  /**
   * Tests pass JSON beside the production file. That deserves a warning only if it turns encryption
   * off for a member that other hosts can reach.
   */
  private boolean harmlessBesideJson(Supplier<JsonObject> file) {
    return source.equals(ConfigFile.JSON)
        && (Loopback.is(options.getGossip().getHost()) || !losesKey(file));
  }

  /**
   * The system property is the usual way to replace a packaged file, which an operator cannot
   * remove. That deserves a warning only if it turns encryption off.
   */
  private boolean losesKey(Supplier<JsonObject> file) {
    JsonObject content = contentOf(file);
    return !options.getGossip().hasKey()
        && content != null
        && content.getValue("gossip") instanceof JsonObject gossip
        && hasKey(gossip);
  }

  /** Reads the section as written, because its variables may not be set. */
  private static boolean hasKey(JsonObject gossip) {
    Object encrypt = gossip.getValue("encrypt");
    return gossip.getValue("keyring") != null
        || (encrypt != null && !encrypt.equals(GossipOptions.NO_ENCRYPTION));
  }

  /** A file that is not used must not prevent the start. */
  private static @Nullable JsonObject contentOf(Supplier<JsonObject> file) {
    try {
      return file.get();
    } catch (IllegalArgumentException unreadable) {
      return null;
    }
  }
}
