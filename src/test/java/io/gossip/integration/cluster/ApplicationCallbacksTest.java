package io.gossip.integration.cluster;

import static io.gossip.Futures.within;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Slow;
import io.gossip.bus.QueryRequest;
import io.gossip.bus.internal.Addresses;
import io.gossip.bus.internal.LocalBus;
import io.gossip.client.GossipClient;
import io.gossip.member.Bytes;
import io.gossip.node.Waiting;
import io.vertx.core.Completable;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Counter;
import io.vertx.core.shareddata.Lock;
import io.vertx.core.spi.cluster.ClusteredNode;
import io.vertx.core.spi.cluster.NodeListener;
import io.vertx.core.spi.cluster.RegistrationInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Application code never runs on the event loop of the cluster manager's peer. */
@Timeout(120)
class ApplicationCallbacksTest {
  private static final QueryRequest QUERY =
      new QueryRequest("q", Bytes.EMPTY, List.of(), Map.of(), true, 0, 1_000, "", "");

  private final Managers managers = new Managers();
  private final List<Vertx> nodes = new ArrayList<>();
  private final Map<String, Set<Thread>> threads = new ConcurrentHashMap<>();
  private GossipClusterManager observed;

  @AfterEach
  void close() throws Exception {
    within(30, Future.join(nodes.stream().map(Vertx::close).toList()));
  }

  private Vertx start(GossipClusterManager manager) throws Exception {
    Vertx vertx = within(30, Managers.start(manager, new VertxOptions()));
    nodes.add(vertx);
    return vertx;
  }

  private GossipClusterManager observedManager() {
    return observed(managers.next());
  }

  private GossipClusterManager observed(GossipClusterManager manager) {
    observed = manager;
    return manager;
  }

  private void record(String callback) {
    threads
        .computeIfAbsent(callback, first -> ConcurrentHashMap.newKeySet())
        .add(Thread.currentThread());
  }

  private Thread peerThread() throws Exception {
    CompletableFuture<Thread> thread = new CompletableFuture<>();
    Managers.peerVertxOf(observed).runOnContext(now -> thread.complete(Thread.currentThread()));
    return thread.get(30, SECONDS);
  }

  /** Holds the peer until the handler is set, so that the call cannot complete before. */
  private <T> T observe(String callback, Supplier<Future<T>> call) throws Exception {
    CompletableFuture<Void> handlerSet = new CompletableFuture<>();
    Managers.peerVertxOf(observed).runOnContext(now -> handlerSet.join());
    Future<T> result;
    try {
      result = call.get().andThen(done -> record(callback));
    } finally {
      handlerSet.complete(null);
    }
    return within(30, result);
  }

  private void assertNoneRanOn(Thread peer, String... required) {
    assertTrue(threads.keySet().containsAll(List.of(required)), threads.keySet().toString());
    Set<String> onPeer = new TreeSet<>(threads.keySet());
    onPeer.removeIf(callback -> !threads.get(callback).contains(peer));
    assertEquals(Set.of(), onPeer);
  }

  @Test
  @Slow
  void nodeListenerMayBlockOnTheClusterAndKeepsTheOrder() throws Exception {
    GossipClusterManager manager = managers.next();
    Vertx vertx = start(manager);
    AsyncMap<String, String> map = within(30, vertx.sharedData().getAsyncMap("nodes"));
    within(30, map.put("first", "write"));
    CompletableFuture<Void> resume = new CompletableFuture<>();
    BlockingQueue<String> events = new LinkedBlockingQueue<>();
    manager.nodeListener(
        new NodeListener() {
          @Override
          public void nodeAdded(String id) {
            resume.join();
            assertEquals(vertx, Vertx.currentContext().owner());
            map.put(id, "present").await();
            vertx.eventBus().consumer(id, message -> {}).completion().await();
            Managers.nodeOf(manager).members().await();
            GossipClient.create(vertx).members().await();
            events.add("added " + id);
            throw new IllegalStateException("must not affect later notifications");
          }

          @Override
          public void nodeLeft(String id) {
            events.add("left " + id + ", was " + map.remove(id).await());
          }
        });
    GossipClusterManager other = new GossipClusterManager(managers.options().setClient(true));
    try {
      Vertx visitor = start(other);
      within(
          30, visitor.eventBus().consumer("echo", message -> message.reply("echo")).completion());
      assertEquals("echo", within(30, vertx.eventBus().request("echo", "")).body());
      within(30, visitor.close());
      Waiting.until(
          vertx, 30, () -> Future.succeededFuture(manager.getNodes()), all -> all.size() == 1);
    } finally {
      resume.complete(null);
    }

    assertEquals("added " + other.getNodeId(), events.poll(30, SECONDS));
    assertEquals("left " + other.getNodeId() + ", was present", events.poll(30, SECONDS));
  }

  @Test
  @Slow
  void futuresOfCallersWithoutAContextCompleteElsewhere() throws Exception {
    GossipClusterManager manager = observedManager();
    Vertx vertx = start(manager);
    Thread peer = peerThread();
    RegistrationInfo handler = new RegistrationInfo(manager.getNodeId(), 1, false);

    observe("setNodeInfo", () -> spi(done -> manager.setNodeInfo(manager.getNodeInfo(), done)));
    observe("addRegistration", () -> spi(done -> manager.addRegistration("a", handler, done)));
    observe(
        "removeRegistration", () -> spi(done -> manager.removeRegistration("a", handler, done)));
    AsyncMap<String, String> map = within(30, vertx.sharedData().getAsyncMap("map"));
    observe("put", () -> map.put("key", "value"));
    observe("entries", map::entries);
    Counter counter = within(30, vertx.sharedData().getCounter("counter"));
    observe("counter", counter::incrementAndGet);
    Lock lock =
        observe("lock", () -> Future.future(done -> manager.getLockWithTimeout("l", 30_000, done)));
    observe("held", ((FencedLock) lock)::held);
    observe("ready", manager::ready);
    observe("members", Managers.nodeOf(manager)::members);
    observe("drift", Managers.nodeOf(manager)::drift);
    observe(
        "state", () -> Managers.nodeOf(manager).state().setAll(Map.of("key", Bytes.ofText("1"))));

    observe(
        "query",
        () -> Managers.nodeOf(manager).commands().ask(QUERY, any -> {}, member -> record("ack")));
    observe("leave", () -> spi(manager::leave));

    assertNoneRanOn(peer, "ack");
  }

  private static Future<Void> spi(Consumer<Completable<Void>> call) {
    Promise<Void> done = Promise.promise();
    call.accept(done);
    return done.future();
  }

  @Test
  @Slow
  void interceptorsOfRelayedMessagesRunElsewhere() throws Exception {
    GossipClusterManager manager = observedManager();
    Vertx vertx = start(manager);
    Addresses addresses = new Addresses("gossip");
    LocalBus bus = new LocalBus(vertx);
    within(30, bus.request(addresses.stats(), new JsonObject()));
    vertx
        .eventBus()
        .addOutboundInterceptor(
            delivery -> {
              String address = delivery.message().address();
              record(address.startsWith("__vertx.reply.") ? "reply" : address);
              delivery.next();
            });
    BlockingQueue<String> events = new LinkedBlockingQueue<>();
    within(
        30,
        bus.listen(addresses.events(), event -> events.add(event.getString("name"))).completion());
    within(
        30,
        bus.serve(addresses.queries("q"), body -> Future.succeededFuture(new JsonObject()))
            .completion());

    for (int i = 0; i < 20; i++) {
      Managers.nodeOf(manager).commands().event("e" + i, Bytes.EMPTY, false);
    }
    for (int i = 0; i < 20; i++) {
      assertEquals("e" + i, events.poll(30, SECONDS));
    }
    observe("request", () -> bus.request(addresses.stats(), new JsonObject()));

    within(30, Managers.nodeOf(manager).commands().ask(QUERY, any -> {}, _ -> {}));

    assertNoneRanOn(peerThread(), "reply", addresses.events(), addresses.queries("q"));
  }

  @Test
  void customAgreementIsCalledElsewhere() throws Exception {
    Vertx vertx = start(observed(managers.next(new RecordingAgreement())));
    Thread peer = peerThread();
    within(30, new LocalBus(vertx).request(new Addresses("gossip").stats(), new JsonObject()));
    within(30, vertx.sharedData().getAsyncMap("map").otherwiseEmpty());
    within(30, vertx.close());

    assertNoneRanOn(peer, "joined", "map", "leave");
  }

  private final class RecordingAgreement implements Agreement {
    @Override
    public void joined(Vertx vertx, ClusteredNode node) {
      record("joined");
    }

    @Override
    public <K, V> Future<AsyncMap<K, V>> map(String name) {
      record("map");
      return Future.failedFuture("no maps");
    }

    @Override
    public Future<Lock> lock(String name, long timeoutMillis) {
      return Future.failedFuture("no locks");
    }

    @Override
    public Future<Counter> counter(String name) {
      return Future.failedFuture("no counters");
    }

    @Override
    public Future<Void> leave() {
      record("leave");
      return Future.succeededFuture();
    }
  }
}
