package io.gossip.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.serf.Question;
import io.gossip.member.Bytes;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Hosts whose clocks are wrong by minutes, an hour or decades work as normal members. */
class WrongClockTest {
  private static final long SECOND = 1_000;
  private static final Map<String, Long> AHEAD =
      new TreeMap<>(
          Map.of(
              "peer-1",
              -600 * SECOND,
              "peer-2",
              3_600 * SECOND,
              // 1970: there is no battery, and no network yet when it starts
              "peer-3",
              5_000 - Simulation.START));

  @TestFactory
  Stream<DynamicTest> noDeadlineIsComparedAcrossTwoClocks() {
    return LongStream.rangeClosed(1, 6)
        .mapToObj(seed -> DynamicTest.dynamicTest("seed " + seed, () -> check(seed)));
  }

  private static void check(long seed) {
    Simulation sim = new Simulation(seed, ProtocolConfig.lan(), Conditions.LAN);
    sim.startGroup(6);
    AHEAD.forEach(
        (name, millis) -> {
          sim.crash(name);
          sim.clockAhead(name, millis);
          sim.restart(name, false);
        });
    assertTrue(sim.runUntilAgreed(60 * SECOND) >= 0);
    sim.runFor(20 * SECOND);
    Map<String, String> written = new TreeMap<>();
    for (SimPeer peer : sim.peers()) {
      peer.state().set("k", "\"" + peer.name() + "\"");
      written.put(peer.name() + "/k", "\"" + peer.name() + "\"");
      peer.input(() -> peer.peer().away(peer.now(), 300 * SECOND, peer.effects()));
    }
    sim.runFor(20 * SECOND);
    for (SimPeer peer : sim.peers()) {
      assertEquals(written, peer.state().shown(), peer.name());
      for (SimPeer other : sim.peers()) {
        long until = peer.member(other.name()).details().awayUntil().orElse(0);
        assertEquals(280.0, (until - peer.now()) / 1000.0, 3, peer.name() + " of " + other.name());
      }
    }
    for (SimPeer peer : sim.peers()) {
      Question question = new Question("who", Bytes.EMPTY, List.of(), false, 0, 0);
      long asked = peer.peer().serf().ask(peer.now(), question, peer.effects());
      sim.runFor(10 * SECOND);
      assertEquals(6, peer.answers(asked).size(), peer.name());
    }
  }
}
