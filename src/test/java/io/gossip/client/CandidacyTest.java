package io.gossip.client;

import static io.gossip.Futures.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.OnOldestVertx;
import io.gossip.Slow;
import io.gossip.member.StateEntry;
import io.gossip.node.GossipVerticle;
import io.gossip.node.LoopbackPeers;
import io.gossip.node.Waiting;
import io.gossip.storage.StorageOptions;
import io.gossip.storage.StorageVerticle;
import io.gossip.testing.FakeGossip;
import io.vertx.core.Deployable;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A candidacy ends with its verticle, and never survives a restart. */
@Timeout(90)
@OnOldestVertx
class CandidacyTest {
  /** What every release has written to {@code leader.TASK}. */
  private static final JsonObject RELEASED = new JsonObject().put("stands", true);

  private final LoopbackPeers peers = new LoopbackPeers();
  private final Vertx vertx = peers.vertx();
  private final GossipClient client = GossipClient.create(vertx);
  private final List<Boolean> leads = new CopyOnWriteArrayList<>();

  @AfterEach
  void close() throws Exception {
    peers.close();
  }

  /** Completes when the candidate first leads. */
  private Future<Leadership> lead(GossipClient candidate) {
    Promise<Leadership> led = Promise.promise();
    Leadership leadership = candidate.leader("cron");
    leadership.onChange(
        mandate -> {
          leads.add(mandate.isPresent());
          led.tryComplete(leadership);
        });
    return led.future();
  }

  private static Future<List<String>> keys(GossipClient reader, String member) {
    return reader
        .state()
        .list()
        .map(
            list ->
                list.of(member).entries().stream()
                    .map(StateEntry::key)
                    .filter(key -> !key.startsWith(StateEntry.RESERVED))
                    .toList());
  }

  private void awaitLeads(Boolean... expected) throws Exception {
    Waiting.until(vertx, 30, () -> Future.succeededFuture(leads), List.of(expected)::equals);
  }

  @ParameterizedTest
  @ValueSource(strings = {"EVENT_LOOP", "WORKER"})
  void anUndeployedVerticleHasWithdrawn(ThreadingModel model) throws Exception {
    FakeGossip.create(vertx);
    Deployable verticle = context -> lead(client);
    String id =
        await(vertx.deployVerticle(verticle, new DeploymentOptions().setThreadingModel(model)));
    await(vertx.undeploy(id));
    assertEquals(List.of(), await(keys(client, FakeGossip.SELF)));
    assertEquals(List.of(true, false), leads);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aVerticleThatFailsToStartHasWithdrawn(boolean consensus) throws Exception {
    FakeGossip gossip = FakeGossip.create(vertx);
    if (consensus) {
      gossip.enableConsensus();
    }
    Deployable verticle = context -> lead(client).compose(led -> Future.failedFuture("broken"));
    assertThrows(Exception.class, () -> await(vertx.deployVerticle(verticle)));
    assertEquals(List.of(true, false), leads);
    assertEquals(List.of(), await(keys(client, FakeGossip.SELF)));
    assertTrue(await(lead(client)).mandate().isPresent());
  }

  @Test
  void aCloseThatTheVerticleDoesNotAwaitStillLetsItEnd() throws Exception {
    FakeGossip.create(vertx);
    Promise<Leadership> led = Promise.promise();
    Deployable verticle = context -> lead(client).onComplete(led);
    String id = await(vertx.deployVerticle(verticle));
    led.future().result().close();
    await(vertx.undeploy(id));
    assertEquals(List.of(), await(keys(client, FakeGossip.SELF)));
  }

  @Test
  void closingVertxEndsTheMandateOfAVerticle() throws Exception {
    Vertx closing = Vertx.vertx();
    Promise<Leadership> led = Promise.promise();
    try {
      FakeGossip.create(closing).enableConsensus();
      Deployable verticle = context -> lead(GossipClient.create(closing)).onComplete(led);
      await(closing.deployVerticle(verticle));
    } finally {
      await(closing.close());
    }
    assertEquals(List.of(true, false), leads);
    assertEquals(Optional.empty(), led.future().result().mandate());
  }

  @Test
  void theKeyStaysWhileAnotherVerticleOfTheProcessIsACandidate() throws Exception {
    FakeGossip.create(vertx);
    List<StateEntry> changes = new CopyOnWriteArrayList<>();
    client.state().onChange(changes::add);
    Deployable verticle = context -> lead(client);
    String first = await(vertx.deployVerticle(verticle));
    String second = await(vertx.deployVerticle(verticle));
    await(vertx.undeploy(first));
    await(client.state().get("leader.cron"));
    assertFalse(changes.stream().anyMatch(StateEntry::gone));
    await(vertx.undeploy(second));
    assertEquals(List.of(), await(keys(client, FakeGossip.SELF)));
  }

  @Test
  void aVerticleThatFailsAtOnceLeavesNoFollowerBehind() throws Exception {
    FakeGossip gossip = FakeGossip.create(vertx);
    Promise<LiveGroup> created = Promise.promise();
    Deployable verticle =
        context -> {
          created.complete(client.group());
          throw new IllegalStateException("broken");
        };
    assertThrows(IllegalStateException.class, () -> await(vertx.deployVerticle(verticle)));
    LiveGroup open = client.group();
    await(open.ready());
    gossip.join("late");
    Waiting.until(vertx, 30, () -> Future.succeededFuture(open.members()), all -> all.size() == 2);
    assertTrue(created.future().result().members().size() < 2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"sqlite", "file"})
  void aStoredCandidacyDoesNotSurviveACrash(String kind, @TempDir Path folder) throws Exception {
    StorageOptions store =
        new StorageOptions().setAddress("a").setKind(kind).setFile(folder.resolve("a").toString());
    String storage = await(vertx.deployVerticle(new StorageVerticle(store)));
    List<String> seeds = List.of("127.0.0.1:" + peers.start("b").actualPort());
    GossipVerticle a = peers.start(LoopbackPeers.quick("a").setStorage(true).setSeeds(seeds));
    StateClient state = peers.client("a").state();
    await(state.set("leader.cron", RELEASED));
    await(state.set("leader.board", new JsonObject().put("stands", 12)));
    await(state.set("stadium", RELEASED));
    Waiting.until(vertx, 30, () -> keys(peers.client("b"), "a"), keys -> keys.size() == 3);
    await(LoopbackPeers.nodeOf(a).close());
    await(vertx.undeploy(a.deploymentID()));
    await(vertx.undeploy(storage));

    storage = await(vertx.deployVerticle(new StorageVerticle(store)));
    peers.start(LoopbackPeers.quick("a").setPort(a.actualPort()).setStorage(true).setSeeds(seeds));
    List<String> own = List.of("leader.board", "stadium");
    assertEquals(own, await(keys(peers.client("a"), "a")));
    Waiting.until(vertx, 30, () -> keys(peers.client("b"), "a"), own::equals);
    await(vertx.undeploy(storage));
  }

  @Test
  void onlyOpenCandidaciesReturnAfterALeave() throws Exception {
    peers.start("a");
    GossipClient a = peers.client("a");
    Leadership closed = a.leader("closed");
    await(lead(a));
    Waiting.until(vertx, 30, () -> keys(a, "a"), keys -> keys.size() == 2);
    await(a.leave());
    await(closed.close());
    await(a.rejoin());
    awaitLeads(true, false, true);
    assertEquals(List.of("leader.cron"), await(keys(a, "a")));
  }

  @Test
  void releasedMembersAndThisOneReadEachOthersCandidacies() throws Exception {
    FakeGossip gossip = FakeGossip.create(vertx);
    await(lead(client));
    assertEquals(RELEASED.encode(), await(client.state().get("leader.cron")).value().text());
    gossip.join("a");
    gossip.state("a", "leader.cron", RELEASED);
    awaitLeads(true, false);
    gossip.deleteState("a", "leader.cron");
    awaitLeads(true, false, true);
  }

  @Test
  @Slow
  void theOldCandidacyOfAReturningMemberCountsOnlyIfItIsNotDeleted() throws Exception {
    FakeGossip gossip = FakeGossip.create(vertx);
    for (String name : List.of("a", "b")) {
      gossip.join(name);
      gossip.state(name, "leader.cron", RELEASED);
      gossip.fail(name);
    }
    await(lead(client));
    gossip.join("a");
    gossip.deleteState("a", "leader.cron");
    gossip.join("b");
    awaitLeads(true, false);
    gossip.fail("b");
    awaitLeads(true, false, true);
  }
}
