package io.gossip.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.LongSimulation;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.member.Dialect;
import io.gossip.member.Member;
import io.gossip.member.MemberState;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reconnecting to lost members when addresses are reused and pods come and go. */
@LongSimulation
class ReconnectTest {
  private static final long SECOND = 1_000;

  private static Simulation cluster(long seed, int size) {
    Simulation sim =
        SimFixture.converged(seed, ProtocolConfig.lan(), Conditions.LAN, size, 60 * SECOND);
    sim.runFor(30 * SECOND);
    return sim;
  }

  private static SimPeer startAtAddressOf(Simulation sim, String former) {
    SimPeer other =
        new SimPeer(sim, "unrelated", sim.peer(former).address(), ProtocolConfig.lan(), List.of());
    other.start();
    return other;
  }

  private static void assertKnowsNothing(SimPeer unrelated) {
    assertEquals(
        List.of("unrelated"),
        unrelated.peer().members(unrelated.now()).stream().map(Member::name).toList());
    assertEquals(Map.of(), unrelated.state().shown());
    assertEquals(List.of(), unrelated.heard());
  }

  @ParameterizedTest
  @CsvSource({"1,2,false", "2,2,true", "3,5,false", "4,5,true"})
  void anUnrelatedAgentAtTheAddressOfAFailedMemberLearnsNothing(long seed, int size, boolean serf) {
    Simulation sim = cluster(seed, size);
    if (serf) {
      Strangers.of(sim).add(sim.peer("peer-1").address());
      sim.runFor(30 * SECOND);
    }
    sim.crash("peer-1");
    while (sim.peer("peer-0").stateOf("peer-1") != MemberState.DEAD) {
      sim.runFor(100);
    }
    sim.runFor(SECOND);
    SimPeer unrelated = startAtAddressOf(sim, "peer-1");
    // Updates are still gossiped to a member for 30 s after its failure.
    sim.start("newcomer", sim.peer("peer-0").address().toString());
    for (int i = 0; i < 20; i++) {
      sim.peer("peer-0").state().set("secret", "value " + i);
      sim.setTags("peer-0", Map.of("round", "" + i));
      sim.runFor(2 * SECOND);
    }
    sim.runFor(300 * SECOND);
    assertKnowsNothing(unrelated);
    assertNull(sim.peer("peer-0").stateOf("unrelated"));
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void aRememberedAddressIsJoinedOnlyIfTheRememberedMemberResponds(long seed) {
    Simulation sim = cluster(seed, 3);
    List.of("peer-0", "peer-1", "peer-2").forEach(sim::crash);
    SimPeer unrelated = startAtAddressOf(sim, "peer-1");
    sim.restart("peer-0", true);
    sim.runFor(120 * SECOND);
    assertKnowsNothing(unrelated);

    sim.peer("peer-2").seeds(List.of());
    sim.restart("peer-2", false);
    sim.runFor(60 * SECOND);
    assertEquals(MemberState.ALIVE, sim.peer("peer-0").stateOf("peer-2"));
    assertKnowsNothing(unrelated);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void aSeedIsJoinedWhateverItsName(long seed) {
    Simulation sim = cluster(seed, 2);
    sim.crash("peer-0");
    sim.runFor(20 * SECOND);
    SimPeer replacement = startAtAddressOf(sim, "peer-0");
    sim.runFor(50 * SECOND);
    assertEquals(MemberState.ALIVE, replacement.stateOf("peer-1"));
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void anIsolatedPeerDoesNotAnnounceANameThatWasTakenMeanwhile(long seed) {
    Simulation sim = new Simulation(seed, ProtocolConfig.lan(), Conditions.LAN);
    sim.dialect(Dialect.SERF);
    sim.startGroup(4);
    sim.runFor(10 * SECOND);
    SimPeer isolated = sim.peer("peer-3");
    sim.partition(List.of("peer-3"));
    sim.runFor(120 * SECOND);
    SimPeer replacement = sim.startTwin("peer-3", sim.peer("peer-0").address().toString());
    sim.runFor(60 * SECOND);
    assertEquals(replacement.address(), sim.peer("peer-0").member("peer-3").address());
    assertEquals(MemberState.DEAD, isolated.stateOf("peer-0"));

    sim.heal();
    sim.runFor(60 * SECOND);
    // A Serf agent that hears of a second owner of its name may shut down.
    assertEquals(0, replacement.conflicts() + sim.peer("peer-0").conflicts());
    assertEquals(replacement.address(), sim.peer("peer-0").member("peer-3").address());
    assertTrue(isolated.hasLostItsName());
  }

  @ParameterizedTest
  @CsvSource({"1,false", "2,true"})
  void churnRaisesNoIsolationWarning(long seed, boolean silent) {
    Simulation sim = cluster(seed, 5);
    List<SimPeer> stable = List.copyOf(sim.peers());
    // Serf pods have no monitoring connections, so each one must be found by a probe.
    for (int i = 0; i < 60; i++) {
      SimPeer pod = sim.start("pod-" + i, stable.get(0).address().toString());
      Strangers.of(sim).add(pod.address());
      sim.runFor(50);
    }
    sim.runFor(2 * SECOND);
    for (int i = 0; i < 60; i++) {
      if (silent) {
        sim.edge("pod-" + i, true, Conditions.CUT);
      }
      sim.crash("pod-" + i);
    }
    for (int i = 0; i < 240; i++) {
      sim.runFor(SECOND / 2);
      for (SimPeer peer : stable) {
        String problems = peer.peer().problems(peer.now()).toString();
        assertTrue(!problems.contains("isolated"), peer.name() + ": " + problems);
      }
    }
  }

  @Test
  void aPartitionHealsQuicklyDespiteManyLongDeadPods() {
    long total = 0;
    int runs = 8;
    for (long seed = 1; seed <= runs; seed++) {
      Simulation sim = new Simulation(seed, ProtocolConfig.lan(), Conditions.LAN);
      sim.startFormed(5); // without seeds, which would also heal the partition
      sim.churn(new Fault.Churn(0, 60, 500, 2 * SECOND, false));
      sim.runFor(120 * SECOND);
      assertEquals(60, sim.peer("peer-3").peer().counts().failed());
      sim.partition(List.of("peer-3", "peer-4"));
      sim.runFor(120 * SECOND);
      sim.heal();
      long healed = sim.now();
      while (sim.peer("peer-3").stateOf("peer-1") != MemberState.ALIVE) {
        sim.runFor(100);
        assertTrue(sim.now() - healed < 120 * SECOND, "seed " + seed);
      }
      total += sim.now() - healed;
    }
    assertTrue(total / runs < 3 * SECOND, "mean of " + total / runs + " ms");
  }
}
