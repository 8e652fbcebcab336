package io.gossip.integration.cluster;

import io.gossip.config.member.ClusterVariables;
import io.gossip.config.member.ConfigFile;
import io.vertx.core.internal.VertxBootstrap;
import io.vertx.core.spi.VertxServiceProvider;
import io.vertx.core.spi.cluster.ClusterManager;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.stream.Stream;

/** Replaces Vert.x's "No ClusterManagerFactory" for a node that has variables but no file. */
final class MissingFileHint {
  private MissingFileHint() {}

  /**
   * Installs a manager whose join fails with the hint. A provider cannot tell whether the instance
   * will be clustered, and one that is not never joins.
   */
  static void install(
      VertxBootstrap bootstrap, Map<String, String> environment, Stream<Class<?>> providers) {
    List<String> variables = ClusterVariables.present(environment);
    if (!variables.isEmpty()
        && bootstrap.clusterManager() == null
        && providers.noneMatch(MissingFileHint::mayOfferManager)) {
      bootstrap.clusterManager(
          GossipClusterManager.refusing(
              "Found %s, but the cluster manager also needs a configuration file. Add vertx-gossip.yaml to the class path, even with only {} in it, or set the system property %s"
                  .formatted(String.join(", ", variables), ConfigFile.PROPERTY)));
    }
  }

  /** Lists the providers that Vert.x loads, lazily and without instantiating them. */
  static Stream<Class<?>> providers() {
    return ServiceLoader.load(VertxServiceProvider.class).stream()
        .map(ServiceLoader.Provider::type);
  }

  /** A hint must not displace a manager, and a third party's provider may install one. */
  private static boolean mayOfferManager(Class<?> provider) {
    return ClusterManager.class.isAssignableFrom(provider)
        || !(provider == GossipServiceProvider.class || provider.getName().startsWith("io.vertx."));
  }
}
