package io.gossip.integration.cluster;

import io.vertx.core.VertxOptions;
import io.vertx.core.internal.VertxBootstrap;
import io.vertx.core.spi.FileResolverFactory;
import io.vertx.core.spi.file.FileResolver;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Internal: installs {@link GossipClusterManager} when its configuration file exists.
 *
 * <p>Every Vert.x instance loads this class, including those of Vert.x 4, whose {@code init} method
 * takes a type that Vert.x 5 has removed. {@link FileResolverFactory} is implemented only to
 * inherit that method; it has no effect when {@link #resolver} returns {@code null}.
 */
public final class GossipServiceProvider implements FileResolverFactory {
  /** Called by Vert.x 5. */
  @Override
  public void init(VertxBootstrap bootstrap) {
    if (ConfigFile.exists()) {
      new GossipClusterManager().init(bootstrap);
    }
  }

  /** Called by Vert.x 4, which then chooses its file resolver as usual. */
  @Override
  public @Nullable FileResolver resolver(VertxOptions options) {
    if (ConfigFile.exists()) {
      LoggerFactory.getLogger(GossipServiceProvider.class)
          .warn("Ignoring the vertx-gossip configuration: the cluster manager requires Vert.x 5");
    }
    return null;
  }
}
