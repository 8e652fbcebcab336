package io.gossip.core.protocol;

import static io.gossip.member.MemberState.ALIVE;
import static io.gossip.member.MemberState.DEAD;
import static io.gossip.member.MemberState.LEFT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.gossip.sim.Conditions;
import io.gossip.sim.SimPeer;
import io.gossip.sim.Simulation;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** All protocol rules together, in a cluster that is small enough to run after every change. */
class GroupOfSixTest {
  private static final long SECOND = 1_000;

  private final Simulation sim =
      new Simulation(5, ProtocolConfig.lan(), Conditions.uniform(0, 2, 0, 0));

  @BeforeEach
  void form() {
    sim.startGroup(6);
    within(3);
    sim.runFor(5 * SECOND);
    oneDigest();
  }

  private void within(int seconds) {
    long took = sim.runUntilAgreed(seconds * SECOND);
    assertTrue(took >= 0, "no agreement within " + seconds + " s");
  }

  private void oneDigest() {
    for (SimPeer peer : sim.peers()) {
      if (peer.running()) {
        assertEquals(sim.peer("peer-1").peer().digest(), peer.peer().digest(), peer.name());
        assertEquals(List.of(), peer.peer().differing(), peer.name());
      }
    }
  }

  private void everywhere(String name, MemberState state) {
    for (SimPeer peer : sim.peers()) {
      if (peer.running() && !peer.name().equals(name)) {
        assertEquals(state, peer.stateOf(name), peer.name());
      }
    }
  }

  private long events(MemberEventType type) {
    return sim.peers().stream()
        .flatMap(peer -> peer.events().stream())
        .filter(event -> event.type() == type)
        .count();
  }

  @Test
  void aChangeReachesAllMembersAtOnceAndGossipThenStops() {
    sim.setTags("peer-2", Map.of("role", "db"));
    sim.runFor(50);
    for (SimPeer peer : sim.peers()) {
      assertEquals("db", peer.member("peer-2").tags().get("role"), peer.name());
    }
    sim.runFor(10 * SECOND);
    oneDigest();
    sim.peers().forEach(peer -> assertEquals(0, peer.peer().queued(), peer.name()));
  }

  @Test
  void aCrashedMemberFailsAtOnceAndIsAliveAfterItsRestart() {
    sim.crash("peer-3");
    sim.runFor(SECOND);
    everywhere("peer-3", DEAD);
    sim.restart("peer-3", true);
    within(3);
    everywhere("peer-3", ALIVE);
    assertEquals(5, events(MemberEventType.FAILED));
    sim.runFor(10 * SECOND);
    oneDigest();
  }

  @Test
  void aSilentMemberIsSuspectedAndAnIsolatedOneReturns() {
    sim.partition(List.of("peer-4"));
    sim.runFor(20 * SECOND);
    everywhere("peer-4", DEAD);
    assertEquals(0, events(MemberEventType.LEAVE));
    sim.heal();
    within(60);
    everywhere("peer-4", ALIVE);
    sim.runFor(10 * SECOND);
    oneDigest();
  }

  @Test
  void aShortSilenceIsRefuted() {
    sim.pause("peer-4", 3 * SECOND);
    sim.runFor(20 * SECOND);
    everywhere("peer-4", ALIVE);
    assertEquals(0, events(MemberEventType.FAILED));
    oneDigest();
  }

  @Test
  void aMemberThatLeavesIsListedAsLeftAndMayReturn() {
    sim.leave("peer-5");
    sim.runFor(SECOND);
    everywhere("peer-5", LEFT);
    sim.rejoin("peer-5");
    within(3);
    assertEquals(0, events(MemberEventType.FAILED));
    sim.runFor(10 * SECOND);
    oneDigest();
  }

  @Test
  void lostUpdatesAreRepaired() {
    sim.change(Conditions.uniform(0, 2, 0.4, 0));
    for (int i = 0; i < 10; i++) {
      sim.setTags("peer-" + i % 6, Map.of("n", "" + i));
      sim.runFor(300);
    }
    sim.change(Conditions.uniform(0, 2, 0, 0));
    sim.runFor(10 * SECOND);
    for (SimPeer peer : sim.peers()) {
      assertEquals("9", peer.member("peer-3").tags().get("n"), peer.name());
    }
    sim.runFor(10 * SECOND);
    oneDigest();
  }

  @Test
  void anIdleClusterSendsLittle() {
    long before = sim.traffic().packets();
    sim.runFor(30 * SECOND);
    long each = (sim.traffic().packets() - before) / (6 * 30);
    assertTrue(each >= 2 && each <= 4, each + " packets a second from each");
  }
}
