package io.gossip.core.protocol.detection;

import static io.gossip.member.MemberState.ALIVE;
import static io.gossip.member.MemberState.SUSPECT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.message.Ack;
import io.gossip.core.message.Announcement;
import io.gossip.core.message.Announcement.SeenAt;
import io.gossip.core.message.Announcement.SelfDoubted;
import io.gossip.core.message.IndirectPing;
import io.gossip.core.message.Nack;
import io.gossip.core.message.Ping;
import io.gossip.core.message.Source;
import io.gossip.core.message.Suspect;
import io.gossip.core.protocol.Fixture;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.RecordedEffects;
import io.gossip.core.protocol.RecordedEffects.Delay;
import io.gossip.core.protocol.Refusal;
import io.gossip.core.protocol.StreamFailure;
import io.gossip.core.protocol.Wakeup;
import io.gossip.core.protocol.table.Entry;
import io.gossip.core.protocol.table.Suspicion;
import io.gossip.member.Bytes;
import io.gossip.member.Evidence.Attempt;
import io.gossip.member.Evidence.Outcome;
import io.gossip.member.Evidence.Way;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberState;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** One probe, step by step, as memberlist §11 describes it. */
class ProbingTest {
  private final Fixture fixture = new Fixture(ProtocolConfig.lan());
  private final RecordedEffects out = fixture.out;
  private Entry target;
  private Ping ping;

  @BeforeEach
  void probeTheOnlyOther() {
    target = fixture.add("n", Fixture.FIRST, ALIVE, 5, Bytes.EMPTY);
    fixture.rules.prober().due(fixture.now, out);
    ping = out.packets.get(0).first(Ping.class);
  }

  private Ack ack(long seqNo) {
    return new Ack(seqNo, Bytes.NIL, Announcement.NONE);
  }

  private void addRelays(int count) {
    for (int i = 0; i < count; i++) {
      MemberAddress address = MemberAddress.parse("10.0.1." + i + ":7946");
      fixture.add("relay" + i, address, ALIVE, 1, Bytes.EMPTY);
    }
  }

  @Test
  void pingsTheMemberByNameFromOurAddress() {
    assertEquals("n", ping.node());
    assertEquals(new Source(Fixture.OWN, "self"), ping.source());
    assertEquals(Fixture.FIRST, out.packets.get(0).to());
    assertFalse(out.packets.get(0).checksummed(), "plain pings carry no CRC");
  }

  @Test
  void anAckEndsTheProbeAndMeasuresTheRoundTrip() {
    fixture.core.health().adjustScore(3);
    fixture.core.nanos(fixture.core.nanos() + 12_000_000);
    assertTrue(
        fixture.rules.prober().acked(fixture.now + 12, ack(ping.seqNo()), Fixture.FIRST, out));
    assertEquals(12, target.rttMillis());
    assertEquals(2, fixture.core.health().score());
    fixture.rules.prober().over(fixture.now + 1_000, ping.seqNo(), out);
    assertEquals(ALIVE, target.state());
  }

  @Test
  void tellsOfSilenceOnceAtEachStep() {
    fixture.rules.prober().pingLate(fixture.now, ping.seqNo() + 1, out);
    assertEquals(0, out.unanswered[0]);
    fixture.rules.prober().pingLate(fixture.now, ping.seqNo(), out);
    assertEquals(1, out.unanswered[0]);
    assertEquals(0, out.unanswered[1]);
    fixture.rules.prober().over(fixture.now, ping.seqNo(), out);
    fixture.rules.prober().over(fixture.now, ping.seqNo(), out);
    assertEquals(1, out.unanswered[1]);
  }

  @Test
  void anAckOfAnotherNumberIsNotOurs() {
    assertFalse(
        fixture.rules.prober().acked(fixture.now, ack(ping.seqNo() + 1), Fixture.FIRST, out));
  }

  @Test
  void asksOthersAndTriesTcpWhenTheAckIsLate() {
    addRelays(5);
    fixture.rules.prober().pingLate(fixture.now, ping.seqNo(), out);
    List<IndirectPing> asked =
        out.packets.stream()
            .map(packet -> packet.first(IndirectPing.class))
            .filter(request -> request != null)
            .toList();
    assertEquals(3, asked.size());
    assertTrue(asked.stream().allMatch(request -> request.nack() && request.node().equals("n")));
    assertEquals(1, out.streams.size());
    assertEquals(Fixture.FIRST, out.streams.get(0).to());
  }

  @Test
  void aTcpAnswerSavesTheMember() {
    fixture.rules.prober().pingLate(fixture.now, ping.seqNo(), out);
    fixture
        .rules
        .client()
        .answered(fixture.now, out.streams.get(0).token(), ack(ping.seqNo()), out);
    fixture.rules.prober().over(fixture.now + 1_000, ping.seqNo(), out);
    assertEquals(ALIVE, target.state());
  }

  @Test
  void silenceIsASuspicionOfOursAndOurHealthSuffers() {
    fixture.rules.prober().pingLate(fixture.now, ping.seqNo(), out);
    fixture.rules.prober().over(fixture.now + 1_000, ping.seqNo(), out);
    assertEquals(SUSPECT, target.state());
    assertEquals("self", target.suspicion().accuser());
    assertEquals(1, fixture.core.health().score());
  }

  @Test
  void onlyMissingNacksCountAgainstOurHealth() {
    addRelays(3);
    fixture.rules.prober().pingLate(fixture.now, ping.seqNo(), out);
    fixture.rules.prober().nacked(fixture.now, ping.seqNo(), Fixture.SECOND);
    fixture.rules.prober().nacked(fixture.now, ping.seqNo(), Fixture.SECOND);
    fixture.rules.prober().over(fixture.now + 1_000, ping.seqNo(), out);
    assertEquals(SUSPECT, target.state());
    assertEquals(1, fixture.core.health().score());
  }

  @Test
  void aPoorHealthScoreStretchesTheProbe() {
    fixture.rules.prober().acked(fixture.now, ack(ping.seqNo()), Fixture.FIRST, out);
    fixture.core.health().adjustScore(3);
    out.clear();
    fixture.rules.prober().due(fixture.now, out);
    assertTrue(
        out.wakeups.stream()
            .anyMatch(
                delay -> delay.wakeup() instanceof Wakeup.ProbeOver && delay.millis() == 4_000));
  }

  @Test
  void aSuspectHearsOfItsSuspicionWithThePing() {
    fixture.rules.prober().over(fixture.now + 1_000, ping.seqNo(), out);
    out.clear();
    fixture.rules.prober().due(fixture.now + 1_000, out);
    RecordedEffects.Packet packet = out.packets.get(0);
    assertNotNull(packet.first(Ping.class));
    assertEquals(new Suspect(5, "n", "self"), packet.first(Suspect.class));
    assertTrue(packet.checksummed());
  }

  @Test
  void onlyOneProbeIsUnderWayAtATime() {
    out.clear();
    fixture.rules.prober().due(fixture.now + 500, out);
    assertTrue(out.packets.isEmpty());
  }

  @Test
  void successiveProbesOfOneMemberAreAtMostTwoRoundsApart() {
    fixture.rules.prober().acked(fixture.now, ack(ping.seqNo()), Fixture.FIRST, out);
    addRelays(9);
    int others = 10;
    int gap = 0;
    for (int i = 0; i < 400; i++) {
      out.clear();
      fixture.rules.prober().due(fixture.now, out);
      Ping next = out.packets.get(0).first(Ping.class);
      fixture.rules.prober().acked(fixture.now, ack(next.seqNo()), Fixture.FIRST, out);
      gap = next.node().equals("n") ? 0 : gap + 1;
      assertTrue(gap <= 2 * others - 1, "SWIM §4.3 bounds the gap by 2n-1");
    }
  }

  @Test
  void relaysAPingAndItsAckUnderTheAskersNumber() {
    MemberAddress asker = MemberAddress.parse("10.0.9.9:7946");
    out.clear();
    fixture
        .rules
        .relays()
        .ping(
            new IndirectPing(77, Fixture.FIRST, "n", true, new Source(asker, "asker")),
            Fixture.SECOND,
            out);
    Ping relayed = out.packets.get(0).first(Ping.class);
    assertTrue(fixture.rules.relays().acked(ack(relayed.seqNo()), out));
    assertEquals(asker, out.packets.get(1).to());
    assertEquals(77, out.packets.get(1).first(Ack.class).seqNo());
    fixture.rules.relays().late(relayed.seqNo(), out);
    assertEquals(2, out.packets.size(), "no nack after an ack");
  }

  @Test
  void aRelayThatHearsNothingSaysSo() {
    out.clear();
    fixture
        .rules
        .relays()
        .ping(new IndirectPing(77, Fixture.FIRST, "n", true, Source.NONE), Fixture.SECOND, out);
    Ping relayed = out.packets.get(0).first(Ping.class);
    fixture.rules.relays().late(relayed.seqNo(), out);
    assertEquals(Fixture.SECOND, out.packets.get(1).to());
    assertEquals(77, out.packets.get(1).first(Nack.class).seqNo());

    assertTrue(fixture.rules.relays().acked(ack(relayed.seqNo()), out), "it still counts there");
    assertEquals(77, out.packets.get(2).first(Ack.class).seqNo());
  }

  @Test
  void aRelayForgetsAPingWhenItsWholeTimeoutIsOver() {
    out.clear();
    fixture
        .rules
        .relays()
        .ping(new IndirectPing(77, Fixture.FIRST, "n", true, Source.NONE), Fixture.SECOND, out);
    Ping relayed = out.packets.get(0).first(Ping.class);
    fixture.rules.relays().late(relayed.seqNo(), out);
    fixture.rules.relays().late(relayed.seqNo(), out);
    assertEquals(2, out.packets.size(), "one nack");
    assertFalse(fixture.rules.relays().acked(ack(relayed.seqNo()), out));
  }

  @Test
  void relaysAreBounded() {
    for (int i = 0; i < 3_000; i++) {
      fixture
          .rules
          .relays()
          .ping(new IndirectPing(i, Fixture.FIRST, "n", true, Source.NONE), Fixture.SECOND, out);
    }
    assertTrue(out.refusals.contains(Refusal.BUSY));
    assertNull(out.wakeup(Wakeup.LeaveOver.class));
  }

  /** Ends the probe that was begun before the test, and begins another of the same member. */
  private void probeAgain() {
    fixture.rules.prober().acked(fixture.now, ack(ping.seqNo()), Fixture.FIRST, out);
    out.clear();
    fixture.rules.prober().due(fixture.now, out);
    ping = out.packets.get(0).first(Ping.class);
  }

  private boolean acked(Announcement said) {
    Ack ack = new Ack(ping.seqNo(), Bytes.NIL, said);
    return fixture.rules.prober().acked(fixture.now, ack, Fixture.FIRST, out);
  }

  /** What became of the target after its probe has ended without an answer. */
  private MemberState over() {
    fixture.rules.prober().over(fixture.now, ping.seqNo(), out);
    return target.state();
  }

  @Test
  void whoAnswersQuicklyIsAskedForSoonerTheNextTime() {
    assertTrue(out.wakeups.contains(new Delay(500, new Wakeup.PingLate(ping.seqNo()))));
    fixture.core.nanos(5_000_000);
    probeAgain();
    for (int i = 0; i < 20; i++) {
      fixture.core.nanos(fixture.core.nanos() + 3_000_000);
      probeAgain();
    }
    assertEquals(3.0, out.measured.get("n"));
    long patience =
        out.wakeups.stream()
            .filter(delay -> delay.wakeup() instanceof Wakeup.PingLate)
            .mapToLong(Delay::millis)
            .findFirst()
            .orElseThrow();
    assertTrue(patience < 100, patience + " ms for a round trip of 3 ms");
  }

  @Test
  void anAnswerTellsOfTheMemberWhatItSaysOfItself() {
    MemberAddress seen = MemberAddress.parse("192.0.2.1:7946");
    assertTrue(acked(Announcement.of(new SeenAt(seen), new SelfDoubted(2_000))));
    assertTrue(target.announced());
    assertEquals(List.of(seen), out.mirrored);
    assertTrue(fixture.core.health().inGracePeriod(fixture.now, "n"));
  }

  /** Whatever address its answers come from. */
  @Test
  void anAnswerFromBehindAnotherAddressIsTheMembersOwn() {
    Ack ack = new Ack(ping.seqNo(), Bytes.NIL, Announcement.PLAIN);
    assertTrue(fixture.rules.prober().acked(fixture.now, ack, Fixture.SECOND, out));
    assertTrue(target.announced());
  }

  @Test
  void anAnswerAfterTheTimeoutMeasuresNothing() {
    fixture.now += 500;
    probeAgain();
    assertEquals(1, out.measured.size(), "at the last moment");
    out.measured.clear();
    fixture.now += 501;
    acked(Announcement.PLAIN);
    assertEquals(0, out.measured.size());
  }

  @Test
  void aPortThatRefusesIsLookedIntoAndOneThatIsSilentIsNot() {
    fixture.rules.prober().pingLate(fixture.now, ping.seqNo(), out);
    long tcp = out.streams.get(0).token();
    fixture.rules.client().failed(fixture.now, tcp, StreamFailure.TIMEOUT, "", out);
    assertEquals(1, out.streams.size());
    probeAgain();
    fixture.rules.prober().pingLate(fixture.now, ping.seqNo(), out);
    tcp = out.streams.get(0).token();
    fixture.now += 3;
    fixture.rules.client().failed(fixture.now, tcp, StreamFailure.REFUSED, "", out);
    assertEquals(2, out.streams.size(), "it is tried once more");
    fixture.now += 997;
    assertEquals(SUSPECT, over());
    Attempt refused = target.suspicion().attempts().get(1);
    assertEquals(Outcome.REFUSED, refused.outcome());
    assertEquals(3, refused.millis());
  }

  /** UDP may be blocked where TCP is not. */
  @Test
  void anAnswerOverTcpIsAsGoodAsAnyAndEvidenceInASuspicion() {
    fixture.core.health().adjustScore(3);
    fixture.core.members().become(target, SUSPECT, fixture.now);
    target.suspicion(new Suspicion("x", fixture.now, 0, 4_000, 24_000));
    fixture.rules.prober().pingLate(fixture.now, ping.seqNo(), out);
    fixture.rules.prober().tcpAcked(ping.seqNo());
    assertTrue(target.is(Entry.Mark.ACCEPTED));
    fixture.now += 1_000;
    over();
    assertEquals(2, fixture.core.health().score());
    Attempt answer = target.suspicion().attempts().get(0);
    assertEquals(Way.TCP, answer.way());
    assertEquals(Outcome.ANSWERED, answer.outcome());
    assertEquals(1_000, answer.millis());
  }

  @Test
  void aPauseOfAQuarterOfTheProbeExtendsIt() {
    fixture.rules.prober().stoodStill(250);
    fixture.now += 1_000;
    assertEquals(ALIVE, over());
    fixture.now += 1_000;
    fixture.rules.prober().stoodStill(499);
    assertEquals(SUSPECT, over(), "less than a quarter of the extended probe");
  }

  /** The timer came late, so the ack may be unread. */
  @Test
  void aProbeThatEndsMuchTooLateIsRepeatedAndALateAckEndsIt() {
    fixture.now += 9_000;
    out.clear();
    assertEquals(ALIVE, over());
    assertEquals(ping.seqNo(), out.packets.get(0).first(Ping.class).seqNo());
    assertTrue(acked(Announcement.PLAIN));
    fixture.now += 1_000;
    assertEquals(ALIVE, over());
  }

  @Test
  void aPeerThatKeepsStallingSuspectsASilentMemberAfterThreeIntervals() {
    fixture.now += 1_500;
    assertEquals(ALIVE, over());
    fixture.now += 1_500;
    assertEquals(SUSPECT, over());
  }

  /** It hears nothing, but its pings arrive and ask for patience. */
  @Test
  void aMemberThatKeepsReportingStallsIsSuspectedAfterThreeIntervals() {
    for (MemberState expected : List.of(ALIVE, ALIVE, SUSPECT)) {
      fixture.now += 1_000;
      fixture.core.health().graceRequested(fixture.now, target.name(), 5_000);
      assertEquals(expected, over());
    }
  }

  /** Where many start at once all of them are slow. */
  @Test
  void whoHasJustComeToALargeGroupAccusesNobodyForAWhile() {
    for (int[] othersAndSeconds : new int[][] {{48, 5}, {98, 10}, {200, 10}}) {
      Fixture group = new Fixture(ProtocolConfig.lan());
      for (int i = 0; i < othersAndSeconds[0]; i++) {
        group.add("n" + i, MemberAddress.parse("10.0.1." + i + ":1"), ALIVE, 1, Bytes.EMPTY);
      }
      long started = group.now;
      group.core.self().startedAt(started);
      while (group.core.members().count(SUSPECT) == 0) {
        group.rules.prober().due(group.now, group.out);
        Ping sent = group.out.packets.get(group.out.packets.size() - 1).first(Ping.class);
        for (int second = group.core.health().score(); second >= 0; second--) {
          group.now += 1_000;
          group.core.health().messageReceived(group.now);
        }
        group.rules.prober().over(group.now, sent.seqNo(), group.out);
      }
      long accused = group.now - started;
      assertTrue(accused >= 1_000 * othersAndSeconds[1], accused + " ms");
      assertTrue(accused < 1_000 * othersAndSeconds[1] + 9_000, accused + " ms");
    }
  }

  @Test
  void whoIsInQuestionIsProbedNextUnlessItHasGone() {
    addRelays(9);
    Entry asked = fixture.core.members().get("relay7");
    for (boolean there : new boolean[] {true, false}) {
      fixture.rules.prober().atOnce(fixture.now, asked, out);
      if (!there) {
        fixture.core.members().become(asked, MemberState.LEFT, fixture.now);
      }
      probeAgain();
      assertEquals(there, ping.node().equals("relay7"));
    }
  }
}
