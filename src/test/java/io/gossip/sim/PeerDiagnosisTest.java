package io.gossip.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.LongSimulation;
import io.gossip.core.message.Announcement.Digest;
import io.gossip.core.peer.ViewAgreement;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.member.MemberAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Peers report their own problems, and never report agreement while views differ. */
@LongSimulation
class PeerDiagnosisTest {
  private static final long SECOND = 1_000;
  private static final int SEEDS = Integer.getInteger("standing.seeds", 8);

  private static Stream<DynamicTest> seeds(Consumer<Simulation> scenario) {
    return LongStream.rangeClosed(1, SEEDS)
        .mapToObj(
            seed ->
                DynamicTest.dynamicTest(
                    "seed " + seed,
                    () -> {
                      Conditions conditions =
                          seed % 2 == 0 ? Conditions.LAN : Conditions.uniform(0, 20, 0.05, 0.02);
                      Simulation sim =
                          SimFixture.converged(
                              seed, ProtocolConfig.lan(), conditions, 7, 60 * SECOND);
                      sim.runFor(30 * SECOND);
                      scenario.accept(sim);
                    }));
  }

  private static List<String> problems(SimPeer peer) {
    return peer.peer().problems(peer.now());
  }

  private static ViewAgreement agreement(SimPeer peer) {
    return peer.peer().agreement(peer.now());
  }

  @TestFactory
  Stream<DynamicTest> aHealthyClusterReportsNoProblem() {
    return seeds(
        sim -> {
          for (int i = 0; i < 60; i++) {
            sim.runFor(SECOND);
            for (SimPeer peer : sim.peers()) {
              assertEquals(List.of(), problems(peer), peer.name());
            }
          }
          sim.peers().forEach(peer -> assertEquals("", agreement(peer).why(), peer.name()));
        });
  }

  /** A join then takes longer to spread than other members take to respond without it. */
  @TestFactory
  Stream<DynamicTest> aJoinOnAnOverloadedMachineIsNotReportedAsRefused() {
    return LongStream.rangeClosed(1, SEEDS)
        .mapToObj(seed -> DynamicTest.dynamicTest("seed " + seed, () -> joinOverloaded(seed)));
  }

  private static void joinOverloaded(long seed) {
    int peers = 30;
    Simulation sim = new Simulation(seed, ProtocolConfig.lan(), Conditions.LAN);
    List<String> names = IntStream.range(0, peers).mapToObj(i -> "peer-" + i).toList();
    String first = sim.start(names.get(0)).address().toString();
    sim.overload(names, Long.MAX_VALUE / 2, Overload.HEAVY, seed);
    for (int i = 1; i < 60; i++) {
      if (i < peers) {
        sim.start(names.get(i), first);
      }
      sim.runFor(SECOND);
      for (SimPeer peer : sim.peers()) {
        String said = problems(peer).toString();
        assertFalse(said.contains("is refused by"), () -> peer.name() + ": " + said);
      }
    }
  }

  /** Long before it declares the first of them failed. */
  @TestFactory
  Stream<DynamicTest> anIsolatedPeerReportsTheStartAndTheEndWithinSeconds() {
    return seeds(
        sim -> {
          SimPeer cut = sim.peer("peer-3");
          sim.partition(List.of(cut.name()));
          sim.runFor(15 * SECOND);
          assertEquals(1, problems(cut).size(), problems(cut).toString());
          assertTrue(
              problems(cut).get(0).startsWith("none of the 6 other members has responded for"));
          assertFalse(agreement(cut).agreed());
          sim.runFor(200 * SECOND);
          assertTrue(problems(cut).get(0).startsWith("this peer is isolated"));
          assertFalse(agreement(cut).agreed());
          sim.heal();
          assertTrue(sim.runUntilAgreed(120 * SECOND) >= 0);
          sim.runFor(30 * SECOND);
          assertEquals(List.of(), problems(cut));
          assertEquals("", agreement(cut).why());
        });
  }

  /**
   * All may report agreement while views differ, but only for as long as an update takes to spread.
   */
  @TestFactory
  Stream<DynamicTest> agreementIsNotReportedForLongWhileViewsDiffer() {
    return seeds(
        sim -> {
          Map<String, Integer> wrong = new HashMap<>();
          sim.partition(List.of("peer-4", "peer-5", "peer-6"));
          look(sim, wrong, 90);
          sim.heal();
          look(sim, wrong, 40);
          Conditions deaf = Conditions.uniform(0, 20, 1, 0);
          sim.edge("peer-2", false, deaf);
          look(sim, wrong, 60);
          sim.edge("peer-2", false, null);
          look(sim, wrong, 40);
        });
  }

  /** The others cannot have the change yet, and none has confirmed it. */
  @TestFactory
  Stream<DynamicTest> afterAChangeAgreementNeedsAConfirmation() {
    return seeds(
        sim -> {
          SimPeer changed = sim.peer("peer-2");
          assertEquals("", agreement(changed).why());
          sim.setTags(changed.name(), Map.of("role", "web"));
          assertEquals(
              "the view has just changed and no other peer has confirmed it yet",
              agreement(changed).why());
          sim.runFor(10 * SECOND);
          assertEquals("", agreement(changed).why());
        });
  }

  private static void look(Simulation sim, Map<String, Integer> wrong, int seconds) {
    for (int i = 0; i < seconds; i++) {
      sim.runFor(SECOND);
      List<SimPeer> peers = new ArrayList<>(sim.peers());
      for (SimPeer peer : peers) {
        Digest own = peer.peer().digest();
        boolean differs = peers.stream().anyMatch(other -> !other.peer().digest().equals(own));
        boolean lies = differs && agreement(peer).agreed();
        int inARow = lies ? wrong.getOrDefault(peer.name(), 0) + 1 : 0;
        wrong.put(peer.name(), inARow);
        assertTrue(inARow < 10, peer.name() + " said for 10 s that all agree, at " + sim.now());
      }
    }
  }

  @Test
  void aLonePeerAgreesWithNobody() {
    Simulation sim = new Simulation(1, ProtocolConfig.lan(), Conditions.LAN);
    SimPeer alone = sim.start("alone");
    sim.runFor(30 * SECOND);
    assertEquals(List.of(), problems(alone), "it is the first of its group");
    assertEquals("there are no other members to compare views with", agreement(alone).why());
  }

  @Test
  void aFailedJoinSaysWhatEachAddressOfASeedDid() {
    Simulation sim = new Simulation(1, ProtocolConfig.lan(), Conditions.LAN);
    MemberAddress refusing = sim.start("refusing").address();
    MemberAddress silent = sim.start("silent").address();
    sim.crash("refusing");
    sim.partition(List.of("silent"));
    sim.name("seeds.example:7946", List.of(refusing, silent));
    SimPeer peer = sim.start("lost", "seeds.example:7946");
    sim.runFor(30 * SECOND);
    assertEquals(
        List.of(
            "this peer cannot join the cluster through seed seeds.example:7946 (%s: connection refused; %s: no response). Retrying at least every 30 s"
                .formatted(refusing, silent)),
        problems(peer));
  }

  @Test
  void anUnresolvableOrSilentSeedIsNamed() {
    Simulation sim = new Simulation(1, ProtocolConfig.lan(), Conditions.LAN);
    SimPeer peer = sim.start("lost", "nowhere.example:7946");
    sim.runFor(60 * SECOND);
    assertEquals(2, problems(peer).size(), problems(peer).toString());
    assertTrue(problems(peer).get(0).contains("nowhere.example:7946 (name not resolved)"));
    assertTrue(problems(peer).get(1).startsWith("cannot resolve seed nowhere.example:7946"));
    SimPeer found = sim.start("found");
    sim.name("nowhere.example:7946", List.of(found.address()));
    sim.runFor(60 * SECOND);
    assertEquals(List.of(), problems(peer));
  }
}
