package io.gossip.core.protocol.detection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.message.Ack;
import io.gossip.core.message.Announcement;
import io.gossip.core.message.IndirectPing;
import io.gossip.core.message.Ping;
import io.gossip.core.message.Suspect;
import io.gossip.core.protocol.Detection;
import io.gossip.core.protocol.Fixture;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.RecordedEffects;
import io.gossip.core.protocol.RecordedEffects.Delay;
import io.gossip.core.protocol.RecordedEffects.Packet;
import io.gossip.core.protocol.StreamFailure;
import io.gossip.core.protocol.Wakeup;
import io.gossip.core.protocol.table.Entry;
import io.gossip.member.Bytes;
import io.gossip.member.Evidence.Attempt;
import io.gossip.member.Evidence.Outcome;
import io.gossip.member.MemberAddress;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The successors of n1 on the ring are n5, n7 and n2. */
class CutDetectorTest {
  private final Fixture peer = new Fixture("n1", Fixture.OWN, ProtocolConfig.lan());
  private final RecordedEffects out = peer.out;
  private final CutDetector cuts = peer.rules.cuts();

  @BeforeEach
  void addMembers() {
    for (int i = 2; i <= 8; i++) {
      peer.ours("n" + i, i);
    }
  }

  private Entry member(String name) {
    return peer.core.members().get(name);
  }

  private List<Ping> pings() {
    return out.packets.stream()
        .map(packet -> packet.first(Ping.class))
        .filter(ping -> ping != null)
        .toList();
  }

  private List<String> pinged() {
    return pings().stream().map(Ping::node).toList();
  }

  private void step(long millis) {
    assertTrue(out.wakeups.contains(new Delay(millis, new Wakeup.SweepDue())));
    out.clear();
    peer.now += millis;
    peer.rules.woken(peer.now, new Wakeup.SweepDue(), out);
  }

  private void sweepWithout(String... lost) {
    cuts.start(peer.now, List.of(), out);
    for (int i = 0; i < 2; i++) {
      pings().stream()
          .filter(ping -> !List.of(lost).contains(ping.node()))
          .forEach(ping -> assertTrue(cuts.acked(ping.seqNo())));
      step(500);
    }
  }

  private List<Packet> relayed(String target) {
    return out.packets.stream()
        .filter(packet -> packet.first(IndirectPing.class) != null)
        .filter(packet -> packet.first(IndirectPing.class).node().equals(target))
        .toList();
  }

  private void nack(String target, int count) {
    relayed(target).stream()
        .filter(packet -> packet.first(IndirectPing.class).nack())
        .limit(count)
        .forEach(
            packet -> cuts.nacked(peer.now, packet.first(IndirectPing.class).seqNo(), packet.to()));
  }

  private void suspect(String name, String accuser) {
    peer.rules.suspectRule().apply(peer.now, new Suspect(3, name, accuser), null, out);
  }

  private List<String> accused() {
    return out.changes.stream().map(change -> change.record().name()).toList();
  }

  @Test
  void twoMissingMembersStartOneSweep() {
    peer.core.health().contactConfirmed(peer.now);
    suspect("n3", "n4");
    cuts.settle(peer.now, out);
    assertEquals(List.of(), pinged());
    peer.core.health().crashDeclared(peer.now);
    cuts.settle(peer.now, out);
    cuts.settle(peer.now, out);
    assertEquals(List.of("n5", "n7", "n2"), pinged());
    assertFalse(cuts.acked(999));
  }

  @Test
  void aStalledPeerDoesNotSweep() {
    peer.core.health().stalled(peer.now, 1_000);
    cuts.start(peer.now, List.of(), out);
    assertEquals(List.of(), pinged());
  }

  @Test
  void sweepsAreOffWithoutWatchers() {
    Fixture plain = new Fixture(ProtocolConfig.lan().with(Detection.ALL.withWatchers(0)));
    plain.rules.cuts().start(plain.now, List.of(plain.ours("a", 1)), out);
    assertEquals(List.of(), pinged());
  }

  @Test
  void aMemberThatThisPeerAccusedIsToldOfTheSuspicion() {
    suspect("n3", "n1");
    cuts.start(peer.now, List.of(), out);
    assertEquals(List.of("n5", "n7", "n2", "n3"), pinged());
    assertNull(out.packets.get(0).first(Suspect.class));
    assertEquals(new Suspect(3, "n3", "n1"), out.packets.get(3).first(Suspect.class));
  }

  @Test
  void aStepLastsAtLeastAFifthOfTheProbeTimeout() {
    RoundTrips.measured(peer.core, member("n5"), 1);
    cuts.start(peer.now, List.of(), out);
    assertEquals(List.of(new Delay(100, new Wakeup.SweepDue())), out.wakeups);
  }

  @Test
  void aSingleSilentMemberIsLeftToTheOrdinaryProbe() {
    sweepWithout("n5");
    assertEquals(List.of(), out.packets);
  }

  @Test
  void aSilentSuspectIsNotCountedTwice() {
    suspect("n5", "n4");
    sweepWithout("n5");
    assertEquals(List.of(), out.packets);
  }

  @ParameterizedTest
  @CsvSource({"n1, n7", "n4, n5 n7"})
  void aSuspectIsProbedOnlyIfThisPeerCanConfirmIt(String accuser, String probed) {
    suspect("n5", accuser);
    sweepWithout("n5", "n7");
    assertEquals(probed, String.join(" ", pinged()));
  }

  @Test
  void silentMembersAreProbedThroughDistinctRelaysAndOverTcp() {
    sweepWithout("n5", "n7");
    assertEquals(pings(), out.streams.stream().map(RecordedEffects.Stream::request).toList());
    for (String target : List.of("n5", "n7")) {
      List<MemberAddress> relays = relayed(target).stream().map(Packet::to).toList();
      assertTrue(relays.size() > 3, "three responders and a random sample");
      assertEquals(relays.size(), Set.copyOf(relays).size());
      assertFalse(relays.contains(Fixture.OWN));
      assertFalse(relays.contains(member(target).address()));
    }
  }

  @Test
  void aSuspicionNeedsAMajorityOfNacksAndListsTheAttempts() {
    sweepWithout("n5", "n7");
    nack("n5", 2);
    nack("n7", 1);
    peer.rules
        .client()
        .failed(peer.now + 7, out.streams.get(0).token(), StreamFailure.RESET, "", out);
    step(1_000);
    assertEquals(List.of("n5"), accused());
    List<Attempt> attempts = out.changes.get(0).evidence().attempts();
    assertEquals(
        List.of(Outcome.SILENT, Outcome.NACK, Outcome.NACK, Outcome.SILENT, Outcome.ENDED),
        attempts.stream().map(Attempt::outcome).toList());
    assertEquals(
        List.of(0.0, 0.0, 0.0, 1_000.0, 7.0), attempts.stream().map(Attempt::millis).toList());
  }

  @Test
  void halfOfTheNacksAreNoMajority() {
    sweepWithout("n5", "n7", "n2", "n3", "n4");
    nack("n5", 1);
    nack("n7", 2);
    step(1_000);
    assertEquals(List.of("n7"), accused());
  }

  @Test
  void membersThatRespondOrRefuteDuringTheProbeAreNotSuspected() {
    sweepWithout("n5", "n7", "n2");
    pinged().forEach(name -> nack(name, 3));
    peer.rules
        .client()
        .answered(
            peer.now,
            out.streams.get(0).token(),
            new Ack(pings().get(0).seqNo(), Bytes.NIL, Announcement.PLAIN),
            out);
    member("n7").incarnation(4);
    step(1_000);
    assertEquals(List.of("n2"), accused());
  }

  @Test
  void aRefusedConnectionStartsACrashConfirmation() {
    sweepWithout("n5", "n7");
    peer.rules
        .client()
        .failed(peer.now, out.streams.get(0).token(), StreamFailure.REFUSED, "", out);
    assertEquals(new Wakeup.InquestDue("n5", 1), out.wakeup(Wakeup.InquestDue.class));
  }

  @Test
  void aLargeClusterWithEqualViewsIsSweptTenSecondsAfterTheStart() {
    for (int i = 9; i <= 100; i++) {
      peer.ours("n" + i, i);
    }
    peer.core.self().startedAt(peer.now);
    cuts.start(peer.now + 9_999, List.of(), out);
    assertEquals(0, pings().size());
    cuts.start(peer.now + 10_000, List.of(), out);
    assertEquals(3, pings().size());
  }

  @Test
  void aProbeWithoutAnyResponseStartsASweep() {
    peer.rules.prober().atOnce(peer.now, member("n3"), out);
    peer.rules.woken(peer.now + 500, out.wakeup(Wakeup.PingLate.class), out);
    out.packets.clear();
    peer.rules.woken(peer.now + 1_000, out.wakeup(Wakeup.RelaysLate.class), out);
    assertEquals(List.of("n5", "n7", "n2", "n3"), pinged().subList(0, 4));
  }
}
