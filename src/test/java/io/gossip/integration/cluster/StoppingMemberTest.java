package io.gossip.integration.cluster;

import static io.gossip.Futures.within;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.LocalHttp;
import io.gossip.app.Gossip;
import io.gossip.client.GossipClient;
import io.gossip.interop.LoopbackPorts;
import io.gossip.member.MemberState;
import io.gossip.monitoring.health.Finding;
import io.gossip.monitoring.health.Health;
import io.gossip.monitoring.health.Severity;
import io.gossip.node.LoopbackPeers;
import io.gossip.node.Waiting;
import io.gossip.storage.StorageOptions;
import io.gossip.web.WebOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Readiness while Vert.x closes and a verticle is still finishing its requests. */
@Timeout(120)
class StoppingMemberTest {
  private final ReadinessChecks checks = new ReadinessChecks();
  private final WebOptions web = new WebOptions().setPort(LoopbackPorts.next());
  private final Promise<Void> stopping = Promise.promise();
  private final Promise<Void> drained = Promise.promise();
  private Vertx application;

  @AfterEach
  void close() throws Exception {
    drained.tryComplete();
    within(60, Future.join(application.close(), checks.vertx.close()));
  }

  @Test
  void aSharedMemberIsUsableButNotReady() throws Exception {
    application = Vertx.vertx();
    String other = within(30, application.deployVerticle(context -> startMember()));
    within(30, application.deployVerticle(new Draining(true)));
    awaitReady();
    within(30, application.undeploy(other));
    assertThat(within(30, checks.ready(web.getPort()))).isEqualTo(200);

    Future<Void> closed = application.close();
    within(30, stopping.future());

    assertThat(within(30, checks.ready(web.getPort()))).isEqualTo(503);
    Health health =
        Health.ofJson(
            within(30, LocalHttp.asOwner(checks.vertx, web.getPort(), "/health")).toJsonObject());
    assertThat(health.status()).isEqualTo(Severity.NOTICE);
    assertThat(health.findings()).map(Finding::code).containsExactly("stopping");
    GossipClient client = GossipClient.create(application);
    assertThat(within(30, client.self()).state()).isEqualTo(MemberState.ALIVE);
    assertThat(within(30, client.stats()).containsKey("problems")).isFalse();
    drained.complete();
    within(60, closed);
  }

  @Test
  void aClusterManagerIsNotReady() throws Exception {
    GossipClusterManager manager = new GossipClusterManager(new Managers().options());
    application = within(60, Managers.start(manager, new VertxOptions()));
    within(30, application.deployVerticle(new Draining(false)));
    Waiting.until(checks.vertx, 30, manager::ready, ready -> ready);

    Future<Void> closed = application.close();
    within(30, stopping.future());

    assertThat(within(30, manager.ready())).isFalse();
    assertThat(within(30, Managers.nodeOf(manager).stats()).getString("notReady"))
        .contains("stopping");
    drained.complete();
    within(60, closed);
  }

  private void awaitReady() throws Exception {
    Waiting.until(checks.vertx, 30, () -> checks.ready(web.getPort()), status -> status == 200);
  }

  private Future<Gossip> startMember() {
    return Gossip.start(
        application,
        new StorageOptions().setKind(StorageOptions.MEMORY),
        LoopbackPeers.options("a").setAddress("gossip"),
        web);
  }

  private final class Draining extends VerticleBase {
    private final boolean startsMember;

    Draining(boolean startsMember) {
      this.startsMember = startsMember;
    }

    @Override
    public Future<?> start() {
      return startsMember ? startMember() : Future.succeededFuture();
    }

    @Override
    public Future<?> stop() {
      stopping.complete();
      return drained.future();
    }
  }
}
