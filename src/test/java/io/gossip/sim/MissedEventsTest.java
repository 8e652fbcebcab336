package io.gossip.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.LongSimulation;
import io.gossip.core.message.serf.EventId;
import io.gossip.core.message.serf.UserEvent;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.wire.SerfCodec;
import io.gossip.member.Bytes;
import io.gossip.member.internal.Problem;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Exactly the events that a peer never received are counted as missed. */
@LongSimulation
class MissedEventsTest {
  private static final int WINDOW = 512;

  private final Simulation sim = new Simulation(1, ProtocolConfig.lan(), Conditions.LAN);

  /** One event each millisecond. */
  private void send(SimPeer from, int events) {
    for (int i = 0; i < events; i++) {
      Bytes payload = Bytes.ofText("" + i);
      from.input(
          () ->
              from.peer()
                  .serf()
                  .event(sim.now(), "burst", payload, false, _ -> {}, from.effects()));
      sim.runFor(1);
    }
  }

  @Test
  void anAbsentPeerCountsTheEventsBeyondTheWindowAsMissed() {
    SimPeer sender = sim.start("sender");
    SimPeer away = sim.start("away", sender.address().toString());
    sim.runFor(90_000);
    send(sender, 100);
    sim.runFor(10_000);
    assertEquals(100, away.heard().size());
    sim.partition(List.of("away"));
    send(sender, 2_000);
    sim.runFor(35_000); // the sender keeps only its window
    sim.heal();
    sim.runFor(120_000);
    send(sender, 600); // times that are still in the window are not counted yet
    sim.runFor(10_000);
    assertEquals(2_700 - away.heard().size(), away.peer().missedEvents());
    assertTrue(away.peer().missedEvents() >= 2_000 - WINDOW, "" + away.heard().size());
    assertEquals(0, sender.peer().missedEvents());
  }

  /** Other events have the same Lamport time, so no gap reveals it. */
  @Test
  void anEventThatArrivesAfterTheHistoryIsCountedOnce() {
    SimPeer sender = sim.start("sender");
    SimPeer other = sim.start("other", sender.address().toString());
    sim.runFor(20_000);
    send(sender, 700);
    sim.runFor(25_000);
    Bytes late = new SerfCodec().encode(new UserEvent(100, "late", Bytes.EMPTY, false));
    Bytes known = new SerfCodec().encode(new UserEvent(100, "burst", Bytes.ofText("99"), false));
    for (int i = 0; i < 3; i++) {
      sim.inject("other", known);
      sim.runFor(10);
      assertEquals(i == 0 ? 0 : 1, other.peer().missedEvents());
      sim.inject("other", late);
      sim.runFor(10);
    }
    assertEquals(700, other.heard().size());
    assertEquals(1, other.peer().missedEvents());
  }

  /** The other side's events fill the Lamport times of those that a member lacks. */
  @ParameterizedTest(name = "{0} and {1} events")
  @CsvSource({"6000,200", "3000,3000", "600,1"})
  void eachSideOfAPartitionCountsWhatItLacks(int ofMajority, int ofMinority) {
    sim.startGroup(5);
    sim.runFor(90_000);
    sim.partition(List.of("peer-3", "peer-4"));
    send(sim.peer("peer-0"), ofMajority / 2);
    send(sim.peer("peer-1"), ofMajority / 2);
    send(sim.peer("peer-4"), ofMinority);
    sim.runFor(40_000);
    sim.heal();
    sim.runFor(120_000);

    for (SimPeer peer : sim.peers()) {
      int lacking = ofMajority + ofMinority - peer.heard().size();
      assertTrue(lacking > 0, peer.name());
      assertEquals(lacking, peer.peer().missedEvents(), peer.name());
    }
  }

  /** More senders than a peer remembers, as after many short jobs. */
  @Test
  void aSenderThatWasForgottenCausesNoReport() {
    sim.startGroup(2);
    sim.runFor(90_000);
    SimPeer sender = sim.peer("peer-0");
    send(sender, 10);
    for (long time = 11; time < 2_000; time++) {
      UserEvent event = new UserEvent(time, "job", Bytes.EMPTY, false, new EventId(time, time, 1));
      sim.inject("peer-1", new SerfCodec().encode(event));
      sim.runFor(20);
    }
    send(sender, 600);
    sim.runFor(60_000);

    for (SimPeer peer : sim.peers()) {
      assertEquals(2_599, peer.heard().size());
      assertEquals(0, peer.peer().missedEvents());
    }
  }

  /** A Serf agent may pass an event on without its ID. */
  @Test
  void aCopyWithoutAnIdFillsTheGapInItsSendersNumbers() {
    sim.startGroup(2);
    sim.runFor(90_000);
    for (long time = 1; time <= 3; time++) {
      EventId id = time == 2 ? EventId.NONE : new EventId(7, 1, time);
      sim.inject(
          "peer-1", new SerfCodec().encode(new UserEvent(time, "e", Bytes.EMPTY, false, id)));
    }
    sim.runFor(1_000);
    send(sim.peer("peer-0"), 600);
    sim.runFor(60_000);

    assertEquals(603, sim.peer("peer-1").heard().size());
    assertEquals(0, sim.peer("peer-1").peer().missedEvents());
  }

  @Test
  void aShortAbsenceIsRepairedFromTheHistory() {
    SimPeer sender = sim.start("sender");
    SimPeer away = sim.start("away", sender.address().toString());
    sim.runFor(90_000);
    sim.partition(List.of("away"));
    send(sender, 2_000);
    sim.heal();
    sim.runFor(60_000);
    assertEquals(2_000, away.heard().size());
    assertEquals(0, away.peer().missedEvents());
  }

  @ParameterizedTest
  @ValueSource(longs = {2_000, 90_000})
  void aLossIsAWarningForTenMinutes(long millisSinceJoin) {
    SimPeer sender = sim.start("sender");
    sim.start("other", sender.address().toString());
    SimPeer away = sim.start("away", sender.address().toString());
    sim.runFor(millisSinceJoin);
    sim.partition(List.of("away"));
    send(sender, 2_000);
    sim.runFor(35_000);
    sim.heal();
    sim.runFor(60_000);

    assertEquals(WINDOW, away.heard().size());
    assertEquals(
        List.of("the application did not receive at least 1488 of the cluster's user events"),
        losses(away));
    assertEquals(List.of(), losses(sender));
    sim.runFor(500_000);
    assertEquals(1, losses(away).size());
    sim.runFor(100_000);
    assertEquals(List.of(), losses(away));
    assertEquals(1_488, away.peer().missedEvents());
  }

  private List<String> losses(SimPeer peer) {
    return peer.peer().currentProblems(sim.now()).stream()
        .filter(problem -> problem.code().equals("events-missed"))
        .map(Problem::text)
        .toList();
  }

  @Test
  void eventsSentBetweenALeaveAndARejoinAreNotCounted() {
    SimPeer sender = sim.start("sender");
    SimPeer other = sim.start("other", sender.address().toString());
    sim.runFor(90_000);
    sim.leave("other");
    sim.runFor(5_000);
    send(sender, 3_000);
    sim.runFor(30_000);
    sim.rejoin("other");
    send(sender, 3_000);
    sim.runFor(90_000);
    assertEquals(0, other.peer().missedEvents());
  }

  /** As when the seed's name resolves late, and new instances first find each other. */
  @Test
  void newPeersThatMeetEachOtherFirstDoNotCountTheClustersEarlierEvents() {
    SimPeer sender = sim.start("sender");
    sim.start("other", sender.address().toString());
    sim.runFor(5_000);
    send(sender, 3_000);
    sim.runFor(1_000);
    SimPeer first = sim.start("first", "seed.example:7946");
    SimPeer second = sim.start("second", first.address().toString());
    sim.runFor(30_000);
    first.input(() -> first.peer().join(sim.now(), sender.address(), first.effects()));
    sim.runFor(5_000);
    send(sender, 600);
    sim.runFor(60_000);
    for (SimPeer peer : List.of(first, second)) {
      assertEquals(600, peer.heard().size());
      assertEquals(0, peer.peer().missedEvents());
    }
  }

  /** As in a rolling update. The further member is no sign of another cluster. */
  @Test
  void aNewMemberThatIsCutOffWhileAnotherJoinsCountsItsLoss() {
    SimPeer sender = sim.start("sender");
    sim.start("other", sender.address().toString());
    sim.runFor(90_000);
    SimPeer newcomer = sim.start("newcomer", sender.address().toString());
    sim.runFor(2_000);
    sim.partition(List.of("newcomer"));
    sim.start("further", sender.address().toString());
    send(sender, 2_000);
    sim.runFor(30_000);
    sim.heal();
    sim.runFor(60_000);

    assertEquals(WINDOW, newcomer.heard().size());
    assertEquals(2_000 - WINDOW, newcomer.peer().missedEvents());
  }

  @Test
  void eventsFromBeforeAJoinAreNotCounted() {
    SimPeer sender = sim.start("sender");
    sim.start("other", sender.address().toString());
    sim.runFor(5_000);
    send(sender, 3_000);
    SimPeer newcomer = sim.start("newcomer", sender.address().toString());
    sim.runFor(5_000);
    send(sender, 600);
    sim.runFor(60_000);
    assertEquals(600, newcomer.heard().size());
    assertEquals(0, newcomer.peer().missedEvents());
  }
}
