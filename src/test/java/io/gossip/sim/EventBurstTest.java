package io.gossip.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.LongSimulation;
import io.gossip.Seeds;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.member.MemberState;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Every accepted user event reaches every peer once. */
@LongSimulation
class EventBurstTest {
  private static final String SEED = "seed " + Seeds.first();

  static LongStream seeds() {
    return Seeds.exactly(3);
  }

  private static Simulation cluster(long seed, int members) {
    Simulation sim = new Simulation(seed, ProtocolConfig.lan(), Conditions.LAN);
    sim.withoutHistory();
    sim.startGroup(members);
    sim.runFor(20_000);
    return sim;
  }

  private static List<String> first(int count) {
    return IntStream.range(0, count).mapToObj(i -> "peer-" + i).toList();
  }

  @ParameterizedTest(name = "{0} members, {1} senders of {2} events of {3} bytes")
  @CsvSource({
    "2,1,5000,20",
    "4,1,5000,20",
    "4,3,5000,20",
    "4,3,4000,1000",
    "12,12,4000,1000",
    "100,1,5000,20",
    "100,3,5000,20",
    "100,3,1000,1000"
  })
  void aBurstArrivesWhole(int members, int count, int events, int bytes) {
    Simulation sim = cluster(Seeds.first(), members);
    EventSenders senders = new EventSenders(sim);
    first(count).forEach(sender -> senders.burst(sender, events, bytes));
    sim.runFor(60_000);

    assertEquals(count * events, senders.sent(), SEED);
    assertTrue(senders.longestWait() < 30_000, SEED + ": a call would have timed out");
    senders.assertAllReceivedOnce(SEED);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aBurstArrivesDespiteLossReorderingACrashAndAPause(long seed) {
    Simulation sim = cluster(seed, 30);
    sim.change(Conditions.LAN.withLoss(0.05).withReordering(0.1));
    EventSenders senders = new EventSenders(sim);
    first(3).forEach(sender -> senders.burst(sender, 2_000, 300));
    sim.runFor(300);
    sim.crash("peer-10");
    sim.pause("peer-24", 3_000);
    sim.runFor(60_000);

    senders.assertAllReceivedOnce("seed " + seed);
  }

  @ParameterizedTest(name = "{0} members, {1} events a millisecond")
  @CsvSource({"3,10", "4,6", "11,3", "100,1"})
  void evenRatesAreNeitherRefusedNorQueued(int members, int perMillisecond) {
    Simulation sim = cluster(Seeds.first(), members);
    EventSenders senders = new EventSenders(sim);
    senders.evenly(first(1), perMillisecond, 22, 5_000);
    sim.runFor(100);

    assertEquals(0, senders.refused(), SEED);
    assertTrue(senders.longestWait() <= 2, SEED + ": events wait only to share their packets");
    senders.assertAllReceivedOnce(SEED);
  }

  /** Limits states these rates. */
  @ParameterizedTest(name = "{0} members, {1} senders, {2} bytes")
  @CsvSource({"4,1,22,8100", "4,1,1000,500", "30,1,1000,500", "6,6,22,11900", "6,6,1000,2100"})
  void fullQueuesDrainAtTheDocumentedRate(int members, int count, int bytes, int perSecond) {
    Simulation sim = cluster(Seeds.first(), members);
    EventSenders senders = new EventSenders(sim);
    int offered = (bytes < 100 ? 24 : 12) / count;
    senders.evenly(first(count), offered, bytes, 5_000);
    int before = senders.sent();
    senders.evenly(first(count), offered, bytes, 10_000);

    int measured = (senders.sent() - before) / 10;
    assertEquals(perSecond, measured, 0.05 * perSecond, SEED);
  }

  @Test
  void aCallerThatWaitsForEachCallReachesTheRateOfLargeEvents() {
    Simulation sim = cluster(Seeds.first(), 4);
    EventSenders senders = new EventSenders(sim);
    for (int millis = 0; millis < 10_000; millis++) {
      senders.burst("peer-0", senders.sent() == senders.accepted() ? 1 : 0, 22);
      sim.runFor(1);
    }

    assertEquals(500, senders.sent() / 10.0, 25, SEED);
  }

  @Test
  void sendersThatNeverStopAreRefusedAndLoseNothing() {
    Simulation sim = cluster(Seeds.first(), 6);
    sim.change(Conditions.LAN.withLoss(0.01));
    EventSenders senders = new EventSenders(sim);
    senders.evenly(first(6), 12, 20, 6_000);
    sim.runFor(60_000);

    assertTrue(senders.refused() > 0, SEED);
    senders.assertAllReceivedOnce(SEED);
  }

  @Test
  void tagsAndOtherMembersEventsDoNotWaitBehindABurst() {
    Simulation sim = cluster(Seeds.first(), 40);
    EventSenders senders = new EventSenders(sim);
    first(3).forEach(sender -> senders.burst(sender, 2_000, 1_000));
    sim.runFor(1_000);

    sim.setTags("peer-0", Map.of("role", "changed"));
    EventSenders single = new EventSenders(sim);
    single.burst("peer-7", 1, 10);
    sim.runFor(30);

    assertTrue(senders.sent() < senders.accepted(), "the burst must still be running");
    for (SimPeer peer : sim.peers()) {
      String where = SEED + ", " + peer.name();
      assertEquals("changed", peer.member("peer-0").tags().get("role"), where);
      assertTrue(peer.heard().stream().anyMatch(event -> event.payload().length() == 10), where);
    }
    sim.runFor(10_000);
    sim.peers().forEach(peer -> assertEquals(40, peer.peer().counts().alive(), SEED));
  }

  @Test
  void aLeaveOvertakesTheQueueWhichIsStillSent() {
    Simulation sim = cluster(Seeds.first(), 4);
    EventSenders senders = new EventSenders(sim);
    senders.burst("peer-0", 700, 1_000);
    sim.leave("peer-0");
    sim.runFor(700);
    assertEquals(MemberState.LEFT, sim.peer("peer-1").stateOf("peer-0"), SEED);
    assertTrue(senders.sent() < 700, "the burst must still be running");

    sim.runFor(700);
    sim.crash("peer-0");
    sim.runFor(100);
    senders.assertAllReceivedOnce(SEED);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void membersThatJoinDuringABurstGetItsRestAndReportNoLoss(long seed) {
    Simulation sim = cluster(seed, 4);
    EventSenders senders = new EventSenders(sim);
    sim.crash("peer-3");
    senders.evenly(first(2), 2, 20, 2_000);
    int before = senders.accepted();
    sim.restart("peer-3", true);
    SimPeer newcomer = sim.start("newcomer", sim.peer("peer-2").address().toString());
    senders.evenly(first(2), 2, 20, 200);
    int joined = senders.accepted();
    senders.evenly(first(2), 2, 20, 2_000);
    sim.runFor(90_000);

    for (SimPeer peer : List.of(newcomer, sim.peer("peer-3"))) {
      String where = "seed " + seed + ", " + peer.name();
      List<Integer> numbers = peer.heard().stream().map(EventSenders::number).sorted().toList();
      assertEquals(numbers.size(), numbers.stream().distinct().count(), where);
      assertEquals(
          senders.accepted() - joined, numbers.stream().filter(n -> n >= joined).count(), where);
      assertTrue(numbers.get(0) > before - 100, where + ": got the old event " + numbers.get(0));
      assertEquals(0, peer.peer().missedEvents(), where);
    }
  }
}
