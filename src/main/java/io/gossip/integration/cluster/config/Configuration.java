package io.gossip.integration.cluster.config;

import io.gossip.integration.cluster.GossipClusterOptions;
import io.gossip.web.WebOptions;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.LocalMap;
import io.vertx.core.shareddata.Shareable;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The settings of a member, from a file and variables or from code.
 *
 * @param managerOnly the fields of the file that only the cluster manager uses
 * @param access the dashboard's options, even if it has no port. They are read on demand, because a
 *     wrong variable must not stop a member that has no dashboard
 * @param given false if there were no options, no file and no variables
 */
public record Configuration(
    GossipClusterOptions options,
    List<String> managerOnly,
    Supplier<WebOptions> access,
    boolean given,
    OptionSource source)
    implements Shareable {
  /** The fields of the file that configure the three verticles. */
  static final List<String> SECTIONS = List.of("storage", "gossip", "web");

  private static final String CODE = "the application's code";
  private static final String MANAGER = "manager";

  /** Wraps options that were set in code. Blocks, to look for files that they replace. */
  public static Configuration of(GossipClusterOptions options) {
    List<String> unread = new UnreadFiles(CODE, options.toJson(), options).warnings();
    return of(options, new OptionSource(CODE, unread));
  }

  /** Wraps options that were set in code, and whose source is already known. */
  public static Configuration of(GossipClusterOptions options, OptionSource source) {
    return new Configuration(
        options,
        List.of(),
        () -> Objects.requireNonNullElseGet(options.getWeb(), WebOptions::new),
        true,
        source);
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
