package io.gossip.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.LongSimulation;
import io.gossip.Seeds;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.member.Member;
import io.gossip.member.MemberState;
import io.gossip.member.internal.Condition;
import io.gossip.member.internal.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which failed members count as replaced, and that all members agree on it. */
@LongSimulation
class ReplacementsTest {
  private static final long MINUTE = 60_000;
  private static final String LOST = "peer-2";

  private static final List<String> STEPS =
      List.of("crash", "replace", "visit", "update", "restart", "restart an observer", "wait");

  private Simulation sim;

  private void form(long seed, int size) {
    sim = new Simulation(seed, ProtocolConfig.lan(), Conditions.LAN);
    sim.startGroup(size);
    sim.runFor(2 * MINUTE);
  }

  private void add(String name, long thenRunMillis) {
    sim.start(name, sim.peer("peer-0").address().toString());
    sim.runFor(thenRunMillis);
  }

  private void loseHost(String name, long thenRunMillis) {
    sim.partition(List.of(name));
    sim.crash(name);
    sim.runFor(thenRunMillis);
  }

  private void crash(String name) {
    sim.crash(name);
    sim.runFor(MINUTE);
  }

  private void stop(String name) {
    sim.leave(name);
    sim.runFor(2_000);
    sim.crash(name);
  }

  private void restart(String name) {
    sim.restart(name, true);
    sim.runFor(MINUTE);
  }

  private static List<String> unreplaced(SimPeer peer) {
    return peer.peer().members(peer.now()).stream()
        .filter(member -> member.state() == MemberState.DEAD)
        .map(Member::name)
        .filter(name -> !peer.peer().replaced().contains(name))
        .toList();
  }

  private void assertAllReplaced() {
    assertThat(sim.peer("peer-0").stateOf(LOST)).isEqualTo(MemberState.DEAD);
    assertThat(sim.peers())
        .filteredOn(SimPeer::running)
        .allSatisfy(peer -> assertThat(unreplaced(peer)).as(peer.name()).isEmpty());
  }

  private void assertStillFailed(String... names) {
    for (String observer : List.of("peer-0", "peer-1")) {
      assertThat(unreplaced(sim.peer(observer))).as(observer).containsExactlyInAnyOrder(names);
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 500, 1_500, 3_000, 6_000, 10 * MINUTE})
  void aNewNameReplacesALostHostWheneverItJoins(long afterMillis) {
    for (int seed = 0; seed < 10; seed++) {
      form(seed, 3 + seed);
      loseHost(LOST, afterMillis);
      add("new", MINUTE);
      assertAllReplaced();
      SimPeer old = sim.peer("peer-0");
      assertThat(old.peer().agreement(old.now()).unheard()).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {10_000, 10 * MINUTE})
  void anEarlierScaleOutIsNoReplacement(long beforeMillis) {
    form(1, 3);
    add("new", beforeMillis);
    loseHost(LOST, MINUTE);
    assertStillFailed(LOST);
    assertThat(unreplaced(sim.peer("new"))).containsExactly(LOST);
  }

  @Test
  void membersThatStartedTogetherDoNotReplaceEachOther() {
    sim = new Simulation(1, ProtocolConfig.lan(), Conditions.LAN);
    sim.startGroup(3);
    sim.runFor(500);
    add("last", 500);
    loseHost(LOST, MINUTE);
    assertStillFailed(LOST);
    assertThat(unreplaced(sim.peer("last"))).containsExactly(LOST);
  }

  @ParameterizedTest
  @ValueSource(strings = {"peer-1", LOST})
  void aRestartJustBeforeTheLossChangesNothing(String restarted) {
    for (int seed = 0; seed < 10; seed++) {
      form(seed, 3);
      stop(restarted);
      sim.restart(restarted, true);
      sim.runFor(3_000);
      loseHost(LOST, 500);
      add("new", MINUTE);
      assertAllReplaced();
    }
  }

  @Test
  void oneNewcomerReplacesOneMemberAndPassesOnIfThatOneReturns() {
    form(1, 4);
    crash(LOST);
    crash("peer-3");
    add("new", MINUTE);
    assertStillFailed(LOST);
    restart("peer-3");
    assertAllReplaced();
    crash("peer-3");
    assertStillFailed("peer-3");
  }

  @Test
  void neitherARestartNorTheSuccessorOfALeaveIsAReplacement() {
    form(1, 4);
    crash(LOST);
    stop("peer-3");
    restart("peer-3");
    assertStillFailed(LOST);
    stop("peer-3");
    add("successor", MINUTE);
    assertStillFailed(LOST);
    add("new", MINUTE);
    assertAllReplaced();
  }

  @Test
  void aScaleInBeforeOrFiveMinutesAfterChangesNothing() {
    form(1, 5);
    stop("peer-4");
    loseHost(LOST, 20_000);
    add("new", 5 * MINUTE + 2_000);
    stop("peer-3");
    assertAllReplaced();
  }

  private void forceLeave(String name) {
    SimPeer operator = sim.peer("peer-0");
    operator.input(
        () -> operator.peer().serf().forceLeave(operator.now(), name, false, operator.effects()));
    sim.runFor(5_000);
  }

  @ParameterizedTest
  @ValueSource(longs = {3_000, 4 * MINUTE + 50_000})
  void aVisitorHidesNoLoss(long visitMillis) {
    form(1, 3);
    crash(LOST);
    add("job", visitMillis);
    assertAllReplaced();
    stop("job");
    assertStillFailed(LOST);
    sim.runFor(10 * MINUTE);
    assertStillFailed(LOST);
    add("new", 3_000);
    assertAllReplaced();
  }

  @Test
  void aReplacementMayFollowAVisitorAtOnce() {
    form(1, 4);
    crash(LOST);
    crash("peer-3");
    add("job", 3_000);
    stop("job");
    add("new", 3_000);
    assertStillFailed(LOST);
    add("newer", 3_000);
    assertAllReplaced();
  }

  @Test
  void jobsWithFixedNamesHideNoLossHoweverOftenTheyRun() {
    form(1, 3);
    crash(LOST);
    List<String> jobs = List.of("backup", "report");
    jobs.forEach(job -> add(job, 2_000));
    for (int run = 0; run < 10; run++) {
      jobs.forEach(this::stop);
      assertStillFailed(LOST);
      sim.runFor(MINUTE);
      jobs.forEach(this::restart);
    }
  }

  @Test
  void removingAKilledVisitorHidesNoLoss() {
    form(1, 3);
    crash(LOST);
    add("job", 3_000);
    crash("job");
    assertStillFailed("job");
    sim.runFor(30 * MINUTE);
    forceLeave("job");
    assertStillFailed(LOST);
  }

  @Test
  void removingAnotherFailedMemberKeepsTheReplacement() {
    form(1, 4);
    crash("peer-3");
    crash(LOST);
    add("new", 3_000);
    forceLeave("peer-3");
    assertAllReplaced();
    stop("new");
    assertStillFailed(LOST);
  }

  @Test
  void aReplacementThatCrashesCanBeReplacedItself() {
    form(1, 3);
    crash(LOST);
    add("new", 3_000);
    crash("new");
    add("newer", 6 * MINUTE);
    assertAllReplaced();
    stop("newer");
    assertAllReplaced();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aMemberThatReturnsDuringAVisitDoesNotStandInForTheVisitor(boolean graceful) {
    form(1, 4);
    sim.runFor(5 * MINUTE);
    if (graceful) {
      stop("peer-3");
    } else {
      crash("peer-3");
    }
    crash(LOST);
    add("job", 3_000);
    restart("peer-3");
    stop("job");
    assertStillFailed(LOST);
  }

  @Test
  void anUpdateThatStartsEachSuccessorFirstHidesNoLoss() {
    form(1, 20);
    crash(LOST);
    for (int i = 3; i < 20; i++) {
      add("successor-" + i, 40_000);
      stop("peer-" + i);
      assertStillFailed(LOST);
    }
    sim.runFor(10 * MINUTE);
    assertStillFailed(LOST);
  }

  @Test
  void suchAnUpdateKeepsARealReplacement() {
    form(1, 5);
    crash(LOST);
    add("new", 3_000);
    for (String old : List.of("peer-3", "new", "peer-4")) {
      add("after-" + old, 10_000);
      stop(old);
      assertAllReplaced();
    }
  }

  @Test
  void restartsNeitherUndoAReplacementNorExtendItsFiveMinutes() {
    form(1, 4);
    sim.runFor(5 * MINUTE);
    crash(LOST);
    add("new", 3_000);
    for (int i = 0; i < 5; i++) {
      String restarted = i % 2 == 0 ? "peer-1" : "peer-3";
      stop(restarted);
      restart(restarted);
      assertAllReplaced();
    }
    stop("peer-3");
    assertAllReplaced();
  }

  @ParameterizedTest
  @CsvSource({"false, false", "false, true", "true, false", "true, true"})
  void aRestartOfTheObserverDoesNotMakeAVisitFinal(boolean graceful, boolean leavesMeanwhile) {
    form(1, 3);
    crash(LOST);
    add("job", 3_000);
    if (graceful) {
      stop("peer-1");
    } else {
      sim.crash("peer-1");
    }
    if (leavesMeanwhile) {
      stop("job");
      sim.runFor(10 * MINUTE);
      restart("peer-1");
    } else {
      restart("peer-1");
      assertAllReplaced();
      stop("job");
    }
    assertStillFailed(LOST);
  }

  @Test
  void aReplacementSurvivesARestartOfEveryMemberInItsFirstMinutes() {
    form(1, 3);
    crash(LOST);
    add("new", 3_000);
    List<String> running = List.of("peer-0", "peer-1", "new");
    running.forEach(this::stop);
    running.forEach(this::restart);
    assertAllReplaced();
  }

  @Test
  void theReportedFailuresAreTheMissingMembersInAnyOrderOfEvents() {
    for (long seed : Seeds.stream(50).toArray()) {
      form(seed, 7);
      Random random = new Random(seed);
      List<String> steps = new ArrayList<>();
      int missing = 0;
      for (int i = 0; i < 15; i++) {
        List<String> others =
            sim.peers().stream().filter(SimPeer::running).map(SimPeer::name).skip(2).toList();
        String member = others.get(random.nextInt(others.size()));
        String step = STEPS.get(random.nextInt(STEPS.size()));
        steps.add(step + " " + member);
        missing += take(step, member, "new-" + i, missing);
        for (String observer : List.of("peer-0", "peer-1")) {
          assertThat(unreplaced(sim.peer(observer)))
              .as("%s with seed %d after %s", observer, seed, steps)
              .hasSize(missing);
        }
      }
    }
  }

  /** Returns the change in the number of missing members. */
  private int take(String step, String member, String newName, int missing) {
    switch (step) {
      case "crash" -> {
        if (missing < 3) {
          // A member that joined just before the crash would pass for its replacement.
          sim.runFor(MINUTE);
          crash(member);
          return 1;
        }
      }
      case "replace" -> {
        if (missing > 0) {
          add(newName, 5_000);
          return -1;
        }
      }
      case "visit", "update" -> {
        add(newName, 10_000);
        stop(step.equals("visit") ? newName : member);
      }
      case "restart", "restart an observer" -> {
        String name = step.equals("restart") ? member : "peer-1";
        stop(name);
        restart(name);
      }
      default -> sim.runFor(6 * MINUTE);
    }
    return 0;
  }

  @Test
  void aMemberInMaintenanceIsNotReplaced() {
    form(1, 3);
    SimPeer away = sim.peer(LOST);
    away.peer().away(away.now(), 10 * MINUTE, away.world());
    sim.runFor(2_000);
    crash(LOST);
    add("new", 20 * MINUTE);
    assertStillFailed(LOST);
  }

  /** Both members run on one machine, whose loss looks like a partition. */
  private void loseMachine(long thenRunMillis) {
    sim.partition(List.of(LOST, "peer-3"));
    List.of(LOST, "peer-3").forEach(sim::crash);
    sim.runFor(thenRunMillis);
  }

  private List<String> problemCodes(String name) {
    SimPeer peer = sim.peer(name);
    return peer.peer().currentProblems(peer.now()).stream().map(Problem::code).toList();
  }

  @ParameterizedTest
  @ValueSource(longs = {3_000, 15_000, 10 * MINUTE})
  void aLostMachineIsNoProblemOnceAllItsMembersAreReplaced(long afterMillis) {
    for (int size = 3; size <= 6; size++) {
      form(size, size + 1);
      loseMachine(afterMillis);
      add("new", 0);
      add("newer", MINUTE);
      assertAllReplaced();
      assertThat(problemCodes("peer-0")).isEmpty();
      SimPeer old = sim.peer("peer-0");
      assertThat(old.peer().agreement(old.now()).unheard()).isEmpty();
    }
  }

  @Test
  void aPartitionLastsWhileOneOfItsMembersIsNotReplaced() {
    form(1, 5);
    sim.partition(List.of(LOST, "peer-3"));
    sim.runFor(MINUTE);
    add("new", MINUTE);
    assertStillFailed(LOST, "peer-3");
    assertThat(problemCodes("peer-0")).containsExactly(Condition.PARTITION);
  }

  @Test
  void aPartitionIsReportedAfterAMachineWasReplaced() {
    form(1, 5);
    loseMachine(MINUTE);
    add("new", 0);
    add("newer", 10 * MINUTE);
    sim.partition(List.of("new", "newer"));
    sim.runFor(MINUTE);
    assertThat(problemCodes("peer-0")).containsExactly(Condition.PARTITION);
    assertStillFailed("new", "newer");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void aRestartedMemberAgreesWhateverItHasMissed(int stepsWitnessed) {
    form(1, 3);
    List<Runnable> steps = List.of(() -> loseHost(LOST, MINUTE), () -> add("new", MINUTE));
    steps.subList(0, stepsWitnessed).forEach(Runnable::run);
    stop("peer-1");
    sim.runFor(10 * MINUTE);
    steps.subList(stepsWitnessed, 2).forEach(Runnable::run);
    restart("peer-1");
    assertThat(sim.peer("peer-1").peer().replaced()).containsExactly(LOST);
  }

  @Test
  void aFullRestartKeepsAReplacementAndInventsNone() {
    form(1, 4);
    crash(LOST);
    add("new", MINUTE);
    crash("peer-3");
    List<String> running = List.of("peer-0", "peer-1", "new");
    running.forEach(this::stop);
    running.forEach(this::restart);
    assertStillFailed("peer-3");
  }

  @Test
  void theLastMemberIsNotIsolatedFromAReplacedOne() {
    form(1, 3);
    loseHost(LOST, MINUTE);
    add("new", 6 * MINUTE);
    List.of("peer-1", "new").forEach(this::stop);
    SimPeer last = sim.peer("peer-0");
    assertThat(last.peer().problems(last.now())).isEmpty();
  }
}
