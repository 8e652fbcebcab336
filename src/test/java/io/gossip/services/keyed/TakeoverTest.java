package io.gossip.services.keyed;

import static io.gossip.services.keyed.ScriptedCluster.EXCLUSIVE;
import static io.gossip.services.keyed.ScriptedCluster.PLAIN;
import static io.gossip.services.keyed.ScriptedCluster.keysOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.member.Evidence;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.gossip.services.keyed.ScriptedCluster.Application;
import io.gossip.services.keyed.ScriptedCluster.Call;
import io.gossip.services.keyed.ScriptedCluster.Node;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Who serves a key during and after a cut, a pause or a loss of members. */
class TakeoverTest {
  private final ScriptedCluster cluster = new ScriptedCluster();
  private final List<String> ofA = keysOf("a", 2, "a", "b", "c");
  private final List<String> ofC = keysOf("c", 3, "a", "b", "c");
  private Node a;
  private Node b;
  private Node c;

  private void form(Settings settings) {
    a = cluster.start("a", settings);
    b = cluster.start("b", settings);
    c = cluster.start("c", settings);
    List.of(ofA.get(0), ofC.get(0), ofC.get(1)).forEach(a::request);
    cluster.run(100);
    cluster.events.clear();
  }

  private String outcome(Node sender, String key, long millis) {
    Call call = sender.request(key, "", 60_000);
    cluster.run(millis);
    return call.outcome();
  }

  private List<String> listed() {
    return cluster.roster.servers().stream()
        .filter(server -> server.phase() == Phase.SERVING)
        .map(Status::member)
        .sorted()
        .toList();
  }

  private void assertServedByTheMajority(String key, long millis) {
    String outcome = outcome(a, key, millis);
    assertTrue(Set.of("a", "b").contains(outcome), outcome);
  }

  @Test
  void aMinorityTakesNothingOverAndLosesOnlyTheKeysThatWereTaken() {
    form(PLAIN);
    cluster.cutOff(c);
    assertServedByTheMajority(ofC.get(0), 50);
    cluster.run(1_000);
    Call waiting = c.request(ofA.get(0));
    Call brief = c.request(ofA.get(1), "", 1_000);
    assertEquals("c", outcome(c, ofC.get(1), 21_000));
    assertEquals(List.of("pending", "NOT_RUN 504"), List.of(waiting.outcome(), brief.outcome()));
    assertTrue(brief.text().contains("which is unreachable"), brief.text());
    assertEquals(0, cluster.count("c load"));
    assertTrue(c.member.conditions().cutOff() && !a.member.conditions().cutOff());
    assertEquals(1, c.warnings.stream().filter(text -> text.contains("2 of 3 members")).count());

    cluster.heal(c);
    cluster.run(1_000);
    assertEquals("a", waiting.outcome());
    assertFalse(c.member.conditions().cutOff());
    assertEquals(
        Set.of(ofC.get(0) + " SUPERSEDED", ofC.get(0) + " MOVED"),
        Set.copyOf(
            cluster.events.stream()
                .filter(event -> event.contains(" release "))
                .map(event -> event.substring("c release ".length()))
                .toList()));
    assertEquals(1, cluster.count("c release " + ofC.get(0) + " SUPERSEDED"));
  }

  @Test
  void aServerThatFailsJustAfterAnAnswerKeepsItsKeysWhileItMaySave() {
    form(PLAIN);
    List.of(a, b).forEach(sender -> sender.request(ofC.get(0)));
    cluster.run(50);
    for (Node other : List.of(a, b)) {
      cluster.setLink(other, c, false);
      other.see(c, MemberEventType.FAILED, MemberState.DEAD);
    }
    cluster.run(10);

    Call call = a.request(ofC.get(0));
    cluster.run(3_500);
    assertEquals("pending", call.outcome());
    cluster.run(600);
    assertTrue(Set.of("a", "b").contains(call.outcome()), call.outcome());
  }

  @Test
  void aServerThatCrashesJustAfterAnAnswerIsReplacedAtOnce() {
    form(PLAIN);
    List.of(a, b).forEach(sender -> sender.request(ofC.get(0)));
    cluster.run(50);
    cluster.kill(c);
    cluster.run(10);

    assertServedByTheMajority(ofC.get(0), 50);
  }

  @ParameterizedTest(name = "paused: {0}")
  @ValueSource(booleans = {false, true})
  void aStaleInstanceIsNotSavedByItsTimerOrAsIdle(boolean paused) {
    List<String> timers = new ArrayList<>();
    cluster.application =
        new Application() {
          @Override
          public void load(Node node, Task task, Runnable done) {
            KeyedMember.TimerAction save =
                (turn, ended) -> {
                  timers.add(node.name + " " + turn.key());
                  node.later(() -> ended.accept(null));
                };
            node.member.setTimer(task, 1, 8_000, true, "save", save);
            done.run();
          }
        };
    form(new Settings(false, 100, 9_000, 10_000));
    if (paused) {
      cluster.pause(c);
    } else {
      cluster.cutOff(c);
    }
    assertServedByTheMajority(ofC.get(0), 13_000);
    cluster.heal(c);
    cluster.run(1_000);
    assertEquals(1, cluster.count("c release " + ofC.get(0) + " SUPERSEDED"));
    assertEquals(1, cluster.count("c release " + ofC.get(1) + " IDLE"));
    assertFalse(timers.contains("c " + ofC.get(0)));
  }

  @Test
  void anIsolatedMemberThatHasNoticedOnlyOneFailureSavesAndTakesNothing() {
    form(new Settings(false, 100, 9_000, 10_000));
    Node d = cluster.start("d", PLAIN);
    String key = keysOf("c", 1, "a", "b", "c", "d").get(0);
    Task[] running = new Task[1];
    cluster.application =
        new Application() {
          @Override
          public void handle(Node node, Task task, String request, Runnable done) {
            running[0] = task;
            done.run();
          }
        };
    assertEquals("c", outcome(c, key, 100));
    List<Node> majority = List.of(a, b, d);
    majority.forEach(node -> cluster.setLink(node, c, false));
    cluster.run(5_000);
    cluster.events.clear();
    majority.forEach(node -> node.see(c, MemberEventType.FAILED, MemberState.DEAD));
    c.see(a, MemberEventType.FAILED, MemberState.DEAD);
    c.member.end(running[0], true);
    cluster.run(100);
    a.request(key);
    keysOf("a", 20, "a", "b", "c", "d").forEach(c::request);
    cluster.run(25_000);
    assertEquals(0, cluster.count("c "));
    assertTrue(c.member.conditions().cutOff());

    cluster.heal(c);
    cluster.run(6_000);
    assertEquals(1, cluster.count("c release " + key + " SUPERSEDED"));
  }

  @Test
  void aReturningMemberAwaitsTheOnlyServerThatItHasDeclaredFailed() {
    form(new Settings(false, 100, 9_000, 10_000));
    String key =
        keysOf("c", 20, "a", "b", "c").stream()
            .filter(keysOf("a", 100, "a", "b")::contains)
            .findFirst()
            .orElseThrow();
    assertEquals("c", outcome(c, key, 100));
    List.of(a, b).forEach(node -> cluster.setLink(node, c, false));
    cluster.run(7_000);
    List.of(a, b).forEach(node -> node.see(c, MemberEventType.FAILED, MemberState.DEAD));
    assertEquals("a", outcome(a, key, 6_000));
    c.see(a, MemberEventType.FAILED, MemberState.DEAD);
    cluster.events.clear();

    cluster.setLink(b, c, true);
    b.see(c, MemberEventType.JOIN, MemberState.ALIVE);
    keysOf("a", 20, "a", "b", "c").forEach(c::request);
    cluster.run(6_000);
    assertEquals(0, cluster.count("c "), cluster.events::toString);

    cluster.heal(c);
    cluster.run(6_000);
    assertEquals(1, cluster.count("c release " + key + " SUPERSEDED"));
  }

  @Test
  void aFalseFailureCostsNoInstance() {
    form(PLAIN);
    a.see(c, MemberEventType.FAILED, MemberState.DEAD);
    cluster.run(500);
    a.see(c, MemberEventType.JOIN, MemberState.ALIVE);
    assertEquals("c", outcome(b, ofC.get(0), 1_000));
    assertEquals(List.of("c run " + ofC.get(0)), cluster.events);
  }

  @Test
  void aServerThatStartedMeanwhileSupersedesTheKeysOfPredecessorsThatItSawEnd() {
    form(PLAIN);
    cluster.cutOff(c);
    assertServedByTheMajority(ofC.get(0), 50);
    cluster.setLink("c", "d", false);
    Node d = cluster.start("d", PLAIN);
    d.hear(c); // Shared state keeps that of a failed member.
    cluster.run(100);
    keysOf("c", 20, "a", "b", "c", "d").stream().skip(ofC.size()).forEach(d::request);
    cluster.run(5_000);
    cluster.kill(a);
    cluster.kill(b);
    cluster.heal(c);
    cluster.run(30_000); // It holds its releases while it waits for the servers that are gone.
    assertEquals(
        1, cluster.count("c release " + ofC.get(0) + " SUPERSEDED"), cluster.events::toString);
  }

  @Test
  void allInstancesAreSupersededIfTheServerThatMayHaveTakenThemIsGone() {
    form(PLAIN);
    cluster.pause(c);
    cluster.run(5_000);
    cluster.kill(b);
    cluster.heal(c);
    cluster.run(1_000);
    assertEquals(2, cluster.events.stream().filter(event -> event.endsWith("SUPERSEDED")).count());
  }

  @ParameterizedTest(name = "serves: {0}, between the failures: {1}, afterwards: {2}")
  @CsvSource({"false, 5000, 0", "true, 5000, 0", "false, 0, 400000", "true, 0, 400000"})
  void anIsolatedMemberThatHasTakenNothingSupersedesNothing(boolean serves, long gap, long rest) {
    Settings settings = new Settings(false, 100, 1_000_000, 10_000);
    Node isolated = cluster.start("d", serves ? settings : null);
    form(settings);
    keysOf("a", 3, "a", "b", "c", "d").forEach(isolated::request);
    cluster.run(100);
    cluster.events.clear();
    for (Node server : List.of(a, b, c)) {
      cluster.setLink(server, isolated, false);
      isolated.see(server, MemberEventType.SUSPECT, MemberState.SUSPECT);
    }
    cluster.run(35_000);
    for (Node server : List.of(a, b, c)) {
      isolated.see(server, MemberEventType.FAILED, MemberState.DEAD);
      cluster.run(gap);
    }
    cluster.run(rest);

    cluster.heal(isolated);
    cluster.run(6_000);

    assertEquals(List.of(), cluster.events);
  }

  @ParameterizedTest(name = "the witness serves: {0}")
  @ValueSource(booleans = {false, true})
  void allInstancesAreSupersededIfTheServerThatTookThemLosesItsPower(boolean serves) {
    a = cluster.start("a", serves ? PLAIN : null);
    b = cluster.start("b", PLAIN);
    c = cluster.start("c", PLAIN);
    assertEquals("c", outcome(a, ofC.get(0), 100));
    cluster.pause(c);
    cluster.run(15_000);
    cluster.powerOff(b);

    cluster.heal(c);
    cluster.run(15_000);

    assertEquals(1, cluster.count("c release " + ofC.get(0) + " SUPERSEDED"));
  }

  @ParameterizedTest(name = "exclusive: {0}, delay: {1}")
  @CsvSource({"false, 30000", "false, 10000", "true, 30000", "true, 10000"})
  void aMinorityTakesOverAfterTheDelay(boolean exclusive, long delay) {
    form(new Settings(exclusive, 100, 120_000, 10_000, delay));
    cluster.powerOff(a, b);
    cluster.run(1_000);
    Call call = c.request(ofA.get(0), "", 60_000);
    // The suspicions began 5 s before the failures.
    assertEquals("c", outcome(c, ofC.get(2), delay - 6_100));
    assertEquals("pending", call.outcome());
    cluster.run(exclusive ? Fencing.LEASE_MILLIS + 300 : 300);
    assertEquals("c", call.outcome());
  }

  @ParameterizedTest(name = "exclusive: {0}")
  @ValueSource(booleans = {false, true})
  void confirmedCrashesCauseNoWait(boolean exclusive) {
    form(exclusive ? EXCLUSIVE : PLAIN);
    cluster.kill(a);
    cluster.kill(b);
    cluster.run(300);
    assertEquals("c", outcome(c, ofA.get(0), 100));
  }

  @Test
  void aFailureWithoutASuspicionDoesNotSkipTheLease() {
    form(EXCLUSIVE);
    declareFailedByTheOthers();
    assertEquals("pending", outcome(a, ofC.get(0), Fencing.LEASE_MILLIS - 100));
    assertServedByTheMajority(ofC.get(0), 300);
    assertEquals(0, cluster.overlaps);
  }

  @Test
  void aServerThatFailedWithoutAQuorumKeepsItsLeaseWhenTheQuorumReturns() {
    cluster.rosterHasQuorum = true;
    form(EXCLUSIVE);
    cluster.rosterAvailable = false;
    cluster.run(Fencing.LEASE_MILLIS);
    declareFailedByTheOthers();
    cluster.run(1_000);
    cluster.rosterAvailable = true;
    assertTrue(cluster.time.runUntil(5_000, () -> !listed().contains("c")));
    assertEquals("pending", outcome(a, ofC.get(0), Fencing.LEASE_MILLIS - 100));
    assertServedByTheMajority(ofC.get(0), 500);
  }

  @Test
  void aServerThatFailsJustAfterTheQuorumHasReturnedKeepsItsLease() {
    cluster.rosterHasQuorum = true;
    form(EXCLUSIVE);
    cluster.rosterAvailable = false;
    List.of(a, b).forEach(other -> cluster.setLink(other, c, false));
    cluster.run(Fencing.LEASE_MILLIS);
    cluster.rosterAvailable = true;
    cluster.run(1_000);
    declareFailedByTheOthers();
    assertEquals("pending", outcome(a, ofC.get(0), Fencing.LEASE_MILLIS - 100));
    assertServedByTheMajority(ofC.get(0), 500);
  }

  @Test
  void aSilentServerThatStillReachesTheQuorumKeepsItsLease() {
    cluster.rosterHasQuorum = true;
    form(EXCLUSIVE);
    cluster.run(10_000);
    List.of(a, b).forEach(other -> cluster.setLink(other, c, false));
    cluster.run(7_000);
    declareFailedByTheOthers();
    assertEquals("pending", outcome(a, ofC.get(0), Fencing.LEASE_MILLIS - 100));
    assertServedByTheMajority(ofC.get(0), 500);
    assertEquals(0, cluster.overlaps);
  }

  @Test
  void aQuorumTakesOverFromACrashedServerAtOnce() {
    cluster.rosterHasQuorum = true;
    form(EXCLUSIVE);
    cluster.kill(c);
    assertServedByTheMajority(ofC.get(0), 500);
  }

  @Test
  void aServerThatReturnsJustBeforeItsFailureKeepsItsNewLease() {
    cluster.rosterHasQuorum = true;
    form(EXCLUSIVE);
    c.paused = true;
    cluster.run(5_000);
    cluster.heal(c);
    assertEquals("c", outcome(c, ofC.get(0), 100));
    declareFailedByTheOthers();
    assertEquals("pending", outcome(a, ofC.get(0), Fencing.LEASE_MILLIS - 100));
    assertServedByTheMajority(ofC.get(0), 500);
    assertEquals(0, cluster.overlaps);
  }

  private void declareFailedByTheOthers() {
    for (Node other : List.of(a, b)) {
      cluster.setLink(other, c, false);
      other.see(c, MemberEventType.FAILED, MemberState.DEAD, Evidence.NONE);
    }
  }

  @Test
  void ofTwoMembersTheOneWithTheLowerNameTakesOver() {
    a = cluster.start("a", PLAIN);
    b = cluster.start("b", PLAIN);
    cluster.cutOff(b);
    assertEquals("a", outcome(a, keysOf("b", 1, "a", "b").get(0), 100));
    assertEquals("pending", outcome(b, keysOf("a", 1, "a", "b").get(0), 20_000));
  }

  @Test
  void aRosterThatBothSidesReachStaysWithTheMajority() {
    form(EXCLUSIVE);
    cluster.cutOff(c);
    assertServedByTheMajority(ofC.get(0), Fencing.LEASE_MILLIS + 200);
    int writes = cluster.rosterWrites;
    for (int second = 0; second < 100; second++) {
      c.request(ofC.get(0), "", 1_000);
      c.request(ofA.get(0), "", 1_000);
      assertServedByTheMajority(ofC.get(0), 1_000);
      assertEquals(List.of("a", "b"), listed());
    }
    assertEquals(0, cluster.count("c load") + cluster.count("c run") + cluster.count("a release"));
    assertTrue(c.member.conditions().cutOff());
    assertTrue(cluster.rosterWrites - writes <= 2 * (100_000 / Fencing.REAPPLY_MILLIS));

    cluster.heal(c);
    cluster.run(1_000);
    assertEquals("c", outcome(a, ofC.get(0), 200));
    assertEquals(0, cluster.overlaps);
  }

  @Test
  void aRemovedServerThatResumesDoesNotRelyOnEarlierPromises() {
    form(EXCLUSIVE);
    cluster.pause(c);
    assertServedByTheMajority(ofC.get(2), 5_000);
    int writes = cluster.rosterWrites;
    Call call = c.request(ofC.get(2));
    cluster.heal(c);
    assertEquals(writes, cluster.rosterWrites);
    cluster.run(1_000);
    assertEquals("c", call.outcome());
    assertEquals(0, cluster.overlaps);
  }

  @Test
  void aServerThatJoinsRespectsTheLeaseOfOneThatWasJustRemoved() {
    form(EXCLUSIVE);
    List<String> moving = keysOf("d", 50, "a", "b", "c", "d");
    moving.forEach(a::request);
    cluster.run(100);
    cluster.pause(c);
    cluster.run(100);
    Node d = cluster.start("d", null);
    d.see(c, MemberEventType.FAILED, MemberState.DEAD);
    d.member.addWorker(1, EXCLUSIVE, failure -> {});
    cluster.run(300);
    List<Call> calls = moving.stream().map(d::request).toList();
    cluster.run(1_800);
    assertEquals(0, cluster.overlaps);
    cluster.run(1_500);
    assertEquals(Set.of("d"), Set.copyOf(calls.stream().map(Call::outcome).toList()));
  }

  @Test
  void aRemovedServerReplacesTheListedOnesOnlyOnceTheyAreGone() {
    form(EXCLUSIVE);
    cluster.cutOff(c);
    cluster.run(40_000);
    // An outage of the database keeps the listed servers from objecting.
    cluster.time.runUntil(20_000, () -> cluster.roster.servers().size() == 3);
    cluster.rosterAvailable = false;
    cluster.run(20_000);
    cluster.rosterAvailable = true;
    cluster.run(20_000);
    assertEquals(List.of("a", "b"), listed());

    cluster.powerOff(a, b);
    assertEquals("c", outcome(c, ofA.get(0), 20_000));
    assertEquals(0, cluster.overlaps);
  }

  @Test
  void newServersReplaceThoseOfAClusterThatWasKilled() {
    form(EXCLUSIVE);
    cluster.powerOff(a, b, c);
    Node d = cluster.start("d", EXCLUSIVE);
    cluster.start("e", EXCLUSIVE);
    assertEquals("d", outcome(d, keysOf("d", 1, "d", "e").get(0), 12_000));
    assertEquals(List.of("d", "e"), listed());
  }

  @ParameterizedTest(name = "missed rosters: {0}, group: {1}")
  @CsvSource({"0, 0, 0", "2, 0, 0", "0, 7, 0", "2, 7, 3", "-1, 0, 3"})
  void instancesAreReleasedOnlyIfARosterMayComeFromOtherData(int missed, long group, int releases) {
    cluster.rosterHasQuorum = true;
    form(EXCLUSIVE);
    Roster known = cluster.roster;
    cluster.roster =
        new Roster(known.token() + 10, known.token() + missed, known.servers(), true, group);
    cluster.run(2_000);
    assertEquals(releases, cluster.count("a release") + cluster.count("c release"));
  }

  @Test
  void serversThatDisagreeAboutExclusiveReportEachOther() {
    a = cluster.start("a", PLAIN);
    b = cluster.start("b", new Settings(true, 100, 1_000, 1_000));
    cluster.run(10_000);
    assertEquals(List.of("b"), a.member.conditions().disagreeing());
    assertEquals(
        List.of("exclusive is true here but false on a, so some keys have no fencing token"),
        b.warnings);
    cluster.kill(b);
    cluster.run(100);
    assertEquals(List.of(), a.member.conditions().disagreeing());
  }
}
