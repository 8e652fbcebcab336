package io.gossip.services.keyed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.services.Failure;
import io.gossip.services.keyed.ScriptedCluster.Application;
import io.gossip.services.keyed.ScriptedCluster.Call;
import io.gossip.services.keyed.ScriptedCluster.Node;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The timers of an instance, its end, and the log of its failures. */
class InstanceLifeTest {
  private final ScriptedCluster cluster = new ScriptedCluster();
  private final List<Task> loads = new ArrayList<>();
  private Node a;

  /** Serves with handlers that take 100 ms, and loads the key k. */
  private Task activate(boolean exclusive) {
    cluster.application =
        new Application() {
          @Override
          public void load(Node node, Task task, Runnable done) {
            loads.add(task);
            done.run();
          }

          @Override
          public void handle(Node node, Task task, String request, Runnable done) {
            node.after(100, () -> cluster.events.add("ran"));
            node.after(100, done);
          }
        };
    a = cluster.start("a", new Settings(exclusive, 100, 5_000, 2_000));
    a.request("k");
    cluster.run(150);
    cluster.events.clear();
    return loads.get(0);
  }

  private KeyedMember.TimerAction taking(long millis) {
    return (task, done) -> {
      cluster.events.add("timer");
      a.after(millis, () -> cluster.events.add("timed"));
      a.after(millis, () -> done.accept(null));
    };
  }

  @Test
  void timersAndRequestsTakeTurns() {
    Task instance = activate(false);
    a.member.setTimer(instance, 1, 1, true, "save", taking(100));
    a.member.setTimer(instance, 2, 1, true, "save", taking(100));
    List<Call> calls = IntStream.range(0, 10).mapToObj(i -> a.request("k")).toList();
    cluster.run(2_100);
    assertEquals("a", calls.get(9).outcome());
    assertTrue(cluster.count("timer") >= 9);
    for (int i = 0; i + 1 < cluster.events.size(); i += 2) {
      assertEquals(
          cluster.events.get(i).equals("timer") ? "timed" : "ran", cluster.events.get(i + 1));
    }
  }

  @Test
  void aTimerDoesNotCountAsActivityAndEndsWithItsInstance() {
    Task instance = activate(false);
    a.member.setTimer(instance, 1, 100, true, "save", taking(600));
    cluster.run(5_700);
    assertEquals(
        List.of("timer", "timed", "a release k IDLE"),
        cluster.events.subList(cluster.events.size() - 3, cluster.events.size()));

    cluster.events.clear();
    a.request("k");
    cluster.run(200);
    a.member.setTimer(instance, 2, 1, false, "save", taking(1));
    a.member.end(instance, true);
    cluster.run(2_000);
    assertEquals(List.of("a load k", "a run k", "ran"), cluster.events);
  }

  @Test
  void aTimerRunsOnceOrUntilItIsCancelled() {
    Task instance = activate(false);
    a.member.setTimer(instance, 1, 100, false, "save", taking(1));
    a.member.setTimer(instance, 2, 400, true, "save", taking(100));
    cluster.run(450);
    a.member.cancelTimer(instance, 2);
    cluster.run(2_000);
    assertEquals(2, cluster.count("timer"));
  }

  @Test
  void aTimerThatExceedsItsLimitEndsTheInstance() {
    Task instance = activate(false);
    a.member.setTimer(instance, 1, 1, true, "save", taking(60_000));
    cluster.run(2_200);
    assertEquals(List.of("timer", "a release k ENDED"), cluster.events);
    assertEquals(
        List.of("a timer of key k did not complete within 2000 ms (timeoutMillis)"), a.warnings);
  }

  @ParameterizedTest(name = "release: {0}")
  @ValueSource(booleans = {false, true})
  void anInstanceEndsItselfAfterItsCurrentRequest(boolean release) {
    Task instance = activate(true);
    a.request("k", "1", 30_000);
    a.request("k", "2", 30_000);
    cluster.run(50);
    a.member.end(instance, release);
    cluster.run(500);
    List<String> expected =
        new ArrayList<>(List.of("a run k 1", "ran", "a load k", "a run k 2", "ran"));
    if (release) {
      expected.add(2, "a release k ENDED");
    }
    assertEquals(expected, cluster.events);
    assertEquals(!release, loads.get(1).token() > instance.token());
  }

  @ParameterizedTest
  @CsvSource({"end, a, 1", "discard, NOT_RUN 409, 0", "timer, a, 1"})
  void anInstanceThatEndsBeforeItsFirstRequestIsLoadedOnce(
      String how, String outcome, int releases) {
    cluster.application =
        new Application() {
          @Override
          public void load(Node node, Task task, Runnable done) {
            if (how.equals("timer")) {
              node.member.setTimer(
                  task,
                  1,
                  1,
                  false,
                  "save",
                  (turn, ended) ->
                      node.later(
                          () -> {
                            node.member.end(task, true);
                            ended.accept(null);
                          }));
            } else {
              node.member.end(task, how.equals("end"));
            }
            node.after(100, done);
          }
        };
    a = cluster.start("a", ScriptedCluster.PLAIN);
    Call call = a.request("k");
    cluster.run(150);
    assertEquals(outcome, call.outcome());
    assertEquals(how.equals("discard"), call.text().contains("it called discard()"));
    assertEquals(1, a.counter("loads"));
    assertEquals(releases, cluster.count("a release k ENDED"));
    assertEquals(0, a.member.endpoint().activeKeys());
  }

  private void failHandler(Task task, Throwable cause) {
    a.member.handlerFailed(task, new Failure(500, cause.toString(), cause));
  }

  @Test
  void eachCauseIsLoggedOnceAnHourWithItsException() {
    Task task = activate(false);
    for (int hour = 1; hour <= 2; hour++) {
      for (int i = 0; i < 1_000; i++) {
        failHandler(task, new IllegalStateException("order " + i));
        failHandler(task, new RuntimeException("wrapped", new NullPointerException()));
        a.member.handlerFailed(task, new Failure(409, "item " + i + " is sold out"));
      }
      assertEquals(3 * hour, a.warnings.size());
      cluster.run(Warnings.REPEAT_MILLIS);
    }
    assertTrue(a.warnings.get(0).matches("the handler has failed for key k.*<order 0>"));
  }

  @Test
  void causesThatAllDifferDoNotFloodTheLog() {
    Task task = activate(false);
    for (int i = 0; i < 1_000; i++) {
      a.member.handlerFailed(task, new Failure(409, "x".repeat(i)));
    }
    assertEquals(Warnings.MAX_CAUSES + 1, a.warnings.size());
  }
}
