package io.gossip.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.LongSimulation;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.member.MemberState;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A peer quickly notices that a member in use is silent, and only routing is affected. */
class ResponsivenessTest {
  private static final long SECOND = 1_000;
  private static final long POLL_MILLIS = 100;

  /** The application on {@code peer-0}, which reports the members in use every 100 ms. */
  private static final class Sender {
    final Simulation sim;
    final SimPeer peer;
    final Set<String> inUse = new TreeSet<>();
    final Set<String> everUnresponsive = new TreeSet<>();
    List<String> unresponsive = List.of();

    Sender(Simulation sim, String... members) {
      this.sim = sim;
      this.peer = sim.peer("peer-0");
      inUse.addAll(List.of(members));
      poll();
    }

    private void poll() {
      peer.input(
          () -> {
            unresponsive = peer.peer().inUse(peer.now(), inUse, peer.world());
            everUnresponsive.addAll(unresponsive);
            sim.after(POLL_MILLIS, this::poll);
          });
    }

    void expectWithin(long millis, String... expected) {
      for (long waited = 0; waited < millis && !unresponsive.equals(List.of(expected)); ) {
        sim.runFor(10);
        waited += 10;
      }
      assertEquals(List.of(expected), unresponsive);
    }
  }

  private static Simulation cluster(long seed, int size, Conditions conditions) {
    Simulation sim = new Simulation(seed, ProtocolConfig.lan(), conditions);
    sim.startFormed(size);
    sim.runFor(10 * SECOND);
    return sim;
  }

  private static void connect(Simulation sim, String name, Conditions conditions) {
    sim.edge(name, true, conditions);
    sim.edge(name, false, conditions);
  }

  @Test
  void silentMemberIsReportedWithinASecondAndUntilItResponds() {
    for (long seed = 1; seed <= 20; seed++) {
      Simulation sim = cluster(seed, 3, Conditions.LAN);
      Sender sender = new Sender(sim, "peer-1", "peer-2");
      sim.runFor(2 * SECOND + 13 * seed);
      connect(sim, "peer-1", Conditions.CUT);
      sender.expectWithin(800, "peer-1");
      assertEquals(MemberState.ALIVE, sender.peer.stateOf("peer-1"));
      sim.runFor(SECOND);
      assertEquals(List.of("peer-1"), sender.unresponsive);
      connect(sim, "peer-1", Conditions.LAN);
      sender.expectWithin(400);
      assertEquals(Set.of("peer-1"), sender.everUnresponsive);
    }
  }

  @Test
  void serfMemberIsProbedWithOrdinaryPings() {
    Simulation sim = new Simulation(1, ProtocolConfig.lan(), Conditions.LAN);
    String seed = sim.start("peer-0").address().toString();
    Strangers.of(sim).add(sim.start("serf", seed).address());
    assertTrue(sim.runUntilAgreed(60 * SECOND) >= 0);
    Sender sender = new Sender(sim, "serf");
    sim.runFor(10 * SECOND);
    assertEquals(Set.of(), sender.everUnresponsive);
    sim.pause("serf", 2 * SECOND);
    sender.expectWithin(800, "serf");
    assertEquals(List.of(), Strangers.of(sim).complaints());
  }

  @Test
  void membersAreOrderedByTheLengthOfTheirSilence() {
    Simulation sim = cluster(1, 5, Conditions.LAN);
    Sender sender = new Sender(sim, "peer-1", "peer-2", "peer-3");
    sim.runFor(SECOND);
    connect(sim, "peer-3", Conditions.CUT);
    sim.runFor(500);
    connect(sim, "peer-1", Conditions.CUT);
    sender.expectWithin(800, "peer-3", "peer-1");
  }

  @ParameterizedTest
  @ValueSource(longs = {150, 450, 700, 3_000})
  @LongSimulation
  void pausedPeerReportsNobody(long pauseMillis) {
    Simulation sim = cluster(pauseMillis, 5, Conditions.uniform(20, 40, 0, 0));
    Sender sender = new Sender(sim, "peer-1", "peer-2");
    for (int i = 0; i < 30; i++) {
      sim.runFor(SECOND + 7L * i);
      sim.pause("peer-0", pauseMillis);
      sim.runFor(pauseMillis);
    }
    assertEquals(Set.of(), sender.everUnresponsive);
  }

  @Test
  @LongSimulation
  void packetLossAndDistanceAreNotSilence() {
    for (Conditions each :
        List.of(Conditions.LAN.withLoss(0.02), Conditions.uniform(100, 150, 0, 0))) {
      Simulation sim = cluster(1, 5, each);
      Sender sender = new Sender(sim, "peer-1", "peer-2", "peer-3", "peer-4");
      sim.runFor(300 * SECOND);
      assertEquals(Set.of(), sender.everUnresponsive, each.toString());
    }
  }

  @Test
  void memberThatNeverRespondedOverUdpIsNotReported() {
    Simulation sim = new Simulation(1, ProtocolConfig.lan(), Conditions.LAN);
    sim.startFormed(3);
    connect(sim, "peer-1", Conditions.LAN.withLoss(1));
    Sender sender = new Sender(sim, "peer-1");
    sim.runFor(3 * SECOND);
    assertTrue(sender.peer.stateOf("peer-1").present());
    assertEquals(Set.of(), sender.everUnresponsive);
  }

  /** The states and health scores that {@code peer-0} goes through while one member is lost. */
  private static List<String> failureHistory(long seed, String... inUse) {
    // A constant delay keeps the additional packets from changing the timing of the others.
    Simulation sim = cluster(seed, 5, Conditions.uniform(1, 1, 0, 0));
    Sender sender = new Sender(sim, inUse);
    sim.runFor(SECOND);
    connect(sim, "peer-1", Conditions.CUT);
    List<String> history = new ArrayList<>();
    for (int i = 0; i < 400; i++) {
      sim.runFor(50);
      history.add(sender.peer.stateOf("peer-1") + "/" + sender.peer.peer().healthScore());
    }
    assertEquals(MemberState.DEAD, sender.peer.stateOf("peer-1"));
    assertEquals(inUse.length > 0, sender.everUnresponsive.contains("peer-1"));
    return history;
  }

  @Test
  void suspicionFailureAndLocalHealthAreUnchanged() {
    for (long seed = 1; seed <= 5; seed++) {
      assertEquals(failureHistory(seed), failureHistory(seed, "peer-1", "peer-2"));
    }
  }

  private static long packetsIn(Simulation sim, long millis) {
    long before = sim.traffic().packets();
    sim.runFor(millis);
    return sim.traffic().packets() - before;
  }

  @Test
  @LongSimulation
  void trafficIsBoundedAndReturnsToIdle() {
    Conditions constant = Conditions.uniform(1, 1, 0, 0);
    Simulation idle = cluster(1, 100, constant);
    Simulation sim = cluster(1, 100, constant);
    Sender sender = new Sender(sim, "peer-1");
    packetsIn(sim, SECOND);
    packetsIn(idle, SECOND);
    double forOne = (double) packetsIn(sim, 10 * SECOND) - packetsIn(idle, 10 * SECOND);
    assertEquals(10, forOne / 10, 0.2, "packets a second for one member");

    sim.peers().forEach(each -> sender.inUse.add(each.name()));
    double forAll = (double) packetsIn(sim, 5 * SECOND) - packetsIn(idle, 5 * SECOND);
    assertEquals(400, forAll / 5, 16, "packets a second for all members");
    connect(sim, "peer-99", Conditions.CUT);
    sender.expectWithin(1_200, "peer-99");
    connect(sim, "peer-99", Conditions.LAN);

    Simulation unused = cluster(2, 5, constant);
    Simulation used = cluster(2, 5, constant);
    Sender brief = new Sender(used, "peer-1");
    used.runFor(SECOND);
    brief.inUse.clear();
    used.runFor(3 * SECOND);
    unused.runFor(4 * SECOND);
    assertEquals(packetsIn(unused, 30 * SECOND), packetsIn(used, 30 * SECOND));
  }
}
