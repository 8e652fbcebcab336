package io.gossip.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.LongSimulation;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.Spreading;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A call waits until its event has been sent with a time that the members accept. */
@LongSimulation
class EventOutboxTest {
  private static final String SEED = "seed.example:7946";

  private final Simulation sim = new Simulation(1, ProtocolConfig.lan(), Conditions.LAN);
  private final EventSenders calls = new EventSenders(sim);

  /** The members' history then ends far beyond the clock of a member that has heard none. */
  private void sendMany(String sender) {
    new EventSenders(sim).burst(sender, 6_000, 4);
    sim.runFor(25_000);
  }

  private long received(String member) {
    return sim.peer(member).heard().stream().filter(event -> event.payload().length() == 8).count();
  }

  @Test
  void aBurstBeforeTheJoinHasTheUsualQueueAndArrivesWhole() {
    sim.startGroup(2);
    sim.runFor(1_000);
    sendMany("peer-0");
    sim.start("job", sim.peer("peer-0").address().toString());
    calls.burst("job", 12_000, 8);
    assertEquals(0, calls.sent());
    assertTrue(calls.accepted() > 9_000 && calls.refused() > 0, "" + calls.accepted());

    sim.runFor(5_000);
    assertEquals(calls.accepted(), calls.sent());
    assertEquals(calls.accepted(), received("peer-1"));
  }

  @Test
  void aMemberWhoseSeedRefusesOrHasNoAddressSucceedsAtOnce() {
    SimPeer seed = sim.start("seed");
    sim.crash("seed");
    sim.start("lone", seed.address().toString(), SEED);
    calls.burst("lone", 1, 8);
    sim.runFor(10);

    assertEquals(1, calls.sent());
    assertEquals(1, received("lone"));
  }

  @Test
  void aSilentSeedDelaysOnlyTheFirstCalls() {
    SimPeer seed = sim.start("seed");
    sim.partition(List.of("seed"));
    sim.start("lone", seed.address().toString());
    calls.burst("lone", 1, 8);
    sim.runFor(11_000);
    assertEquals(1, calls.sent());

    calls.burst("lone", 1, 8);
    assertEquals(2, calls.sent());
    assertEquals(2, received("lone"));
  }

  @Test
  void aLateClusterReceivesTheEventsOfTheLastMinute() {
    SimPeer seed = sim.start("seed");
    sim.start("other", seed.address().toString());
    sim.runFor(1_000);
    sendMany("seed");
    sim.start("lone", SEED);
    calls.burst("lone", 3, 8);
    sim.runFor(50_000);
    sim.name(SEED, List.of(seed.address()));
    sim.runFor(5_000);

    assertEquals(
        List.of(3L, 3L, 3L), List.of(received("lone"), received("seed"), received("other")));
  }

  @Test
  void theSecondMemberDoesNotReceiveWhatTheFirstSentLongBefore() {
    SimPeer first = sim.start("first", SEED);
    sim.runFor(100);
    calls.burst("first", 20_000, 8);
    assertEquals(20_000, calls.sent());
    sim.runFor(120_000);
    assertEquals(0, first.peer().unsent());

    SimPeer second = sim.start("second", first.address().toString());
    sim.runFor(60_000);
    assertEquals(List.of(), second.heard());
    assertEquals(0, second.peer().missedEvents());
  }

  @Test
  void eventsAfterAPauseWaitForOneExchange() {
    sim.startGroup(3);
    sim.runFor(20_000);
    sim.pause("peer-1", 25_000);
    calls.burst("peer-1", 200, 8);
    sendMany("peer-0");
    sim.runFor(50);

    assertEquals(200, calls.sent());
    assertEquals(200, received("peer-0"));
  }

  @Test
  void twoMembersThatWerePausedTogetherDoNotTrustEachOthersClocks() {
    sim.startGroup(4);
    sim.runFor(20_000);
    for (String paused : List.of("peer-1", "peer-2")) {
      sim.pause(paused, 40_000);
      calls.burst(paused, 200, 8);
    }
    sim.runFor(10_000);
    sendMany("peer-0");
    sim.runFor(30_000);

    assertEquals(400, received("peer-0"));
    assertEquals(400, received("peer-3"));
  }

  @Test
  void aPauseDoesNotHoldEventsForGoodIfTcpIsBlocked() {
    sim.startGroup(3);
    sim.runFor(20_000);
    sim.change(Conditions.LAN.withTcp(Conditions.Tcp.SILENT));
    sim.pause("peer-1", 4_000);
    calls.burst("peer-1", 1, 8);
    sim.runFor(15_000);

    assertEquals(1, calls.sent());
    assertEquals(1, received("peer-0"));
  }

  @Test
  void theSurvivorOfTwoMembersSendsAgainOnceTheOtherHasFailed() {
    sim.startGroup(2);
    sim.runFor(20_000);
    sim.partition(List.of("peer-1"));
    for (int second = 0; second < 30; second++) {
      calls.burst("peer-0", 1, 8);
      sim.runFor(1_000);
    }

    assertEquals(30, received("peer-0"));
    assertTrue(calls.longestWait() < 10_000, "waited " + calls.longestWait());
  }

  /** A member that is leaving does not probe, so it hears no responses. */
  @ParameterizedTest
  @EnumSource(names = {"WORKS", "SILENT"})
  void aLongLeaveSendsTheWholeQueue(Conditions.Tcp tcp) {
    sim.startGroup(2);
    sim.runFor(1_000);
    sim.change(Conditions.LAN.withTcp(tcp));
    calls.burst("peer-0", 4_000, 900);
    sim.leave("peer-0");
    sim.runFor(30_000);

    assertEquals(4_000, calls.sent());
    calls.assertAllReceivedOnce("");
  }

  @Test
  void withoutGossipAtOnceACallWaitsForTheGossipInterval() {
    ProtocolConfig atTicks = ProtocolConfig.lan().with(new Spreading(false, false, false, 500));
    SimPeer sender = sim.start("sender", atTicks);
    sim.start("other", atTicks, sender.address().toString());
    sim.runFor(20_000);
    calls.burst("sender", 1, 8);
    assertEquals(0, calls.sent());
    for (int millis = 0; millis < 250 && calls.sent() == 0; millis++) {
      sim.runFor(1);
    }
    sim.crash("sender");
    sim.runFor(10);

    assertEquals(1, received("other"));
  }
}
