package io.gossip.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.OnOldestVertx;
import io.gossip.Slow;
import io.gossip.assembly.LocalMember;
import io.gossip.bus.PeerReads;
import io.gossip.bus.internal.FilmRequest;
import io.gossip.client.GossipClient;
import io.gossip.config.Logged;
import io.gossip.config.member.ConfigFile;
import io.gossip.integration.cluster.GossipClusterManager;
import io.gossip.integration.cluster.GossipClusterOptions;
import io.gossip.interop.LoopbackPorts;
import io.gossip.member.MemberState;
import io.gossip.node.GossipOptions;
import io.gossip.node.GossipVerticle;
import io.gossip.storage.StorageOptions;
import io.gossip.web.GossipDashboard;
import io.gossip.web.WebOptions;
import io.vertx.core.Deployable;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.ThreadingModel;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The lifetime of a shared member, and where its options come from. */
@Timeout(60)
@OnOldestVertx
class GossipTest {
  private static final String KEY = "MDEyMzQ1Njc4OWFiY2RlZg==";

  @TempDir private Path folder;
  private Vertx vertx = Vertx.vertx();
  private final GossipOptions peer =
      new GossipOptions().setName("a").setHost("127.0.0.1").setPort(LoopbackPorts.next());
  private final WebOptions web = new WebOptions().setPort(LoopbackPorts.next());
  private final List<MemberState> statesAtStop = new CopyOnWriteArrayList<>();

  @AfterEach
  void close() {
    System.clearProperty(ConfigFile.PROPERTY);
    vertx.close().await();
  }

  @ParameterizedTest
  @EnumSource(names = {"EVENT_LOOP", "WORKER"})
  void theMemberOutlivesItsFirstUserAndEndsAfterItsLast(ThreadingModel model) {
    DeploymentOptions four = new DeploymentOptions().setInstances(4).setThreadingModel(model);
    String first = vertx.deployVerticle(User::new, four).await();
    String second = vertx.deployVerticle(User::new, four).await();
    assertThat(vertx.deploymentIDs()).hasSize(2 + 3);

    vertx.undeploy(first).await();
    vertx.undeploy(second).await();

    assertThat(statesAtStop).hasSize(8).containsOnly(MemberState.ALIVE);
    assertNothingRuns();
  }

  @Test
  void aClosingVertxStopsTheUsersThenThePeerThenTheStore() {
    vertx.deployVerticle(User::new, new DeploymentOptions().setInstances(4)).await();
    start().await();

    assertThat(Logged.during(() -> vertx.close().await())).doesNotContain("ERROR", "WARN");

    assertThat(statesAtStop).hasSize(4).containsOnly(MemberState.ALIVE);
    vertx = Vertx.vertx();
    start().await();
    assertThat(PeerReads.of(vertx).film(new FilmRequest(0, Long.MAX_VALUE)).await().events())
        .anyMatch(event -> event.member().state() == MemberState.LEFT);
  }

  @Test
  @Slow
  void theMemberLeavesAlthoughAUserDoesNotStop() {
    vertx
        .deployVerticle(
            new User() {
              @Override
              public Future<?> stop() {
                return LocalMember.of(vertx, "gossip").peerEnded();
              }
            })
        .await();

    assertThat(Logged.during(() -> vertx.close().await()))
        .containsOnlyOnce("has not stopped within 10 s");
  }

  @Test
  @Slow
  void vertxCanCloseAtAnyPointOfTheStart() {
    start().await().close().await();
    for (int millis = 1; millis < 120; millis += 2) {
      vertx.deployVerticle(User::new, new DeploymentOptions().setInstances(2));
      vertx.timer(millis).await();
      assertThat(Logged.during(() -> vertx.close().await())).doesNotContain("has not stopped");
      vertx = Vertx.vertx();
      assertThat(start().await().client().self().await().name()).isEqualTo("a");
      vertx.close().await();
      vertx = Vertx.vertx();
    }
  }

  @Test
  void closingAShareTwiceEndsNoOtherShare() {
    Gossip first = start().await();
    Gossip second = start().await();

    first.close().await();
    first.close().await();

    assertThat(second.client().self().await().state()).isEqualTo(MemberState.ALIVE);
    second.close().await();
    assertNothingRuns();
  }

  @Test
  void aNewMemberWaitsForThePortAndTheStoreOfItsPredecessor() {
    start().await().close();
    peer.setTags(Map.of("version", "2"));

    assertThat(start().await().client().self().await().tags()).containsEntry("version", "2");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aTakenPortLeavesNothingRunningAndAllowsAnotherAttempt(boolean ofDashboard) throws Exception {
    int port = ofDashboard ? web.getPort() : peer.getPort();
    try (ServerSocket taken = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      assertThatThrownBy(
              () ->
                  vertx.deployVerticle(User::new, new DeploymentOptions().setInstances(4)).await())
          .hasMessageContaining(String.valueOf(taken.getLocalPort()));
    }
    assertNothingRuns();
    assertThat(start().await().client().self().await().name()).isEqualTo("a");
  }

  @Test
  void aVerticleThatFailsEndsItsShare() {
    Deployable failing = context -> start().compose(started -> Future.failedFuture("no database"));

    assertThatThrownBy(() -> vertx.deployVerticle(failing).await()).hasMessage("no database");
    assertNothingRuns();
  }

  @Test
  void conflictingOptionsAreNamedWithoutTheKey() {
    Gossip running = start().await();
    peer.setName("b").setEncrypt(KEY);

    assertThatThrownBy(() -> Gossip.start(vertx, null, peer, web).await())
        .hasMessageContainingAll(
            "storage must be set, was unset",
            "gossip.name must be a, was b",
            "gossip.encrypt differs")
        .hasMessageNotContainingAny(KEY, "web.");
    assertThat(running.client().self().await().name()).isEqualTo("a");
    running.close().await();
    assertNothingRuns();
  }

  @Test
  void aCallWithoutAnyConfigurationSharesTheMemberAtTheDefaultAddress() {
    start().await();
    peer.setName("b").setPort(0).setAddress("other");

    assertThat(Gossip.start(vertx, null, peer, null).await().client().self().await().name())
        .isEqualTo("b");
    assertThat(Gossip.start(vertx).await().client().self().await().name()).isEqualTo("a");
  }

  @Test
  void aPeerThatTheApplicationDeployedGetsNoSecondStore() {
    vertx.deployVerticle(new GossipVerticle(peer)).await();

    assertThatThrownBy(() -> start().await()).hasMessageContaining("A GossipVerticle already uses");
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void instancesDeployedByNameWarnOnceOfTheManagersSettings() {
    JsonObject config =
        JsonObject.of("//", "a comment", "gossip", peer.toJson(), "voters", 3, "expectNodes", 2);
    DeploymentOptions four = new DeploymentOptions().setInstances(4).setConfig(config);

    String log =
        Logged.during(() -> vertx.deployVerticle("io.gossip.app.MemberVerticle", four).await());

    assertThat(log)
        .containsOnlyOnce(
            "only the option sharedData or the cluster manager uses: voters, expectNodes");
    assertThat(vertx.deploymentIDs()).as("the verticle and one peer").hasSize(2);
  }

  @Test
  void aClientSuggestsStartingAMemberIfThereIsNone() {
    GossipClient client = GossipClient.create(vertx);
    assertThatThrownBy(() -> client.members().await()).hasMessageContaining("Gossip.start");
  }

  @Test
  void aCorrectedFileIsReadAgain() throws Exception {
    Path file = Files.writeString(folder.resolve("member.yaml"), "gossip: {nmae: b}");
    System.setProperty(ConfigFile.PROPERTY, file.toString());
    assertThatThrownBy(() -> Gossip.start(vertx).await())
        .hasMessageContainingAll("member.yaml", "nmae");

    Files.writeString(file, "gossip: {name: b, host: 127.0.0.1, port: 0}");

    assertThat(Gossip.start(vertx).await().client().self().await().name()).isEqualTo("b");
  }

  /** The numbers select from the store, the peer, the dashboard and the mounted dashboard. */
  @ParameterizedTest
  @ValueSource(strings = {"0123", "3210", "0", "1", "2"})
  void aCallAfterAnUndeploymentStartsANewMemberFromTheCurrentFile(String undeployed)
      throws Exception {
    Router router = Router.router(vertx);
    CopyOnWriteArrayList<String> started = new CopyOnWriteArrayList<>();
    // Each part sends a message to its predecessor while it starts, which reveals their order.
    vertx
        .eventBus()
        .addOutboundInterceptor(
            message -> {
              started.addAllAbsent(vertx.deploymentIDs());
              message.next();
            });
    writeFile("1");
    Gossip old = Gossip.start(vertx).await();
    GossipDashboard oldDashboard = old.mount(router, "/gossip").await();
    started.addAllAbsent(vertx.deploymentIDs());
    List<String> parts = List.copyOf(started);

    undeployed.chars().forEach(part -> vertx.undeploy(parts.get(part - '0')).await());
    writeFile("2");
    Gossip current = Gossip.start(vertx).await();

    assertThat(current.client().self().await().tags()).containsEntry("version", "2");
    assertThat(oldDashboard.running()).isFalse();
    assertThat(current.mount(router, "/gossip").await().running()).isTrue();
    assertThatThrownBy(() -> old.mount(router, "/old").await()).hasMessageContaining("undeployed");
    old.close().await();
    assertThat(vertx.deploymentIDs()).hasSize(4).doesNotContainAnyElementsOf(parts);
    current.close().await();
    assertNothingRuns();
  }

  @Test
  void aReloadedApplicationGetsTheFileOfItsOwnClassLoader() throws IOException {
    Thread thread = Thread.currentThread();
    ClassLoader original = thread.getContextClassLoader();
    try (URLClassLoader first = application("1");
        URLClassLoader second = application("2")) {
      thread.setContextClassLoader(first);
      Gossip.start(vertx).await();
      List.copyOf(vertx.deploymentIDs()).forEach(id -> vertx.undeploy(id).await());
      thread.setContextClassLoader(second);

      assertThat(Gossip.start(vertx).await().client().self().await().tags())
          .containsEntry("version", "2");
    } finally {
      thread.setContextClassLoader(original);
    }
  }

  private URLClassLoader application(String version) throws IOException {
    Path classes = Files.createDirectory(folder.resolve(version));
    JsonObject file = JsonObject.of("gossip", peer.setTags(Map.of("version", version)).toJson());
    Files.writeString(classes.resolve("vertx-gossip.json"), file.encode());
    return new URLClassLoader(new URL[] {classes.toUri().toURL()});
  }

  @Test
  void theManagersMemberGetsANewDashboardAfterAnUndeployment() {
    vertx.close().await();
    GossipClusterOptions options =
        new GossipClusterOptions().setSharedData("memory").setExpectNodes(1).setGossip(peer);
    vertx =
        Vertx.builder()
            .withClusterManager(new GossipClusterManager(options))
            .buildClustered()
            .await();
    Router router = Router.router(vertx);
    Gossip.start(vertx).await().mount(router, "/gossip").await();

    List.copyOf(vertx.deploymentIDs()).forEach(id -> vertx.undeploy(id).await());

    assertThat(Gossip.start(vertx).await().mount(router, "/gossip").await().running()).isTrue();
  }

  @Test
  void aClusteredVertxSharesTheManagersMember() {
    vertx.close().await();
    GossipClusterManager manager =
        new GossipClusterManager(
            new GossipClusterOptions()
                .setSharedData("memory")
                .setExpectNodes(1)
                .setGossip(peer.setAddress("shop"))
                .setWeb(web));
    vertx = Vertx.builder().withClusterManager(manager).buildClustered().await();

    Gossip.start(vertx).await().close().await();

    assertThat(Gossip.start(vertx, null, peer, web).await().client().self().await().state())
        .isEqualTo(MemberState.ALIVE);
    assertThatThrownBy(() -> start().await())
        .hasMessageContaining("storage must be unset, was set");
  }

  private Future<Gossip> start() {
    return Gossip.start(
        vertx, new StorageOptions().setFile(folder.resolve("a.db").toString()), peer, web);
  }

  private void writeFile(String version) throws IOException {
    JsonObject options =
        new JsonObject()
            .put("storage", JsonObject.of("file", folder.resolve("a.db").toString()))
            .put("gossip", peer.setTags(Map.of("version", version)).toJson())
            .put("web", JsonObject.of("port", web.getPort()));
    Path file = Files.writeString(folder.resolve("member.json"), options.encode());
    System.setProperty(ConfigFile.PROPERTY, file.toString());
  }

  private void assertNothingRuns() {
    assertThat(vertx.deploymentIDs()).isEmpty();
    assertThat(LoopbackPorts.free(peer.getPort())).isTrue();
  }

  /** Uses the member late in its stop, when a peer that had not waited would be leaving. */
  private class User extends VerticleBase {
    private Gossip gossip;
    private Future<?> stopped;

    @Override
    public Future<?> start() {
      return GossipTest.this
          .start()
          .map(
              started -> {
                assertThat(Vertx.currentContext()).isSameAs(context);
                gossip = started;
                return started;
              });
    }

    @Override
    public Future<?> stop() {
      // Vert.x stops an instance twice if it closes while another instance starts. The end of the
      // first stop would cancel the timer of the second, for which Vert.x would wait forever.
      if (stopped == null) {
        stopped =
            vertx
                .timer(50)
                .compose(due -> gossip.client().self())
                .map(self -> statesAtStop.add(self.state()));
      }
      return stopped;
    }
  }
}
