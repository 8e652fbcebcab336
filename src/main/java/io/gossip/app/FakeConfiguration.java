package io.gossip.app;

import io.gossip.assembly.LocalMember;
import io.gossip.bus.internal.Addresses;
import io.gossip.config.member.Configuration;
import io.gossip.config.member.OptionSource;
import io.gossip.integration.cluster.GossipClusterOptions;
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
    return Optional.of(new Configuration(options, List.of(), WebOptions::new, false, SOURCE, null));
  }

  /** Like {@link #at}, for the address in the JSON, or the default address if it names none. */
  static Optional<Configuration> matching(Vertx vertx, JsonObject json) {
    return json.getValue("gossip") instanceof JsonObject section
            && section.getValue("address") instanceof String address
            && !address.contains("${")
        ? at(vertx, address)
        : at(vertx, Addresses.DEFAULT_PREFIX);
  }

  static boolean isFake(Configuration configuration) {
    return configuration.source().equals(SOURCE);
  }
}
