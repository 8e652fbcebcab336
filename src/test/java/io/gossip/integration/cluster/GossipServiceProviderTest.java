package io.gossip.integration.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.config.Logged;
import io.gossip.config.member.ConfigFile;
import io.vertx.core.internal.VertxBootstrap;
import io.vertx.core.spi.VertxServiceProvider;
import io.vertx.test.fakecluster.FakeClusterManager;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The choice between this cluster manager and another one on the class path. */
class GossipServiceProviderTest {
  private static final Map<String, String> JOIN = Map.of("GOSSIP_JOIN", "127.0.0.1");
  private static final String FILE = "/etc/shop/cluster.json";

  private final GossipServiceProvider gossip = new GossipServiceProvider(new AtomicBoolean());
  private final FakeClusterManager other = new FakeClusterManager();
  private final VertxBootstrap bootstrap = VertxBootstrap.create();

  @BeforeEach
  void configure() {
    System.setProperty(ConfigFile.PROPERTY, FILE);
  }

  @AfterEach
  void removeConfiguration() {
    System.clearProperty(ConfigFile.PROPERTY);
  }

  @Test
  void warnsOnceIfAnotherManagerIsEarlierOnTheClassPath() {
    assertThat(log(bootstrap, other, gossip))
        .contains("WARN", "Ignoring " + FILE, FakeClusterManager.class.getName());
    assertThat(bootstrap.clusterManager()).isSameAs(other);
    assertThat(log(VertxBootstrap.create(), other, gossip)).isEmpty();
  }

  @Test
  void isSilentIfItIsEarlierOnTheClassPath() {
    assertThat(log(bootstrap, gossip, other)).isEmpty();
    assertThat(bootstrap.clusterManager()).isInstanceOf(GossipClusterManager.class);
  }

  @Test
  void isSilentIfTheApplicationSelectsItAlthoughThePeersInstanceIsOfferedAnother() {
    assertThat(log(bootstrap.clusterManager(new GossipClusterManager()), other, gossip)).isEmpty();
    assertThat(log(VertxBootstrap.create(), other, gossip)).isEmpty();
  }

  @Test
  void isSilentWithoutAConfigurationFile() {
    removeConfiguration();
    assertThat(log(bootstrap, other, gossip)).isEmpty();
  }

  @Test
  void variablesWithoutAFileFailAClusteredStartWithAHint() {
    removeConfiguration();
    MissingFileHint.install(
        bootstrap, JOIN, MissingFileHint.providers().filter(type -> type != other.getClass()));
    assertThatThrownBy(() -> bootstrap.init().clusteredVertx().await(30, TimeUnit.SECONDS))
        .hasMessageContainingAll("GOSSIP_JOIN", "vertx-gossip.yaml", ConfigFile.PROPERTY);
  }

  @Test
  void theHintDisplacesNoManagerThatIsLaterOnTheClassPath() {
    MissingFileHint.install(bootstrap, JOIN, Stream.of(other.getClass()));
    VertxServiceProvider indirect = instance -> instance.clusterManager(other);
    MissingFileHint.install(bootstrap, JOIN, Stream.of(indirect.getClass()));
    assertThat(bootstrap.clusterManager()).isNull();
  }

  private static String log(VertxBootstrap instance, VertxServiceProvider... classPath) {
    return Logged.during(() -> instance.serviceProviders(List.of(classPath)).init());
  }
}
