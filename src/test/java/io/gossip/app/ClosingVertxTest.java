package io.gossip.app;

import static io.gossip.Futures.await;
import static io.gossip.Futures.within;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.OnOldestVertx;
import io.gossip.Slow;
import io.gossip.assembly.LocalMember;
import io.gossip.client.GossipClient;
import io.gossip.config.Logged;
import io.gossip.integration.cluster.GossipClusterOptions;
import io.gossip.node.GossipOptions;
import io.gossip.node.LoopbackPeers;
import io.gossip.storage.StorageOptions;
import io.gossip.storage.StorageVerticle;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A closing Vert.x keeps the member for verticles that have not called {@code Gossip.start}. */
@Timeout(60)
@OnOldestVertx
class ClosingVertxTest {
  private static final DeploymentOptions FOUR = new DeploymentOptions().setInstances(4);

  private final Vertx vertx = Vertx.vertx();
  private final GossipOptions peer = LoopbackPeers.options("a");
  private final List<String> results = new CopyOnWriteArrayList<>();

  @AfterEach
  void close() throws Exception {
    await(vertx.close());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theMemberOfMainOrOfASiblingServesStoppingVerticles(boolean sibling) throws Exception {
    JsonObject config = JsonObject.of("gossip", peer.toJson());
    Future<?> started =
        sibling
            ? vertx.deployVerticle(new MemberVerticle(), new DeploymentOptions().setConfig(config))
            : Gossip.start(vertx, config);
    await(started);
    GossipClient client = GossipClient.create(vertx);
    Supplier<Future<?>> calls =
        () ->
            Future.all(
                client.setTag("stopping", "yes"),
                client.event("stopping", JsonObject.of()),
                client.state().set("stopping", true),
                client.stats().expecting(stats -> stats.containsKey("notReady")));
    await(vertx.deployVerticle(_ -> vertx.deployVerticle(() -> new Stopping(calls), FOUR)));

    assertThat(closeVertx()).doesNotContain("WARN", "ERROR");

    assertThat(results).hasSize(4).containsOnly("succeeded");
  }

  @Test
  @Slow
  void theShareOfMainStillProvidesSharedData() throws Exception {
    Gossip gossip = startWithData();
    Supplier<Future<?>> job = () -> gossip.sharedData().withLock("job", Future::succeededFuture);
    await(vertx.deployVerticle(() -> new Stopping(job), FOUR));

    closeVertx();

    assertThat(results).hasSize(4).containsOnly("succeeded");
  }

  @Test
  @Slow
  void theWarningAtTheLimitNamesTheHeldLocks() throws Exception {
    Gossip gossip = startWithData();
    within(30, gossip.sharedData().getLock("report"));
    within(30, gossip.sharedData().getLock("import"));
    within(30, gossip.sharedData().getLock("released")).release();
    await(vertx.deployVerticle(new Stopping(() -> LocalMember.of(vertx, "gossip").peerEnded())));

    assertThat(closeVertx())
        .containsOnlyOnce("has not stopped within 10 s")
        .contains("may still use: import, report\n");
  }

  @Test
  @Slow
  void membersAndTheirStoresDoNotWaitForEachOther(@TempDir Path folder) throws Exception {
    StorageOptions store = new StorageOptions().setFile(folder.resolve("a.db").toString());
    await(vertx.deployVerticle(new StorageVerticle(store)));
    await(Gossip.start(vertx, null, peer.setStorage(true), null));
    await(Gossip.start(vertx, null, LoopbackPeers.options("b").setAddress("second"), null));

    assertThat(closeVertx()).doesNotContain("has not stopped");
  }

  @Test
  void closingAShareDoesNotWaitForOtherVerticles() throws Exception {
    Gossip gossip = await(Gossip.start(vertx, null, peer, null));
    Promise<Void> mayStop = Promise.promise();
    String id = await(vertx.deployVerticle(new Stopping(mayStop::future)));

    assertThat(Logged.during(() -> gossip.close().await())).doesNotContain("has not stopped");

    assertThat(vertx.deploymentIDs()).containsExactly(id);
    mayStop.complete();
  }

  private Gossip startWithData() throws Exception {
    var options = new GossipClusterOptions().setSharedData("memory").setExpectNodes(1);
    return within(30, Gossip.start(vertx, options.setGossip(peer)));
  }

  private String closeVertx() {
    return Logged.during(() -> vertx.close().await());
  }

  /** Makes its call late in its stop, when a member that had not waited would have left. */
  private final class Stopping extends VerticleBase {
    private final Supplier<Future<?>> call;

    Stopping(Supplier<Future<?>> call) {
      this.call = call;
    }

    @Override
    public Future<?> stop() {
      return vertx
          .timer(200)
          .compose(_ -> call.get())
          .map("succeeded")
          .otherwise(Throwable::toString)
          .onSuccess(results::add);
    }
  }
}
