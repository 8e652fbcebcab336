package io.gossip.cli.agent;

import io.gossip.bus.OptionRule;
import io.gossip.cli.common.HostPort;
import io.gossip.cli.common.SettingText;
import io.gossip.cli.common.WrongUsage;
import io.gossip.member.HostAndPort;
import io.gossip.node.GossipOptions;
import io.gossip.storage.StorageOptions;
import io.gossip.web.WebOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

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
  static final List<String> WEB_FIELDS =
      List.of(
          "reading",
          "trustedProxies",
          "userHeader",
          "allowedHosts",
          "tlsCertificate",
          "tlsKey",
          "tlsPasswordFile",
          "tlsClientAuthorities",
          "eventsKept",
          "maxStreams");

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
    set(layers, AgentSetting.NAME, gossip, GossipOptions::setName);
    set(layers, AgentSetting.PROFILE, gossip, GossipOptions::setProfile);
    set(layers, AgentSetting.DIALECT, gossip, GossipOptions::setDialect);
    set(layers, AgentSetting.LABEL, gossip, GossipOptions::setLabel);
    set(layers, AgentSetting.ENCRYPT, gossip, GossipOptions::setEncrypt);
    set(layers, AgentSetting.KEYRING, gossip, AgentSettings::keyring);
    set(layers, AgentSetting.BIND, gossip, AgentSettings::bind);
    set(layers, AgentSetting.ADVERTISE, gossip, AgentSettings::advertise);
    layers.get(
        AgentSetting.JOIN,
        JsonArray.class,
        seeds -> gossip.setSeeds(seeds.stream().map(String.class::cast).toList()));
    layers.get(AgentSetting.TAGS, JsonObject.class, tags -> tags(gossip, texts(tags)));
    checkRelations(gossip);
    StorageOptions storage =
        layers
            .get(AgentSetting.STORAGE, JsonObject.class, StorageOptions::new)
            .orElseGet(StorageOptions::new);
    String db =
        layers
            .get(AgentSetting.DB, String.class, AgentSettings::notEmpty)
            .or(
                () ->
                    layers
                        .get(AgentSetting.STORAGE, JsonObject.class, AgentSettings::file)
                        .flatMap(given -> given))
            .orElse(null);
    if (db == null) {
      db = DefaultStore.of(gossip, storage.getKind(), Path.of("")).toString();
    }
    Optional<Path> file =
        Optional.of(db).filter(text -> !SettingText.off(text)).map(SettingText::file);
    Map<String, String> onQuery =
        layers
            .get(AgentSetting.ON_QUERY, JsonObject.class, AgentSettings::commands)
            .orElseGet(Map::of);
    file.ifPresent(path -> storage.setFile(path.toString()));
    storage.setAddress(gossip.getAddress());
    return new AgentSettings(
        gossip.setStorage(file.isPresent()), file, storage, web(layers), access(layers), onQuery);
  }

  private static void set(
      SettingLayers layers,
      AgentSetting setting,
      GossipOptions options,
      BiConsumer<GossipOptions, String> setter) {
    layers.get(
        setting,
        String.class,
        value -> {
          setter.accept(options, value);
          return value;
        });
  }

  /** What the file is called in the options of the store, if it is. */
  private static Optional<String> file(JsonObject storage) {
    return Optional.ofNullable(storage.getString("file"));
  }

  private static void keyring(GossipOptions options, String text) {
    options.setKeyring(SettingText.file(text).toString());
  }

  /** Checked at once, so that the message can say where they come from. */
  private static GossipOptions tags(GossipOptions options, Map<String, String> tags) {
    options.setTags(tags).checkTogether();
    return options;
  }

  private static void bind(GossipOptions options, String text) {
    HostAndPort address = HostPort.parse(text, GossipOptions.DEFAULT_PORT);
    options.setHost(address.host()).setPort(address.port());
  }

  private static void advertise(GossipOptions options, String text) {
    HostAndPort address = HostAndPort.parse(text, 0);
    options.setAdvertiseHost(address.host());
    options.setAdvertisePort(address.port() == 0 ? null : address.port());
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

  /** Their other fields are settings of their own. */
  private static WebOptions webOptions(JsonObject given) {
    for (String field : given.fieldNames()) {
      if (!WEB_FIELDS.contains(field)) {
        throw new IllegalArgumentException(
            OptionRule.shown(field)
                + " is not allowed here; expected one of "
                + String.join(", ", WEB_FIELDS));
      }
    }
    WebOptions options = new WebOptions(given);
    return options
        .setTlsCertificate(file(options.getTlsCertificate()))
        .setTlsKey(file(options.getTlsKey()))
        .setTlsPasswordFile(file(options.getTlsPasswordFile()))
        .setTlsClientAuthorities(file(options.getTlsClientAuthorities()));
  }

  private static @Nullable String file(@Nullable String text) {
    return text == null ? null : SettingText.file(text).toString();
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
      gossip.toProtocolConfig();
      gossip.checkTogether();
    } catch (IllegalArgumentException e) {
      throw new WrongUsage("\"gossip\": " + e.getMessage());
    }
  }

  private static String notEmpty(String text) {
    if (text.isBlank()) {
      throw new IllegalArgumentException("must be a file name or none, was empty");
    }
    return text;
  }

  private static Map<String, String> texts(JsonObject object) {
    return object.stream()
        .collect(Collectors.toMap(Map.Entry::getKey, entry -> (String) entry.getValue()));
  }
}
