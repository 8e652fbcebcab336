package io.gossip.integration.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.OnOldestVertx;
import io.gossip.Slow;
import io.gossip.bus.QueryRequest;
import io.gossip.bus.Schemas;
import io.gossip.bus.internal.Addresses;
import io.gossip.bus.internal.LocalBus;
import io.gossip.client.GossipClient;
import io.gossip.config.member.ConfigFile;
import io.gossip.member.Bytes;
import io.gossip.node.GossipOptions;
import io.gossip.node.LoopbackPeers;
import io.gossip.node.Waiting;
import io.gossip.node.runtime.GossipNode;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import io.vertx.core.internal.VertxBootstrap;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Counter;
import io.vertx.core.shareddata.Lock;
import io.vertx.core.spi.cluster.ClusteredNode;
import java.lang.reflect.Method;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What Vert.x's own tests do not cover: unsupported features, the peer's API, and restarts. */
@Timeout(60)
@OnOldestVertx
@Slow
class GossipClusterManagerTest {
  private final Managers managers = new Managers();
  private final List<Vertx> started = new ArrayList<>();

  @AfterEach
  void close() throws Exception {
    for (Vertx vertx : started) {
      vertx.close().await(20, TimeUnit.SECONDS);
    }
  }

  private Vertx start(GossipClusterManager manager) throws Exception {
    return start(manager, new VertxOptions());
  }

  private Vertx start(GossipClusterManager manager, VertxOptions options) throws Exception {
    Vertx vertx = Managers.start(manager, options).await(20, TimeUnit.SECONDS);
    started.add(vertx);
    return vertx;
  }

  private static void consume(Vertx vertx, String address, String answer) throws Exception {
    vertx
        .eventBus()
        .consumer(address, message -> message.reply(answer))
        .completion()
        .await(10, TimeUnit.SECONDS);
  }

  private static String ask(Vertx vertx, String address) throws Exception {
    return vertx
        .eventBus()
        .<String>request(address, "", new DeliveryOptions().setSendTimeout(5_000))
        .await(10, TimeUnit.SECONDS)
        .body();
  }

  @Test
  void highAvailabilityIsRejectedWithAnAlternative() {
    Throwable refusal =
        assertThrows(
            UnsupportedOperationException.class,
            () -> start(managers.next(), new VertxOptions().setHAEnabled(true)));
    assertTrue(refusal.getMessage().contains("Remove setHAEnabled(true)"), refusal.getMessage());
  }

  @Test
  void anApplicationCanSupplyItsOwnAgreement() throws Exception {
    Agreement own =
        new Agreement() {
          private ClusteredNode joined;

          @Override
          public void joined(Vertx vertx, ClusteredNode node) {
            joined = node;
          }

          @Override
          public <K, V> Future<AsyncMap<K, V>> map(String name) {
            return Future.failedFuture("no " + name + " for " + joined.getNodeId());
          }

          @Override
          public Future<Lock> lock(String name, long timeoutMillis) {
            return Future.succeededFuture(() -> {});
          }

          @Override
          public Future<Counter> counter(String name) {
            return Future.failedFuture("not here");
          }
        };
    GossipClusterManager manager = managers.next(own);
    Vertx vertx = start(manager);
    vertx.sharedData().getLock("l").await(10, TimeUnit.SECONDS).release();
    Future<?> map = vertx.sharedData().getAsyncMap("m");
    assertEquals(
        "no m for " + manager.getNodeId(),
        assertThrows(Throwable.class, () -> map.await(10, TimeUnit.SECONDS)).getMessage());
  }

  /** Its jar may share the class path with that of another manager. */
  @Test
  void registersItselfOnlyIfItIsConfigured(@TempDir Path folder) throws Exception {
    assertFalse(VertxBootstrap.create().init().clusterManager() instanceof GossipClusterManager);
    Path file = folder.resolve("cluster.json");
    Files.writeString(file, managers.options().toJson().encode());
    System.setProperty(ConfigFile.PROPERTY, file.toString());
    try {
      VertxBootstrap taken = VertxBootstrap.create();
      GossipClusterManager other = managers.next();
      taken.clusterManager(other).init();
      assertEquals(other, taken.clusterManager());
      EventBusOptions bus = new EventBusOptions().setHost("127.0.0.1");
      Vertx vertx =
          Vertx.clusteredVertx(new VertxOptions().setEventBusOptions(bus))
              .await(20, TimeUnit.SECONDS);
      started.add(vertx);
      assertTrue(vertx.isClustered());
      Files.writeString(file, "{\"joinMilis\":1}");
      Throwable wrong =
          assertThrows(
              IllegalArgumentException.class,
              () -> Vertx.clusteredVertx(new VertxOptions()).await(20, TimeUnit.SECONDS));
      assertEquals(
          file + ": joinMilis is not a known option; did you mean joinMillis?", wrong.getMessage());
    } finally {
      System.clearProperty(ConfigFile.PROPERTY);
    }
  }

  @Test
  void withoutStartAloneTheStartFailsIfNoSeedResponds() {
    GossipClusterOptions options = managers.options();
    options.setGossip(options.getGossip().setSeeds(List.of("127.0.0.1:1")));
    options.setJoinMillis(200).setStartAlone(false);
    Throwable alone =
        assertThrows(IllegalStateException.class, () -> start(new GossipClusterManager(options)));
    assertTrue(alone.getMessage().contains("127.0.0.1:1"), alone.getMessage());
  }

  @Test
  void oneSilentSeedDoesNotFailAStartWithAShortJoinTime() throws Exception {
    Vertx plain = Vertx.vertx();
    try (ServerSocket silent = new ServerSocket(0, 8, InetAddress.getLoopbackAddress())) {
      GossipOptions gossip = new GossipOptions().setHost("127.0.0.1").setPort(0).setStorage(false);
      GossipNode seed =
          LoopbackPeers.node(plain, new GossipOptions(gossip).setName("seed"), event -> {});
      seed.start().await(20, TimeUnit.SECONDS);
      gossip.setSeeds(
          List.of("127.0.0.1:" + seed.actualPort(), "127.0.0.1:" + silent.getLocalPort()));
      GossipClusterManager manager =
          new GossipClusterManager(
              new GossipClusterOptions()
                  .setGossip(gossip)
                  .setSharedData("memory")
                  .setExpectNodes(1)
                  .setJoinMillis(950)
                  .setStartAlone(false));
      start(manager);
      assertTrue(manager.isActive());
    } finally {
      plain.close().await(20, TimeUnit.SECONDS);
    }
  }

  @Test
  void aSeedThatRespondsAndThenStallsIsNotReportedAsSilent() throws Exception {
    CompletableFuture<Void> resume = new CompletableFuture<>();
    Vertx plain = Vertx.vertx();
    try {
      GossipNode seed =
          LoopbackPeers.node(
              plain,
              new GossipOptions().setName("seed").setHost("127.0.0.1").setPort(0).setStorage(false),
              event -> {
                if (!event.member().self()) {
                  plain.runOnContext(later -> resume.join());
                }
              });
      seed.start().await(20, TimeUnit.SECONDS);
      GossipOptions gossip =
          new GossipOptions()
              .setHost("127.0.0.1")
              .setPort(0)
              .setStorage(false)
              .setProfile("wan") // It does not suspect the seed during the test.
              .setSeeds(List.of("127.0.0.1:" + seed.actualPort()));
      GossipClusterOptions options =
          new GossipClusterOptions()
              .setGossip(gossip)
              .setSharedData("memory")
              .setExpectNodes(1)
              .setJoinMillis(2_000)
              .setStartAlone(false);
      Throwable late =
          assertThrows(IllegalStateException.class, () -> start(new GossipClusterManager(options)));
      assertTrue(late.getMessage().contains("did not finish synchronizing"), late.getMessage());
    } finally {
      resume.complete(null);
      plain.close().await(20, TimeUnit.SECONDS);
    }
  }

  /** A node's consumers are shared state of its peer. */
  @Test
  void signingNodesReachEachOtherAlsoAfterARestart(@TempDir Path folder) throws Exception {
    Vertx asking = start(new GossipClusterManager(signed(folder)));
    GossipClusterOptions options = signed(folder);
    GossipClusterManager first = new GossipClusterManager(options);
    Vertx answering = start(first);
    List<Future<?>> known = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      String address = "a" + i;
      known.add(
          answering
              .eventBus()
              .consumer(address, message -> message.reply("first " + address))
              .completion());
    }
    Future.all(known).await(20, TimeUnit.SECONDS);
    Vertx late = start(new GossipClusterManager(signed(folder)));
    for (int i = 0; i < 100; i++) {
      assertEquals("first a" + i, ask(i % 2 == 0 ? asking : late, "a" + i));
    }
    Managers.nodeOf(first).close().await(10, TimeUnit.SECONDS); // without a leave, as if killed
    consume(start(new GossipClusterManager(options)), "a1", "second");
    assertEquals("second", ask(asking, "a1"));
    assertEquals("second", ask(late, "a1"));
  }

  private GossipClusterOptions signed(Path folder) {
    GossipClusterOptions options = managers.options();
    GossipOptions gossip = options.getGossip();
    gossip.setSigned(true).setSigningKey(folder.resolve(gossip.getName() + ".key").toString());
    return options.setGossip(gossip);
  }

  @Test
  void aNodeThatRestartsUnderItsNameIsReachedAtOnce() throws Exception {
    Vertx asking = start(managers.next());
    GossipClusterOptions options = managers.options();
    GossipClusterManager first = new GossipClusterManager(options);
    consume(start(first), "a", "first");
    assertEquals("first", ask(asking, "a"));
    Managers.nodeOf(first).close().await(10, TimeUnit.SECONDS); // without a leave, as if killed
    consume(start(new GossipClusterManager(options)), "a", "second");
    for (int i = 0; i < 4; i++) {
      assertEquals("second", ask(asking, "a"));
    }
  }

  @Test
  void aNodeWhoseNameIsInUseStartsOnlyWhenItsPredecessorHasLeft() throws Exception {
    Vertx asking = start(managers.next());
    GossipClusterManager first = managers.next();
    Vertx predecessor = start(first);
    GossipClusterOptions options = managers.options().setJoinMillis(500);
    options.getGossip().setName(Managers.nodeOf(first).name());
    Future<Vertx> starting = Managers.start(new GossipClusterManager(options), new VertxOptions());
    starting.onSuccess(started::add);
    assertThrows(TimeoutException.class, () -> starting.await(3, TimeUnit.SECONDS));

    predecessor.close().await(20, TimeUnit.SECONDS);
    consume(starting.await(20, TimeUnit.SECONDS), "a", "successor");
    assertEquals("successor", ask(asking, "a"));
  }

  @Test
  void nothingIsSentToANodeThatHasGone() throws Exception {
    Vertx asking = start(managers.next());
    GossipClusterManager gone = managers.next();
    consume(start(gone), "a", "gone");
    consume(start(managers.next()), "b", "there");
    assertEquals("gone", ask(asking, "a"));
    Managers.nodeOf(gone).close().await(10, TimeUnit.SECONDS);
    Waiting.until(
        asking,
        20,
        () -> asking.eventBus().request("a", "").map(any -> "").otherwise(Throwable::getMessage),
        answer -> answer.startsWith("No handlers"));
    ReplyException failure = assertThrows(ReplyException.class, () -> ask(asking, "a"));
    assertEquals(ReplyFailure.NO_HANDLERS, failure.failureType());
    assertEquals("there", ask(asking, "b"));
  }

  @Test
  void theRelayServesThePeersApi() throws Exception {
    GossipClusterManager manager = managers.next();
    Vertx one = start(manager);
    GossipClient client = GossipClient.create(one);
    BlockingQueue<String> heard = new LinkedBlockingQueue<>();
    client.onEvents(event -> heard.add(event.name()));

    GossipClusterManager other = managers.next();
    Vertx two = start(other);
    two.deployVerticle(other.relay()).await(10, TimeUnit.SECONDS);
    GossipClient.create(two)
        .onQuery("version", query -> Future.succeededFuture(Bytes.ofText("of two")));
    assertEquals(2, client.members().await(10, TimeUnit.SECONDS).members().size());
    BlockingQueue<String> answers = new LinkedBlockingQueue<>();
    client
        .query(QueryRequest.of("version"), answer -> answers.add(answer.payload().text()))
        .await(20, TimeUnit.SECONDS);
    assertEquals("of two", answers.poll(10, TimeUnit.SECONDS));
    GossipClient.create(two).event("deploy").await(10, TimeUnit.SECONDS);
    assertEquals("deploy", heard.poll(20, TimeUnit.SECONDS));
  }

  @Test
  void thePeerListsTheConsumers() throws Exception {
    GossipClusterManager manager = managers.next();
    Vertx one = start(manager);
    one.deployVerticle(manager.relay()).await(10, TimeUnit.SECONDS);
    consume(one, "orders", "");
    Vertx two = start(managers.next());
    consume(two, "orders", "");
    consume(two, "orders", "");
    consume(two, "users", "");
    LocalBus bus = new LocalBus(one);
    JsonObject all = bus.request("gossip.consumers", new JsonObject()).await(10, TimeUnit.SECONDS);
    Schemas.assertValid("consumers-answer", all);
    assertEquals(
        new JsonArray(
            """
            [{"address":"orders","nodes":{"node-1":1,"node-2":2}},
             {"address":"users","nodes":{"node-2":1}}]\
            """),
        all.getJsonArray("addresses"));
    assertEquals(2, all.getJsonArray("nodes").getJsonObject(1).getInteger("addresses"));
    JsonObject users =
        bus.request("gossip.consumers", new JsonObject().put("address", "users"))
            .await(10, TimeUnit.SECONDS);
    assertEquals(1, users.getJsonArray("addresses").size());
  }

  @Test
  void theStatisticsNameTheLeaderAndTheLockHolders() throws Exception {
    GossipClusterManager manager = managers.next();
    Vertx vertx = start(manager);
    vertx.deployVerticle(manager.relay()).await(10, TimeUnit.SECONDS);
    LocalBus bus = new LocalBus(vertx);
    JsonObject before = bus.request("gossip.stats", new JsonObject()).await(10, TimeUnit.SECONDS);
    assertFalse(before.containsKey("voting"), "nothing runs before it is used");
    vertx.sharedData().getLock("cron").await(10, TimeUnit.SECONDS);
    JsonObject stats = bus.request("gossip.stats", new JsonObject()).await(10, TimeUnit.SECONDS);
    Schemas.assertValid("stats", stats);
    JsonObject voting = stats.getJsonObject("voting");
    assertEquals("node-1", voting.getString("leader"));
    assertEquals(new JsonArray().add("node-1"), voting.getJsonArray("voters"));
    JsonObject lock = voting.getJsonArray("locks").getJsonObject(0);
    assertEquals("cron node-1", lock.getString("name") + " " + lock.getString("member"));
  }

  /** An address that is added to the contract must work in a clustered Vert.x too. */
  @Test
  void theRelayCoversEveryAddress() throws Exception {
    Addresses addresses = new Addresses("x");
    Set<String> relayed = new TreeSet<>(GossipRelay.requests(addresses));
    relayed.addAll(GossipRelay.published(addresses));
    relayed.add(addresses.lead()); // by the relay itself
    relayed.add(addresses.storageOpen()); // between the peer and its store
    relayed.add(addresses.storageState());
    for (Method method : Addresses.class.getMethods()) {
      if (method.getDeclaringClass() == Addresses.class
          && method.getReturnType() == String.class
          && method.getParameterCount() == 0
          && !Set.of("toString", "prefix").contains(method.getName())) {
        assertTrue(relayed.contains((String) method.invoke(addresses)), method.getName());
      }
    }
  }

  @Test
  void aManagerThatHasNotJoinedReportsIt() {
    GossipClusterManager manager = managers.next();
    assertFalse(manager.isActive());
    assertNull(manager.clusterHost());
    assertThrows(IllegalStateException.class, manager::getNodeId);
    assertThrows(IllegalStateException.class, manager::peer);
  }
}
