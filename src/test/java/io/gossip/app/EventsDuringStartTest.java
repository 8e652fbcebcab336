package io.gossip.app;

import static io.gossip.Futures.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.Slow;
import io.gossip.client.GossipClient;
import io.gossip.harness.Poll;
import io.gossip.integration.cluster.GossipClusterManager;
import io.gossip.integration.cluster.GossipClusterOptions;
import io.gossip.integration.cluster.Managers;
import io.gossip.member.Bytes;
import io.gossip.member.MemberEventType;
import io.vertx.core.Deployable;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Events and messages that arrive between the join and the registration of the handlers. */
@NullMarked
@Timeout(120)
class EventsDuringStartTest {
  private static final Poll POLL = new Poll(Duration.ofSeconds(30), 10);
  private static final int INSTANCES = 4;

  private final Managers members = new Managers();
  private final List<Vertx> started = new ArrayList<>();
  private final List<List<String>> handlers = new CopyOnWriteArrayList<>();

  @AfterEach
  void close() throws Exception {
    await(Future.join(started.stream().map(Vertx::close).toList()));
  }

  @Test
  void eventsWaitForTheSlowestInstance() throws Exception {
    Vertx vertx = vertx();
    GossipClusterOptions options = members.withoutRaft();
    GossipClient client = GossipClient.create(vertx);
    listen(client);
    CountDownLatch sent = new CountDownLatch(1);
    CountDownLatch calling = new CountDownLatch(INSTANCES);
    Supplier<Deployable> instance =
        () ->
            _ -> {
              Future<?> start = startAndListen(vertx, options);
              calling.countDown();
              sent.await(60, TimeUnit.SECONDS); // Its continuation cannot run meanwhile.
              return start;
            };
    Future<String> deployed = vertx.deployVerticle(instance, instances(ThreadingModel.WORKER));
    calling.await();
    await(Gossip.start(vertx, options));

    await(client.event("hello").compose(_ -> client.message(Bytes.ofText("hi"), "node-1")));
    sent.countDown();

    await(deployed);
    assertEachHandlerHears(1 + INSTANCES, client);
  }

  @ParameterizedTest
  @EnumSource(names = {"EVENT_LOOP", "VIRTUAL_THREAD"})
  @Slow
  void newMemberWithSharedDataHearsItsGreeting(ThreadingModel model) throws Exception {
    greetNewMembers(await(Gossip.start(vertx(), members.options())).client());
    Vertx vertx = vertx();
    GossipClusterOptions options = members.options();
    listen(GossipClient.create(vertx));
    Supplier<Deployable> instance =
        () ->
            _ -> {
              if (model == ThreadingModel.EVENT_LOOP) {
                return startAndListen(vertx, options);
              }
              listen(Gossip.start(vertx, options).await().client());
              return Future.succeededFuture();
            };

    await(vertx.deployVerticle(instance, instances(model)));

    assertEachHandlerHears(1 + INSTANCES, GossipClient.create(vertx));
  }

  @Test
  @Slow
  void newClusteredVertxHearsItsGreeting() throws Exception {
    greetNewMembers(GossipClient.create(clustered(members.next(), Future::succeededFuture)));

    Vertx vertx =
        clustered(
            members.next(),
            built -> {
              listen(GossipClient.create(built));
              return Future.succeededFuture(built);
            });

    assertEachHandlerHears(1, GossipClient.create(vertx));
  }

  private Vertx vertx() {
    started.add(Vertx.vertx());
    return started.getLast();
  }

  private Vertx clustered(GossipClusterManager manager, Function<Vertx, Future<Vertx>> continuation)
      throws Exception {
    started.add(
        await(Vertx.builder().withClusterManager(manager).buildClustered().compose(continuation)));
    return started.getLast();
  }

  private static DeploymentOptions instances(ThreadingModel model) {
    return new DeploymentOptions().setInstances(INSTANCES).setThreadingModel(model);
  }

  private Future<?> startAndListen(Vertx vertx, GossipClusterOptions options) {
    return Gossip.start(vertx, options).onSuccess(gossip -> listen(gossip.client()));
  }

  private void listen(GossipClient client) {
    List<String> heard = new CopyOnWriteArrayList<>();
    client.onEvents(event -> heard.add(event.name()));
    client.onMessages(message -> heard.add(message.payload().text()));
    handlers.add(heard);
  }

  private static void greetNewMembers(GossipClient client) throws Exception {
    await(client.event("before the join", JsonObject.of()));
    client.onMembers(
        event -> {
          if (event.type() == MemberEventType.JOIN && !event.member().self()) {
            client.event("hello");
            client.message(Bytes.ofText("hi"));
          }
        });
  }

  private void assertEachHandlerHears(int count, GossipClient client) throws Exception {
    assertThat(handlers).hasSize(count);
    POLL.until(
        "the greetings",
        () -> handlers.stream().allMatch(heard -> heard.containsAll(List.of("hello", "hi"))),
        handlers::toString);
    await(client.event("last"));
    for (List<String> heard : handlers) {
      POLL.until("the last event", () -> heard.contains("last"), heard::toString);
      assertThat(heard).containsExactlyInAnyOrder("hello", "hi", "last");
    }
  }
}
