package io.gossip.client;

import static io.gossip.Futures.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.OnOldestVertx;
import io.gossip.Slow;
import io.gossip.bus.internal.SingletonMarker;
import io.gossip.node.GossipOptions;
import io.gossip.node.GossipVerticle;
import io.gossip.node.Waiting;
import io.gossip.services.singleton.Marker;
import io.gossip.services.singleton.Move;
import io.gossip.testing.FakeGossip;
import io.vertx.core.Context;
import io.vertx.core.Deployable;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The lifecycle of a singleton verticle on one member, with {@link FakeGossip}. */
@Timeout(60)
@OnOldestVertx
class SingletonTest {
  private final Vertx vertx = Vertx.vertx();
  private final FakeGossip gossip = FakeGossip.create(vertx);
  private final GossipClient client = GossipClient.create(vertx);
  private final RecordedVerticles events = new RecordedVerticles();
  private final SingletonOptions quick = new SingletonOptions().setRetryMillis(1);

  @AfterEach
  void close() throws Exception {
    await(vertx.close());
  }

  private Deployable job() {
    return events.verticle("job", 20);
  }

  private <T> void awaitValue(T expected, Supplier<T> actual) throws Exception {
    Waiting.until(vertx, 30, () -> Future.succeededFuture(actual.get()), expected::equals);
  }

  private void awaitPhase(Marker.Phase phase) throws Exception {
    Waiting.until(
        vertx,
        30,
        () -> client.state().get("singleton.job").map(SingletonMarker::of),
        marker -> marker.orElseThrow().phase() == phase);
  }

  /** Creates a verticle with the given start and stop. */
  private static Deployable verticle(Deployable start, Deployable stop) {
    return new Deployable() {
      @Override
      public Future<?> deploy(Context context) throws Exception {
        return start.deploy(context);
      }

      @Override
      public Future<?> undeploy(Context context) throws Exception {
        return stop.deploy(context);
      }
    };
  }

  private Future<Void> recorded(String event) {
    events.record(event);
    return Future.succeededFuture();
  }

  private void assertNoConsumer(String address) {
    ReplyException failure =
        assertThrows(ReplyException.class, () -> await(vertx.eventBus().request(address, "")));
    assertEquals(ReplyFailure.NO_HANDLERS, failure.failureType());
  }

  @Test
  void closingStopsTheInstanceAndLeavesNothingBehind() throws Exception {
    SingletonDeployment job = await(client.singleton("job", this::job));
    awaitValue(Optional.of(FakeGossip.SELF), job::member);
    assertTrue(vertx.deploymentIDs().contains(job.deploymentID().orElseThrow()));
    await(job.close());
    assertEquals(List.of("start job", "stopped job"), events.remaining());
    assertEquals(List.of(), await(client.state().list()).entries());
    assertEquals(Optional.empty(), job.deploymentID());
    awaitValue(Set.of(), vertx::deploymentIDs);
    await(job.close());
  }

  @Test
  void aLeaderWaitsForTheMemberThatRunsTheSingleton() throws Exception {
    gossip.join("z");
    gossip.singleton("z", "job");
    SingletonDeployment job = await(client.singleton("job", this::job, NotExclusive.singleton()));
    awaitPhase(Marker.Phase.CLAIMING);
    gossip.suspect("z");
    assertEquals(Optional.of("z"), job.member());
    assertEquals(List.of(), events.remaining());
    gossip.fail("z");
    assertEquals("start job", events.next());
  }

  @Test
  void theOlderOfTwoInstancesStops() throws Exception {
    await(client.singleton("job", this::job, NotExclusive.singleton()));
    awaitPhase(Marker.Phase.RUNNING);
    gossip.join("z");
    gossip.singleton("z", "job");
    assertEquals(List.of("start job", "stopped job"), events.next(2));
    Marker own = SingletonMarker.of(await(client.state().get("singleton.job"))).orElseThrow();
    assertEquals(Move.Reason.SUPERSEDED, own.stopped());
    gossip.leave("z");
    assertEquals("start job", events.next());
  }

  @Test
  void theInstanceStopsBeforeTheVerticleThatOfferedIt() throws Exception {
    Deployable parent =
        verticle(context -> client.singleton("job", this::job), context -> recorded("stop parent"));
    String id = await(vertx.deployVerticle(parent));
    assertEquals("start job", events.next());
    await(vertx.undeploy(id));
    assertEquals(List.of("stopped job", "stop parent"), events.remaining());
  }

  @Test
  void theInstanceStopsIfTheVerticleThatOfferedItFailsToStart() throws Exception {
    Promise<Void> start = Promise.promise();
    Deployable parent =
        context -> client.singleton("job", this::job).compose(job -> start.future());
    Future<String> deployed = vertx.deployVerticle(parent);
    assertEquals("start job", events.next());
    start.fail(new IllegalStateException("broken"));
    assertThrows(IllegalStateException.class, () -> await(deployed));
    assertEquals("stopped job", events.next());
  }

  @Test
  void offersOfOneMemberTakeTurns() throws Exception {
    SingletonDeployment first = await(client.singleton("job", () -> events.verticle("first", 20)));
    assertEquals("start first", events.next());
    SingletonDeployment skipped =
        await(client.singleton("job", () -> events.verticle("second", 1)));
    await(client.singleton("job", () -> events.verticle("third", 1)));
    awaitValue(Optional.of(FakeGossip.SELF), skipped::member);
    await(skipped.close());
    await(first.close());
    assertEquals(List.of("stopped first", "start third"), events.next(2));
  }

  @Test
  void theInstanceStopsBeforeALeaveAndReturnsAfterARejoin() throws Exception {
    await(client.singleton("job", this::job));
    assertEquals("start job", events.next());
    await(client.leave());
    assertEquals(List.of("stopped job"), events.remaining());
    await(client.rejoin());
    assertEquals(List.of("stopped job", "start job"), events.next(2));
  }

  @Test
  void theDeploymentOptionsApply() throws Exception {
    DeploymentOptions deployment =
        new DeploymentOptions()
            .setInstances(2)
            .setThreadingModel(ThreadingModel.WORKER)
            .setConfig(new JsonObject().put("shop", "books"));
    Supplier<Deployable> verticle =
        () ->
            new VerticleBase() {
              @Override
              public Future<?> start() {
                return recorded(config().getString("shop") + " " + context.threadingModel());
              }
            };
    await(client.singleton("job", verticle, quick.setDeploymentOptions(deployment)));
    assertEquals(List.of("books WORKER", "books WORKER"), events.next(2));
  }

  @Test
  void thePauseDoublesWithEachFailure() throws Exception {
    List<Long> attempts = new CopyOnWriteArrayList<>();
    Supplier<Deployable> verticle =
        () -> {
          attempts.add(System.nanoTime());
          return switch (attempts.size()) {
            case 1 -> throw new NoClassDefFoundError("expected by the test");
            case 2 -> null;
            case 3 -> context -> Future.failedFuture("expected by the test");
            default -> job();
          };
        };
    await(client.singleton("job", verticle, quick.setRetryMillis(50)));
    assertEquals("start job", events.next());
    for (int i = 0; i < 3; i++) {
      // Only a lower bound, which load cannot break.
      long pause = TimeUnit.NANOSECONDS.toMillis(attempts.get(i + 1) - attempts.get(i));
      assertTrue(pause >= 50L << i, "pause " + i + " took " + pause + " ms");
    }
  }

  @Test
  void aStartThatHangsIsAbandonedAndStoppedIfItEnds() throws Exception {
    Promise<Void> begun = Promise.promise();
    Promise<Void> start = Promise.promise();
    Deployable hanging =
        verticle(
            context -> {
              vertx.eventBus().consumer("work", message -> message.reply(""));
              begun.tryComplete();
              return start.future();
            },
            context -> recorded("stop"));
    Supplier<Deployable> verticle =
        () -> begun.future().isComplete() ? context -> Future.succeededFuture() : hanging;
    await(client.singleton("job", verticle, quick.setStartTimeoutMillis(500)));
    awaitPhase(Marker.Phase.RUNNING);
    assertNoConsumer("work");
    start.complete();
    assertEquals("stop", events.next());
  }

  @Test
  void anInstanceThatUndeploysItselfIsDeployedAgain() throws Exception {
    SingletonDeployment job = await(client.singleton("job", this::job, quick));
    awaitPhase(Marker.Phase.RUNNING);
    await(vertx.undeploy(job.deploymentID().orElseThrow()));
    assertEquals(List.of("start job", "stopped job", "start job"), events.next(3));
  }

  @Test
  void closingDuringTheStartWaitsForItAndThenStops() throws Exception {
    Promise<Void> start = Promise.promise();
    Deployable slow =
        verticle(
            context -> recorded("start").compose(done -> start.future()),
            context -> recorded("stop"));
    SingletonDeployment job = await(client.singleton("job", () -> slow));
    assertEquals("start", events.next());
    Future<Void> closed = job.close();
    awaitPhase(Marker.Phase.STOPPING);
    assertFalse(closed.isComplete());
    start.complete();
    await(closed);
    assertEquals(List.of("stop"), events.remaining());
  }

  @ParameterizedTest
  @ValueSource(strings = {"fails", "throws", "hangs", "child fails", "child hangs"})
  void aBrokenStopStillEndsTheInstance(String fault) throws Exception {
    Deployable brokenStop =
        context -> {
          if (fault.equals("throws")) {
            throw new IllegalStateException("expected by the test");
          }
          return fault.endsWith("fails")
              ? Future.failedFuture(new IllegalStateException("expected by the test"))
              : Promise.promise().future();
        };
    Deployable nothing = context -> Future.succeededFuture();
    Deployable start =
        context -> {
          vertx.eventBus().consumer("work", message -> message.reply(""));
          return fault.startsWith("child")
              ? vertx.deployVerticle(verticle(nothing, brokenStop))
              : Future.succeededFuture();
        };
    Deployable broken = verticle(start, fault.startsWith("child") ? nothing : brokenStop);
    SingletonOptions options = quick.setStopTimeoutMillis(fault.endsWith("hangs") ? 50 : 60_000);
    SingletonDeployment first = await(client.singleton("job", () -> broken, options));
    awaitPhase(Marker.Phase.RUNNING);
    await(client.singleton("job", this::job));
    await(first.close());
    assertEquals("start job", events.next());
    assertNoConsumer("work");
  }

  @Test
  void anExclusiveSingletonThatPrecedesAMemberWithoutSharedDataDoesNotRun() throws Exception {
    await(gossip.close());
    await(client.singleton("job", this::job));
    await(
        vertx.deployVerticle(new GossipVerticle(new GossipOptions().setPort(0).setStorage(false))));
    Waiting.until(
        vertx,
        30,
        () ->
            client
                .state()
                .get("singleton.job")
                .map(SingletonMarker::of)
                .otherwise(Optional.empty()),
        marker -> marker.filter(own -> own.phase() == Marker.Phase.FAILED).isPresent());
    assertEquals(List.of(), events.remaining());
  }

  @Test
  @Slow
  void aSingletonWithDefaultOptionsRunsOnlyWhileItsMemberHasTheMandate() throws Exception {
    gossip.join("z");
    gossip.singleton("z", "job");
    SingletonDeployment job = await(client.singleton("job", this::job));
    awaitValue(Optional.of("z"), job::member);
    gossip.fail("z");
    assertEquals("start job", events.next());
    gossip.loseQuorum("b", "c");
    assertEquals("stopped job", events.next());
    gossip.recover();
    assertEquals("start job", events.next());
    gossip.join("z");
    assertEquals("stopped job", events.next());
  }

  @Test
  @Slow
  void anExclusiveSingletonStopsWithoutAQuorumAndReturnsWithAGreaterToken() throws Exception {
    await(client.exclusiveSingleton("job", token -> events.verticle("token " + token, 1)));
    assertEquals("start token 1", events.next());
    gossip.loseQuorum("b", "c");
    assertEquals("stopped token 1", events.next());
    gossip.recover();
    assertEquals("start token 2", events.next());
  }

  @Test
  void badInputIsRefusedByName() throws Exception {
    for (String name : List.of("", "ü".repeat(116))) {
      Exception refused =
          assertThrows(IllegalArgumentException.class, () -> client.singleton(name, this::job));
      assertTrue(refused.getMessage().startsWith("name must be 1 to 230 bytes long, was"));
    }
    assertEquals(
        "verticle must not be null",
        assertThrows(NullPointerException.class, () -> client.singleton("job", null)).getMessage());
    assertEquals(
        "stopTimeoutMillis must be between 1 and 86400000, was 0",
        assertThrows(IllegalArgumentException.class, () -> quick.setStopTimeoutMillis(0))
            .getMessage());
    assertEquals(
        "takeoverDelayMillis must be between 0 and 86400000, was -1",
        assertThrows(IllegalArgumentException.class, () -> quick.setTakeoverDelayMillis(-1))
            .getMessage());
    assertEquals(
        "exclusive must be true for exclusiveSingleton, was false",
        assertThrows(
                IllegalArgumentException.class,
                () -> client.exclusiveSingleton("job", token -> job(), NotExclusive.singleton()))
            .getMessage());
    await(client.singleton("ü".repeat(115), this::job));
    assertEquals("start job", events.next());
  }
}
