package io.gossip.integration.cluster;

import static io.gossip.Futures.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.OnOldestVertx;
import io.gossip.Slow;
import io.gossip.client.GossipClient;
import io.gossip.client.RecordedVerticles;
import io.gossip.client.SingletonDeployment;
import io.gossip.client.SingletonOptions;
import io.gossip.node.GossipOptions;
import io.gossip.node.GossipVerticle;
import io.gossip.node.LoopbackPeers;
import io.gossip.node.Waiting;
import io.gossip.node.runtime.BlockedPeers;
import io.gossip.node.runtime.GossipNode;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Singleton verticles on real members: plain verticles, or exclusive under the cluster manager. */
@Slow
@Timeout(120)
@OnOldestVertx
class SingletonClusterTest {
  private record Node(Vertx vertx, GossipNode peer, String peerDeployment) {}

  private final Map<String, Node> nodes = new LinkedHashMap<>();
  private final List<Node> all = new ArrayList<>();
  private final RecordedVerticles events = new RecordedVerticles();
  private final List<Long> tokens = new CopyOnWriteArrayList<>();
  private final CompletableFuture<Void> healed = new CompletableFuture<>();
  private final SingletonOptions options = new SingletonOptions().setRetryMillis(50);
  private boolean exclusive;

  @AfterEach
  void close() throws Exception {
    healed.complete(null);
    Future.join(all.stream().map(node -> node.vertx().close()).toList())
        .await(60, TimeUnit.SECONDS);
  }

  /** Starts a member without waiting for its join. */
  private Node start(String name) throws Exception {
    GossipOptions gossip = LoopbackPeers.options(name);
    gossip
        .setGossipIntervalMillis(20L)
        .setSeeds(
            nodes.values().stream().map(node -> "127.0.0.1:" + node.peer().actualPort()).toList());
    Node node;
    if (exclusive) {
      GossipClusterManager manager =
          new GossipClusterManager(
              new GossipClusterOptions()
                  .setGossip(gossip)
                  .setSharedData("memory")
                  .setExpectNodes(1)
                  .setJoinMillis(Managers.JOIN_MILLIS));
      Vertx vertx = await(Managers.start(manager, new VertxOptions()));
      node = new Node(vertx, Managers.nodeOf(manager), "");
    } else {
      Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(2));
      GossipVerticle peer = new GossipVerticle(gossip);
      String id = await(vertx.deployVerticle(peer));
      node = new Node(vertx, LoopbackPeers.nodeOf(peer), id);
    }
    nodes.put(name, node);
    all.add(node);
    return node;
  }

  private SingletonDeployment offer(Node node, Supplier<Deployable> verticle) throws Exception {
    GossipClient client = GossipClient.create(node.vertx());
    return await(
        exclusive
            ? client.exclusiveSingleton(
                "job",
                token -> {
                  tokens.add(token);
                  return verticle.get();
                },
                options)
            : client.singleton("job", verticle, new SingletonOptions(options).setExclusive(false)));
  }

  private SingletonDeployment offer(String name, long stopMillis) throws Exception {
    return offer(start(name), () -> events.verticle(name, stopMillis));
  }

  private void awaitOn(String member, SingletonDeployment view) throws Exception {
    Waiting.until(
        all.get(all.size() - 1).vertx(),
        45,
        () -> Future.succeededFuture(view.member()),
        Optional.of(member)::equals);
  }

  /** Starts three members and returns the last one's view, once {@code a} runs the singleton. */
  private SingletonDeployment three(long stopMillis) throws Exception {
    List<Node> started = List.of(start("a"), start("b"), start("c"));
    offer(started.get(0), () -> events.verticle("a", stopMillis));
    assertEquals("start a", events.next());
    awaitOn("a", offer(started.get(1), () -> events.verticle("b", 1)));
    SingletonDeployment view = offer(started.get(2), () -> events.verticle("c", 1));
    awaitOn("a", view);
    if (exclusive) {
      for (Node node : started) {
        Waiting.until(
            node.vertx(), 45, GossipClusterManager.of(node.vertx())::ready, ready -> ready);
      }
    }
    return view;
  }

  private void assertTokensRise() {
    assertEquals(exclusive, !tokens.isEmpty());
    assertEquals(tokens.stream().distinct().sorted().toList(), tokens);
  }

  /** Each new name is lower than all others, so it wins an election without consensus at once. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aRollingUpdateNeverOverlapsTwoInstances(boolean exclusive) throws Exception {
    this.exclusive = exclusive;
    offer("pod-9", 200);
    assertEquals("start pod-9", events.next());
    awaitOn("pod-9", offer("pod-8", 200));
    String running = "pod-9";
    for (int old = 9; old > 6; old--) {
      awaitOn(running, offer("pod-" + (old - 2), 200));
      assertEquals(List.of(), events.remaining(), "a join moves nothing");
      nodes.remove("pod-" + old).vertx().close().await(60, TimeUnit.SECONDS);
      if (running.equals("pod-" + old)) {
        assertEquals("stopped " + running, events.next());
        running = events.next().replace("start ", "");
        assertTrue(nodes.containsKey(running), running);
      }
    }
    assertTokensRise();
  }

  @Test
  void membersThatStartTogetherStartOneInstance() throws Exception {
    start("seed");
    List<SingletonDeployment> offers = List.of(offer("c", 1), offer("b", 1), offer("a", 1));
    String running = events.next().replace("start ", "");
    for (SingletonDeployment view : offers) {
      awaitOn(running, view);
    }
    assertEquals(List.of(), events.remaining());
  }

  @Test
  void thePeerIsUndeployedOnlyAfterTheInstanceHasStopped() throws Exception {
    three(300);
    await(nodes.get("a").vertx().undeploy(nodes.get("a").peerDeployment()));
    assertEquals("stopped a", events.next());
    assertTrue(Set.of("start b", "start c").contains(events.next()));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aLeaveWaitsForTheInstance(boolean exclusive) throws Exception {
    this.exclusive = exclusive;
    three(exclusive ? 5_500 : 300); // longer than a lease, which must be renewed meanwhile
    await(GossipClient.create(nodes.get("a").vertx()).leave());
    assertEquals("stopped a", events.next());
    assertTrue(Set.of("start b", "start c").contains(events.next()));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anotherMemberTakesOverAfterACrash(boolean exclusive) throws Exception {
    this.exclusive = exclusive;
    three(1);
    await(nodes.get("a").peer().close());
    String next = events.next();
    // In this test the process survives its peer.
    next = next.equals("stopped a") ? events.next() : next;
    assertTrue(Set.of("start b", "start c").contains(next), next);
    assertTokensRise();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aFailedDeploymentPassesTheTurnAndDoesNotTakeItBack(boolean exclusive) throws Exception {
    this.exclusive = exclusive;
    Deployable broken =
        context -> {
          events.record("fail a");
          return Future.failedFuture("expected by the test");
        };
    SingletonDeployment view = offer(start("a"), () -> broken);
    assertEquals(List.of("fail a", "fail a"), events.next(2));
    offer("b", 1);
    String next = events.next();
    while (next.equals("fail a")) {
      next = events.next();
    }
    assertEquals("start b", next);
    awaitOn("b", view);
    Waiting.until(
        nodes.get("a").vertx(),
        45,
        () -> GossipClient.create(nodes.get("a").vertx()).state().get("singleton.job"),
        marker -> !marker.value().text().contains("failed"));
    assertEquals(List.of(), events.remaining());
    assertTokensRise();
  }

  /** While its peer's event loop is blocked, a member exchanges nothing with the others. */
  private void cutOff(String name) {
    BlockedPeers.block(nodes.get(name).peer(), healed);
  }

  @Test
  void withoutConsensusEachSideOfAPartitionRunsAnInstanceUntilItHeals() throws Exception {
    SingletonDeployment view = three(1);
    cutOff("a");
    assertEquals("start b", events.next());
    healed.complete(null);
    assertEquals("stopped a", events.next());
    awaitOn("b", view);
  }

  /** Makes {@code c} lose the other two members, one of which runs the singleton. */
  private SingletonDeployment leaveTheLastInTheMinority() throws Exception {
    SingletonDeployment view = three(1);
    cutOff("a");
    cutOff("b");
    Vertx alone = nodes.get("c").vertx();
    Waiting.until(
        alone,
        45,
        GossipClient.create(alone)::members,
        list -> list.members().stream().filter(member -> member.state().present()).count() == 1);
    return view;
  }

  @Test
  void aMinorityStartsNoInstanceInAShortPartition() throws Exception {
    SingletonDeployment view = leaveTheLastInTheMinority();
    // Long enough for a claim that nobody has to confirm.
    await(nodes.get("c").vertx().timer(2_000));
    healed.complete(null);
    awaitOn("a", view);
    assertEquals(List.of(), events.remaining());
  }

  @Test
  void theInstanceOfTheMajorityContinuesAfterALongPartition() throws Exception {
    options.setTakeoverDelayMillis(500);
    SingletonDeployment view = leaveTheLastInTheMinority();
    assertEquals("start c", events.next());
    healed.complete(null);
    assertEquals("stopped c", events.next());
    awaitOn("a", view);
    assertEquals(List.of(), events.remaining());
  }

  @Test
  void anExclusiveInstanceStopsWhileItIsCutOff() throws Exception {
    exclusive = true;
    three(1);
    cutOff("a");
    List<String> both = events.next(2);
    assertTrue(both.contains("stopped a"), both::toString);
    assertTrue(both.contains("start b") || both.contains("start c"), both::toString);
    assertEquals(2, tokens.size());
    assertTokensRise();
  }
}
