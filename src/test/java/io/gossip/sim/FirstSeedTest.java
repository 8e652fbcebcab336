package io.gossip.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.LongSimulation;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.member.MemberAddress;
import io.gossip.member.internal.Problem;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Readiness and problems of three seeds that do not all run. */
@LongSimulation
class FirstSeedTest {
  private static final String[] SEEDS = {"a:7946", "b:7946", "c:7946"};

  private final Simulation sim = new Simulation(1, ProtocolConfig.lan(), Conditions.LAN);

  private SimPeer start(String name) {
    SimPeer peer = sim.start(name, SEEDS);
    sim.name(name + ":7946", List.of(peer.address()));
    return peer;
  }

  private void addRefusing(String... names) {
    for (String name : names) {
      start(name);
      sim.crash(name);
    }
  }

  private static List<String> codes(SimPeer peer) {
    return peer.peer().currentProblems(peer.now()).stream().map(Problem::code).toList();
  }

  /** Also checks that no peer that was ready stops being so. */
  private void runWithoutProblems(long millis) {
    for (long passed = 0; passed < millis; passed += 10) {
      List<SimPeer> running = sim.peers().stream().filter(SimPeer::running).toList();
      List<SimPeer> ready = running.stream().filter(p -> p.peer().notReady().isEmpty()).toList();
      sim.runFor(10);
      running.forEach(each -> assertThat(each.peer().problems(each.now())).isEmpty());
      ready.forEach(each -> assertThat(each.peer().notReady()).isEmpty());
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anOrderedStartBecomesReadyWithoutAProblem(boolean resolved) {
    if (resolved) {
      addRefusing("b", "c");
    }
    SimPeer first = start("a");
    runWithoutProblems(resolved ? 4_900 : 29_900);
    assertThat(first.peer().notReady()).contains("b:7946").doesNotContain("Kubernetes");
    runWithoutProblems(1_100);
    assertThat(first.peer().notReady()).isEmpty();
    runWithoutProblems(resolved ? 53_000 : 28_000);
    assertThat(first.peer().currentProblems(first.now()))
        .singleElement()
        .satisfies(notice -> assertThat(notice.code()).isEqualTo("seeds-missing"))
        .satisfies(notice -> assertThat(notice.text()).contains("b:7946", "c:7946"));

    for (String name : List.of("b", "c")) {
      SimPeer next = start(name);
      runWithoutProblems(60_000);
      assertThat(next.peer().notReady()).isEmpty();
    }
    assertThat(first.peer().counts().alive()).isEqualTo(3);
    assertThat(codes(first)).isEmpty();
  }

  @Test
  void aSeedThatStaysAloneHasAWarningUntilAnotherSeedJoins() {
    addRefusing("b", "c");
    SimPeer first = start("a");
    sim.runFor(61_000);
    assertThat(codes(first)).containsExactly("serving-alone");
    assertThat(first.peer().problems(first.now())).singleElement().asString().contains("b:7946");
    assertThat(first.peer().notReady()).isEmpty();
    start("b");
    sim.runFor(1_000);
    assertThat(codes(first)).isEmpty();

    runWithoutProblems(60_000);
    stop("b");
    runWithoutProblems(120_000);
  }

  @Test
  void aVisitorOnlyInterruptsThatWarning() {
    addRefusing("b", "c");
    SimPeer first = start("a");
    sim.runFor(61_000);
    sim.start("job", SEEDS);
    sim.runFor(2_000);
    runWithoutProblems(120_000);
    stop("job");
    runWithoutProblems(55_000);
    sim.runFor(6_000);
    assertThat(codes(first)).containsExactly("serving-alone");
  }

  @Test
  void theOtherIpVersionOfItsOwnNameIsNoOtherSeed() {
    SimPeer only = sim.start("a", "localhost:7946");
    sim.name("localhost:7946", List.of(only.address(), MemberAddress.parse("[::1]:7946")));
    runWithoutProblems(120_000);
  }

  private void stop(String name) {
    sim.leave(name);
    sim.runFor(2_000);
    sim.crash(name);
  }

  @Test
  void aSilentSeedKeepsItUnready() {
    start("b");
    sim.partition(List.of("b"));
    SimPeer first = start("a");
    sim.runFor(120_000);
    assertThat(first.peer().notReady()).contains("b:7946 (no response)");
    assertThat(codes(first)).containsExactly("not-joined");
  }

  @Test
  void aSeedThatFallsSilentLaterIsAProblemButEndsNoReadiness() {
    SimPeer first = start("a");
    sim.runFor(31_000);
    start("b");
    sim.partition(List.of("b"));
    runWithoutProblems(7_000);
    sim.runFor(60_000);
    assertThat(codes(first)).containsExactly("not-joined");
    assertThat(first.peer().notReady()).isEmpty();
  }

  @Test
  void aMemberThatIsNoSeedStaysUnready() {
    addRefusing("a", "b", "c");
    SimPeer other = sim.start("d", SEEDS);
    sim.runFor(120_000);
    assertThat(other.peer().notReady()).contains("connection refused").doesNotContain("Kubernetes");
    assertThat(codes(other)).containsExactly("not-joined");
  }

  @Test
  void aServiceThatListsOnlyReadyPodsIsExplained() {
    SimPeer pod = sim.start("pod", "service:7946");
    sim.runFor(120_000);
    assertThat(pod.peer().notReady()).contains("publishNotReadyAddresses");
    assertThat(codes(pod)).containsExactly("not-joined", "seed");
  }

  @Test
  void staleNamesAreNoWarningDuringASlowFirstJoin() {
    start("a");
    sim.partition(List.of("a"));
    SimPeer newcomer = sim.start("d", SEEDS);
    runWithoutProblems(3_000);
    sim.heal();
    runWithoutProblems(30_000);
    assertThat(codes(newcomer)).containsExactly("seeds-missing");
  }

  @Test
  void staleNamesAreNoWarningWhileTheLastWorkingSeedRestarts() {
    start("a");
    SimPeer other = sim.start("d", SEEDS);
    sim.start("e", SEEDS);
    sim.runFor(40_000);
    stop("a");
    runWithoutProblems(55_000);
    assertThat(codes(other)).containsExactly("seeds-missing");
    sim.runFor(10_000);
    assertThat(codes(other)).containsOnly("seed");
  }

  @Test
  void aRestartWhileASeedHasNoAddressIsANotice() {
    List.of("a", "b", "c").forEach(this::start);
    sim.runFor(10_000);
    List.of("c", "b").forEach(this::stop);
    sim.name("c:7946", List.of());
    sim.restart("b", true);
    runWithoutProblems(120_000);
    assertThat(sim.peer("b").peer().notReady()).isEmpty();
    assertThat(codes(sim.peer("b"))).containsExactly("seeds-missing");
  }
}
