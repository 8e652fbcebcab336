package io.gossip.config;

import io.gossip.config.input.JsonText;
import io.gossip.config.input.OptionRule;
import io.gossip.member.HostAndPort;
import io.gossip.node.GossipOptions;
import io.gossip.storage.StorageOptions;
import io.gossip.web.WebOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The {@code GOSSIP_*} variables. Those of the agent are also fields of its file, and most are
 * flags.
 */
public enum Variable {
  NAME("name", Kind.TEXT, "--name"),
  BIND("bind", Kind.TEXT, "--bind"),
  ADVERTISE("advertise", Kind.TEXT, "--advertise"),
  JOIN("join", Kind.LIST, "--join"),
  TAGS("tags", Kind.MAP, "--tag"),
  PROFILE("profile", Kind.TEXT, "--profile"),
  DIALECT("dialect", Kind.TEXT, "--dialect"),
  DB("db", Kind.SWITCH, "--db"),
  STORAGE("storage", Kind.OBJECT, null),
  WEB("web", Kind.SWITCH, "--web"),
  WEB_ACTIONS("webActions", Kind.TEXT, "--web-actions"),
  WEB_USERS("webUsers", Kind.TEXT, "--web-users"),
  WEB_OPTIONS("webOptions", Kind.OBJECT, null),
  LABEL("label", Kind.TEXT, "--label"),
  ENCRYPT("encrypt", Kind.SECRET, "--encrypt"),
  KEYRING("keyring", Kind.TEXT, "--keyring"),
  ON_QUERY("onQuery", Kind.COMMANDS, "--on-query"),
  GOSSIP("gossip", Kind.OBJECT, null),
  SHARED_DATA("sharedData", Kind.SWITCH, null);

  /** The fields of {@link #WEB_OPTIONS}. The other web options have variables of their own. */
  private static final List<String> WEB_FIELDS =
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

  private enum Kind {
    TEXT,
    /** A string that no message shows. */
    SECRET,
    /** A string, or {@code false} to disable the feature. */
    SWITCH,
    LIST,
    MAP,
    /** A map whose values may contain commas, so that it is always written as JSON. */
    COMMANDS,
    OBJECT
  }

  private final String key;
  private final Kind kind;
  private final @Nullable String flag;

  Variable(String key, Kind kind, @Nullable String flag) {
    this.key = key;
    this.kind = kind;
    this.flag = flag;
  }

  /** The settings of the agent, which has no shared data. */
  public static List<Variable> ofAgent() {
    return Arrays.stream(values()).filter(variable -> variable != SHARED_DATA).toList();
  }

  /** The variables that {@link #applyTo} accepts, except {@link #TAGS}, which must follow them. */
  static List<Variable> peerOptions() {
    return List.of(NAME, PROFILE, DIALECT, LABEL, ENCRYPT, KEYRING, BIND, ADVERTISE, JOIN);
  }

  /** The field name in the agent's file. */
  public String key() {
    return key;
  }

  /** The name in the environment. */
  public String variable() {
    return "GOSSIP_" + name();
  }

  /** The agent's flag, if there is one. */
  public Optional<String> flag() {
    return Optional.ofNullable(flag);
  }

  /** The type of the field, as {@code ConfigReader} expects it. */
  Class<?> type() {
    return switch (this) {
      case GOSSIP -> GossipOptions.class;
      case STORAGE -> StorageOptions.class;
      case WEB_OPTIONS -> WebOptions.class;
      case JOIN -> List.class;
      case TAGS, ON_QUERY -> Map.class;
      default -> String.class;
    };
  }

  /** An empty variable is unset, because Compose passes one on for a value that nobody has set. */
  public boolean isSet(Map<String, String> environment) {
    return !text(environment).isEmpty();
  }

  /**
   * Reads a variable that is set. Lists and tags are separated by commas or written as JSON.
   *
   * @throws IllegalArgumentException with the rule that the value breaks
   */
  Object read(Map<String, String> environment) {
    String text = text(environment);
    return checked(
        switch (kind) {
          case TEXT, SECRET, SWITCH -> text;
          case LIST -> SettingText.list(text);
          case MAP -> SettingText.tags(text);
          case COMMANDS, OBJECT -> JsonText.object(text);
        });
  }

  /**
   * Checks the type of a JSON value.
   *
   * @throws IllegalArgumentException with the rule that the value breaks
   */
  Object checked(Object value) {
    if (kind == Kind.SWITCH && value.equals(false)) {
      return "off";
    }
    boolean fits =
        switch (kind) {
          case TEXT, SECRET, SWITCH -> value instanceof String;
          case LIST -> value instanceof JsonArray && JsonText.nonString(value).isEmpty();
          case MAP, COMMANDS -> value instanceof JsonObject && JsonText.nonString(value).isEmpty();
          case OBJECT -> value instanceof JsonObject;
        };
    if (fits) {
      checkPaths(value);
      return value;
    }
    String was = ", was " + JsonText.described(value);
    throw new IllegalArgumentException(
        switch (kind) {
          case SECRET -> "must be a string";
          case TEXT, SWITCH -> "must be a string" + was;
          case LIST -> "must be a list of strings" + was + JsonText.nonString(value);
          case MAP, COMMANDS -> "must be an object of strings" + was + JsonText.nonString(value);
          case OBJECT -> "must be an object" + was;
        });
  }

  /**
   * Sets the options for {@link #TAGS} or one of {@link #peerOptions}.
   *
   * @param value a {@link #checked} value
   * @throws IllegalArgumentException with the rule that the value breaks
   */
  GossipOptions applyTo(GossipOptions options, Object value) {
    return switch (this) {
      case NAME -> options.setName((String) value);
      case PROFILE -> options.setProfile((String) value);
      case DIALECT -> options.setDialect((String) value);
      case LABEL -> options.setLabel((String) value);
      case ENCRYPT -> options.setEncrypt((String) value);
      case KEYRING -> options.setKeyring(SettingText.file((String) value).toString());
      case BIND -> bind(options, (String) value);
      case ADVERTISE -> advertise(options, (String) value);
      case JOIN -> options.setSeeds(((JsonArray) value).stream().map(String.class::cast).toList());
      case TAGS -> tags(options, (JsonObject) value);
      default -> throw new IllegalStateException(this + " is not an option of the peer");
    };
  }

  /**
   * Checks the value of {@link #WEB_OPTIONS}, and returns a copy with {@code ~/} resolved.
   *
   * @throws IllegalArgumentException if a field is not allowed there
   */
  static JsonObject webOptions(JsonObject given) {
    JsonObject options = given.copy();
    for (String field : given.fieldNames()) {
      if (!WEB_FIELDS.contains(field)) {
        throw new IllegalArgumentException(
            OptionRule.shown(field)
                + " is not allowed here; expected one of "
                + String.join(", ", WEB_FIELDS));
      }
      if (DataPaths.isPath(field) && given.getValue(field) instanceof String path) {
        options.put(field, SettingText.file(path).toString());
      }
    }
    return options;
  }

  /**
   * Converts the value of {@link #ON_QUERY}.
   *
   * @throws IllegalArgumentException if a name or a command is empty
   */
  static Map<String, String> commands(JsonObject byName) {
    Map<String, String> commands = strings(byName);
    commands.forEach(
        (name, command) -> {
          if (name.isBlank() || command.isBlank()) {
            throw new IllegalArgumentException("must be NAME=COMMAND, was " + name + "=" + command);
          }
        });
    return commands;
  }

  private void checkPaths(Object value) {
    if (value instanceof String text && DataPaths.isPath(key)) {
      DataPaths.checkSyntax(text);
    } else if (value instanceof JsonObject section && kind == Kind.OBJECT) {
      for (String field : section.fieldNames()) {
        if (section.getValue(field) instanceof String text && DataPaths.isPath(field)) {
          try {
            DataPaths.checkSyntax(text);
          } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(field + " " + e.getMessage(), e);
          }
        }
      }
    }
  }

  private String text(Map<String, String> environment) {
    return SettingText.plain(environment.getOrDefault(variable(), ""));
  }

  private static GossipOptions bind(GossipOptions options, String text) {
    HostAndPort address = SettingText.listenAddress(text, GossipOptions.DEFAULT_PORT);
    return options.setHost(address.host()).setPort(address.port());
  }

  private static GossipOptions advertise(GossipOptions options, String text) {
    HostAndPort address = HostAndPort.parse(text, 0);
    return options
        .setAdvertiseHost(address.host())
        .setAdvertisePort(address.port() == 0 ? null : address.port());
  }

  /** Checks the size at once, so that the message can name the source of the tags. */
  private static GossipOptions tags(GossipOptions options, JsonObject tags) {
    options.setTags(strings(tags));
    options.checkTogether();
    return options;
  }

  private static Map<String, String> strings(JsonObject object) {
    return object.stream()
        .collect(Collectors.toMap(Map.Entry::getKey, entry -> (String) entry.getValue()));
  }
}
