package io.gossip.config.member;

import io.gossip.integration.cluster.Agreement;
import io.gossip.integration.cluster.GossipClusterOptions;
import io.gossip.web.WebOptions;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.LocalMap;
import io.vertx.core.shareddata.Shareable;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a member, from a file and variables or from code.
 *
 * @param nodeFields the given fields that configure none of the three verticles
 * @param access the dashboard's options, even if it has no port. They are read on demand, because a
 *     wrong variable must not stop a member that has no dashboard
 * @param given false if there were no options, no file and no variables
 * @param agreement creates the application's backend for shared data; {@code null} if it has none
 */
public record Configuration(
    GossipClusterOptions options,
    List<String> nodeFields,
    Supplier<WebOptions> access,
    boolean given,
    OptionSource source,
    @Nullable Supplier<Agreement> agreement)
    implements Shareable {
  /** The fields of the file that configure the three verticles. */
  static final List<String> SECTIONS = List.of("storage", "gossip", "web");

  private static final String CODE = "the application's code";
  private static final String MANAGER = "manager";

  /** Wraps options that were set in code. Blocks, to look for files that they replace. */
  public static Configuration of(GossipClusterOptions options) {
    List<String> unread = new UnreadFiles(CODE, options.toJson(), options).warnings();
    return new Configuration(
        options,
        changedNodeFields(options),
        () -> Objects.requireNonNullElseGet(options.getWeb(), WebOptions::new),
        true,
        new OptionSource(CODE, unread),
        null);
  }

  private static List<String> changedNodeFields(GossipClusterOptions options) {
    JsonObject defaults = new GossipClusterOptions().toJson();
    return options.toJson().stream()
        .filter(field -> !SECTIONS.contains(field.getKey()))
        .filter(field -> !Objects.equals(field.getValue(), defaults.getValue(field.getKey())))
        .map(Map.Entry::getKey)
        .toList();
  }

  public Configuration withAgreement(@Nullable Supplier<Agreement> own) {
    return new Configuration(options, nodeFields, access, given, source, own);
  }

  /** Whether {@code Gossip.start} gives the member maps, locks and counters. */
  public boolean sharesData() {
    return usesRaft() || agreement != null;
  }

  /** Whether the option {@code sharedData} is {@code disk} or {@code memory}. */
  public boolean usesRaft() {
    return options.getSharedData() != null && !options.getSharedData().equals("off");
  }

  /** Returns the settings of the cluster manager, if this library clusters the instance. */
  public static Optional<Configuration> ofManager(Vertx vertx) {
    return Optional.ofNullable(registry(vertx).get(MANAGER));
  }

  public void registerForManager(Vertx vertx) {
    registry(vertx).put(MANAGER, this);
  }

  /** The event bus address of the peer. */
  public String address() {
    return options.getGossip().getAddress();
  }

  private static LocalMap<String, Configuration> registry(Vertx vertx) {
    return vertx.sharedData().getLocalMap(Configuration.class.getName());
  }
}
