package io.gossip.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.LongSimulation;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.member.Member;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Signing causes no false failure during restarts, moves and key losses, or in mixed clusters. */
class SignedMembersTest {
  private static final long SECOND = 1_000;
  private static final int PEERS = 9;

  private Simulation sim;

  /**
   * Peers 0 to 2 behave like Serf, 3 to 5 are vertx-gossip peers that do not sign, and the rest
   * sign.
   */
  private void mixed(int seed) {
    form(seed, name -> number(name) > 5, name -> number(name) < 3);
  }

  private void form(int seed, Predicate<String> signed, Predicate<String> plain) {
    sim = new Simulation(seed, ProtocolConfig.lan(), Conditions.LAN);
    sim.signed(signed);
    for (int i = 0; i < PEERS; i++) {
      String name = "peer-" + i;
      sim.start(name, i == 0 ? new String[0] : new String[] {address(0)});
      if (plain.test(name)) {
        Strangers.of(sim).add(sim.peer(name).address());
      }
    }
    assertTrue(sim.runUntilAgreed(60 * SECOND) >= 0, "did not form");
    sim.runFor(20 * SECOND);
  }

  private String address(int peer) {
    return sim.peer("peer-" + peer).address().toString();
  }

  private static int number(String name) {
    return Integer.parseInt(name.substring(name.indexOf('-') + 1));
  }

  private void assertAllSee(String name, String role) {
    for (int waited = 0; waited < 60 && !allSee(name, role); waited++) {
      sim.runFor(SECOND);
    }
    assertTrue(allSee(name, role), () -> name + " with " + role + " is seen as " + views(name));
  }

  private boolean allSee(String name, String role) {
    return sim.peers().stream()
        .filter(SimPeer::running)
        .map(peer -> peer.member(name))
        .allMatch(
            member ->
                member != null
                    && member.state() == MemberState.ALIVE
                    && member.address().equals(sim.peer(name).address())
                    && role.equals(member.tags().getOrDefault("role", "")));
  }

  private List<String> views(String name) {
    return sim.peers().stream()
        .filter(SimPeer::running)
        .map(peer -> peer.name() + ":" + peer.member(name))
        .toList();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4})
  @LongSimulation
  void allKindsOfMembersExchangeUpdates(int seed) {
    mixed(seed);
    for (int peer : new int[] {1, 4, 7}) {
      String name = "peer-" + peer;
      sim.setTags(name, Map.of("role", "first"));
      assertAllSee(name, "first");
      sim.crash(name);
      sim.runFor(20 * SECOND);
      sim.restartElsewhere(name, seed % 2 == 0);
      if (peer < 3) {
        Strangers.of(sim).add(sim.peer(name).address());
      }
      assertAllSee(name, "");
      sim.setTags(name, Map.of("role", "second"));
      assertAllSee(name, "second");
    }
  }

  /** Serf members forward a message without its signature, and often first. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4})
  void allKindsOfMembersSeeALeaveAsALeave(int seed) {
    mixed(seed);
    for (int peer : new int[] {1, 4, 7}) {
      String name = "peer-" + peer;
      sim.leave(name);
      sim.runFor(10 * SECOND);
      sim.crash(name);
      sim.runFor(20 * SECOND);
      for (SimPeer other : sim.peers()) {
        if (other.running()) {
          assertEquals(MemberState.LEFT, other.stateOf(name), other.name() + " of " + name);
          assertTrue(
              other.events().stream()
                  .noneMatch(
                      event ->
                          event.type() == MemberEventType.FAILED
                              && event.member().name().equals(name)),
              other.name() + " took " + name + " for failed");
        }
      }
    }
  }

  /** It is asked at its known address, where no other member can respond. */
  @Test
  void aLostKeyIsReplacedAtTheSameAddress() {
    form(5, name -> true, name -> false);
    sim.crash("peer-4");
    sim.peer("peer-4").forgetKey();
    sim.runFor(20 * SECOND);
    sim.restart("peer-4", false);
    assertAllSee("peer-4", "");
    sim.setTags("peer-4", Map.of("role", "new"));
    assertAllSee("peer-4", "new");
  }

  @Test
  void signingCanBeSwitchedOffAgain() {
    form(6, name -> true, name -> false);
    sim.signed(name -> !name.equals("peer-4"));
    sim.crash("peer-4");
    sim.restart("peer-4", true);
    sim.setTags("peer-4", Map.of("role", "unsigned"));
    assertAllSee("peer-4", "unsigned");
  }

  /** After a lost disk, only a force-leave by a signing member lets it return. */
  @Test
  void atAnotherAddressALostKeyNeedsAForcedLeave() {
    form(7, name -> !name.equals("peer-1"), name -> false);
    sim.crash("peer-4");
    sim.peer("peer-4").forgetKey();
    sim.runFor(20 * SECOND);
    forceLeave("peer-1", "peer-4");
    sim.runFor(5 * SECOND);
    assertEquals(MemberState.DEAD, sim.peer("peer-2").stateOf("peer-4"), "peer-1 signs nothing");
    sim.restartElsewhere("peer-4", false);
    sim.runFor(30 * SECOND);
    Member held = sim.peer("peer-2").member("peer-4");
    assertNotEquals(sim.peer("peer-4").address(), held.address(), "its name is not free");
    String remedy = "run 'gossip force-leave peer-4";
    assertTrue(problems("peer-4").contains(remedy), problems("peer-4"));
    assertTrue(problems("peer-0").contains("with a new signing key"), problems("peer-0"));
    assertTrue(problems("peer-0").contains(remedy), problems("peer-0"));
    forceLeave("peer-3", "peer-4");
    assertAllSee("peer-4", "");
    assertEquals("", problems("peer-0"));
  }

  private String problems(String name) {
    SimPeer peer = sim.peer(name);
    return String.join("; ", peer.peer().problems(peer.now()));
  }

  /** A member that has left with a signed message needs no force-leave, whoever forwarded it. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8})
  @LongSimulation
  void aMemberThatHasLeftMayReturnWithAnotherKey(int seed) {
    mixed(seed);
    sim.leave("peer-7");
    sim.runFor(10 * SECOND);
    sim.crash("peer-7");
    sim.peer("peer-7").forgetKey();
    sim.restartElsewhere("peer-7", false);
    assertAllSee("peer-7", "");
    sim.setTags("peer-7", Map.of("role", "new"));
    assertAllSee("peer-7", "new");
  }

  /** A cluster that is forming verifies no signature. */
  @Test
  void noSignatureIsVerifiedWithoutAConflict() {
    form(9, name -> true, name -> false);
    assertEquals(0, sim.keys().checked());
    sim.setTags("peer-4", Map.of("role", "new"));
    assertAllSee("peer-4", "new");
    assertEquals(PEERS - 1, sim.keys().checked(), "once by each of the others");
  }

  private void forceLeave(String by, String name) {
    SimPeer peer = sim.peer(by);
    peer.input(() -> peer.peer().serf().forceLeave(peer.now(), name, false, peer.effects()));
  }
}
