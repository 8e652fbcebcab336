package io.gossip.app;

import io.gossip.bus.Addresses;
import io.gossip.bus.internal.LocalMember;
import io.gossip.integration.cluster.GossipClusterOptions;
import io.gossip.integration.cluster.config.Configuration;
import io.gossip.integration.cluster.config.OptionSource;
import io.gossip.node.GossipOptions;
import io.gossip.web.WebOptions;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;

/** Selects a running {@code FakeGossip}, for which default options replace the application's. */
final class FakeConfiguration {
  private static final OptionSource SOURCE = new OptionSource("FakeGossip", List.of());

  private FakeConfiguration() {}

  /** Returns the configuration of the fake with this event bus address, if one is running. */
  static Optional<Configuration> at(Vertx vertx, String address) {
    if (!LocalMember.of(vertx, address).fake()) {
      return Optional.empty();
    }
    GossipClusterOptions options =
        new GossipClusterOptions().setGossip(new GossipOptions().setAddress(address));
    return Optional.of(new Configuration(options, List.of(), WebOptions::new, false, SOURCE));
  }

  /**
   * Like {@link #at}, for the address in the JSON. If only a file or a variable could name the
   * address, it is the default one if that is in use, and otherwise that of the only fake.
   *
   * @throws IllegalStateException if several fakes qualify
   */
  static Optional<Configuration> matching(Vertx vertx, JsonObject json) {
    List<String> fakes = LocalMember.fakesIn(vertx);
    if (fakes.isEmpty()) {
      return Optional.empty();
    }
    if (json.getValue("gossip") instanceof JsonObject section
        && section.getValue("address") instanceof String address
        && !address.contains("${")) {
      return at(vertx, address);
    }
    if (LocalMember.of(vertx, Addresses.DEFAULT_PREFIX).calls() != null) {
      return at(vertx, Addresses.DEFAULT_PREFIX);
    }
    if (fakes.size() > 1) {
      throw new IllegalStateException(
          "Cannot choose among the FakeGossip instances at "
              + fakes
              + "; pass the option gossip.address to Gossip.start");
    }
    return at(vertx, fakes.get(0));
  }

  static boolean isFake(Configuration configuration) {
    return configuration.source().equals(SOURCE);
  }
}
