package io.gossip.integration.cluster;

import static io.gossip.Futures.await;
import static io.gossip.integration.cluster.ShutdownFixture.assertPending;
import static io.gossip.integration.cluster.ShutdownFixture.awaitRunning;
import static io.gossip.integration.cluster.ShutdownFixture.request;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.OnOldestVertx;
import io.gossip.Slow;
import io.gossip.client.GossipClient;
import io.gossip.client.NotExclusive;
import io.gossip.client.SingletonDeployment;
import io.gossip.integration.cluster.ShutdownFixture.Service;
import io.gossip.member.MemberState;
import io.gossip.node.GossipVerticle;
import io.gossip.node.LoopbackPeers;
import io.gossip.node.Waiting;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A singleton belongs to the member that serves its address, in whichever Vert.x instance. */
@Slow
@OnOldestVertx
@Timeout(120)
class SingletonRelayTest {

  @RegisterExtension final ShutdownFixture nodes = new ShutdownFixture();
  private final Service service = new Service();
  private Vertx clustered;

  @BeforeEach
  void start() throws Exception {
    clustered = nodes.clustered();
  }

  private void relayTo(Vertx other) throws Exception {
    await(other.deployVerticle(GossipClusterManager.of(clustered).relay()));
  }

  private SingletonDeployment offer(Vertx vertx) throws Exception {
    return await(GossipClient.create(vertx).singleton("billing", () -> service));
  }

  private Vertx runInAnotherInstance(boolean relayFirst) throws Exception {
    Vertx other = nodes.vertx();
    if (relayFirst) {
      relayTo(other);
    }
    SingletonDeployment offer = offer(other);
    if (!relayFirst) {
      relayTo(other);
    }
    awaitRunning(other, offer);
    return other;
  }

  private static void awaitInStats(Vertx vertx) throws Exception {
    Waiting.until(
        vertx,
        5,
        () -> GossipClient.create(vertx).stats().map(stats -> stats.getJsonObject("singletons")),
        JsonObject.of("billing", true)::equals);
  }

  private void assertStopsBeforeTheMemberLeaves() throws Exception {
    GossipClient client = GossipClient.create(clustered);
    Promise<Void> stopping = Promise.promise();
    Promise<Void> mayStop = nodes.gate();
    service.onStop =
        () -> {
          stopping.tryComplete();
          return mayStop.future();
        };

    Future<Void> left = client.leave();

    stopping.future().await(5, SECONDS);
    assertPending(left, "the member left while its singleton was stopping");
    assertEquals(MemberState.ALIVE, await(client.self()).state());
    mayStop.complete();
    await(left);
  }

  @ParameterizedTest(name = "relay first: {0}")
  @ValueSource(booleans = {false, true})
  void aSingletonInAnotherInstanceShowsInTheStatisticsOfBoth(boolean relayFirst) throws Exception {
    awaitInStats(runInAnotherInstance(relayFirst));
    awaitInStats(clustered);
  }

  @ParameterizedTest(name = "relay first: {0}")
  @ValueSource(booleans = {false, true})
  void aSingletonInAnotherInstanceStopsBeforeTheMemberLeaves(boolean relayFirst) throws Exception {
    runInAnotherInstance(relayFirst);
    assertStopsBeforeTheMemberLeaves();
  }

  @Test
  void closingAnotherInstanceStopsOnlyItsOwnSingleton() throws Exception {
    Vertx other = runInAnotherInstance(true);
    Service remaining = new Service();
    awaitRunning(
        clustered, await(GossipClient.create(clustered).singleton("reports", () -> remaining)));

    await(other.close());

    await(service.stopping.future());
    assertPending(remaining.stopping.future(), "the clustered instance's singleton stopped");
    assertEquals("running", await(request(clustered, "echo", "running")));
  }

  @Test
  void aSingletonStopsBeforeThePeerThatTookOverItsAddressLeaves() throws Exception {
    // The second peer has no shared data, so it would refuse an exclusive singleton.
    GossipClient client = GossipClient.create(clustered);
    SingletonDeployment offer =
        await(client.singleton("billing", () -> service, NotExclusive.singleton()));
    awaitRunning(clustered, offer);

    await(clustered.deployVerticle(new GossipVerticle(LoopbackPeers.options("second"))));
    Waiting.until(
        clustered, 20, () -> Future.succeededFuture(offer.member().orElse("")), "second"::equals);
    awaitRunning(clustered, offer);

    assertStopsBeforeTheMemberLeaves();
  }
}
