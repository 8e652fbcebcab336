package io.gossip.config;

import io.gossip.config.input.ConfigReader;
import io.gossip.config.input.OptionRule;
import io.gossip.member.HostAndPort;
import io.gossip.member.internal.Printable;
import io.gossip.member.internal.SomeNames;
import io.gossip.node.GossipOptions;
import io.gossip.storage.StorageOptions;
import io.gossip.web.WebOptions;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Combines a file, the {@code GOSSIP_*} variables and flags into options, for the agent and for an
 * application's member. Add the layers in that order, because the later one wins. An object
 * replaces only the fields that it names; any other value replaces the whole setting.
 *
 * <p>A variable is parsed only when its setting is needed, so a wrong one does not stop a program
 * that ignores it. Each failure is an {@link IllegalArgumentException} that names the field,
 * variable or flag. The methods block.
 */
public final class SettingLayers {
  private static final int MAX_NAMES = 12;

  private record Layer(String source, Supplier<Object> value) {
    <V, T> T read(Class<V> type, Function<V, T> reader) {
      try {
        return reader.apply(type.cast(value.get()));
      } catch (IllegalArgumentException e) {
        // Without the cause, whose message could contain a key.
        throw new IllegalArgumentException(
            source + ": " + OptionRule.shown(String.valueOf(e.getMessage())));
      }
    }
  }

  private final Map<Variable, List<Layer>> layers = new EnumMap<>(Variable.class);
  private final Consumer<String> warn;
  private JsonObject written = new JsonObject();

  /** Creates layers that log their warnings. */
  public SettingLayers() {
    this(LoggerFactory.getLogger(SettingLayers.class)::warn);
  }

  public SettingLayers(Consumer<String> warn) {
    this.warn = warn;
  }

  /** Adds an agent's file, in which each top-level field is the value of a variable. */
  public SettingLayers agentFile(Path file, Map<String, String> environment) {
    written = AgentFile.read(file);
    Expansion expansion = new Expansion(file.toString(), environment, AgentFile.SWITCHES);
    for (Map.Entry<String, Object> field : expansion.apply(written, AgentFile.TYPES)) {
      String source = "\"" + OptionRule.shown(field.getKey()) + "\" in " + file;
      add(AgentFile.setting(field.getKey(), source), source, field.getValue());
    }
    return this;
  }

  /**
   * Expands a member's file. Its fields are options, which the caller passes to {@link #applyTo}.
   *
   * @param name the file's name, for messages
   * @param options the class whose setters are the top-level fields
   */
  public JsonObject memberFile(
      String name, JsonObject content, Class<?> options, Map<String, String> environment) {
    written = content;
    return new Expansion(name, environment, Set.of())
        .apply(content, ConfigReader.fieldTypes(options));
  }

  /** Adds the variables, and warns of those that neither this library nor the file uses. */
  public SettingLayers environment(Map<String, String> environment) {
    MisnamedVariables.warnings(environment, written).forEach(warn);
    for (Variable variable : Variable.values()) {
      if (variable.isSet(environment)) {
        add(variable, new Layer(variable.variable(), () -> variable.read(environment)));
      }
    }
    return this;
  }

  /** Adds a flag of the agent; {@code null} means that it was not given. */
  public SettingLayers flag(Variable setting, @Nullable Object value) {
    add(setting, setting.flag().orElse(setting.key()), value);
    return this;
  }

  /**
   * Reads a setting from the last layer that has it.
   *
   * @param reader throws an {@link IllegalArgumentException} with the rule that the value breaks
   */
  public <V, T> Optional<T> get(Variable setting, Class<V> type, Function<V, T> reader) {
    return layers(setting).reversed().stream().findFirst().map(layer -> layer.read(type, reader));
  }

  /** Returns a copy of the options with the layers applied. */
  public Sections applyTo(Sections base) {
    GossipOptions gossip = gossip(base.gossip());
    StorageOptions storage = base.storage();
    if (!layers(Variable.STORAGE).isEmpty() || namesStore()) {
      storage = storage(Objects.requireNonNullElseGet(storage, StorageOptions::new));
    }
    if (namesStore()) {
      gossip.setStorage(storage != null);
    }
    return new Sections(gossip, storage, web(base.web()));
  }

  /** Whether a layer names the file of the store, or disables the store. */
  public boolean namesStore() {
    return storeFile().isPresent();
  }

  /** Returns the dashboard's options with all layers applied except its address. */
  public WebOptions access(@Nullable WebOptions base) {
    WebOptions web =
        merge(
            Variable.WEB_OPTIONS,
            base == null ? new WebOptions() : new WebOptions(base),
            (old, fields) -> new WebOptions(old.toJson().mergeIn(Variable.webOptions(fields))));
    get(Variable.WEB_ACTIONS, String.class, web::setActions);
    get(Variable.WEB_USERS, String.class, file -> web.setUsers(SettingText.file(file).toString()));
    return web;
  }

  /** Returns the commands that respond to an agent's queries, by the name of the query. */
  public Map<String, String> queryCommands() {
    Map<String, String> commands = Map.of();
    for (Layer layer : layers(Variable.ON_QUERY)) {
      Map<String, String> next = layer.read(JsonObject.class, Variable::commands);
      warnOfRemoved(layer, Variable.ON_QUERY, commands.keySet(), next.keySet());
      commands = next;
    }
    return commands;
  }

  /** The member name in the file, before its variables are expanded. */
  public Optional<String> writtenName() {
    Object name = written.getValue(Variable.NAME.key());
    if (name == null && written.getValue(Variable.GOSSIP.key()) instanceof JsonObject gossip) {
      name = gossip.getValue(Variable.NAME.key());
    }
    return name instanceof String text ? Optional.of(text) : Optional.empty();
  }

  private GossipOptions gossip(GossipOptions base) {
    GossipOptions gossip = new GossipOptions(base);
    for (Layer layer : layers(Variable.GOSSIP)) {
      JsonObject old = gossip.toJson();
      Set<String> tags = gossip.getTags().keySet();
      gossip = layer.read(JsonObject.class, fields -> new GossipOptions(old.mergeIn(fields)));
      warnOfRemoved(layer, Variable.TAGS, tags, gossip.getTags().keySet());
    }
    applyPeerOptions(gossip);
    return gossip;
  }

  /** A setting of its own, such as {@code name}, wins over that field in any layer's object. */
  private void applyPeerOptions(GossipOptions gossip) {
    for (Variable option : Variable.peerOptions()) {
      get(option, Object.class, value -> option.applyTo(gossip, value));
    }
    for (Layer layer : layers(Variable.TAGS)) {
      Set<String> tags = Set.copyOf(gossip.getTags().keySet());
      layer.read(JsonObject.class, value -> Variable.TAGS.applyTo(gossip, value));
      warnOfRemoved(layer, Variable.TAGS, tags, gossip.getTags().keySet());
    }
  }

  private @Nullable StorageOptions storage(StorageOptions base) {
    StorageOptions storage =
        merge(
            Variable.STORAGE,
            new StorageOptions(base),
            (old, fields) -> new StorageOptions(old.toJson().mergeIn(fields)));
    Optional<Layer> file = storeFile();
    if (file.isEmpty()) {
      return storage;
    }
    return file.get()
        .read(String.class, DataPaths::store)
        .map(path -> storage.setFile(path.toString()))
        .orElse(null);
  }

  /** The setting {@code db}, or else the field {@code file} of the setting {@code storage}. */
  private Optional<Layer> storeFile() {
    if (!layers(Variable.DB).isEmpty()) {
      return Optional.of(layers(Variable.DB).getLast());
    }
    for (Layer layer : layers(Variable.STORAGE).reversed()) {
      JsonObject fields = layer.read(JsonObject.class, Function.identity());
      if (fields.containsKey("file")) {
        return fields.getValue("file") instanceof String file
            ? Optional.of(new Layer(layer.source(), () -> file))
            : Optional.empty();
      }
    }
    return Optional.empty();
  }

  private @Nullable WebOptions web(@Nullable WebOptions base) {
    if (get(Variable.WEB, String.class, SettingText::off).orElse(base == null)) {
      return null;
    }
    Optional<HostAndPort> address =
        get(Variable.WEB, String.class, text -> SettingText.listenAddress(text, -1));
    WebOptions web = access(base);
    address.ifPresent(at -> web.setHost(at.host()).setPort(at.port()));
    return web;
  }

  private <T> T merge(Variable setting, T base, BiFunction<T, JsonObject, T> merger) {
    T options = base;
    for (Layer layer : layers(setting)) {
      T old = options;
      options = layer.read(JsonObject.class, fields -> merger.apply(old, fields));
    }
    return options;
  }

  /** Checks the type of a value at once, even if a later layer replaces it. */
  private void add(Variable setting, String source, @Nullable Object value) {
    if (value != null) {
      Object checked = new Layer(source, () -> value).read(Object.class, setting::checked);
      add(setting, new Layer(source, () -> checked));
    }
  }

  private void add(Variable setting, Layer layer) {
    layers.computeIfAbsent(setting, _ -> new ArrayList<>()).add(layer);
  }

  private List<Layer> layers(Variable setting) {
    return layers.getOrDefault(setting, List.of());
  }

  private void warnOfRemoved(Layer layer, Variable map, Set<String> before, Set<String> after) {
    List<String> removed =
        before.stream()
            .filter(name -> !after.contains(name))
            .map(OptionRule::shown)
            .sorted()
            .toList();
    if (!removed.isEmpty()) {
      warn.accept(
          "%s replaces all of \"%s\", which removes %s; repeat there what should remain"
              .formatted(
                  layer.source(), map.key(), Printable.of(SomeNames.of(removed, MAX_NAMES))));
    }
  }
}
