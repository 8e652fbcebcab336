package io.gossip.integration.cluster.config;

import io.gossip.bus.OptionRule;
import io.gossip.config.DataPaths;
import io.gossip.config.MisnamedVariables;
import io.gossip.config.Replacement;
import io.gossip.config.SettingText;
import io.gossip.config.Variable;
import io.gossip.integration.cluster.GossipClusterOptions;
import io.gossip.member.HostAndPort;
import io.gossip.node.GossipOptions;
import io.gossip.storage.StorageOptions;
import io.gossip.web.WebOptions;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the agent's {@code GOSSIP_*} variables to the options of the cluster manager.
 *
 * <p>A JSON variable replaces only the fields that it names. The manager's {@code gossip} section
 * also holds the seeds and the key, which a tuning variable must not remove.
 */
public final class ClusterVariables {
  private static final Logger LOG =
      LoggerFactory.getLogger("io.gossip.integration.cluster.ClusterVariables");

  private final GossipClusterOptions options;
  private final Map<String, String> environment;

  private ClusterVariables(GossipClusterOptions options, Map<String, String> environment) {
    this.options = new GossipClusterOptions(options);
    this.environment = environment;
  }

  /**
   * Returns a copy of the options with the variables applied. Blocks.
   *
   * @throws IllegalArgumentException with the variable and the rule that it breaks
   */
  static GossipClusterOptions apply(GossipClusterOptions options, Map<String, String> environment) {
    if (Variable.ON_QUERY.isSet(environment)) {
      LOG.warn("Ignoring GOSSIP_ON_QUERY, which only the agent supports; use GossipClient.onQuery");
    }
    if (!environment.getOrDefault("GOSSIP_CONFIG", "").isBlank()) {
      LOG.warn(
          "Ignoring GOSSIP_CONFIG, which names an agent's file; set the system property {}",
          ConfigFile.PROPERTY);
    }
    GossipClusterOptions result = new ClusterVariables(options, environment).applied();
    Replacement.warnOfRemoved(
        (Variable.TAGS.isSet(environment) ? Variable.TAGS : Variable.GOSSIP).variable(),
        "gossip.tags",
        options.getGossip().getTags().keySet(),
        result.getGossip().getTags().keySet());
    return result;
  }

  /** Warns of variables that have no effect, neither by their name nor through the file. */
  static void warnIfMisnamed(JsonObject file, Map<String, String> environment) {
    MisnamedVariables.warnings(environment, file).forEach(LOG::warn);
  }

  /** Returns the dashboard's options with the variables applied, whether or not it has a port. */
  static WebOptions access(GossipClusterOptions options, Map<String, String> environment) {
    ClusterVariables variables = new ClusterVariables(options, environment);
    variables.applyAccess();
    return variables.webOptions();
  }

  /** The names of the variables that are set. */
  public static List<String> present(Map<String, String> environment) {
    return Arrays.stream(Variable.values())
        .filter(variable -> variable.isSet(environment))
        .map(Variable::variable)
        .toList();
  }

  /**
   * Warns if the variables contradict options that were set in code, which take precedence.
   *
   * @param reader the call that would read them
   */
  public static void warnIfIgnored(
      GossipClusterOptions options, Map<String, String> environment, String reader) {
    List<String> set = present(environment);
    if (!set.isEmpty() && !agree(options, environment)) {
      LOG.warn(
          "Ignoring {} because the application passed its own options; {} reads these variables",
          String.join(", ", set),
          reader);
    }
  }

  private static boolean agree(GossipClusterOptions options, Map<String, String> environment) {
    try {
      return new ClusterVariables(options, environment).applied().toJson().equals(options.toJson());
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  private GossipClusterOptions applied() {
    read(
        Variable.GOSSIP,
        JsonObject.class,
        json -> options.setGossip(new GossipOptions(options.getGossip().toJson().mergeIn(json))));
    for (Variable variable : Variable.peerOptions()) {
      read(variable, Object.class, value -> variable.applyTo(options.getGossip(), value));
    }
    read(Variable.STORAGE, JsonObject.class, this::storage);
    read(Variable.DB, String.class, this::db);
    read(Variable.WEB, String.class, this::web);
    read(Variable.SHARED_DATA, String.class, options::setSharedData);
    if (options.getWeb() != null) {
      applyAccess();
    }
    return options;
  }

  private void applyAccess() {
    read(Variable.WEB_OPTIONS, JsonObject.class, json -> mergeWeb(Variable.webOptions(json)));
    read(Variable.WEB_ACTIONS, String.class, mode -> mergeWeb(JsonObject.of("actions", mode)));
    read(
        Variable.WEB_USERS,
        String.class,
        file -> mergeWeb(JsonObject.of("users", SettingText.file(file).toString())));
  }

  private void storage(JsonObject fields) {
    mergeStorage(fields);
    if (fields.getValue("file") instanceof String file && !Variable.DB.isSet(environment)) {
      db(file);
    }
  }

  private void db(String text) {
    Optional<Path> file = DataPaths.store(text);
    file.ifPresentOrElse(
        path -> mergeStorage(JsonObject.of("file", path.toString())),
        () -> options.setStorage(null));
    options.getGossip().setStorage(file.isPresent());
  }

  private void mergeStorage(JsonObject fields) {
    StorageOptions base = Objects.requireNonNullElseGet(options.getStorage(), StorageOptions::new);
    options.setStorage(new StorageOptions(base.toJson().mergeIn(fields)));
  }

  private void web(String text) {
    if (SettingText.off(text)) {
      options.setWeb(null);
    } else {
      HostAndPort address = SettingText.listenAddress(text, -1);
      mergeWeb(JsonObject.of("host", address.host(), "port", address.port()));
    }
  }

  private void mergeWeb(JsonObject fields) {
    options.setWeb(new WebOptions(webOptions().toJson().mergeIn(fields)));
  }

  private WebOptions webOptions() {
    return Objects.requireNonNullElseGet(options.getWeb(), WebOptions::new);
  }

  private <T> void read(Variable variable, Class<T> type, Consumer<T> action) {
    try {
      variable.read(environment).map(type::cast).ifPresent(action);
    } catch (IllegalArgumentException e) {
      // Without the cause, whose message could contain a key.
      throw new IllegalArgumentException(
          variable.variable() + ": " + OptionRule.shown(String.valueOf(e.getMessage())));
    }
  }
}
