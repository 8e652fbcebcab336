package io.gossip.integration.cluster;

import static io.gossip.Futures.await;
import static io.gossip.Futures.within;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gossip.Slow;
import io.gossip.client.GossipClient;
import io.gossip.client.KeyedException;
import io.gossip.client.KeyedInstance;
import io.gossip.client.KeyedOptions;
import io.gossip.client.NotExclusive;
import io.gossip.client.SingletonOptions;
import io.gossip.integration.cluster.DataMembers.Member;
import io.gossip.node.Waiting;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.ReplyException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Keyed services and singletons of real members, each offered by four verticle instances. */
@Slow
@Timeout(150)
class ExclusiveDefaultsTest {
  private final DataMembers members = new DataMembers();
  private final AtomicInteger running = new AtomicInteger();

  @AfterEach
  void close() {
    members.close();
  }

  private final class Job extends VerticleBase {
    @Override
    public Future<?> start() {
      return Future.succeededFuture(running.incrementAndGet());
    }

    @Override
    public Future<?> stop() {
      return Future.succeededFuture(running.decrementAndGet());
    }
  }

  private static Future<?> serve(Vertx vertx, KeyedOptions options) {
    KeyedInstance cart = request -> Future.succeededFuture(request.token());
    return GossipClient.create(vertx)
        .keyed("carts")
        .serve(options, key -> Future.succeededFuture(cart));
  }

  private void deploy(Member member, KeyedOptions keyed, SingletonOptions singleton)
      throws TimeoutException {
    GossipClient client = member.gossip().client();
    within(
        30,
        member
            .vertx()
            .deployVerticle(
                () ->
                    context ->
                        serve(context.owner(), keyed)
                            .compose(serving -> client.singleton("job", Job::new, singleton)),
                new DeploymentOptions().setInstances(4)));
  }

  private Member deployWithDefaults(int expectNodes) throws TimeoutException {
    Member member = members.start(members.inMemory(expectNodes));
    deploy(member, new KeyedOptions(), new SingletonOptions());
    return member;
  }

  private Member withoutSharedData() throws TimeoutException {
    return members.start(members.managers.withoutRaft());
  }

  private static Future<Long> token(Member member) {
    return member.gossip().client().keyed("carts").request("alice", null);
  }

  private void awaitJob(Member member) throws Exception {
    Waiting.until(
        member.vertx(), 45, () -> Future.succeededFuture(running.get()), count -> count == 1);
  }

  private static void assertRefused(Future<?> call, String optOut) {
    ReplyException failure = assertThrows(ReplyException.class, () -> await(call));
    assertEquals(409, failure.failureCode());
    assertThat(failure.getMessage()).contains("sharedData", "PostgreSQL", optOut);
  }

  private void assertOnlyTheOptOutRuns(Vertx vertx) throws Exception {
    GossipClient client = GossipClient.create(vertx);
    assertRefused(serve(vertx, new KeyedOptions()), "KeyedOptions.setExclusive(false)");
    assertRefused(client.singleton("job", Job::new), "SingletonOptions.setExclusive(false)");
    assertRefused(client.exclusiveSingleton("job", token -> new Job()), "sharedData");

    await(serve(vertx, NotExclusive.keyed()));
    await(client.singleton("job", Job::new, NotExclusive.singleton()));
    assertEquals(0L, await(client.keyed("carts").<Long>request("alice", null)));
    Waiting.until(vertx, 30, () -> Future.succeededFuture(running.get()), count -> count == 1);
  }

  @Test
  void aMemberWithoutSharedDataRefusesBothAndNamesTheRemedies() throws Exception {
    assertOnlyTheOptOutRuns(withoutSharedData().vertx());
  }

  @Test
  void aManagerWithoutSharedDataRefusesBothAndNamesTheRemedies() throws Exception {
    GossipClusterOptions off = members.managers.withoutRaft().setSharedData("off");
    assertOnlyTheOptOutRuns(members.startManager(new GossipClusterManager(off)));
  }

  @Test
  void anOfferThatPrecedesAMemberWithoutSharedDataNeverRuns() throws Exception {
    Vertx vertx = members.vertx();
    await(GossipClient.create(vertx).singleton("job", Job::new));
    Member member = members.start(vertx, members.managers.withoutRaft());
    Waiting.until(
        vertx,
        45,
        member.gossip().client()::stats,
        stats -> stats.encode().contains("an exclusive singleton requires shared data"));
    assertEquals(0, running.get());
  }

  @Test
  void aFirstDeploymentStartsOneMemberAfterAnother() throws Exception {
    Member first = deployWithDefaults(3);
    assertThat(first.stats().getString("notReady")).isNull();
    Member second = deployWithDefaults(3);
    assertThat(second.stats().getString("notReady")).isNull();
    KeyedException early = assertThrows(KeyedException.class, () -> within(20, token(first)));
    assertEquals(KeyedException.Outcome.NOT_RUN, early.outcome());
    assertThat(early.getMessage()).contains("wait for shared data");
    assertEquals(0, running.get());

    deployWithDefaults(3);
    assertThat(within(30, token(first))).isPositive();
    awaitJob(first);
  }

  @Test
  void aMemberThatOnlySendsNeedsNoSharedData() throws Exception {
    deployWithDefaults(1);
    assertThat(within(30, token(withoutSharedData()))).isPositive();
  }

  @Test
  void servicesThatOptOutDoNotWaitForTheQuorum() throws Exception {
    Member alone = members.start(members.inMemory(3));
    deploy(alone, NotExclusive.keyed(), NotExclusive.singleton());
    assertEquals(0L, await(token(alone)));
    awaitJob(alone);
  }
}
