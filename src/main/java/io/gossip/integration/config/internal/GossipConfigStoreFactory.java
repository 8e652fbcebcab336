package io.gossip.integration.config.internal;

import io.gossip.integration.config.GossipConfigOptions;
import io.gossip.integration.config.GossipSettings;
import io.vertx.config.spi.ConfigStore;
import io.vertx.config.spi.ConfigStoreFactory;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;

/**
 * Provides the vertx-config store type {@code gossip}, which reads the settings of {@link
 * GossipSettings} and is configured with {@link GossipConfigOptions}. Reading fails while no peer
 * is running, unless the store is optional. The factory is discovered by the service loader.
 */
public final class GossipConfigStoreFactory implements ConfigStoreFactory {
  @Override
  public String name() {
    return "gossip";
  }

  @Override
  public ConfigStore create(Vertx vertx, JsonObject configuration) {
    GossipConfigOptions options =
        configuration == null ? new GossipConfigOptions() : new GossipConfigOptions(configuration);
    return new GossipConfigStore(GossipSettings.create(vertx, options), options.getSources());
  }
}
