package io.gossip.config.member;

import io.gossip.config.SettingLayers;
import io.gossip.config.input.ConfigReader;
import io.gossip.integration.cluster.ClusteredBusOptions;
import io.gossip.integration.cluster.GossipClusterOptions;
import io.vertx.core.json.JsonObject;
import java.io.File;
import java.net.URL;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Options that the application does not pass in code: the file named by the system property {@value
 * #PROPERTY}, or else the first of {@link #RESOURCES} on the class path. Without a file the manager
 * does not register itself, so it never displaces another cluster manager.
 */
public final class ConfigFile {
  public static final String PROPERTY = "vertx.gossip.config";

  static final String NO_FILE = "the defaults";
  static final String JSON = "the JSON configuration";
  static final List<String> RESOURCES =
      List.of("vertx-gossip.json", "vertx-gossip.yaml", "vertx-gossip.yml");

  private ConfigFile() {}

  public static boolean exists() {
    return System.getProperty(PROPERTY) != null || !resources().isEmpty();
  }

  /** Returns the path or URL of the file, which must {@linkplain #exists exist}. */
  public static String location() {
    String file = System.getProperty(PROPERTY);
    return file != null ? file : resources().get(0).toString();
  }

  /**
   * Returns the options in the file, or the defaults if there is no file, overridden by the {@code
   * GOSSIP_*} variables. Blocks.
   *
   * @throws IllegalArgumentException with the file or variable, and the cause
   */
  public static Configuration read(Map<String, String> environment) {
    return exists()
        ? options(location(), content(), environment)
        : options(NO_FILE, new JsonObject(), environment);
  }

  /**
   * Returns only the section {@code eventBus}, which is needed before Vert.x starts. That instance
   * may not be clustered, so errors are left to {@link #read(Map)}, and a pipe is not consumed.
   * Blocks.
   */
  public static @Nullable ClusteredBusOptions eventBus(Map<String, String> environment) {
    String named = System.getProperty(PROPERTY);
    if (named == null ? !exists() : !new File(named).isFile()) {
      return null;
    }
    try {
      JsonObject section = JsonObject.of("eventBus", content().getValue("eventBus"));
      JsonObject expanded =
          new SettingLayers()
              .memberFile(location(), section, GossipClusterOptions.class, environment);
      return new GossipClusterOptions(expanded).getEventBus();
    } catch (IllegalArgumentException reportedByRead) {
      return null;
    }
  }

  private static JsonObject content() {
    ConfigReader reader = ConfigReader.of(GossipClusterOptions.class);
    String file = System.getProperty(PROPERTY);
    return file != null ? reader.read(Path.of(file)) : reader.read(resources().get(0));
  }

  /** Like {@link #read(Map)}, for JSON that takes the place of the file. */
  public static Configuration read(JsonObject json, Map<String, String> environment) {
    return options(JSON, ConfigReader.withoutComments(json.copy()), environment);
  }

  private static Configuration options(
      String file, JsonObject written, Map<String, String> environment) {
    SettingLayers layers = new SettingLayers();
    JsonObject json = layers.memberFile(file, written, GossipClusterOptions.class, environment);
    layers.environment(environment);
    ClusterVariables.warnOfAgentVariables(environment);
    GossipClusterOptions fromFile;
    try {
      fromFile = new GossipClusterOptions(json);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(file + ": " + e.getMessage(), e);
    }
    GossipClusterOptions options = ClusterVariables.apply(fromFile, layers);
    List<String> nodeFields =
        json.fieldNames().stream()
            .filter(
                field -> !Configuration.SECTIONS.contains(field) && json.getValue(field) != null)
            .toList();
    List<String> variables = ClusterVariables.present(environment);
    OptionSource source =
        new OptionSource(
            variables.isEmpty() ? file : file + " and " + String.join(", ", variables),
            new UnreadFiles(file, written, options).warnings());
    return new Configuration(
        options,
        nodeFields,
        () -> layers.access(fromFile.getWeb()),
        !file.equals(NO_FILE) || !variables.isEmpty(),
        source,
        null);
  }

  static List<URL> resources() {
    return RESOURCES.stream().map(ConfigFile::resource).filter(Objects::nonNull).toList();
  }

  private static @Nullable URL resource(String name) {
    ClassLoader application = Thread.currentThread().getContextClassLoader();
    URL found = application == null ? null : application.getResource(name);
    return found == null ? ConfigFile.class.getClassLoader().getResource(name) : found;
  }
}
