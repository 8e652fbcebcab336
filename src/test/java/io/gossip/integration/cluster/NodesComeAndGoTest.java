package io.gossip.integration.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Slow;
import io.gossip.node.Waiting;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.core.eventbus.MessageConsumer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * No messages go to departed nodes, which is the most common complaint about clustered event buses.
 */
@Timeout(120)
class NodesComeAndGoTest {
  private final Managers managers = new Managers();
  private final List<Node> nodes = new ArrayList<>();

  private record Node(GossipClusterManager manager, Vertx vertx) {
    void consume(String address, String answer) throws Exception {
      vertx
          .eventBus()
          .consumer(address, message -> message.reply(answer))
          .completion()
          .await(20, TimeUnit.SECONDS);
    }

    Future<String> ask(String address) {
      return vertx
          .eventBus()
          .<String>request(address, "", new DeliveryOptions().setSendTimeout(5_000))
          .map(answer -> answer.body());
    }

    /** Stops without a leave, as a killed process does. */
    Future<Void> kill() {
      return Managers.nodeOf(manager).close();
    }
  }

  @AfterEach
  void close() throws Exception {
    Future.join(nodes.stream().map(node -> node.vertx().close()).toList())
        .await(60, TimeUnit.SECONDS);
  }

  private Future<Node> start(GossipClusterOptions options) {
    GossipClusterManager manager = new GossipClusterManager(options);
    VertxOptions small = new VertxOptions().setEventLoopPoolSize(1).setWorkerPoolSize(1);
    return Vertx.builder()
        .with(small.setEventBusOptions(new EventBusOptions().setHost("127.0.0.1")))
        .withClusterManager(manager)
        .buildClustered()
        .map(vertx -> new Node(manager, vertx));
  }

  private Node start() throws Exception {
    Node node = start(managers.options()).await(30, TimeUnit.SECONDS);
    nodes.add(node);
    return node;
  }

  @Test
  @Slow
  void nodesThatStartTogetherAllReachEachOther() throws Exception {
    List<Future<Node>> starts =
        IntStream.range(0, 6).mapToObj(i -> start(managers.options())).toList();
    for (Future<Node> start : starts) {
      nodes.add(start.await(30, TimeUnit.SECONDS));
    }
    for (int i = 0; i < nodes.size(); i++) {
      nodes.get(i).consume("node." + i, "answer " + i);
    }
    for (Node node : nodes) {
      assertEquals(nodes.size(), node.manager().getNodes().size());
      for (int i = 0; i < nodes.size(); i++) {
        assertEquals("answer " + i, node.ask("node." + i).await(10, TimeUnit.SECONDS));
      }
    }
  }

  @Test
  @Slow
  void tenThousandConsumersReachAllNodesAndAreRemovedTogether() throws Exception {
    Node asking = start();
    Node serving = start();
    List<MessageConsumer<Object>> consumers =
        IntStream.range(0, 10_000)
            .mapToObj(
                i ->
                    serving
                        .vertx()
                        .eventBus()
                        .consumer("shop.orders.device-" + i, message -> message.reply(i)))
            .toList();
    for (MessageConsumer<Object> each : consumers) {
      each.completion().await(30, TimeUnit.SECONDS);
    }
    for (int i = 0; i < 10_000; i += 1_111) {
      assertEquals(
          i,
          asking
              .vertx()
              .eventBus()
              .<Integer>request("shop.orders.device-" + i, "")
              .await(10, TimeUnit.SECONDS)
              .body());
    }
    serving.kill().await(10, TimeUnit.SECONDS);
    Waiting.until(
        asking.vertx(),
        30,
        () -> asking.ask("shop.orders.device-5000").map("").otherwise(Throwable::getMessage),
        answer -> answer.startsWith("No handlers"));
    for (int i = 0; i < 10_000; i += 1_111) {
      Future<String> refused = asking.ask("shop.orders.device-" + i);
      String problem = refused.otherwise(Throwable::getMessage).await(10, TimeUnit.SECONDS);
      assertTrue(problem.startsWith("No handlers"), problem);
    }
  }

  @Test
  @Slow
  void aNodeWithBlockedEventLoopsStaysAMember() throws Exception {
    GossipClusterOptions quick = managers.options();
    quick.setGossip(quick.getGossip().setProbeIntervalMillis(400L).setProbeTimeoutMillis(300L));
    Node watching = start(quick).await(30, TimeUnit.SECONDS);
    nodes.add(watching);
    Node blocked = start();
    blocked.consume("work", "at last");
    CountDownLatch free = new CountDownLatch(1);
    blocked
        .vertx()
        .runOnContext(
            block -> {
              try {
                free.await(60, TimeUnit.SECONDS);
              } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
              }
            });
    Future<String> answer;
    try {
      long before = probes(watching).await(10, TimeUnit.SECONDS);
      // A silent member is suspected after one probe, and declared failed after about ten more.
      Waiting.until(watching.vertx(), 30, () -> probes(watching), now -> now > before + 30);
      assertEquals(2, watching.manager().getNodes().size());
      answer = watching.ask("work");
    } finally {
      free.countDown();
    }
    assertEquals("at last", answer.await(10, TimeUnit.SECONDS));
  }

  /** The number of a node's direct pings that were answered. */
  private static Future<Long> probes(Node node) {
    return Managers.nodeOf(node.manager())
        .stats()
        .map(
            stats -> stats.getJsonObject("histograms").getJsonObject("probe.rtt").getLong("count"));
  }

  /**
   * A message in flight may be lost while a node closes, because Vert.x has removed its handler.
   */
  @Test
  @Slow
  void aRollingUpdateSendsNothingToClosedNodes() throws Exception {
    Node asking = start();
    int size = Boolean.getBoolean("long") ? 10 : 3;
    Queue<Node> serving = new ConcurrentLinkedQueue<>();
    for (int i = 0; i < size; i++) {
      serving.add(served());
    }
    Queue<Question> questions = new ConcurrentLinkedQueue<>();
    long load =
        asking
            .vertx()
            .setPeriodic(
                1, tick -> questions.add(new Question(System.nanoTime(), asking.ask("work"))));
    Set<Question> excused = new HashSet<>();
    for (int i = 0; i < size; i++) {
      serving.add(served());
      long begun = System.nanoTime();
      questions.stream().filter(each -> !each.answer().isComplete()).forEach(excused::add);
      serving.remove().vertx().close().await(30, TimeUnit.SECONDS);
      long ended = System.nanoTime();
      questions.stream()
          .filter(each -> each.sent() >= begun && each.sent() <= ended)
          .forEach(excused::add);
      assertEquals("here", asking.ask("work").await(10, TimeUnit.SECONDS));
    }
    asking.vertx().cancelTimer(load);
    Future.join(questions.stream().map(Question::answer).toList())
        .otherwiseEmpty()
        .await(20, TimeUnit.SECONDS);
    assertTrue(questions.size() > 100, questions.size() + " questions");
    for (Question each : questions) {
      assertTrue(each.answer().succeeded() || excused.contains(each), "sent to the closed");
    }
  }

  private record Question(long sent, Future<String> answer) {}

  private Node served() throws Exception {
    Node node = start();
    node.consume("work", "here");
    return node;
  }
}
