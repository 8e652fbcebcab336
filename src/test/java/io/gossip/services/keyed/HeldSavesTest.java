package io.gossip.services.keyed;

import static io.gossip.services.keyed.ScriptedCluster.PLAIN;
import static io.gossip.services.keyed.ScriptedCluster.keysOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.gossip.services.keyed.ScriptedCluster.Application;
import io.gossip.services.keyed.ScriptedCluster.Node;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** When the server m, whose two keys save every second, holds its saves, and for how long. */
class HeldSavesTest {
  private static final long PUNCTUAL_MILLIS = 1_100;

  private final ScriptedCluster cluster = new ScriptedCluster();
  private final List<String> keys = keysOf("m", 2, "a", "b", "m", "z");
  private Node m;
  private long savedAt;
  private long longestGap;

  /** Returns the other servers. */
  private List<Node> form(String... names) {
    cluster.application =
        new Application() {
          @Override
          public void load(Node node, Task task, Runnable done) {
            KeyedMember.TimerAction save =
                (turn, ended) -> {
                  longestGap = longestGap();
                  savedAt = cluster.time.now();
                  node.later(() -> ended.accept(null));
                };
            if (node.equals(m)) {
              node.member.setTimer(task, 1, 1_000, true, "save", save);
            }
            done.run();
          }
        };
    m = cluster.start("m", PLAIN);
    List<Node> others = Stream.of(names).map(name -> cluster.start(name, PLAIN)).toList();
    savedAt = cluster.time.now();
    keys.forEach(m::request);
    cluster.run(100);
    return others;
  }

  private Node[] clients(int count) {
    Node[] clients =
        IntStream.range(0, count).mapToObj(i -> cluster.start("c" + i, null)).toArray(Node[]::new);
    Stream.of(clients).forEach(client -> client.request(keys.get(0)));
    cluster.run(100);
    return clients;
  }

  private long longestGap() {
    return Math.max(longestGap, cluster.time.now() - savedAt);
  }

  /** Only one server has heard of the failure, and m has suspected nobody. */
  @Test
  void afterAShortCutTheAnswersOfMostServersAllowNoSave() {
    List<Node> others = form("a", "b", "z");
    others.forEach(other -> cluster.setLink(m, other, false));
    others.forEach(other -> m.request(keysOf(other.name, 1, "a", "b", "m", "z").get(0)));
    cluster.run(4_800);
    Node informed = others.get(0);
    informed.see(m, MemberEventType.FAILED, MemberState.DEAD);
    others.forEach(other -> cluster.setLink(m, other, true));
    long repairedAt = cluster.time.now();
    cluster.run(3_000);
    assertThat(savedAt).isLessThan(repairedAt);

    informed.see(m, MemberEventType.JOIN, MemberState.ALIVE);
    cluster.run(2_000);
    assertThat(savedAt).isGreaterThan(repairedAt);
  }

  @ParameterizedTest(name = "second server: {0}, {1} clients")
  @CsvSource({"true, 3", "false, 1"})
  void silentClientsHoldNothing(boolean second, int clients) {
    form(second ? new String[] {"a"} : new String[0]);
    cluster.powerOff(clients(clients));
    cluster.run(60_000);
    assertThat(longestGap()).isLessThanOrEqualTo(PUNCTUAL_MILLIS);
    assertEquals(List.of(), m.warnings);
  }

  @Test
  void silentClientsDoNotDelayAStop() {
    form("a");
    cluster.powerOff(clients(3));
    m.member.drain(() -> {});
    cluster.run(50);
    assertEquals(2, cluster.count("m release"));
  }

  @Test
  void theServerThatWinsATieKeepsSaving() {
    cluster.powerOff(form("z").get(0));
    cluster.run(60_000);
    assertThat(longestGap()).isLessThanOrEqualTo(PUNCTUAL_MILLIS);
    assertEquals(List.of(), m.warnings);
  }

  @Test
  void oneServerAmongTheSilentClientsHoldsSavesBeforeItIsSuspected() {
    List<Node> others = form("a", "b");
    Node[] clients = clients(5);
    List.of(m, others.get(1)).forEach(node -> cluster.setLink(node, others.get(0), false));
    cluster.powerOff(clients);
    assertTrue(m.member.conditions().savesHeld());
  }

  @ParameterizedTest(name = "suspected after {0} ms, failed after {1} ms")
  @CsvSource({"2000, 7000", "2000, 26000", "29000, 34000", "2000, 50000", "50000, 58000"})
  void aHoldIsReportedAndLastsOneDelayHoweverLongDetectionTakes(long suspected, long failed) {
    for (Node other : form("a", "b")) {
      cluster.setLink(m, other, false);
      m.after(suspected, () -> m.see(other, MemberEventType.SUSPECT, MemberState.SUSPECT));
      m.after(failed, () -> m.see(other, MemberEventType.FAILED, MemberState.DEAD));
    }
    cluster.run(7_000);
    assertTrue(m.member.conditions().savesHeld());
    cluster.run(23_000);
    assertThat(longestGap()).isGreaterThanOrEqualTo(27_000);
    cluster.run(7_000);
    assertFalse(m.member.conditions().savesHeld());

    longestGap = 0;
    cluster.run(60_000);
    assertThat(longestGap()).isLessThanOrEqualTo(PUNCTUAL_MILLIS);
    assertThat(m.warnings).filteredOn(text -> text.contains("holding its saves")).hasSize(2);
  }

  @ParameterizedTest(name = "the others had declared it failed: {0}")
  @ValueSource(booleans = {false, true})
  void aServerThatWasLostDuringACutIsAwaitedOnlyAfterAReplacement(boolean replaced) {
    List<Node> others = form("a", "b");
    Node b = others.get(1);
    others.forEach(other -> cluster.setLink(m, other, false));
    cluster.run(7_000);
    m.see(others.get(0), MemberEventType.FAILED, MemberState.DEAD);
    if (replaced) {
      b.see(m, MemberEventType.FAILED, MemberState.DEAD);
      b.see(m, MemberEventType.JOIN, MemberState.ALIVE);
    }
    cluster.setLink(m, b, true);
    cluster.run(6_000);
    assertEquals(replaced, m.member.conditions().savesHeld());
    cluster.run(6_000);
    assertFalse(m.member.conditions().savesHeld());
  }

  @Test
  void aFlappingMemberDoesNotRenewTheWaitForAFailedOne() {
    List<Node> others = form("a", "b");
    cluster.powerOff(others.get(0));
    for (int i = 0; i < 25; i++) {
      m.see(others.get(1), MemberEventType.SUSPECT, MemberState.SUSPECT);
      cluster.run(2_000);
      m.see(others.get(1), MemberEventType.ALIVE, MemberState.ALIVE);
      cluster.run(2_000);
    }
    assertThat(longestGap()).isBetween(30_000L, 40_000 + PUNCTUAL_MILLIS);
  }

  @ParameterizedTest(name = "with a request for a key of the majority: {0}")
  @ValueSource(booleans = {false, true})
  void aMinorityThatStopsReleasesInTimeAndTakesNothingOver(boolean pending) {
    form("a", "b");
    cluster.cutOff(m);
    cluster.run(1_000);
    if (pending) {
      m.request(keysOf("a", 1, "a", "b", "m").get(0));
    }
    cluster.run(100);
    cluster.events.clear();
    m.member.drain(() -> {});
    cluster.run(Takeovers.STOP_MILLIS + 100);
    assertThat(cluster.events).hasSize(2).allMatch(event -> event.matches("m release .* MOVED"));
  }

  @Test
  void aServerThatStopsAfterAPauseStillLearnsWhatWasTaken() {
    Node a = form("a", "b").get(0);
    cluster.pause(m);
    a.request(keys.get(0));
    cluster.run(10_000);
    m.later(() -> m.member.drain(() -> {}));
    cluster.run(100);
    cluster.heal(m);
    cluster.run(1_000);
    assertThat(cluster.events)
        .contains(
            "m release " + keys.get(0) + " SUPERSEDED", "m release " + keys.get(1) + " MOVED");
  }
}
