package io.gossip.node.runtime;

import static io.gossip.Futures.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.Slow;
import io.gossip.assembly.DeliveryHolds;
import io.gossip.assembly.LocalMember;
import io.gossip.bus.EventHeard;
import io.gossip.client.GossipClient;
import io.gossip.config.Logged;
import io.gossip.harness.Poll;
import io.gossip.member.Bytes;
import io.gossip.node.GossipVerticle;
import io.gossip.node.LoopbackPeers;
import io.vertx.core.Context;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Bursts for handlers that share the only event loop with their peer. */
@NullMarked
@Timeout(90)
class DeliveriesTest {
  private static final Poll POLL = new Poll(Duration.ofSeconds(60), 10);
  private static final int TIMER = -1;

  enum Kind {
    ON_EVENT,
    CONSUMER,
    MESSAGE
  }

  private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
  private final GossipClient client = GossipClient.create(vertx);
  private final DeliveryHolds holds = LocalMember.of(vertx, "gossip").deliveryHolds();
  private final GossipVerticle peer = new GossipVerticle(LoopbackPeers.options("a"));
  private final List<Integer> seen = new CopyOnWriteArrayList<>();

  @BeforeEach
  void start() throws Exception {
    await(vertx.deployVerticle(peer));
  }

  @AfterEach
  void close() throws Exception {
    await(vertx.close());
  }

  @ParameterizedTest
  @EnumSource
  void timersRunBetweenSlowHandlers(Kind kind) throws Exception {
    listen(
        kind,
        number -> {
          vertx.setTimer(1, _ -> seen.add(TIMER));
          handleSlowly(number);
        });

    burst(kind, 10);

    POLL.untilEqual("the handlers and timers", 20, seen::size);
    assertThat(seen)
        .isEqualTo(IntStream.range(0, 10).flatMap(n -> IntStream.of(n, TIMER)).boxed().toList());
  }

  /** A caller that has evicted an entry must not find it in its own cache. */
  @Test
  void ownHandlerRunsBeforeTheCallCompletes() throws Exception {
    listen(Kind.ON_EVENT, this::handleSlowly);
    Deployable sender =
        _ -> {
          List<Future<?>> calls = new ArrayList<>();
          for (int n : numbers(10)) {
            calls.add(
                client.event("e", JsonObject.of("n", n)).map(_ -> assertThat(seen).contains(n)));
          }
          return Future.all(calls);
        };

    await(vertx.deployVerticle(sender));
  }

  @Test
  void busyEventLoopDeliversSeveralEventsInOneRound() throws Exception {
    int events = 30;
    AtomicInteger rounds = new AtomicInteger();
    listen(Kind.ON_EVENT, _ -> seen.add(rounds.get()));
    Runnable release = holds.hold();
    burst(Kind.ON_EVENT, events);

    Context context = LoopbackPeers.nodeOf(peer).context();
    context.runOnContext(
        _ -> {
          keepBusy(context, rounds, events);
          release.run();
        });

    POLL.untilEqual("the events", events, seen::size);
    assertThat(seen.stream().distinct()).as("the rounds").hasSizeLessThan(events);
  }

  @Test
  void stoppingPeerPublishesWhatWaits() throws Exception {
    listen(Kind.ON_EVENT, seen::add);
    holds.hold();
    burst(Kind.ON_EVENT, 10);
    assertThat(seen).isEmpty();

    await(vertx.undeploy(peer.deploymentID()));

    POLL.untilEqual("the events", numbers(10), () -> seen);
  }

  @Test
  void closingVertxDeliversWhatWaitsBeforeItStopsTheVerticles() throws Exception {
    listen(Kind.ON_EVENT, this::handleSlowly);
    holds.hold();
    burst(Kind.ON_EVENT, 10);

    await(vertx.close());

    assertThat(seen).isEqualTo(numbers(10));
  }

  @Test
  @Slow
  void closingVertxReportsABacklogThatOutlastsItsLimit() throws Exception {
    listen(Kind.ON_EVENT, this::handleSlowly);
    holds.hold();
    burst(Kind.ON_EVENT, 1_000);

    assertThat(Logged.during(() -> vertx.close().await()))
        .contains("user events and messages wait for slow handlers");
  }

  @Test
  void holdEndsWithAWarningAtItsSizeLimit() throws Exception {
    client.onMessages(message -> seen.add(message.payload().length()));
    holds.hold();
    Bytes large = Bytes.wrap(new byte[1 << 20]);

    String log = Logged.during(() -> numbers(16).forEach(_ -> client.message(large, "a").await()));

    assertThat(log).contains("Delivering 16 user events and messages", "more than 16 MiB");
    POLL.untilEqual("the messages", 16, seen::size);
  }

  private void listen(Kind kind, IntConsumer handler) throws Exception {
    Deployable verticle =
        _ -> {
          switch (kind) {
            case ON_EVENT -> client.onEvent("e", event -> handler.accept(event.getInteger("n")));
            case MESSAGE ->
                client.onMessages(message -> handler.accept(number(message.payload().text())));
            case CONSUMER ->
                vertx
                    .eventBus()
                    .<JsonObject>consumer(
                        "gossip.events",
                        event ->
                            handler.accept(
                                number(EventHeard.ofJson(event.body()).payload().text())));
          }
          return Future.succeededFuture();
        };
    await(vertx.deployVerticle(verticle));
  }

  private static int number(String json) {
    return new JsonObject(json).getInteger("n");
  }

  /** Makes all calls in one task, and waits for their results. */
  private void burst(Kind kind, int count) throws Exception {
    Deployable sender =
        _ -> {
          List<Future<?>> calls = new ArrayList<>();
          for (int n : numbers(count)) {
            JsonObject body = JsonObject.of("n", n);
            calls.add(
                kind == Kind.MESSAGE
                    ? client.message(Bytes.ofText(body.encode()), "a")
                    : client.event("e", body));
          }
          return Future.all(calls);
        };
    await(vertx.deployVerticle(sender));
  }

  private void keepBusy(Context context, AtomicInteger rounds, int events) {
    context.runOnContext(
        _ -> {
          if (seen.size() < events) {
            rounds.incrementAndGet();
            block(10);
            keepBusy(context, rounds, events);
          }
        });
  }

  private void handleSlowly(int number) {
    seen.add(number);
    block(15);
  }

  private static void block(long millis) {
    try {
      Thread.sleep(millis);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static List<Integer> numbers(int count) {
    return IntStream.range(0, count).boxed().toList();
  }
}
