package io.gossip.services.keyed;

import static io.gossip.services.keyed.ScriptedCluster.PLAIN;
import static io.gossip.services.keyed.ScriptedCluster.keysOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.LongSimulation;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.gossip.services.keyed.ScriptedCluster.Application;
import io.gossip.services.keyed.ScriptedCluster.Call;
import io.gossip.services.keyed.ScriptedCluster.Node;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Deadlines, broken links, call cycles, hot keys, and the requests of a member that leaves. */
class KeyedRequestsTest {
  private final ScriptedCluster cluster = new ScriptedCluster();
  private final Node a = cluster.start("a", PLAIN);
  private final Node b = cluster.start("b", PLAIN);
  private final String ofA = keysOf("a", 1, "a", "b").get(0);
  private final String ofB = keysOf("b", 1, "a", "b").get(0);
  private final List<Call> nested = new ArrayList<>();

  /** A request names the keys that it passes through, and each handler waits for the next. */
  private void forwardAfter(long millis) {
    cluster.application =
        new Application() {
          @Override
          public void handle(Node node, Task task, String path, Runnable done) {
            String[] next = (path + " ").split(" ", 2);
            node.after(
                millis,
                path.isEmpty()
                    ? done
                    : () -> nested.add(node.request(next[0], next[1].strip(), 30_000, task, done)));
          }
        };
  }

  private List<String> nestedOutcomes() {
    return nested.stream().map(Call::outcome).sorted().toList();
  }

  @Test
  void aRequestThatExpiredBehindABrokenLinkNeverRuns() {
    cluster.setLink(a, b, false);
    Call transmitted = a.request(ofB, "", 3_000);
    cluster.run(100);
    Call queued = a.request(ofB, "", 3_000);
    cluster.run(4_000);
    assertEquals(
        List.of("UNKNOWN 504", "NOT_RUN 503"), List.of(transmitted.outcome(), queued.outcome()));

    cluster.setLink(a, b, true);
    Call later = a.request(ofB, "later", 30_000);
    cluster.run(6_000);
    assertEquals("b", later.outcome());
    assertEquals(List.of("b load " + ofB, "b run " + ofB + " later"), cluster.events);
  }

  @ParameterizedTest(name = "timeout: {0}")
  @ValueSource(ints = {3_000, 30_000})
  void aRequestThatEndedInTheSocketOfAPausedMemberNeverRuns(int timeout) {
    cluster.time.after(10, () -> a.request(ofB, "", timeout));
    cluster.pause(b);
    cluster.run(5_000);
    cluster.heal(b);
    cluster.run(2_000);
    assertEquals(List.of(), cluster.events);
  }

  @Test
  void aRequestThatIsSentJustBeforeItsEndLeavesRoomForTheErrorOfTheClock() {
    int started = 0;
    for (long timeout = 500; timeout < 800; timeout += 10) {
      ScriptedCluster split = new ScriptedCluster();
      Node sender = split.start("a", PLAIN);
      List<Node> others = List.of(split.start("b", PLAIN), split.start("c", PLAIN));
      String key = keysOf("b", 1, "a", "b", "c").get(0);
      List<Long> starts = new ArrayList<>();
      split.application =
          new Application() {
            @Override
            public void handle(Node node, Task task, String request, Runnable done) {
              starts.add(sender.now());
              done.run();
            }
          };
      split.cutOff(sender);
      long end = sender.now() + timeout;
      sender.request(key, "", timeout);
      split.run(495);
      for (Node other : others) {
        split.setLink(sender, other, true);
        other.see(sender, MemberEventType.JOIN, MemberState.ALIVE);
        sender.see(other, MemberEventType.JOIN, MemberState.ALIVE);
      }
      split.run(2_000);

      // A reading of the server's clock can be 10 ms late, and drift by 15 ms in a 30 s partition.
      assertEquals(
          List.of(), starts.stream().filter(at -> at + 25 > end).toList(), timeout + " ms");
      started += starts.size();
    }
    assertTrue(started > 0 && started < 30, "The timeouts must span the reunion: " + started);
  }

  @Test
  void membersThatReachEachOtherOnlyThroughAThirdKeepWorking() {
    cluster.start("third", null);
    cluster.setLink(a, b, false);
    Call first = a.request(ofB, "", 3_000);
    cluster.run(3 * Route.RELAY_AFTER_MILLIS);
    assertEquals("b", first.outcome());
    for (int i = 0; i < 400; i++) {
      List<Call> calls = List.of(a.request(ofB), b.request(ofA));
      cluster.run(50);
      assertEquals(List.of("b", "a"), calls.stream().map(Call::outcome).toList());
    }
    assertEquals(401, cluster.count("b run"));
    assertEquals(List.of("member b does not respond directly; sending through third"), a.warnings);

    cluster.setLink(a, b, true);
    cluster.run(7_000);
    a.request(ofB);
    cluster.run(50);
    long relayed = a.counter("relayed");
    a.request(ofB);
    cluster.run(50);
    assertEquals(relayed, a.counter("relayed"));
  }

  @Test
  void twoKeysThatCallEachOtherLoseOneRequest() {
    forwardAfter(10);
    List<Call> calls = List.of(a.request(ofA, ofB, 30_000), b.request(ofB, ofA, 30_000));
    cluster.run(Router.CYCLE_MILLIS + 300);
    assertEquals(List.of("a", "b"), calls.stream().map(Call::outcome).toList());
    assertEquals("NOT_RUN 409", nestedOutcomes().get(0));
    assertEquals(1, a.counter("cycles") + b.counter("cycles"));
    assertEquals(3, cluster.count("a run") + cluster.count("b run"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"x", "y x", "y z w x"})
  void aRequestThatReturnsToAWaitingKeyFails(String path) {
    forwardAfter(10);
    a.request("x", path, 30_000);
    cluster.run(Router.CYCLE_MILLIS + 400);
    Call last = nested.get(nested.size() - 1);
    assertEquals("NOT_RUN 409", last.outcome());
    assertTrue(last.text().contains("call cycle: key x"), last.text());
    assertEquals(0, a.member.endpoint().pendingRequests() + b.member.endpoint().pendingRequests());
  }

  @Test
  void slowCallsWithoutACycleSucceed() {
    forwardAfter(1_500);
    List.of("p", "q", "r").forEach(key -> a.request(key, "x y", 30_000));
    cluster.run(20_000);
    assertEquals(6, nested.size());
    assertTrue(Set.of("a", "b").containsAll(nestedOutcomes()), nestedOutcomes().toString());
  }

  @Test
  void aHandlerCanSendToItsOwnKeyWithoutWaiting() {
    cluster.application =
        new Application() {
          @Override
          public void handle(Node node, Task task, String request, Runnable done) {
            if (request.isEmpty()) {
              IntStream.range(0, 20)
                  .forEach(i -> nested.add(node.request(ofA, "next", 30_000, task, () -> {})));
            }
            node.after(200, done);
          }
        };
    a.request(ofA);
    cluster.run(5_000);
    assertEquals(Set.of("a"), Set.copyOf(nestedOutcomes()));
  }

  @ParameterizedTest(name = "{0} characters")
  @ValueSource(ints = {0, 100_000})
  @LongSimulation
  void aHotKeyLeavesRoomForTheOthersAtItsSendersAndItsServer(int size) {
    cluster.application =
        new Application() {
          @Override
          public void handle(Node node, Task task, String request, Runnable done) {
            if (!task.key().equals(ofA)) {
              done.run();
            }
          }
        };
    Node c = cluster.start("c", null);
    String body = "x".repeat(size);
    for (Node sender : List.of(a, b, c)) {
      IntStream.range(0, size == 0 ? 110_000 : 700).forEach(i -> sender.request(ofA, body, 30_000));
      cluster.run(1_000);
    }
    assertTrue(a.counter("refused") > 0);
    Call quiet = a.request(keysOf("a", 2, "a", "b").get(1), body, 30_000);
    cluster.run(50);
    assertEquals("a", quiet.outcome());
  }

  /** Returns the time until the member may leave. */
  private long leave(Node node, List<KeyedMember> services) {
    long start = cluster.time.now();
    boolean[] ended = {false};
    new Departure(node, () -> services).endRequests(() -> ended[0] = true);
    assertTrue(cluster.time.runUntil(60_000, () -> ended[0]));
    services.forEach(service -> assertEquals(0, service.endpoint().pendingRequests()));
    return cluster.time.now() - start;
  }

  @Test
  void aMemberLeavesAfterTheRequestsOfItsReleasesAndTheirSuccessors() {
    Node otherService = cluster.start("c", null);
    cluster.application =
        new Application() {
          @Override
          public void handle(Node node, Task task, String request, Runnable done) {
            node.after(2_000, done);
          }

          @Override
          public void release(Node node, Task task, Runnable done) {
            Runnable next = () -> nested.add(a.request(ofB));
            nested.add(otherService.request(ofB, "", 30_000, task, next));
            done.run();
          }
        };
    a.request(ofA);
    cluster.run(100);
    leave(a, List.of(a.member, otherService.member));
    assertEquals(List.of("b", "b"), nestedOutcomes());
  }

  @Test
  void aMemberThatKeepsSendingLeavesWithoutAnUnknownOutcome() {
    forwardAfter(30);
    List<Call> calls = new ArrayList<>();
    IntStream.range(0, 500)
        .forEach(i -> cluster.time.after(10L * i, () -> calls.add(a.request("key" + i))));
    cluster.run(100);
    assertTrue(leave(a, List.of(a.member)) < 3_000);
    cluster.run(5_000);
    assertEquals(
        Set.of("a", "b", "NOT_RUN 503"), Set.copyOf(calls.stream().map(Call::outcome).toList()));
  }

  @Test
  void theLastServerRunsItsOwnRequestsBeforeItDrains() {
    assertTrue(leave(b, List.of(b.member)) < 100);
    forwardAfter(100);
    List<Call> calls = List.of(a.request(ofA), a.request(ofA), a.request(ofA));
    cluster.run(10);
    leave(a, List.of(a.member));
    assertEquals(List.of("a", "a", "a"), calls.stream().map(Call::outcome).toList());
  }
}
