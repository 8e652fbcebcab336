package io.gossip.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.LongSimulation;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.member.Member;
import io.gossip.member.MemberEvent;
import io.gossip.member.MemberState;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An attacker with only the cluster key cannot impersonate a signing member. */
@LongSimulation
class ForgersTest {
  private static final long SECOND = 1_000;
  private static final int PEERS = 12;

  /**
   * The forgers of conf/scenarios/forgers.json: false failures and addresses, invented members,
   * noise.
   */
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void forgersHaveNoEffect(int seed) {
    assertEquals(Map.of(), achieved(seed, true, Impersonator::strike));
    assertFalse(achieved(seed, false, Impersonator::strike).isEmpty(), "without signatures");
  }

  /** Leaves, moves and tags in the name of members. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void noMemberCanBeImpersonated(int seed) {
    assertEquals(Map.of(), achieved(seed, true, Impersonator::impersonate));
    Set<String> unsigned = achieved(seed, false, Impersonator::impersonate).keySet();
    assertTrue(unsigned.stream().anyMatch(what -> what.contains("tags")), unsigned.toString());
    assertTrue(unsigned.stream().anyMatch(what -> what.contains("LEFT")), unsigned.toString());
  }

  /** The forgeries that peers accepted at least briefly, with their counts. */
  private static Map<String, Integer> achieved(
      int seed, boolean signed, BiConsumer<Impersonator, List<SimPeer>> strike) {
    Simulation sim = new Simulation(seed, ProtocolConfig.lan(), Conditions.LAN);
    sim.signed(name -> signed);
    sim.startGroup(PEERS);
    assertTrue(sim.runUntilAgreed(60 * SECOND) >= 0);
    sim.runFor(5 * SECOND);
    final long before = sim.now();
    for (int i = 0; i < 3; i++) {
      Impersonator forger = new Impersonator(sim, sim.freshAddress());
      for (int strikes = 0; strikes < 400; strikes++) {
        sim.after(50L * strikes, () -> strike.accept(forger, List.copyOf(sim.peers())));
      }
    }
    sim.runFor(25 * SECOND);
    Map<String, Integer> believed = new TreeMap<>();
    for (SimPeer peer : sim.peers()) {
      for (MemberEvent event : peer.events()) {
        Member member = event.member();
        boolean real = sim.runs(member.name());
        if (event.at() >= before && real && !member.self()) {
          falsehoods(sim, member).forEach(what -> believed.merge(what, 1, Integer::sum));
        }
      }
    }
    return believed;
  }

  private static Set<String> falsehoods(Simulation sim, Member member) {
    Set<String> wrong = new TreeSet<>();
    if (member.state() != MemberState.ALIVE) {
      wrong.add(member.state().toString());
    }
    if (!member.address().equals(sim.peer(member.name()).address())) {
      wrong.add("another address");
    }
    if (!member.tags().isEmpty()) {
      wrong.add("other tags");
    }
    return wrong;
  }
}
