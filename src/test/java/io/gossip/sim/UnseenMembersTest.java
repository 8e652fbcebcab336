package io.gossip.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.LongSimulation;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.member.Dialect;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a restarted peer lists for members that disappeared while it was down. */
class UnseenMembersTest {
  private static final long MINUTE = 60_000;
  private static final String OBSERVER = "peer-1";

  private final Simulation sim = new Simulation(1, ProtocolConfig.lan(), Conditions.LAN);

  private void startAndStopObserver(Dialect dialect) {
    sim.dialect(dialect);
    sim.startGroup(4);
    sim.runFor(MINUTE);
    sim.crash(OBSERVER);
  }

  private SimPeer restartObserver(long thenRunMillis) {
    sim.restart(OBSERVER, true);
    sim.runFor(thenRunMillis);
    return sim.peer(OBSERVER);
  }

  private void leaveAndStop(String name) {
    sim.leave(name);
    sim.runFor(10_000);
    sim.crash(name);
  }

  @ParameterizedTest
  @EnumSource(Dialect.class)
  void aFailureIsListedAsFailedAndALeaveAsLeft(Dialect dialect) {
    startAndStopObserver(dialect);
    sim.crash("peer-2");
    leaveAndStop("peer-3");
    sim.runFor(5 * MINUTE);
    SimPeer observer = restartObserver(3_000);
    assertEquals(MemberState.DEAD, observer.stateOf("peer-2"));
    assertEquals(MemberState.LEFT, observer.stateOf("peer-3"));
    assertEquals(1, observer.peer().counts().failed());

    sim.restart("peer-2", true);
    sim.runFor(5_000);
    assertEquals(MemberState.ALIVE, observer.stateOf("peer-2"));
  }

  @Test
  void aMemberThatIsMissingAfterAFullRestartIsUnseenAndThenFailed() {
    startAndStopObserver(Dialect.SERF);
    List.of("peer-0", "peer-2", "peer-3").forEach(sim::crash);
    sim.restart("peer-0", true);
    sim.restart("peer-2", true);
    SimPeer observer = restartObserver(5_000);
    assertEquals(List.of("peer-3"), observer.peer().unseen());
    sim.runFor(MINUTE);
    assertEquals(List.of(), observer.peer().unseen());
    for (String name : List.of("peer-0", OBSERVER, "peer-2")) {
      assertEquals(MemberState.DEAD, sim.peer(name).stateOf("peer-3"), name);
      assertEquals(3, sim.peer(name).peer().counts().alive(), name);
    }
  }

  @ParameterizedTest
  @CsvSource({"SERF, 0", "SERF, 150", "SERF, 3000", "MEMBERLIST, 0", "MEMBERLIST, 3000"})
  void aSmallerReturnAfterAGracefulStopIsNoFailure(Dialect dialect, long apartMillis) {
    sim.dialect(dialect);
    sim.startGroup(4);
    sim.runFor(MINUTE);
    for (SimPeer peer : sim.peers()) {
      sim.leave(peer.name());
      sim.after(1_000, () -> sim.crash(peer.name()));
      sim.runFor(apartMillis);
    }
    sim.runFor(MINUTE);
    sim.restart("peer-0", true);
    sim.runFor(MINUTE);
    restartObserver(MINUTE);
    for (SimPeer peer : List.of(sim.peer("peer-0"), sim.peer(OBSERVER))) {
      assertEquals(2, peer.peer().counts().alive());
      assertEquals(0, peer.peer().counts().failed());
      assertEquals(List.of(), peer.peer().unseen());
      assertEquals(List.of(), peer.peer().problems(peer.now()));
      assertEquals("", peer.peer().agreement(peer.now()).why());
      assertTrue(peer.events().stream().noneMatch(each -> each.type() == MemberEventType.FAILED));
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 5 * MINUTE})
  void aFailureThatAnotherPeerWitnessedOutlastsAGracefulStop(long aloneMillis) {
    sim.startGroup(4);
    sim.runFor(MINUTE);
    leaveAndStop(OBSERVER);
    sim.crash("peer-2");
    sim.runFor(MINUTE);
    List.of("peer-0", "peer-3").forEach(this::leaveAndStop);
    SimPeer observer = restartObserver(aloneMillis);
    sim.restart("peer-0", true);
    sim.runFor(2 * MINUTE);
    for (SimPeer peer : List.of(sim.peer("peer-0"), observer)) {
      assertEquals(MemberState.DEAD, peer.stateOf("peer-2"));
      assertNull(peer.stateOf("peer-3"));
    }
  }

  @Test
  void podsThatWereReplacedAreForgotten() {
    startAndStopObserver(Dialect.SERF);
    List.of("peer-0", "peer-2", "peer-3").forEach(this::leaveAndStop);
    String seed = sim.start("new-0").address().toString();
    sim.start("new-1", seed);
    sim.peer(OBSERVER).seeds(List.of(seed));
    SimPeer observer = restartObserver(MINUTE);
    assertEquals(List.of(), observer.peer().unseen());
    assertEquals(3, observer.peer().members(observer.now()).size());
    assertNull(observer.stateOf("peer-2"));
    assertTrue(observer.events().stream().anyMatch(event -> event.type() == MemberEventType.REAP));
  }

  @Test
  @LongSimulation
  void aFailureThatTheClusterHasReapedIsNotRaisedAgain() {
    startAndStopObserver(Dialect.SERF);
    sim.crash("peer-2");
    sim.start("new-0", sim.peer("peer-0").address().toString());
    sim.runFor(ProtocolConfig.lan().memory().reapMillis() + 2 * MINUTE);
    assertEquals(0, restartObserver(MINUTE).peer().counts().failed());
  }

  @Test
  void aPeerThatFindsNobodyListsAllAsFailedAndStillRejoins() {
    startAndStopObserver(Dialect.SERF);
    sim.partition(List.of(OBSERVER));
    SimPeer observer = restartObserver(MINUTE);
    assertEquals(3, observer.peer().counts().failed());
    sim.heal();
    sim.runFor(MINUTE);
    assertEquals(4, observer.peer().counts().alive());
    assertTrue(
        sim.peer("peer-0").events().stream()
            .noneMatch(
                event ->
                    event.type() == MemberEventType.FAILED
                        && !event.member().name().equals(OBSERVER)));
  }
}
