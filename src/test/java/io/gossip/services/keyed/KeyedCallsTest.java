package io.gossip.services.keyed;

import static io.gossip.services.keyed.ScriptedCluster.PLAIN;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.services.calls.CallProblems;
import io.gossip.services.keyed.ScriptedCluster.Application;
import io.gossip.services.keyed.ScriptedCluster.Node;
import java.util.List;
import org.junit.jupiter.api.Test;

class KeyedCallsTest {
  private final ScriptedCluster cluster = new ScriptedCluster();

  private static List<String> problems(Node node) {
    return CallProblems.of(node.recorder, node.name, node.now()).stream()
        .map(problem -> problem.id() + ": " + problem.text())
        .toList();
  }

  @Test
  void aServiceWithoutAServerIsReportedByItsSenderUntilOneStarts() {
    Node sender = cluster.start("a", null);
    sender.request("secret");
    cluster.run(6_000);
    assertThat(problems(sender))
        .containsExactly(
            "keyed-requests s: All requests sent on a fail: no member serves this service");

    cluster.start("b", PLAIN);
    sender.request("secret");
    cluster.run(5_000);
    assertThat(problems(sender)).isEmpty();
  }

  @Test
  void loadsThatHangAreReportedByTheServerAndTheSender() {
    cluster.application =
        new Application() {
          @Override
          public void load(Node node, Task task, Runnable done) {}
        };
    Node server = cluster.start("a", PLAIN);
    Node sender = cluster.start("b", null);
    sender.request("secret");
    cluster.run(11_000);
    assertThat(problems(server))
        .containsExactly(
            "keyed-loads s: All loads on a fail: the function did not complete within 10000 ms"
                + " (timeoutMillis)");
    assertThat(problems(sender))
        .containsExactly("keyed-requests s: All requests sent on b fail: load failed on member a");
  }

  @Test
  void releasesThatHangInADrainAreReported() {
    cluster.application =
        new Application() {
          @Override
          public void release(Node node, Task task, Runnable done) {}
        };
    Node server = cluster.start("a", PLAIN);
    server.request("secret");
    cluster.run(100);
    server.member.drain(() -> {});
    cluster.run(11_000);
    assertThat(problems(server)).singleElement().asString().startsWith("keyed-releases s: All");
  }

  @Test
  void theLateResultOfAFunctionThatTimedOutIsNotASuccess() {
    cluster.application =
        new Application() {
          @Override
          public void handle(Node node, Task task, String request, Runnable done) {
            node.after(10_500, done);
          }
        };
    Node server = cluster.start("a", PLAIN);
    server.request("secret");
    cluster.run(20_000);
    assertThat(problems(server)).anyMatch(each -> each.contains("All handler calls on a fail"));
  }
}
