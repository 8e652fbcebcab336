package io.gossip.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.LongSimulation;
import io.gossip.core.protocol.Detection;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.member.MemberEvent;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A firewall that rejects connections must not be mistaken for a crash. */
@LongSimulation
class FirewallTest {
  private static final long SECOND = 1_000;
  private static final int SEEDS = Integer.getInteger("seeds", 3);
  private static final String HOST = "peer-0";

  private static Simulation cluster(long seed, int peers) {
    return cluster(seed, peers, ProtocolConfig.lan());
  }

  private static Simulation cluster(long seed, int peers, ProtocolConfig config) {
    Simulation sim = new Simulation(seed, config, Conditions.LAN);
    sim.startFormed(peers);
    sim.runFor(20 * SECOND);
    return sim;
  }

  /** The other peers in random order, except that those that monitor the host come first. */
  private static List<String> others(Simulation sim, long seed) {
    List<String> others = new ArrayList<>(sim.peers().stream().map(SimPeer::name).toList());
    others.remove(HOST);
    Collections.shuffle(others, new Random(seed));
    List<String> monitors = sim.peer(HOST).peer().watches().of(HOST).orElseThrow().watchedBy();
    others.removeAll(monitors);
    others.addAll(0, monitors);
    return others;
  }

  private static List<String> failures(Simulation sim, long since) {
    List<String> failures = new ArrayList<>();
    for (SimPeer peer : sim.peers()) {
      for (MemberEvent event : peer.events()) {
        if (event.type() == MemberEventType.FAILED && event.at() >= since) {
          failures.add(peer.name() + ": " + event.member().name() + " " + event.reason());
        }
      }
    }
    return failures;
  }

  private static List<String> problems(Simulation sim, String name) {
    SimPeer peer = sim.peer(name);
    return peer.peer().problems(peer.now());
  }

  private static void assertCrashIsDetectedWithin(long millis, Simulation sim) {
    sim.crash(HOST);
    sim.runFor(millis);
    for (SimPeer peer : sim.peers()) {
      if (peer.running()) {
        assertEquals(MemberState.DEAD, peer.stateOf(HOST), peer.name());
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "3, 1, RESET",
    "4, 2, RESET",
    "5, 2, RESET",
    "5, 2, ICMP",
    "5, 3, RESET",
    "5, 3, ICMP",
    "10, 5, RESET",
    "50, 10, RESET",
    "50, 25, RESET",
    "50, 25, ICMP"
  })
  void aMemberThatOthersReachStaysAlive(int peers, int rejected, Rejection rejection) {
    for (long seed = 1; seed <= SEEDS; seed++) {
      Simulation sim = cluster(seed, peers);
      sim.reject(HOST, others(sim, seed).subList(0, rejected), rejection);
      sim.runFor(40 * SECOND);
      assertEquals(List.of(), failures(sim, 0), "seed " + seed);
    }
  }

  /** With so few paths, normal suspicion may expire, as in Serf. Refusals must not shorten it. */
  @ParameterizedTest
  @CsvSource({"10, 8", "50, 40", "50, 48", "150, 120"})
  void refusalsProveNothingEvenIfMostMembersAreRejected(int peers, int rejected) {
    for (long seed = 1; seed <= SEEDS; seed++) {
      Simulation sim = cluster(seed, peers);
      sim.reject(HOST, others(sim, seed).subList(0, rejected), Rejection.RESET);
      sim.runFor(20 * SECOND);
      for (String failure : failures(sim, 0)) {
        assertFalse(failure.contains("refuse"), "seed " + seed + ": " + failure);
      }
    }
  }

  @Test
  void refusalsProveNothingOnOverloadedHosts() {
    for (long seed = 1; seed <= 4L * SEEDS; seed++) {
      Trial trial = new Trial(seed, 7, ProtocolConfig.lan());
      trial.overload();
      trial.firewall(5, Rejection.RESET, 40);
      for (String failure : trial.wrongDeaths()) {
        assertFalse(failure.contains("refuse"), "seed " + seed + ": " + failure);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 4})
  void aMemberThatOnlySerfAgentsReachStaysAlive(int rejected) {
    for (long seed = 1; seed <= SEEDS; seed++) {
      Simulation sim = new Simulation(seed, ProtocolConfig.lan(), Conditions.LAN);
      sim.startGroup(1 + rejected);
      List<String> peers = sim.peers().stream().map(SimPeer::name).skip(1).toList();
      for (int i = 0; i < 3; i++) {
        ProtocolConfig plain = ProtocolConfig.lan().memberlistRules();
        SimPeer agent = sim.start("serf-" + i, plain, sim.peer(HOST).address().toString());
        Strangers.of(sim).add(agent.address());
      }
      sim.runFor(20 * SECOND);
      sim.reject(HOST, peers, Rejection.RESET);
      sim.runFor(40 * SECOND);
      assertEquals(List.of(), failures(sim, 0), "seed " + seed);
    }
  }

  @Test
  void aMemberThatOnlyAPeerWithoutCrashConfirmationReachesStaysAlive() {
    for (long seed = 1; seed <= SEEDS; seed++) {
      Simulation sim = cluster(seed, 3);
      ProtocolConfig off = ProtocolConfig.lan().with(Detection.ALL.withEvidence(false));
      sim.start("other", off, sim.peer(HOST).address().toString());
      sim.runFor(10 * SECOND);
      sim.reject(HOST, List.of("peer-1", "peer-2"), Rejection.RESET);
      sim.pause(HOST, 200);
      sim.runFor(40 * SECOND);
      assertEquals(List.of(), failures(sim, 0), "seed " + seed);
    }
  }

  /** A late response is not a confirmation. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aStallOfTheMemberOrOfThoseThatReachItChangesNothing(boolean memberStalls) {
    for (long seed = 1; seed <= SEEDS; seed++) {
      Simulation sim = cluster(seed, 5);
      List<String> others = others(sim, seed);
      sim.reject(HOST, others.subList(0, 2), Rejection.RESET);
      (memberStalls ? List.of(HOST) : others.subList(2, 4)).forEach(name -> sim.pause(name, 2_500));
      sim.runFor(30 * SECOND);
      assertEquals(List.of(), failures(sim, 0), "seed " + seed);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 5, 50})
  void aHostThatBrieflyRejectsEveryoneIsDeclaredFailedOnlyOnce(int peers) {
    for (long seed = 1; seed <= SEEDS; seed++) {
      Simulation sim = cluster(seed, peers);
      long since = 0;
      for (int round = 0; round < 4; round++) {
        since = round == 1 ? sim.now() : since;
        sim.reject(HOST, others(sim, seed), Rejection.RESET);
        sim.runFor(2 * SECOND);
        sim.heal();
        sim.runFor(20 * SECOND);
        assertTrue(sim.agreed(), "seed " + seed);
      }
      assertEquals(List.of(), failures(sim, since), "seed " + seed);
    }
  }

  @Test
  void withoutCrashConfirmationItIsNotDeclaredFailedAtAll() {
    Simulation sim = cluster(1, 5, ProtocolConfig.lan().with(Detection.ALL.withEvidence(false)));
    sim.reject(HOST, others(sim, 1), Rejection.RESET);
    sim.runFor(2 * SECOND);
    sim.heal();
    sim.runFor(30 * SECOND);
    assertEquals(List.of(), failures(sim, 0));
  }

  @Test
  void rejectedPeersReportTheFirewallUntilItIsRemoved() {
    for (long seed = 1; seed <= SEEDS; seed++) {
      Simulation sim = cluster(seed, 5);
      List<String> others = others(sim, seed);
      sim.reject(HOST, others.subList(0, 2), Rejection.RESET);
      for (long seconds : new long[] {15, 660}) {
        sim.runFor(seconds * SECOND);
        for (String name : others) {
          List<String> problems = problems(sim, name);
          assertEquals(others.indexOf(name) < 2 ? 1 : 0, problems.size(), name + " " + problems);
          problems.forEach(text -> assertTrue(text.matches(".*peer-0.*firewall.*"), text));
        }
      }
      sim.heal();
      sim.runFor(15 * SECOND);
      others.forEach(name -> assertEquals(List.of(), problems(sim, name), name));
    }
  }

  @Test
  void aCrashBehindAFirewallIsStillDetectedAndEndsTheReport() {
    Simulation sim = cluster(1, 5);
    List<String> others = others(sim, 1);
    sim.reject(HOST, others.subList(0, 2), Rejection.RESET);
    sim.runFor(20 * SECOND);
    assertCrashIsDetectedWithin(15 * SECOND, sim);
    others.forEach(name -> assertEquals(List.of(), problems(sim, name), name));
  }

  @ParameterizedTest
  @ValueSource(longs = {10, 30, 3_000})
  void aMemberThatJoinsAgainWithoutAStoreIsNotDistrustedAfterAStall(long downMillis) {
    for (long seed = 1; seed <= SEEDS; seed++) {
      Simulation sim = cluster(seed, 5);
      sim.crash(HOST);
      sim.runFor(downMillis);
      sim.peer(HOST).seeds(List.of(sim.peer("peer-1").address().toString()));
      sim.restart(HOST, false);
      sim.runFor(15 * SECOND);
      sim.pause(HOST, 4 * SECOND);
      for (int second = 0; second < 20; second++) {
        sim.runFor(SECOND);
        others(sim, seed).forEach(name -> assertEquals(List.of(), problems(sim, name), name));
      }
      assertCrashIsDetectedWithin(100, sim);
    }
  }

  @Test
  void refusalsCountAgainAfterARestartOrTenMinutes() {
    for (boolean restart : new boolean[] {false, true}) {
      Simulation sim = cluster(1, 5);
      sim.reject(HOST, others(sim, 1), Rejection.RESET);
      sim.runFor(2 * SECOND);
      sim.heal();
      sim.runFor(20 * SECOND);
      if (restart) {
        sim.crash(HOST);
        sim.restart(HOST, true);
      }
      sim.runFor((restart ? 20 : 600) * SECOND);
      assertCrashIsDetectedWithin(100, sim);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "10, true",
    "30, true",
    "3000, true",
    "10, false",
    "30, false",
    "3000, false",
    "60000, false"
  })
  void aProcessThatKeepsCrashingIsDetectedAtOnceAndNoFirewallIsReported(
      long downMillis, boolean store) {
    Simulation sim = cluster(1, 5);
    for (int round = 0; round < 5; round++) {
      sim.crash(HOST);
      sim.runFor(downMillis);
      sim.restart(HOST, store);
      for (int second = 0; second < 15; second++) {
        sim.runFor(SECOND);
        others(sim, 1).forEach(name -> assertEquals(List.of(), problems(sim, name), name));
      }
    }
    assertCrashIsDetectedWithin(100, sim);
  }
}
