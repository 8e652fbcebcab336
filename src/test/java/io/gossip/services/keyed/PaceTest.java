package io.gossip.services.keyed;

import static io.gossip.services.keyed.ScriptedCluster.PLAIN;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.LongSimulation;
import io.gossip.services.keyed.ScriptedCluster.Application;
import io.gossip.services.keyed.ScriptedCluster.Call;
import io.gossip.services.keyed.ScriptedCluster.Node;
import io.gossip.services.keyed.ScriptedCluster.Store;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Loads, timers and releases against a store that is slow, shared or partly stuck. */
class PaceTest {
  private final ScriptedCluster cluster = new ScriptedCluster();

  private List<Call> request(Node node, int keys) {
    return IntStream.range(0, keys).mapToObj(i -> node.request("k" + i)).toList();
  }

  private void saveIn(Store store) {
    cluster.application =
        new Application() {
          @Override
          public void release(Node node, Task task, Runnable done) {
            store.call(done);
          }
        };
  }

  private void loadFrom(Store store) {
    cluster.application =
        new Application() {
          @Override
          public void load(Node node, Task task, Runnable done) {
            store.call(done);
          }
        };
  }

  /** Returns the duration of the drain. */
  private long drain(List<Node> nodes) {
    long start = cluster.time.now();
    List<Node> drained = new ArrayList<>();
    nodes.forEach(node -> node.member.drain(() -> drained.add(node)));
    assertTrue(cluster.time.runUntil(1_000_000, () -> drained.size() == nodes.size()));
    return cluster.time.now() - start;
  }

  private static Set<String> outcomes(List<Call> calls) {
    return Set.copyOf(calls.stream().map(Call::outcome).toList());
  }

  @ParameterizedTest(name = "{0} services, {1} connections, {2} ms")
  @CsvSource({"1, 4, 200", "1, 1, 50", "1, 1, 4000", "1, 100, 500", "10, 4, 200", "100, 4, 200"})
  @LongSimulation
  void aDrainSavesEveryKeyAsFastAsTheStoreCan(int services, int connections, long millis) {
    int keys = millis > 1_000 ? 100 : 2_000;
    saveIn(cluster.new Store(connections, millis));
    List<Node> nodes = new ArrayList<>();
    for (int i = 0; i < services; i++) {
      Node node = cluster.start("s" + i, null);
      nodes.forEach(other -> cluster.setLink(node, other, false));
      nodes.add(node);
    }
    // Members that never hear each other's announcements are separate services.
    for (Node node : nodes) {
      node.member.addWorker(1, PLAIN, failure -> {});
      request(node, keys / services);
    }
    cluster.run(1_000);
    assertEquals(keys, nodes.stream().mapToInt(node -> node.member.endpoint().activeKeys()).sum());

    long took = drain(nodes);
    assertEquals(0, nodes.stream().mapToLong(node -> node.counter("release_failures")).sum());
    assertEquals(keys, cluster.events.stream().filter(event -> event.endsWith("MOVED")).count());
    assertTrue(took <= keys * millis / connections + 6 * millis, took + " ms");
  }

  @Test
  void aDrainKeepsTheQueueOfTheStoreShortForOtherWork() {
    Store store = cluster.new Store(4, 50);
    saveIn(store);
    Node a = cluster.start("a", PLAIN);
    request(a, 2_000);
    cluster.run(1_000);
    drain(List.of(a));
    assertTrue(store.longestWait < 300, store.longestWait + " ms");
  }

  @Test
  void aColdStartUnderLoadWastesNoLoad() {
    loadFrom(cluster.new Store(4, 40));
    Node a = cluster.start("a", PLAIN);
    Random random = new Random(1);
    List<Call> calls = new ArrayList<>();
    for (int tick = 0; tick < 1_200; tick++) {
      IntStream.range(0, 20).forEach(i -> calls.add(a.request("k" + random.nextInt(3_000))));
      cluster.run(50);
    }
    cluster.run(1_000);
    assertEquals(Set.of("a"), outcomes(calls));
    assertEquals(a.member.endpoint().activeKeys(), a.counter("loads"));
  }

  @Test
  void anOverloadRefusesRequestsAndEndsWithTheLoad() {
    loadFrom(cluster.new Store(4, 40));
    Node a = cluster.start("a", PLAIN);
    List<Call> calls = request(a, 10_000);
    cluster.run(30_000);
    assertEquals(Set.of("a", "NOT_RUN 504"), outcomes(calls));
    assertTrue(calls.get(9_999).text().endsWith("for the loads of other keys"));
    assertEquals(0, a.counter("timeouts"));

    Call next = a.request("next");
    cluster.run(100);
    assertEquals("a", next.outcome());
  }

  @Test
  void handlersThatQueueInAMovingPoolAreNotGivenUpButAStuckOneIs() {
    Store store = cluster.new Store(4, 50);
    cluster.application =
        new Application() {
          @Override
          public void handle(Node node, Task task, String request, Runnable done) {
            if (request.isEmpty()) {
              store.call(done);
            }
          }
        };
    Node a = cluster.start("a", PLAIN);
    Call stuck = a.request("stuck", "hang", 30_000);
    List<Call> calls = request(a, 2_000);
    cluster.run(10_100);
    assertEquals("UNKNOWN 504", stuck.outcome());
    cluster.run(16_000);
    assertEquals(Set.of("a"), outcomes(calls));
  }

  @Test
  void stuckKeysDoNotHoldUpTheOthers() {
    cluster.application =
        new Application() {
          @Override
          public void load(Node node, Task task, Runnable done) {
            if (!task.key().startsWith("stuck")) {
              node.after(10, done);
            }
          }
        };
    Node a = cluster.start("a", PLAIN);
    IntStream.range(0, Pace.MIN_CALLS).forEach(i -> a.request("stuck" + i));
    List<Call> calls = request(a, 100);
    cluster.run(1_500);
    assertEquals(Set.of("a"), outcomes(calls));
  }

  @Test
  void aStuckReleaseIsGivenUpAlthoughLaterOnesComplete() {
    cluster.application =
        new Application() {
          @Override
          public void release(Node node, Task task, Runnable done) {
            if (!task.key().equals("k0")) {
              done.run();
            }
          }
        };
    Node a = cluster.start("a", new Settings(false, 100, 100, 10_000));
    for (int i = 0; i < 11; i++) {
      a.request("k" + i);
      cluster.run(1_000);
    }
    assertEquals(1, a.counter("release_failures"));
    assertEquals(0, a.member.endpoint().activeKeys());
  }

  @Test
  void theTimeLimitStartsWhenAFunctionRunsAndAnExpiredRequestNeverDoes() {
    Node a = cluster.start("a", PLAIN);
    request(a, 700);
    cluster.run(1_000);
    cluster.events.clear();
    a.thread = cluster.new Store(1, 50);
    List<Call> calls = request(a, 700);
    cluster.run(40_000);
    assertEquals(Set.of("a"), outcomes(calls.subList(0, 580)));
    assertEquals(Set.of("NOT_RUN 504"), outcomes(calls.subList(590, 700)));
    assertEquals(
        calls.stream().filter(call -> call.outcome().equals("a")).count(), cluster.count("a run"));
    assertEquals(0, a.counter("timeouts"));
  }

  @Test
  void aBlockedThreadDoesNotHoldADrainForever() {
    Node a = cluster.start("a", PLAIN);
    request(a, 100);
    cluster.run(1_000);
    a.thread = cluster.new Store(1, 1_000_000);
    assertTrue(drain(List.of(a)) <= 2 * Tasks.MAX_QUEUE_MILLIS);
    assertEquals(100, a.counter("release_failures"));
  }

  @Test
  void loadsAndReleasesThatCallOtherKeysDoNotWaitForThemselves() {
    cluster.application =
        new Application() {
          @Override
          public void load(Node node, Task task, Runnable done) {
            if (task.key().startsWith("k")) {
              node.request("parent-" + task.key(), "", 30_000, task, done);
            } else {
              done.run();
            }
          }

          @Override
          public void release(Node node, Task task, Runnable done) {
            load(node, task, done);
          }
        };
    Node a = cluster.start("a", PLAIN);
    Node b = cluster.start("b", PLAIN);
    List<Call> calls = request(a, 1_000);
    cluster.run(900);
    assertEquals(Set.of("a", "b"), outcomes(calls));

    assertTrue(drain(List.of(a)) < 900);
    assertEquals(0, a.counter("timeouts") + b.counter("timeouts") + a.counter("not_run"));
  }

  @Test
  void timersThatAreDueTogetherFollowTheStore() {
    Store store = cluster.new Store(4, 50);
    List<String> saved = new ArrayList<>();
    cluster.application =
        new Application() {
          @Override
          public void load(Node node, Task task, Runnable done) {
            node.member.setTimer(
                task,
                1,
                1_000,
                false,
                "save",
                (turn, ended) -> {
                  saved.add(turn.key());
                  store.call(() -> ended.accept(null));
                });
            done.run();
          }
        };
    Node a = cluster.start("a", PLAIN);
    request(a, 2_000);
    cluster.run(30_000);
    assertEquals(2_000, saved.size());
    assertEquals(0, a.counter("timeouts"));
  }
}
