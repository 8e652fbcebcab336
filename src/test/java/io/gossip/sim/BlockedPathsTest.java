package io.gossip.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.LongSimulation;
import io.gossip.bus.internal.ConditionJson;
import io.gossip.core.peer.Peer;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.Transport;
import io.gossip.member.MemberEventType;
import io.gossip.monitoring.health.Finding;
import io.gossip.monitoring.health.Health;
import io.gossip.monitoring.health.Observation;
import io.gossip.monitoring.health.Severity;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Blocked transports are reported, and nothing else is. {@code -Dseeds=N} sets the runs. */
@LongSimulation
class BlockedPathsTest {
  private static final long SECOND = 1_000;
  private static final int SEEDS = Integer.getInteger("seeds", 2);
  private static final int SIZE = 4;
  private static final String A = "peer-0";
  private static final String B = "peer-2";

  /** An idle peer tries TCP to one of the three others per minute. */
  private static final long TCP_MILLIS = (3 * 60 + 20) * SECOND;

  private static final long UDP_MILLIS = 30 * SECOND;

  private static void block(Simulation sim, Transport transport, String from, String to) {
    if (transport == Transport.UDP) {
      sim.network().links().blockUdp(sim.peer(from).address(), sim.peer(to).address());
    } else {
      sim.link(from, to, Conditions.LAN.withTcp(Conditions.Tcp.SILENT));
    }
  }

  private static Simulation cluster(long seed, int size) {
    Simulation sim = new Simulation(seed, ProtocolConfig.lan(), Conditions.LAN);
    sim.startGroup(size);
    sim.runFor(20 * SECOND);
    return sim;
  }

  private static Health health(Simulation sim, String name) {
    long now = sim.now();
    Peer peer = sim.peer(name).peer();
    JsonObject stats =
        new JsonObject().put("agreement", new JsonObject().put("why", peer.agreement(now).why()));
    return Health.of(
        Observation.of(
            now, peer.members(now), ConditionJson.addProblems(stats, peer.currentProblems(now))));
  }

  /** Such as {@code peer-0 UDP peer-2}. */
  private static Set<String> reported(Simulation sim) {
    Set<String> all = new TreeSet<>();
    for (SimPeer peer : sim.peers()) {
      for (Transport transport : Transport.values()) {
        if (peer.running()) {
          peer.peer().blocked(transport).forEach(to -> all.add(path(peer.name(), transport, to)));
        }
      }
    }
    return all;
  }

  private static String path(String from, Transport transport, String to) {
    return from + " " + transport + " " + to;
  }

  private static void assertReportedUntilHealed(
      Set<String> expected, long withinMillis, Consumer<Simulation> fault) {
    for (int seed = 1; seed <= SEEDS; seed++) {
      Simulation sim = cluster(seed, SIZE);
      fault.accept(sim);
      sim.runFor(withinMillis);
      for (int second = 0; second < 30; second++) {
        assertEquals(expected, reported(sim), "seed " + seed);
        assertEquals(Severity.WARNING, health(sim, A).status(), "seed " + seed);
        sim.runFor(SECOND);
      }
      sim.heal();
      sim.runFor(4 * SECOND);
      for (SimPeer peer : sim.peers()) {
        assertEquals(List.of(), health(sim, peer.name()).findings(), "seed " + seed);
        assertTrue(peer.events().stream().noneMatch(e -> e.type() == MemberEventType.FAILED));
      }
    }
  }

  @ParameterizedTest
  @EnumSource(Transport.class)
  void transportBlockedBetweenAllMembersIsReportedByAll(Transport transport) {
    Set<String> expected = new TreeSet<>();
    List<String> names = cluster(1, SIZE).peers().stream().map(SimPeer::name).toList();
    for (String from : names) {
      names.stream()
          .filter(to -> !to.equals(from))
          .forEach(to -> expected.add(path(from, transport, to)));
    }
    assertReportedUntilHealed(
        expected,
        transport == Transport.UDP ? UDP_MILLIS : TCP_MILLIS,
        sim -> names.forEach(from -> names.forEach(to -> block(sim, transport, from, to))));
  }

  @Test
  void oneWayLossOfUdpIsReportedAtBothEnds() {
    assertReportedUntilHealed(
        Set.of(path(A, Transport.UDP, B), path(B, Transport.UDP, A)),
        UDP_MILLIS,
        sim -> block(sim, Transport.UDP, A, B));
  }

  @ParameterizedTest
  @EnumSource(names = {"HANGS", "REFUSED"})
  void tcpBlockedInOneDirectionIsReportedByTheSender(Conditions.Tcp fault) {
    assertReportedUntilHealed(
        Set.of(path(A, Transport.TCP, B)),
        TCP_MILLIS,
        sim -> sim.link(A, B, Conditions.LAN.withTcp(fault)));
  }

  @Test
  void cutLinkIsReportedForBothTransports() {
    assertReportedUntilHealed(
        Set.of(
            path(A, Transport.UDP, B),
            path(A, Transport.TCP, B),
            path(B, Transport.UDP, A),
            path(B, Transport.TCP, A)),
        UDP_MILLIS,
        sim -> sim.link(A, B, Conditions.CUT));
  }

  @Test
  void findingNamesTheMemberAndGivesWayToItsFailure() {
    Simulation sim = cluster(1, SIZE);
    block(sim, Transport.UDP, A, B);
    sim.runFor(UDP_MILLIS);
    assertEquals(
        List.of(
            new Finding(
                "udp-blocked",
                Severity.WARNING,
                "UDP is blocked between members",
                "UDP pings to peer-2 get no response, although it is running. Events and updates"
                    + " may be late or lost.",
                "Allow UDP on the gossip port in both directions.",
                List.of(B),
                0)),
        health(sim, A).findings());
    sim.crash(B);
    sim.runFor(20 * SECOND);
    assertEquals(List.of("failed"), health(sim, A).findings().stream().map(Finding::code).toList());
  }

  private static void runWithoutReport(Simulation sim, long millis, int seed) {
    for (long passed = 0; passed < millis; passed += SECOND) {
      sim.runFor(SECOND);
      assertEquals(Set.of(), reported(sim), "seed " + seed);
    }
  }

  @ParameterizedTest
  @ValueSource(doubles = {0.05, 0.2})
  void packetLossIsNotReported(double loss) {
    for (int seed = 1; seed <= SEEDS; seed++) {
      Simulation sim = cluster(seed, 7);
      sim.change(Conditions.uniform(0, 40, loss, 0.01));
      runWithoutReport(sim, 300 * SECOND, seed);
    }
  }

  @Test
  void overloadedHostsAreNotReported() {
    for (int seed = 1; seed <= SEEDS; seed++) {
      Simulation sim = cluster(seed, 7);
      List<String> names =
          sim.peers().stream().map(SimPeer::name).limit(1 + seed % 2 * 6L).toList();
      sim.overload(names, 300 * SECOND, Overload.HEAVY, seed);
      runWithoutReport(sim, 300 * SECOND, seed);
    }
  }

  @Test
  void peerThatKeepsLaggingPostponesItsChecks() {
    Simulation sim = cluster(1, SIZE);
    block(sim, Transport.UDP, A, B);
    for (long passed = 0; passed < UDP_MILLIS; passed += SECOND / 2) {
      sim.peer(A).peer().lagged(sim.now(), 150, sim.peer(A).effects());
      sim.runFor(SECOND / 2);
    }
    assertEquals(Set.of(path(B, Transport.UDP, A)), reported(sim));

    sim.runFor(UDP_MILLIS);
    assertEquals(Set.of(path(A, Transport.UDP, B), path(B, Transport.UDP, A)), reported(sim));
  }

  @Test
  void crashesRestartsPausesAndPartitionsAreNotReported() {
    for (int seed = 1; seed <= SEEDS; seed++) {
      Simulation sim = cluster(seed, 7);
      sim.change(Conditions.LAN.withLoss(0.02));
      Random random = new Random(seed);
      for (int i = 0; i < 15; i++) {
        String victim = "peer-" + (1 + random.nextInt(6));
        long millis = (1 + random.nextInt(40)) * SECOND;
        int kind = random.nextInt(4);
        switch (kind) {
          case 0 -> sim.pause(victim, millis);
          case 1 -> sim.partition(List.of(victim));
          default -> sim.crash(victim);
        }
        runWithoutReport(sim, millis, seed);
        sim.heal();
        if (kind == 2) {
          sim.restart(victim, random.nextBoolean());
        } else if (kind == 3) {
          sim.restartElsewhere(victim, true);
        }
        runWithoutReport(sim, 30 * SECOND, seed);
      }
    }
  }
}
