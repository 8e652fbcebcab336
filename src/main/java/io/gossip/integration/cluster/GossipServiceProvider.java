package io.gossip.integration.cluster;

import io.gossip.config.member.ConfigFile;
import io.vertx.core.VertxOptions;
import io.vertx.core.internal.VertxBootstrap;
import io.vertx.core.spi.FileResolverFactory;
import io.vertx.core.spi.cluster.ClusterManager;
import io.vertx.core.spi.file.FileResolver;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Internal: installs {@link GossipClusterManager} when its configuration file exists, and lets it
 * secure the event bus.
 *
 * <p>Every Vert.x instance loads this class, including those of Vert.x 4, whose {@code init} method
 * takes a type that Vert.x 5 has removed. {@link FileResolverFactory} is implemented only to
 * inherit that method; it has no effect when {@link #resolver} returns {@code null}.
 */
public final class GossipServiceProvider implements FileResolverFactory {
  private static final AtomicBoolean CHECKED_IN_THIS_PROCESS = new AtomicBoolean();

  private final AtomicBoolean checked;

  /** Called by the service loader, for each Vert.x instance. */
  public GossipServiceProvider() {
    this(CHECKED_IN_THIS_PROCESS);
  }

  GossipServiceProvider(AtomicBoolean checked) {
    this.checked = checked;
  }

  /** Called by Vert.x 5. */
  @Override
  public void init(VertxBootstrap bootstrap) {
    if (ConfigFile.exists()) {
      new GossipClusterManager().init(bootstrap);
      warnIfDisplaced(bootstrap.clusterManager());
    } else {
      MissingFileHint.install(bootstrap, System.getenv(), MissingFileHint.providers());
    }
    if (bootstrap.clusterManager() instanceof GossipClusterManager manager) {
      manager.prepare(bootstrap);
    }
  }

  /**
   * Only the first Vert.x instance is checked. Another manager on the class path also offers itself
   * to instances that are not clustered, such as the peer's own, where it displaces nothing.
   */
  private void warnIfDisplaced(ClusterManager selected) {
    if (!checked.getAndSet(true) && !(selected instanceof GossipClusterManager)) {
      LoggerFactory.getLogger(GossipServiceProvider.class)
          .warn(
              "Ignoring {} for clustering because Vert.x has selected the cluster manager {}."
                  + " To cluster with vertx-gossip,"
                  + " remove that manager's dependency or pass a GossipClusterManager to"
                  + " withClusterManager",
              ConfigFile.location(),
              selected.getClass().getName());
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
