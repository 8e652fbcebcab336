package io.gossip.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.LongSimulation;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.member.MemberEvent;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A running member advertises a new address. */
class AddressChangeTest {
  private static final long SECOND = 1_000;
  private static final int SEEDS = Integer.getInteger("seeds", 3);
  private static final String MOVER = "peer-1";

  private static Simulation cluster(long seed, int peers, boolean signed) {
    Simulation sim = new Simulation(seed, ProtocolConfig.lan(), Conditions.LAN);
    sim.signed(name -> signed);
    sim.startGroup(peers);
    sim.runFor(20 * SECOND);
    return sim;
  }

  private static void assertListedEverywhere(Simulation sim, String name, long seed) {
    for (SimPeer peer : sim.peers()) {
      String where = "seed " + seed + ", " + peer.name();
      assertEquals(MemberState.ALIVE, peer.stateOf(name), where);
      assertEquals(sim.peer(name).address(), peer.member(name).address(), where);
    }
  }

  private static void assertNoConflict(SimPeer peer, long seed) {
    String where = "seed " + seed + ", " + peer.name();
    assertEquals(0, peer.conflicts(), where);
    assertFalse(peer.hasLostItsName(), where);
    assertEquals(List.of(), peer.peer().problems(peer.now()), where);
    assertEquals("", peer.peer().notReady(), where);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aNewcomerThatHearsOfBothAddressesReportsNoConflict(boolean keepOld) {
    for (long seed = 1; seed <= SEEDS; seed++) {
      Simulation sim = cluster(seed, 2, false);
      // The other member lists the old address until its check of the move has ended.
      sim.move(MOVER, keepOld);
      sim.link(MOVER, "peer-0", Conditions.CUT);
      SimPeer newcomer = sim.start("new", sim.peer(MOVER).address().toString());
      sim.runFor(20);
      newcomer.peer().join(newcomer.now(), sim.peer("peer-0").address(), newcomer.effects());
      sim.runFor(20);
      sim.heal();
      sim.runFor(20 * SECOND);
      assertListedEverywhere(sim, MOVER, seed);
      assertEquals(0, newcomer.conflicts(), "seed " + seed);
    }
  }

  private static void assertCrashIsDetectedAtOnce(Simulation sim, String name, long seed) {
    sim.crash(name);
    sim.runFor(100);
    assertTrue(
        sim.peers().stream()
            .anyMatch(peer -> peer.running() && peer.stateOf(name) == MemberState.DEAD),
        "a monitoring connection must report the crash, seed " + seed);
    sim.runFor(900);
    for (SimPeer peer : sim.peers()) {
      if (peer.running()) {
        assertEquals(MemberState.DEAD, peer.stateOf(name), "seed " + seed + ", " + peer.name());
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "2, false, false",
    "2, true, false",
    "5, false, false",
    "5, true, false",
    "5, false, true",
    "5, true, true",
    "30, false, false",
    "30, true, false"
  })
  @LongSimulation
  void theMemberMovesWithoutFailingAndIsMonitoredAgain(int peers, boolean keepOld, boolean signed) {
    for (long seed = 1; seed <= SEEDS; seed++) {
      Simulation sim = cluster(seed, peers, signed);
      sim.move(MOVER, keepOld);
      sim.runFor(5 * SECOND);
      assertListedEverywhere(sim, MOVER, seed);
      sim.runFor(60 * SECOND);
      for (SimPeer peer : sim.peers()) {
        assertNoConflict(peer, seed);
        for (MemberEvent event : peer.events()) {
          assertFalse(
              event.type() == MemberEventType.FAILED || event.type() == MemberEventType.LEAVE,
              "seed " + seed + ": " + event);
        }
      }
      assertCrashIsDetectedAtOnce(sim, MOVER, seed);
    }
  }

  @Test
  void theMemberMonitorsOthersFromItsNewAddress() {
    for (long seed = 1; seed <= SEEDS; seed++) {
      Simulation sim = cluster(seed, 2, false);
      sim.move(MOVER, false);
      sim.runFor(10 * SECOND);
      assertCrashIsDetectedAtOnce(sim, "peer-0", seed);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"peer-0", MOVER})
  void aMemberThatWasDeclaredFailedReturnsAtItsNewAddress(String name) {
    for (long seed = 1; seed <= SEEDS; seed++) {
      Simulation sim = cluster(seed, 5, false);
      sim.partition(List.of(name));
      sim.runFor(120 * SECOND);
      assertEquals(MemberState.DEAD, sim.peer("peer-2").stateOf(name));
      sim.move(name, false);
      sim.runFor(15 * SECOND);
      for (SimPeer peer : sim.peers()) {
        assertListedEverywhere(sim, peer.name(), seed);
        assertNoConflict(peer, seed);
      }
    }
  }

  /** As when several peers on one host start before its network is up. */
  @Test
  void allMembersMoveAtOnceAndKeepTheirOldAddresses() {
    for (long seed = 1; seed <= SEEDS; seed++) {
      Simulation sim = cluster(seed, 3, false);
      sim.peers().forEach(peer -> sim.move(peer.name(), true));
      sim.runFor(10 * SECOND);
      for (SimPeer peer : sim.peers()) {
        assertListedEverywhere(sim, peer.name(), seed);
        assertNoConflict(peer, seed);
      }
    }
  }

  @Test
  void aMemberThatHasLeftAnnouncesItsAddressOnlyWhenItRejoins() {
    Simulation sim = cluster(1, 3, false);
    sim.leave(MOVER);
    sim.runFor(10 * SECOND);
    sim.move(MOVER, false);
    sim.runFor(10 * SECOND);
    assertEquals(MemberState.LEFT, sim.peer("peer-0").stateOf(MOVER));
    sim.rejoin(MOVER);
    sim.runFor(10 * SECOND);
    assertListedEverywhere(sim, MOVER, 1);
  }
}
