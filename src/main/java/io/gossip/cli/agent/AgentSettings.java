package io.gossip.cli.agent;

import io.gossip.config.DataPaths;
import io.gossip.config.Sections;
import io.gossip.config.SettingLayers;
import io.gossip.member.HostAndPort;
import io.gossip.node.GossipOptions;
import io.gossip.node.runtime.OptionValues;
import io.gossip.storage.StorageOptions;
import io.gossip.web.WebOptions;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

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
   * @throws IllegalArgumentException naming the setting and its rule
   */
  public static AgentSettings of(SettingLayers layers) {
    Sections sections =
        layers.applyTo(new Sections(new GossipOptions(), new StorageOptions(), null));
    GossipOptions gossip = sections.gossip().setStorage(sections.storage() != null);
    checkRelations(gossip);
    StorageOptions storage = Objects.requireNonNullElseGet(sections.storage(), StorageOptions::new);
    if (!layers.namesStore()) {
      storage.setFile(defaultStore(layers, gossip, storage.getKind()).toString());
    }
    WebOptions access = layers.access(null);
    if (access.getActions().equals("on") && access.getUsers() == null) {
      throw new IllegalArgumentException("--web-users is required when --web-actions is on");
    }
    return new AgentSettings(
        gossip,
        gossip.isStorage() ? Optional.of(Path.of(storage.getFile())) : Optional.empty(),
        storage.setAddress(gossip.getAddress()),
        Optional.ofNullable(sections.web())
            .map(web -> new HostAndPort(web.getHost(), web.getPort())),
        access,
        layers.queryCommands());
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
      throw new IllegalArgumentException(
          "the default of \"db\" depends on \"name\": " + e.getMessage(), e);
    }
    return file;
  }

  private static void checkRelations(GossipOptions gossip) {
    try {
      OptionValues.protocol(gossip);
      gossip.checkTogether();
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("\"gossip\": " + e.getMessage(), e);
    }
  }
}
