package io.gossip.integration.cluster;

import static io.gossip.Futures.within;
import static io.vertx.core.Future.succeededFuture;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Slow;
import io.gossip.assembly.KeyedStats;
import io.gossip.assembly.LocalMember;
import io.gossip.client.ActiveKey;
import io.gossip.client.GossipClient;
import io.gossip.client.KeyedOptions;
import io.gossip.client.KeyedService;
import io.gossip.node.GossipOptions;
import io.gossip.node.GossipVerticle;
import io.gossip.node.LoopbackPeers;
import io.gossip.node.Waiting;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.MessageCodec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Keyed services on real peers, each in its own Vert.x instance. */
@Slow
@Timeout(300)
class KeyedClusterTest {
  private static final int KEYS = 200;
  private static final DeliveryOptions PATIENT = new DeliveryOptions().setSendTimeout(120_000);

  private record Node(Vertx vertx, String name, String deployment, GossipVerticle peer) {}

  private record Owner(String member, long token) {}

  private record Step(int size) {}

  private record StepCodec(String name, byte systemCodecID) implements MessageCodec<Step, Step> {
    @Override
    public void encodeToWire(Buffer buffer, Step step) {
      buffer.appendInt(step.size());
    }

    @Override
    public Step decodeFromWire(int position, Buffer buffer) {
      return new Step(buffer.getInt(position));
    }

    @Override
    public Step transform(Step step) {
      return step;
    }
  }

  private final Managers managers = new Managers();
  private final List<Vertx> instances = new ArrayList<>();
  private final Map<String, Integer> store = new ConcurrentHashMap<>();
  private final Map<String, String> holders = new ConcurrentHashMap<>();
  private final Map<String, Owner> lastOwners = new ConcurrentHashMap<>();
  private final List<String> problems = new CopyOnWriteArrayList<>();
  private final AtomicInteger sent = new AtomicInteger();
  private final AtomicInteger answered = new AtomicInteger();
  private boolean exclusive;

  @AfterEach
  void close() throws Exception {
    within(120, Future.join(instances.stream().map(Vertx::close).toList()));
  }

  /** Exclusive services run under the cluster manager, the others on the verticle alone. */
  private Node start(boolean serves) throws Exception {
    GossipClusterOptions options = managers.options();
    // A starved process must not be taken for a failed one.
    GossipOptions gossip = options.getGossip().setSuspicionMult(30);
    VertxOptions small = new VertxOptions().setEventLoopPoolSize(2);
    Vertx vertx =
        exclusive
            ? within(120, Managers.start(new GossipClusterManager(options), small))
            : Vertx.vertx(small);
    instances.add(vertx);
    vertx.eventBus().registerDefaultCodec(Step.class, new StepCodec("step", (byte) -1));
    GossipVerticle peer = new GossipVerticle(gossip);
    if (!exclusive) {
      within(120, vertx.deployVerticle(peer));
    }
    String name = gossip.getName();
    String deployment =
        serves ? within(120, vertx.deployVerticle(context -> serve(vertx, name))) : "";
    return new Node(vertx, name, deployment, peer);
  }

  /** Saves only on release, so that every overlap or missed release loses an update. */
  private Future<?> serve(Vertx vertx, String member) {
    return counters(vertx)
        .serve(
            new KeyedOptions().setExclusive(exclusive).setTimeoutMillis(120_000),
            key -> succeededFuture(load(member, key)),
            (count, request) -> {
              count[0] += request.body() instanceof Step step ? step.size() : 1;
              return succeededFuture(count[0]);
            },
            (key, count) ->
                vertx
                    .timer(5)
                    .map(due -> store.put(key.key(), count[0]))
                    .map(saved -> holders.remove(key.key())));
  }

  private int[] load(String member, ActiveKey key) {
    String other = holders.put(key.key(), member);
    if (other != null) {
      problems.add(key + " is on " + other + " and " + member);
    }
    Owner last = lastOwners.put(key.key(), new Owner(member, key.token()));
    long least = last == null ? 1 : last.token + (last.member.equals(member) ? 0 : 1);
    if (exclusive && key.token() < least) {
      problems.add(key + " on " + member + " follows " + last);
    }
    return new int[] {store.getOrDefault(key.key(), 0)};
  }

  private static KeyedService counters(Vertx vertx) {
    return GossipClient.create(vertx).keyed("counters");
  }

  private static KeyedStats stats(Node node) {
    return KeyedStats.of(LocalMember.of(node.vertx, "gossip")).get(0);
  }

  private void until(BooleanSupplier condition) throws Exception {
    Waiting.until(
        instances.get(0), 120, () -> succeededFuture(condition.getAsBoolean()), met -> met);
  }

  /** As the only sender, it knows what each response must be. */
  private void increment(Node sender, Object body) {
    int number = sent.getAndIncrement();
    counters(sender.vertx)
        .<Integer>request("key-" + number % KEYS, body, PATIENT)
        .onComplete(
            (count, cause) -> {
              if (cause != null || count != number / KEYS + 1) {
                problems.add("request " + number + ": " + (cause == null ? count : cause));
              }
              answered.incrementAndGet();
            });
  }

  /** Waits until the keys have been used in the current configuration. */
  private void letRun() throws Exception {
    int target = sent.get() + KEYS;
    until(() -> answered.get() >= target);
  }

  @ParameterizedTest(name = "exclusive: {0}")
  @ValueSource(booleans = {false, true})
  void everyOrderlyChangeLosesNothing(boolean exclusive) throws Exception {
    this.exclusive = exclusive;
    Node front = start(false);
    Node a = start(true);
    Node b = start(true);
    Node c = start(true);
    AtomicBoolean sending = new AtomicBoolean(true);
    Promise<Void> stopped = Promise.promise();
    front.vertx.setPeriodic(
        10,
        timer -> {
          if (!sending.get()) {
            stopped.tryComplete();
          } else if (sent.get() - answered.get() < 2_000) {
            IntStream.range(0, 10).forEach(i -> increment(front, new Step(1)));
          }
        });
    letRun();

    within(120, GossipClient.create(a.vertx).away(600_000));
    until(() -> stats(a).state().equals("idle"));
    letRun();
    within(120, GossipClient.create(a.vertx).away(0));
    until(() -> stats(a).activeKeys() > 0);

    within(120, b.vertx.undeploy(b.deployment));
    assertEquals(0, stats(b).activeKeys());
    letRun();

    Node d = start(true);
    within(120, Future.all(a.vertx.close(), c.vertx.close()));
    letRun();

    sending.set(false);
    within(120, stopped.future());
    until(() -> answered.get() == sent.get());
    within(120, d.vertx.undeploy(d.deployment));
    assertEquals(List.of(), problems);
    assertEquals(sent.get(), store.values().stream().mapToInt(count -> count).sum());
  }

  @Test
  void aBurstArrivesWholeAndInOrder() throws Exception {
    Node front = start(false);
    start(true);
    start(true);
    for (int i = 0; i < 10_000; i++) {
      increment(front, Buffer.buffer(new byte[i % 1_000 == 0 ? 500_000 : 2_000]));
    }
    until(() -> answered.get() == 10_000);
    assertEquals(List.of(), problems);
  }

  @Test
  void aPeerThatStopsHandsOverFirstAndOneThatCrashesIsReplaced() throws Exception {
    Node front = start(false);
    Node stopping = start(true);
    Node crashing = start(true);
    Node survivor = start(true);
    for (int i = 0; i < KEYS; i++) {
      increment(front, null);
    }
    until(() -> answered.get() == KEYS);
    within(120, stopping.vertx.undeploy(stopping.peer.deploymentID()));
    assertTrue(!holders.containsValue(stopping.name) && !store.isEmpty());
    assertEquals(List.of(), problems);

    within(120, LoopbackPeers.nodeOf(crashing.peer).close());
    until(() -> stats(front).members().equals(List.of(survivor.name)));
    for (int i = 0; i < KEYS; i++) {
      within(120, counters(front.vertx).request("key-" + i, null, PATIENT));
      assertEquals(survivor.name, lastOwners.get("key-" + i).member);
    }
  }
}
