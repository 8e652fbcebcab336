package io.gossip.config;

import io.gossip.bus.JsonText;
import io.gossip.bus.OptionRule;
import io.gossip.member.HostAndPort;
import io.gossip.node.GossipOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The {@code GOSSIP_*} variables. Those of the agent are also top-level fields of its file. */
public enum Variable {
  NAME("name", Kind.TEXT),
  PROFILE("profile", Kind.TEXT),
  DIALECT("dialect", Kind.TEXT),
  LABEL("label", Kind.TEXT),
  ENCRYPT("encrypt", Kind.SECRET),
  KEYRING("keyring", Kind.TEXT),
  BIND("bind", Kind.TEXT),
  ADVERTISE("advertise", Kind.TEXT),
  JOIN("join", Kind.LIST),
  TAGS("tags", Kind.MAP),
  GOSSIP("gossip", Kind.OBJECT),
  DB("db", Kind.SWITCH),
  STORAGE("storage", Kind.OBJECT),
  WEB("web", Kind.SWITCH),
  WEB_ACTIONS("webActions", Kind.TEXT),
  WEB_USERS("webUsers", Kind.TEXT),
  WEB_OPTIONS("webOptions", Kind.OBJECT),
  ON_QUERY("onQuery", Kind.COMMANDS),
  SHARED_DATA("sharedData", Kind.SWITCH);

  /** The fields of {@link #WEB_OPTIONS}. The other web options have variables of their own. */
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

  Variable(String key, Kind kind) {
    this.key = key;
    this.kind = kind;
  }

  /** The variables that {@link #applyTo} accepts, in the order in which to apply them. */
  public static List<Variable> peerOptions() {
    return List.of(NAME, PROFILE, DIALECT, LABEL, ENCRYPT, KEYRING, BIND, ADVERTISE, JOIN, TAGS);
  }

  /** The field name in the agent's file. */
  public String key() {
    return key;
  }

  /** The name in the environment. */
  public String variable() {
    return "GOSSIP_" + name();
  }

  /** The type of the field, as {@code ConfigReader} expects it. */
  public Class<?> type() {
    return switch (kind) {
      case TEXT, SECRET, SWITCH -> String.class;
      case LIST -> List.class;
      case MAP, COMMANDS, OBJECT -> Map.class;
    };
  }

  /** An empty variable is unset, because Compose passes one on for a value that nobody has set. */
  public boolean isSet(Map<String, String> environment) {
    return !text(environment).isEmpty();
  }

  /**
   * Reads the variable. Lists and tags are separated by commas or written as JSON.
   *
   * @throws IllegalArgumentException with the rule that the value breaks
   */
  public Optional<Object> read(Map<String, String> environment) {
    String text = text(environment);
    if (text.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        checked(
            switch (kind) {
              case TEXT, SECRET, SWITCH -> text;
              case LIST -> SettingText.list(text);
              case MAP -> SettingText.tags(text);
              case COMMANDS, OBJECT -> JsonText.object(text);
            }));
  }

  /**
   * Checks the type of a JSON value.
   *
   * @throws IllegalArgumentException with the rule that the value breaks
   */
  public Object checked(Object value) {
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
   * Sets the options for one of {@link #peerOptions}.
   *
   * @param value a {@link #checked} value
   * @throws IllegalArgumentException with the rule that the value breaks
   */
  public GossipOptions applyTo(GossipOptions options, Object value) {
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
  public static JsonObject webOptions(JsonObject given) {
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
    options.setTags(
        tags.stream().collect(Collectors.toMap(Map.Entry::getKey, tag -> (String) tag.getValue())));
    options.checkTogether();
    return options;
  }
}
