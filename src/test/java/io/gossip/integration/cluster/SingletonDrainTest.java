package io.gossip.integration.cluster;

import static io.gossip.Futures.await;
import static io.gossip.integration.cluster.ShutdownFixture.assertPending;
import static io.gossip.integration.cluster.ShutdownFixture.awaitRunning;
import static io.gossip.integration.cluster.ShutdownFixture.failure;
import static io.gossip.integration.cluster.ShutdownFixture.request;
import static io.gossip.integration.cluster.ShutdownFixture.warnings;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.OnOldestVertx;
import io.gossip.Slow;
import io.gossip.bus.internal.DirectRequest;
import io.gossip.client.GossipClient;
import io.gossip.client.KeyedInstance;
import io.gossip.client.KeyedOptions;
import io.gossip.client.SingletonDeployment;
import io.gossip.client.SingletonOptions;
import io.gossip.client.TypedRequests;
import io.gossip.integration.cluster.ShutdownFixture.Service;
import io.gossip.member.Bytes;
import io.gossip.node.Waiting;
import io.gossip.testing.FakeGossip;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.ReplyFailure;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A singleton answers its requests in progress before it stops. */
@Slow
@OnOldestVertx
@Timeout(120)
class SingletonDrainTest {

  enum Stop {
    CLOSE_VERTX,
    LEAVE,
    CLOSE_OFFER,
    UNDEPLOY_OWNER,
    UNDEPLOY_PEER,
    UNDEPLOY_INSTANCE
  }

  @RegisterExtension final ShutdownFixture nodes = new ShutdownFixture();
  private final Service service = new Service();
  private final SingletonOptions options = new SingletonOptions();
  private Vertx host;
  private Vertx caller;
  private String owner;
  private SingletonDeployment offer;

  private void start(boolean clustered, Deployable singleton) throws Exception {
    caller = nodes.member(clustered);
    host = clustered ? nodes.clustered() : caller;
    offer(singleton);
  }

  private void offer(Deployable singleton) throws Exception {
    owner =
        await(
            host.deployVerticle(
                context ->
                    GossipClient.create(host)
                        .singleton(
                            "billing", () -> singleton, options.setExclusive(host.isClustered()))
                        .map(made -> offer = made)));
    awaitRunning(host, offer);
  }

  private Future<Object> requestInProgress() throws Exception {
    Future<Object> reply = request(caller, "work", "first");
    await(service.first.future());
    return reply;
  }

  private Future<Void> drain(Stop stop) {
    Future<Void> stopped =
        switch (stop) {
          case CLOSE_VERTX -> host.close();
          case LEAVE -> GossipClient.create(host).leave();
          case CLOSE_OFFER -> offer.close();
          case UNDEPLOY_OWNER -> host.undeploy(owner);
          case UNDEPLOY_PEER -> nodes.undeployPeer(host);
          case UNDEPLOY_INSTANCE -> host.undeploy(offer.deploymentID().orElseThrow());
        };
    assertPending(service.stopping.future(), "stop() was called with a request in progress");
    return stopped;
  }

  private void assertAnswersBefore(Stop stop, Supplier<Future<?>> result) throws Exception {
    Future<Object> reply = requestInProgress();
    Future<Void> stopped = drain(stop);

    service.answer(result);

    assertEquals("done", reply.await(5, SECONDS));
    service.stopping.future().await(5, SECONDS);
    await(stopped);
  }

  @ParameterizedTest
  @EnumSource
  void answersBeforeItStops(Stop stop) throws Exception {
    start(false, service);
    assertAnswersBefore(stop, () -> Future.succeededFuture("done"));
  }

  @ParameterizedTest
  @EnumSource(names = "UNDEPLOY_PEER", mode = EnumSource.Mode.EXCLUDE)
  void answersAnotherNodeBeforeItStops(Stop stop) throws Exception {
    start(true, service);
    assertAnswersBefore(stop, () -> Future.succeededFuture("done"));
  }

  @ParameterizedTest
  @CsvSource({"false, CLOSE_OFFER", "true, CLOSE_VERTX"})
  void aChildVerticleAnswersBeforeItStops(boolean clustered, Stop stop) throws Exception {
    start(clustered, context -> host.deployVerticle(service));
    assertAnswersBefore(stop, () -> Future.succeededFuture("done"));
  }

  @Test
  void aHandlerThatStopsItsOwnSingletonCanReplyAfterwards() throws Exception {
    service.handler = message -> offer.close().onComplete(closed -> message.reply("done"));
    start(true, service);
    assertEquals("done", await(requestInProgress()));
  }

  /** Vert.x stops the children before it tells the instance of its undeployment. */
  @Test
  void theCallersOfAChildFailIfTheInstanceIsUndeployedById() throws Exception {
    start(false, context -> host.deployVerticle(service));
    Future<Object> reply = requestInProgress();
    await(host.undeploy(offer.deploymentID().orElseThrow()));
    assertEquals(504, failure(reply).failureCode());
  }

  @ParameterizedTest(name = "clustered: {0}")
  @ValueSource(booleans = {false, true})
  void anUnrelatedVerticleThatStartedAtTheSameTimeLosesNothing(boolean clustered) throws Exception {
    caller = nodes.member(clustered);
    host = clustered ? nodes.clustered() : caller;
    Promise<Void> starting = Promise.promise();
    Promise<Void> mayStop = nodes.gate();
    service.onStop = mayStop::future;
    Deployable other =
        context -> host.eventBus().consumer("other", message -> message.reply("done")).completion();
    service.mayStart =
        host.deployVerticle(
            context ->
                Future.fromCompletionStage(starting.future().toCompletionStage(), context)
                    .compose(now -> host.deployVerticle(other)));
    offer =
        await(
            GossipClient.create(host)
                .singleton(
                    "billing",
                    () -> {
                      starting.complete();
                      return service;
                    },
                    options.setExclusive(host.isClustered())));
    awaitRunning(host, offer);

    Future<Void> stopped = offer.close();
    await(service.stopping.future());
    Future<Object> reply = request(caller, "other", "");
    mayStop.complete();
    await(stopped);

    assertEquals("done", reply.await(5, SECONDS));
    assertEquals("done", await(request(caller, "other", "")));
  }

  @ParameterizedTest(name = "clustered: {0}")
  @ValueSource(booleans = {false, true})
  void answersADirectRequestBeforeItStops(boolean clustered) throws Exception {
    caller = nodes.member(clustered);
    host = nodes.member(clustered);
    Promise<Void> asked = Promise.promise();
    Promise<Void> finished = nodes.gate();
    service
        .started
        .future()
        .onSuccess(
            context ->
                GossipClient.create(host)
                    .onQuery(
                        "invoice",
                        query -> {
                          asked.complete();
                          return finished.future().map(Bytes.ofText("done"));
                        }));
    offer(service);
    GossipClient client = GossipClient.create(caller);
    Waiting.until(caller, 20, client::members, list -> list.members().size() == 2);
    String name = await(GossipClient.create(host).self()).name();
    var response =
        TypedRequests.send(client, new DirectRequest(name, "invoice", Bytes.EMPTY, 10_000));
    await(asked.future());
    Future<Void> stopped = drain(Stop.CLOSE_VERTX);

    finished.complete();

    assertEquals(Bytes.ofText("done"), await(response).payload());
    await(stopped);
  }

  @ParameterizedTest(name = "clustered: {0}")
  @ValueSource(booleans = {false, true})
  void aWorkerAnswersItsBacklogBeforeItStops(boolean clustered) throws Exception {
    options.getDeploymentOptions().setThreadingModel(ThreadingModel.WORKER);
    Promise<Void> unblocked = nodes.gate();
    AtomicInteger answered = new AtomicInteger();
    service.handler =
        message -> {
          unblocked.future().toCompletionStage().toCompletableFuture().join();
          host.setTimer(50, due -> message.reply(answered.incrementAndGet()));
        };
    Future<Integer> answeredAtStop = service.stopping.future().map(now -> answered.get());
    start(clustered, service);
    await(host.eventBus().consumer("arrived", message -> message.reply("")).completion());
    List<Future<Object>> replies =
        IntStream.range(0, 20).mapToObj(number -> request(caller, "work", number)).toList();
    await(service.first.future());
    // This request follows the backlog on the same connection.
    await(request(caller, "arrived", ""));
    Future<Void> stopped = drain(Stop.CLOSE_OFFER);

    unblocked.complete();

    assertEquals(replies.size(), await(answeredAtStop));
    await(Future.all(replies));
    await(stopped);
  }

  @ParameterizedTest(name = "clustered: {0}")
  @ValueSource(booleans = {false, true})
  void aRequestInProgressCanUseTheSingletonsOwnAddresses(boolean clustered) throws Exception {
    start(clustered, service);
    assertAnswersBefore(Stop.CLOSE_OFFER, () -> request(host, "echo", "done"));
  }

  @ParameterizedTest(name = "clustered: {0}")
  @ValueSource(booleans = {false, true})
  void stopCanUseTheSingletonsOwnAddresses(boolean clustered) throws Exception {
    Promise<Object> reply = Promise.promise();
    service.onStop = () -> request(host, "echo", "done").onComplete(reply);
    start(clustered, service);

    Future<Void> stopped = host.close();

    assertEquals("done", reply.future().await(5, SECONDS));
    await(stopped);
  }

  @ParameterizedTest(name = "clustered: {0}")
  @ValueSource(booleans = {false, true})
  void aRequestInProgressCanUseAKeyedServiceOfTheOnlyMember(boolean clustered) throws Exception {
    host = nodes.member(clustered);
    caller = host;
    KeyedInstance cart = request -> Future.succeededFuture("done");
    await(
        host.deployVerticle(
            context ->
                GossipClient.create(host)
                    .keyed("carts")
                    .serve(
                        new KeyedOptions().setExclusive(host.isClustered()),
                        key -> Future.succeededFuture(cart))));
    await(GossipClient.create(host).keyed("carts").request("alice", ""));
    offer(service);

    assertAnswersBefore(
        Stop.CLOSE_VERTX, () -> GossipClient.create(host).keyed("carts").request("bob", ""));
  }

  @ParameterizedTest(name = "in stop(): {0}")
  @ValueSource(booleans = {false, true})
  void refusesNewRequestsWithoutTheClusterManager(boolean inStop) throws Exception {
    service.onStop = nodes.gate()::future;
    start(false, service);
    if (inStop) {
      offer.close();
      await(service.stopping.future());
    } else {
      requestInProgress();
      nodes.gate().future().onSuccess(ended -> service.first.future().result().reply("done"));
      drain(Stop.CLOSE_OFFER);
    }

    assertEquals(ReplyFailure.NO_HANDLERS, failure(request(caller, "work", "late")).failureType());
    assertThat(service.received).doesNotContain("late");
  }

  @ParameterizedTest
  @CsvSource({"false, stopTimeoutMillis, 4000", "true, drainMillis, 20000"})
  void warnsAtTheLimitAndFailsTheCallerAfterTheStop(
      boolean clustered, String option, long stopTimeoutMillis) throws Exception {
    options.setStopTimeoutMillis(stopTimeoutMillis);
    Promise<Void> mayStop = nodes.gate();
    service.onStop = mayStop::future;
    start(clustered, service);
    Future<Object> reply = requestInProgress();
    long start = System.nanoTime();
    Future<Long> drainedMillis =
        service.stopping.future().map(now -> (System.nanoTime() - start) / 1_000_000);

    List<String> warnings =
        warnings(
            SingletonDeployment.class,
            "unanswered",
            () -> {
              Future<Void> stopped = offer.close();
              await(service.stopping.future());
              assertPending(reply, "stop() can still reply");
              mayStop.complete();
              await(stopped);
            });

    assertThat(warnings).singleElement().asString().contains(option);
    assertThat(await(drainedMillis)).as("a limit of 2 s").isBetween(1_900L, 3_900L);
    assertEquals(504, failure(reply).failureCode());
  }

  @ParameterizedTest(name = "during a drain: {0}")
  @ValueSource(booleans = {false, true})
  void anExclusiveSingletonWithoutAQuorumStopsWithoutWaiting(boolean draining) throws Exception {
    host = nodes.vertx();
    caller = host;
    FakeGossip gossip = FakeGossip.create(host).enableConsensus();
    offer = await(GossipClient.create(host).exclusiveSingleton("billing", token -> service));
    awaitRunning(host, offer);
    Future<Object> reply = requestInProgress();
    if (draining) {
      drain(Stop.CLOSE_OFFER);
    }

    gossip.loseQuorum("b", "c");

    // A drain would take 10 s.
    service.stopping.future().await(8, SECONDS);
    assertEquals(504, failure(reply).failureCode());
  }
}
