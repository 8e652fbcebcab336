package io.gossip.integration.cluster;

import static io.gossip.Futures.within;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.OnOldestVertx;
import io.gossip.Slow;
import io.gossip.config.member.ConfigFile;
import io.gossip.integration.cluster.eventbus.BusCertificates;
import io.gossip.interop.LoopbackPorts;
import io.gossip.storage.StorageOptions;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.internal.VertxBootstrap;
import io.vertx.launcher.application.HookContext;
import io.vertx.launcher.application.VertxApplication;
import io.vertx.launcher.application.VertxApplicationHooks;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Starts nodes in each way. All sockets are on loopback; some nodes advertise another host. */
@Slow
@OnOldestVertx
@Timeout(120)
class EventBusSecurityTest {
  private static final String KEY = "MDEyMzQ1Njc4OWFiY2RlZg==";

  /** Is not loopback, but a connection to it stays on this host. */
  private static final String REMOTE = "0.0.0.0";

  @TempDir private static Path secrets;
  private static BusCertificates ours;
  private static BusCertificates theirs;

  @TempDir private Path folder;
  private final Managers managers = new Managers();
  private final List<Vertx> started = new ArrayList<>();

  enum Entry {
    OPTIONS,
    FILE,
    DISCOVERY,
    LAUNCHER
  }

  @BeforeAll
  static void createCertificates() throws Exception {
    ours = new BusCertificates(Files.createDirectory(secrets.resolve("ours"))).add("node", 100);
    theirs = new BusCertificates(Files.createDirectory(secrets.resolve("theirs"))).add("node", 100);
  }

  @AfterEach
  void close() throws Exception {
    System.clearProperty(ConfigFile.PROPERTY);
    within(60, Future.join(started.stream().map(Vertx::close).toList()));
  }

  @ParameterizedTest
  @EnumSource
  void aPlainBusBeyondLoopbackIsRefusedBeforeAnythingStarts(Entry entry) throws Exception {
    Path store = folder.resolve("gossip.db");
    GossipClusterOptions options =
        keyed().setStorage(new StorageOptions().setFile(store.toString()));

    assertThatThrownBy(() -> start(entry, options, advertised()))
        .hasMessageContainingAll(REMOTE, "tlsCertificate", "eventBus.plain")
        .hasMessageNotContaining(KEY);

    assertThat(store).doesNotExist();
    new ServerSocket(options.getGossip().getPort(), 1, InetAddress.getLoopbackAddress()).close();
  }

  @ParameterizedTest
  @EnumSource
  void aChosenPlainBusStarts(Entry entry) throws Exception {
    start(entry, keyed().setEventBus(new ClusteredBusOptions().setPlain(true)), advertised());
  }

  @ParameterizedTest
  @EnumSource
  void theSectionInteroperatesWithTlsInCode(Entry entry) throws Exception {
    EventBusOptions inCode = ours.install("node", "code");
    Vertx one = start(Entry.OPTIONS, keyed(), inCode);
    Vertx two = start(entry, keyed().setEventBus(ours.section("node")), new EventBusOptions());

    assertThat(reaches(one, two, 30)).isTrue();
    assertThat(reaches(two, one, 30)).isTrue();
    assertThat(inCode.isTrustAll()).as("the application's object is unchanged").isTrue();
  }

  @Test
  void aNodeSendsNothingToAServerWithAnUntrustedCertificate() throws Exception {
    EventBusOptions acceptsAnyone = theirs.install("node", "x").setClientAuth(ClientAuth.NONE);
    Vertx stranger = start(Entry.OPTIONS, keyed(), acceptsAnyone);
    Vertx inCode = start(Entry.OPTIONS, keyed(), ours.install("node", "code"));
    Vertx inFile =
        start(Entry.FILE, keyed().setEventBus(ours.section("node")), new EventBusOptions());

    assertThat(reaches(inCode, inFile, 30)).isTrue();
    for (Vertx node : List.of(inCode, inFile)) {
      assertThat(reaches(node, stranger, 2)).isFalse();
      assertThat(reaches(stranger, node, 2)).isFalse();
    }
  }

  @Test
  void withoutTheServiceProviderOnlyAChosenPlainBusStarts() throws Exception {
    assertThatThrownBy(() -> startWithoutProvider(keyed()))
        .hasMessageContainingAll("META-INF/services", "plain: true");
    GossipClusterOptions plain = new Managers().options();
    startWithoutProvider(plain.setEventBus(new ClusteredBusOptions().setPlain(true)));
  }

  private void startWithoutProvider(GossipClusterOptions options) throws Exception {
    VertxBootstrap bootstrap =
        VertxBootstrap.create()
            .serviceProviders(List.of())
            .clusterManager(new GossipClusterManager(options));
    started.add(within(70, bootstrap.init().clusteredVertx()));
  }

  private GossipClusterOptions keyed() {
    GossipClusterOptions options = managers.options().setDrainMillis(0);
    options.getGossip().setEncrypt(KEY);
    return options;
  }

  private static EventBusOptions advertised() {
    return new EventBusOptions().setClusterPublicHost(REMOTE);
  }

  private static boolean reaches(Vertx from, Vertx to, long seconds) throws Exception {
    String address = "address-" + LoopbackPorts.next();
    CompletableFuture<Boolean> arrived = new CompletableFuture<>();
    within(30, to.eventBus().consumer(address, message -> arrived.complete(true)).completion());
    from.eventBus().send(address, "");
    return arrived.completeOnTimeout(false, seconds, TimeUnit.SECONDS).get();
  }

  private Vertx start(Entry entry, GossipClusterOptions options, EventBusOptions bus)
      throws Exception {
    if (entry != Entry.OPTIONS) {
      Path file = Files.writeString(folder.resolve("cluster.json"), options.toJson().encode());
      System.setProperty(ConfigFile.PROPERTY, file.toString());
    }
    VertxOptions given = new VertxOptions().setEventBusOptions(bus);
    Future<Vertx> node =
        switch (entry) {
          case OPTIONS -> build(given, new GossipClusterManager(options));
          case FILE -> build(given, new GossipClusterManager());
          case DISCOVERY -> Vertx.clusteredVertx(given);
          case LAUNCHER -> launch(bus);
        };
    Vertx vertx = within(70, node);
    started.add(vertx);
    return vertx;
  }

  private static Future<Vertx> build(VertxOptions options, GossipClusterManager manager) {
    return Vertx.builder().with(options).withClusterManager(manager).buildClustered();
  }

  private static Future<Vertx> launch(EventBusOptions bus) {
    List<String> arguments = new ArrayList<>(List.of(Idle.class.getName(), "-cluster"));
    if (bus.getClusterPublicHost() != null) {
      arguments.addAll(List.of("-cluster-public-host", bus.getClusterPublicHost()));
    }
    CompletableFuture<Vertx> result = new CompletableFuture<>();
    VertxApplicationHooks hooks =
        new VertxApplicationHooks() {
          @Override
          public void afterVertxStarted(HookContext context) {
            result.complete(context.vertx());
          }

          @Override
          public void afterFailureToStartVertx(HookContext context, Throwable cause) {
            result.completeExceptionally(cause);
          }
        };
    new VertxApplication(arguments.toArray(String[]::new), hooks, false, false) {}.launch();
    return Future.fromCompletionStage(result);
  }

  public static final class Idle extends VerticleBase {}
}
