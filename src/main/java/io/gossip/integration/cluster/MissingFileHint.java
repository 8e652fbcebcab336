package io.gossip.integration.cluster;

import io.gossip.integration.cluster.config.ClusterVariables;
import io.gossip.integration.cluster.config.ConfigFile;
import io.vertx.core.internal.VertxBootstrap;
import io.vertx.core.spi.ExecutorServiceFactory;
import io.vertx.core.spi.FileResolverFactory;
import io.vertx.core.spi.VertxMetricsFactory;
import io.vertx.core.spi.VertxServiceProvider;
import io.vertx.core.spi.VertxThreadFactory;
import io.vertx.core.spi.VertxTracerFactory;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.stream.Stream;

/** Replaces Vert.x's "No ClusterManagerFactory" for a node that has variables but no file. */
final class MissingFileHint {
  /** Any other provider may offer a cluster manager, which a hint must not displace. */
  private static final List<Class<?>> UNRELATED_PROVIDERS =
      List.of(
          ExecutorServiceFactory.class,
          FileResolverFactory.class,
          VertxMetricsFactory.class,
          VertxThreadFactory.class,
          VertxTracerFactory.class);

  private MissingFileHint() {}

  /**
   * Installs a manager whose join fails with the hint. A provider cannot tell whether the instance
   * will be clustered, and one that is not never joins.
   */
  static void install(VertxBootstrap bootstrap, Map<String, String> environment) {
    List<String> variables = ClusterVariables.present(environment);
    if (!variables.isEmpty()
        && bootstrap.clusterManager() == null
        && providers(bootstrap).allMatch(MissingFileHint::isUnrelated)) {
      bootstrap.clusterManager(
          GossipClusterManager.refusing(
              "Found %s, but the cluster manager also needs a configuration file. Add vertx-gossip.yaml to the class path, even with only {} in it, or set the system property %s"
                  .formatted(String.join(", ", variables), ConfigFile.PROPERTY)));
    }
  }

  private static Stream<Class<?>> providers(VertxBootstrap bootstrap) {
    List<VertxServiceProvider> chosen = bootstrap.serviceProviders();
    return chosen == null
        ? ServiceLoader.load(VertxServiceProvider.class).stream().map(ServiceLoader.Provider::type)
        : chosen.stream().map(Object::getClass);
  }

  private static boolean isUnrelated(Class<?> provider) {
    return UNRELATED_PROVIDERS.stream().anyMatch(kind -> kind.isAssignableFrom(provider));
  }
}
