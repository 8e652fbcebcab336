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
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gossip.OnOldestVertx;
import io.gossip.Slow;
import io.gossip.client.GossipClient;
import io.gossip.client.SingletonDeployment;
import io.gossip.integration.cluster.ShutdownFixture.Service;
import io.gossip.integration.cluster.eventbus.BusProbe;
import io.gossip.node.Waiting;
import io.vertx.core.Context;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryContext;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Clustered nodes hold the messages to a singleton while it moves to another member. */
@Slow
@OnOldestVertx
@Timeout(120)
class SingletonHandoverTest {

  private record Host(Vertx vertx, Service service, SingletonDeployment offer) {}

  @RegisterExtension final ShutdownFixture nodes = new ShutdownFixture();
  private final List<Object> handled = new CopyOnWriteArrayList<>();
  private Vertx sender;
  private Host first;

  @BeforeEach
  void start() throws Exception {
    sender = nodes.clustered();
    first = host();
    awaitRunning(first.vertx(), first.offer());
  }

  /** Adds a candidate that takes 50 ms for a request, and waits until all members know it. */
  private Host host() throws Exception {
    Vertx vertx = nodes.clustered();
    Service service = new Service();
    service.handler =
        message -> {
          handled.add(message.body());
          vertx.setTimer(50, due -> message.reply(message.body()));
        };
    GossipClient client = GossipClient.create(vertx);
    SingletonDeployment offer = await(client.singleton("billing", () -> service));
    String name = await(client.self()).name();
    Waiting.until(
        vertx,
        20,
        client.state()::list,
        list ->
            list.entries().stream()
                .anyMatch(entry -> entry.peer().equals(name) && entry.key().endsWith("billing")));
    await(client.everywhere());
    return new Host(vertx, service, offer);
  }

  private void awaitTraffic() throws Exception {
    int before = handled.size();
    Waiting.until(
        sender, 20, () -> Future.succeededFuture(handled.size()), count -> count >= before + 30);
  }

  /** Sends 100 numbered messages a second during the change. */
  private void assertLosesNothing(Vertx caller, boolean oneWay, Executable change)
      throws Throwable {
    List<Future<?>> sent = new CopyOnWriteArrayList<>();
    DeliveryOptions delivery = new DeliveryOptions().setSendTimeout(8_000);
    Promise<Void> changed = nodes.gate();
    Promise<Void> ended = Promise.promise();
    caller.setPeriodic(
        10,
        timer -> {
          if (changed.future().isComplete()) {
            caller.cancelTimer(timer);
            ended.complete();
          } else if (oneWay) {
            caller.eventBus().send("work", sent.size());
            sent.add(Future.succeededFuture());
          } else {
            sent.add(caller.eventBus().request("work", sent.size(), delivery));
          }
        });
    awaitTraffic();
    change.execute();
    awaitTraffic();
    changed.complete();
    await(ended.future());

    await(Future.join(sent).otherwiseEmpty());
    Map<ReplyFailure, Integer> failures = new HashMap<>();
    sent.stream()
        .filter(Future::failed)
        .forEach(
            reply ->
                failures.merge(((ReplyException) reply.cause()).failureType(), 1, Integer::sum));
    assertThat(failures).as("failures among %d requests", sent.size()).isEmpty();
    Waiting.until(
        sender, 20, () -> Future.succeededFuture(handled), all -> all.contains(sent.size() - 1));
    assertEquals(sent.size(), handled.size(), "messages handled");
    assertEquals(IntStream.range(0, sent.size()).boxed().toList(), handled);
  }

  @ParameterizedTest(name = "one-way: {0}")
  @ValueSource(booleans = {false, true})
  void aRollingUpdateDeliversEachMessageOnceAndInOrder(boolean oneWay) throws Throwable {
    List<Host> old = List.of(first, host(), host());
    assertLosesNothing(
        sender,
        oneWay,
        () -> {
          for (Host replaced : old) {
            host();
            await(replaced.vertx().close());
            awaitTraffic();
          }
        });
  }

  @Test
  void aLeaveLosesNothing() throws Throwable {
    host();
    assertLosesNothing(sender, false, () -> await(GossipClient.create(first.vertx()).leave()));
  }

  @Test
  void aRequestInProgressOnTheClosingHostReachesTheSuccessor() throws Exception {
    host();
    Vertx closing = first.vertx();
    Promise<Message<Object>> order = Promise.promise();
    await(
        closing.deployVerticle(
            context -> closing.eventBus().consumer("orders", order::complete).completion()));
    Future<Object> reply = request(sender, "orders", "");
    Message<Object> message = await(order.future());

    closing.close();
    await(first.service().stopping.future());
    request(closing, "work", "billed").onSuccess(message::reply);

    assertEquals("billed", await(reply));
  }

  @Test
  void aCallerOnTheOldHostLosesNothing() throws Throwable {
    host();
    assertLosesNothing(first.vertx(), false, () -> await(first.offer().close()));
  }

  @Test
  void aHeldRequestKeepsItsContextAndIsAnsweredOnItsEventLoop() throws Throwable {
    Context verticle = tenant(ThreadingModel.EVENT_LOOP);
    Promise<Boolean> onContext = Promise.promise();
    assertKeepsTenant(
        () -> {
          Promise<Void> sent = Promise.promise();
          verticle.runOnContext(
              now -> {
                request(sender, "work", "held")
                    .map(
                        reply ->
                            Context.isOnEventLoopThread()
                                && verticle.equals(Vertx.currentContext()))
                    .onComplete(onContext);
                sent.complete();
              });
          await(sent.future());
        });
    assertThat(await(onContext.future())).isTrue();
  }

  @Test
  void aBlockedWorkerDoesNotDelayItsHeldMessage() throws Throwable {
    Context worker = tenant(ThreadingModel.WORKER);
    Promise<Void> afterTest = nodes.gate();
    assertKeepsTenant(
        () -> sendFrom(worker, afterTest.future().toCompletionStage().toCompletableFuture()::join));
  }

  @ParameterizedTest
  @EnumSource(names = {"EVENT_LOOP", "WORKER"})
  void aHeldMessageOutlivesItsSender(ThreadingModel model) throws Throwable {
    Context verticle = tenant(model);
    assertKeepsTenant(
        () -> {
          sendFrom(verticle, () -> {});
          await(sender.undeploy(verticle.deploymentID()));
        });
  }

  /** Deploys a verticle whose worker pool ends with it. */
  private Context tenant(ThreadingModel model) throws Exception {
    Promise<Context> started = Promise.promise();
    await(
        sender.deployVerticle(
            context -> {
              context.put("tenant", "acme");
              started.complete(context);
              return Future.succeededFuture();
            },
            new DeploymentOptions().setThreadingModel(model).setWorkerPoolName("tenant")));
    return await(started.future());
  }

  private void sendFrom(Context verticle, Runnable afterwards) throws Exception {
    Promise<Void> sent = Promise.promise();
    verticle.runOnContext(
        now -> {
          sender.eventBus().send("work", "held");
          sent.complete();
          afterwards.run();
        });
    await(sent.future());
  }

  private static void dropProbes(DeliveryContext<Object> delivery) {
    if (!BusProbe.isAddress(delivery.message().address())) {
      delivery.next();
    }
  }

  private void assertKeepsTenant(Executable duringMove) throws Throwable {
    // As in a large cluster, no probe opens the connection before the held message does.
    sender.eventBus().addInboundInterceptor(SingletonHandoverTest::dropProbes);
    sender.eventBus().addOutboundInterceptor(SingletonHandoverTest::dropProbes);
    sender
        .eventBus()
        .addOutboundInterceptor(
            delivery -> {
              Context context = Vertx.currentContext();
              if (context != null && context.get("tenant") instanceof String tenant) {
                delivery.message().headers().set("tenant", tenant);
              }
              delivery.next();
            });
    Promise<Void> mayStop = nodes.gate();
    first.service().onStop = mayStop::future;
    first.offer().close();
    await(first.service().stopping.future());
    duringMove.execute();
    Service successor = host().service();
    mayStop.complete();

    assertEquals("acme", await(successor.first.future()).headers().get("tenant"));
    assertEquals("later", await(request(sender, "work", "later")));
  }

  @Test
  void withoutAnotherCandidateHeldRequestsFailOnceTheInstanceHasStopped() throws Exception {
    Promise<Void> mayStop = nodes.gate();
    first.service().onStop = mayStop::future;
    first.offer().close();
    await(first.service().stopping.future());
    Future<Object> remote = request(sender, "work", "remote");
    Future<Object> local = request(first.vertx(), "work", "local");
    assertPending(remote, "another node holds its request");
    assertPending(local, "the host holds its request");

    mayStop.complete();

    assertEquals(ReplyFailure.NO_HANDLERS, failure(remote).failureType());
    assertEquals(ReplyFailure.NO_HANDLERS, failure(local).failureType());
    assertThat(handled).isEmpty();
  }

  @Test
  void heldRequestsFailIfTheSuccessorHasNotRegisteredAfterTenSeconds() throws Exception {
    Host successor = host();
    Promise<Void> mayStart = nodes.gate();
    successor.service().mayStart = mayStart.future();
    await(first.offer().close());
    Future<Object> held = request(sender, "work", "held");
    assertThrows(TimeoutException.class, () -> held.await(7, SECONDS), "the request is held");

    List<String> warnings =
        warnings(
            GossipClusterManager.class,
            "has no consumer",
            () -> {
              held.otherwiseEmpty().await(8, SECONDS);
              mayStart.complete();
              awaitRunning(successor.vertx(), successor.offer());
            });

    assertEquals(ReplyFailure.NO_HANDLERS, failure(held).failureType());
    assertThat(warnings).isNotEmpty();
    assertEquals("later", await(request(sender, "work", "later")));
    assertThat(handled).containsExactly("later");
  }
}
