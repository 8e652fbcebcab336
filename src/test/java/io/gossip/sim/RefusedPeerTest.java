package io.gossip.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.LongSimulation;
import io.gossip.core.message.Dead;
import io.gossip.core.message.Encoded;
import io.gossip.core.message.Suspect;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.Setting;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Readiness and behaviour of peers whose seed responds to a join but does not admit them. */
@LongSimulation
class RefusedPeerTest {
  private static final long SECOND = 1_000;

  private static Simulation simulation(long seed) {
    return new Simulation(seed, ProtocolConfig.lan(), Conditions.LAN);
  }

  /** Starts a server that refuses newcomers once it has the given number of members. */
  private static SimPeer server(
      Simulation sim, String name, boolean serf, long maxMembers, String... seeds) {
    ProtocolConfig config =
        Setting.change(ProtocolConfig.lan(), Map.of(Setting.MAX_MEMBERS, maxMembers));
    SimPeer server = new SimPeer(sim, name, sim.freshAddress(), config, List.of(seeds));
    if (serf) {
      Strangers.of(sim).add(server.address());
    }
    server.start();
    sim.runFor(SECOND);
    return server;
  }

  private static String at(SimPeer peer) {
    return peer.address().toString();
  }

  private static void assertStaysNotReady(Simulation sim, long millis, SimPeer... peers) {
    for (long passed = 0; passed < millis; passed += 10) {
      sim.runFor(10);
      for (SimPeer peer : peers) {
        assertNotEquals("", peer.peer().notReady(), peer.name() + " after " + passed + " ms");
      }
    }
  }

  private static void assertRefusedBy(String seed, SimPeer peer) {
    String reason = "this peer is refused by " + seed;
    assertTrue(peer.peer().notReady().startsWith(reason), peer.peer().notReady());
    List<String> problems = peer.peer().problems(peer.now());
    assertTrue(problems.stream().anyMatch(text -> text.startsWith(reason)), problems.toString());
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void isNeverReadyWhenASerfSeedRefusesIt(long seed) {
    Simulation sim = simulation(seed);
    SimPeer peer = sim.start("w1", at(server(sim, "s1", true, 1)));
    assertStaysNotReady(sim, 2 * SECOND, peer);
    assertEquals("waiting for seed s1 to list this peer as a member", peer.peer().notReady());
    assertStaysNotReady(sim, 9 * SECOND, peer);
    assertRefusedBy("s1", peer);
    assertStaysNotReady(sim, 300 * SECOND, peer);
  }

  @ParameterizedTest
  @CsvSource({"1,true", "2,true", "3,true", "1,false", "2,false", "3,false"})
  void refusedPeersDoNotMakeEachOtherReady(long seed, boolean serf) {
    Simulation sim = simulation(seed);
    String server = at(server(sim, "s1", serf, 1));
    SimPeer first = sim.start("w1", server);
    sim.runFor(30 * SECOND);
    SimPeer second = sim.start("w2", server, at(first));
    SimPeer third = sim.start("w3", at(first), server);
    sim.runFor(serf ? 50 : SECOND);
    assertStaysNotReady(sim, 200 * SECOND, first, second, third);
    assertEquals(MemberState.ALIVE, second.stateOf("w3"));
    List.of(first, second, third).forEach(peer -> assertRefusedBy("s1", peer));
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void checksASeedThatItFirstLearnedOfFromAnotherRefusedPeer(long seed) {
    Simulation sim = simulation(seed);
    SimPeer server = server(sim, "s1", true, 1);
    SimPeer first = sim.start("w1", at(server));
    SimPeer second = sim.start("w2", at(first), "consul.example:8301");
    sim.runFor(2 * SECOND);
    sim.name("consul.example:8301", List.of(server.address()));
    sim.runFor(30 * SECOND);
    assertStaysNotReady(sim, 100 * SECOND, second);
    assertRefusedBy("s1", second);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void accusesNobody(long seed) {
    Simulation sim = simulation(seed);
    SimPeer s1 = server(sim, "s1", true, 2);
    SimPeer s2 = server(sim, "s2", true, 2, at(s1));
    SimPeer peer = sim.start("w1", at(s1));
    List<Object> accusations = new ArrayList<>();
    sim.watch(
        new Observer() {
          @Override
          public void sent(long now, SimPeer from, MemberAddress to, List<Encoded> parts) {
            parts.stream()
                .map(Encoded::message)
                .filter(
                    message ->
                        (message instanceof Suspect suspect && suspect.from().equals("w1"))
                            || (message instanceof Dead dead && dead.from().equals("w1")))
                .forEach(accusations::add);
          }
        });
    sim.runFor(2 * SECOND);
    for (SimPeer paused : List.of(s2, s1, s2)) {
      paused.pause(7 * SECOND);
      assertStaysNotReady(sim, 40 * SECOND, peer);
    }
    s2.crash();
    // After 30 s, the full server would evict s2 to make room.
    assertStaysNotReady(sim, 25 * SECOND, peer);
    assertEquals(List.of(), accusations);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void becomesReadyWhenTheSeedAdmitsIt(long seed) {
    Simulation sim = simulation(seed);
    SimPeer full = server(sim, "s1", true, 1);
    SimPeer peer = sim.start("w1", at(full));
    assertStaysNotReady(sim, 60 * SECOND, peer);
    assertNull(full.stateOf("w1"));
    full.crash();
    new SimPeer(sim, "s1", full.address(), ProtocolConfig.lan(), List.of()).start();
    sim.runFor(65 * SECOND);
    assertEquals("", peer.peer().notReady());
    assertEquals(List.of(), peer.peer().problems(peer.now()));
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void resumesFailureDetectionWhenTheRefusingSeedIsGone(long seed) {
    Simulation sim = simulation(seed);
    SimPeer server = server(sim, "s1", true, 1);
    SimPeer peer = sim.start("w1", at(server));
    sim.runFor(60 * SECOND);
    server.crash();
    sim.runFor(180 * SECOND);
    assertEquals(MemberState.DEAD, peer.stateOf("s1"));
  }

  @ParameterizedTest
  @CsvSource({"1,true", "2,true", "3,true", "1,false", "2,false", "3,false"})
  void anAdmittedPeerIsReadyAfterAFewRoundTripsAndStaysReady(long seed, boolean serf) {
    Simulation sim = simulation(seed);
    String server = at(server(sim, "s1", serf, 100));
    List<SimPeer> peers = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      peers.add(sim.start("w" + i, server));
    }
    sim.runFor(40);
    for (int i = 0; i < 3_000; i++) {
      peers.forEach(peer -> assertEquals("", peer.peer().notReady(), peer.name()));
      sim.runFor(10);
    }
  }
}
