package io.gossip.cli.agent;

import io.gossip.cli.common.HostPort;
import io.gossip.cli.common.WrongUsage;
import io.gossip.config.DataPaths;
import io.gossip.config.SettingText;
import io.gossip.config.Variable;
import io.gossip.member.HostAndPort;
import io.gossip.node.GossipOptions;
import io.gossip.node.OptionValues;
import io.gossip.storage.StorageOptions;
import io.gossip.web.WebOptions;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What one agent runs with, all checked.
 *
 * @param gossip of its peer
 * @param db its file; empty for none
 * @param storage how that file is kept
 * @param web where its HTTP API and dashboard listen; empty for nowhere
 * @param access who may change something there
 * @param onQuery commands that answer queries, by the query's name
 */
public record AgentSettings(
    GossipOptions gossip,
    Optional<Path> db,
    StorageOptions storage,
    Optional<HostAndPort> web,
    WebOptions access,
    Map<String, String> onQuery) {
  /**
   * Makes the settings.
   *
   * @param layers file, environment and flags; the defaults are added here
   * @throws WrongUsage naming the setting and its rule
   */
  public static AgentSettings of(SettingLayers layers) {
    GossipOptions gossip =
        layers
            .get(AgentSetting.GOSSIP, JsonObject.class, GossipOptions::new)
            .orElseGet(GossipOptions::new);
    Set<String> sectionTags = gossip.getTags().keySet();
    for (Variable option : Variable.peerOptions()) {
      layers.get(AgentSetting.of(option), Object.class, value -> option.applyTo(gossip, value));
    }
    layers.warnOfRemovedTags(sectionTags, gossip);
    checkRelations(gossip);
    StorageOptions storage =
        layers
            .get(AgentSetting.STORAGE, JsonObject.class, StorageOptions::new)
            .orElseGet(StorageOptions::new);
    Optional<Path> file =
        layers
            .get(AgentSetting.DB, String.class, DataPaths::store)
            .or(
                () ->
                    layers
                        .get(AgentSetting.STORAGE, JsonObject.class, AgentSettings::file)
                        .flatMap(given -> given))
            .orElseGet(() -> Optional.of(defaultStore(layers, gossip, storage.getKind())));
    Map<String, String> onQuery =
        layers
            .get(AgentSetting.ON_QUERY, JsonObject.class, AgentSettings::commands)
            .orElseGet(Map::of);
    file.ifPresent(path -> storage.setFile(path.toString()));
    storage.setAddress(gossip.getAddress());
    return new AgentSettings(
        gossip.setStorage(file.isPresent()), file, storage, web(layers), access(layers), onQuery);
  }

  /** The store that the storage options name or disable, if they do either. */
  private static Optional<Optional<Path>> file(JsonObject storage) {
    return Optional.ofNullable(storage.getString("file")).map(DataPaths::store);
  }

  /** The file is named after the member, whose name an earlier release did not expand. */
  private static Path defaultStore(SettingLayers layers, GossipOptions gossip, String kind) {
    Path folder = Path.of("");
    Path file = DefaultStore.of(gossip, kind, folder);
    try {
      layers
          .writtenName()
          .filter(name -> name.contains("$"))
          .ifPresent(name -> DataPaths.checkMoved(DefaultStore.of(name, kind, folder), file));
    } catch (IllegalArgumentException e) {
      throw new WrongUsage("the default of \"db\" depends on \"name\": " + e.getMessage());
    }
    return file;
  }

  private static Optional<HostAndPort> web(SettingLayers layers) {
    return layers
        .get(
            AgentSetting.WEB,
            String.class,
            text ->
                Optional.of(text).filter(value -> !SettingText.off(value)).map(AgentSettings::at))
        .flatMap(address -> address);
  }

  private static WebOptions access(SettingLayers layers) {
    WebOptions access =
        layers
            .get(AgentSetting.WEB_OPTIONS, JsonObject.class, AgentSettings::webOptions)
            .orElseGet(WebOptions::new);
    layers.get(AgentSetting.WEB_ACTIONS, String.class, access::setActions);
    layers.get(
        AgentSetting.WEB_USERS,
        String.class,
        text -> access.setUsers(SettingText.file(text).toString()));
    if (access.getActions().equals("on") && access.getUsers() == null) {
      throw new WrongUsage("--web-users is required when --web-actions is on");
    }
    return access;
  }

  private static WebOptions webOptions(JsonObject given) {
    return new WebOptions(Variable.webOptions(given));
  }

  private static HostAndPort at(String text) {
    return HostPort.parse(text, -1);
  }

  private static Map<String, String> commands(JsonObject byName) {
    Map<String, String> commands = texts(byName);
    commands.forEach(
        (name, command) -> {
          if (name.isBlank() || command.isBlank()) {
            throw new IllegalArgumentException("must be NAME=COMMAND, was " + name + "=" + command);
          }
        });
    return commands;
  }

  private static void checkRelations(GossipOptions gossip) {
    try {
      OptionValues.protocol(gossip);
      gossip.checkTogether();
    } catch (IllegalArgumentException e) {
      throw new WrongUsage("\"gossip\": " + e.getMessage());
    }
  }

  private static Map<String, String> texts(JsonObject object) {
    return object.stream()
        .collect(Collectors.toMap(Map.Entry::getKey, entry -> (String) entry.getValue()));
  }
}
