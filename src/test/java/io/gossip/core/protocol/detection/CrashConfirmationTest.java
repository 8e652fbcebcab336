package io.gossip.core.protocol.detection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.message.Ack;
import io.gossip.core.message.Announcement;
import io.gossip.core.message.Announcement.RefusalAsked;
import io.gossip.core.message.Announcement.RefusalSeen;
import io.gossip.core.message.GossipMessage;
import io.gossip.core.message.IndirectPing;
import io.gossip.core.message.Ping;
import io.gossip.core.protocol.Fixture;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.RecordedEffects;
import io.gossip.core.protocol.RecordedEffects.Delay;
import io.gossip.core.protocol.StreamFailure;
import io.gossip.core.protocol.Wakeup;
import io.gossip.core.protocol.membership.RejectedPorts;
import io.gossip.core.protocol.table.Entry;
import io.gossip.member.Bytes;
import io.gossip.member.Evidence;
import io.gossip.member.Evidence.Attempt;
import io.gossip.member.Evidence.Outcome;
import io.gossip.member.Evidence.Way;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalDouble;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Crash confirmations that advance only through the timers that they request. */
class CrashConfirmationTest {
  private static final long START = 1_000_000;

  private record Timer(long at, Wakeup wakeup) {}

  private final Fixture peer = new Fixture(ProtocolConfig.lan());
  private final RecordedEffects out = peer.out;
  private final Inquests inquests = peer.rules.inquests();
  private final RejectedPorts ports = peer.rules.rejectedPorts();
  private final List<Timer> timers = new ArrayList<>();
  private final Set<MemberAddress> crashed = new HashSet<>();
  private final Entry target = crash(peer.ours("target", 1));
  private final Entry witness = peer.ours("witness", 2);
  private StreamFailure failure = StreamFailure.REFUSED;
  private int handledStreams;

  private Entry crash(Entry member) {
    member.mark(Entry.Mark.ACCEPTED, true);
    crashed.add(member.address());
    return member;
  }

  /** A connection to a crashed member fails after one millisecond. */
  private void run(int millis) {
    for (int i = 0; i < millis; i++) {
      out.wakeups.forEach(
          delay -> timers.add(new Timer(peer.now + delay.millis(), delay.wakeup())));
      out.wakeups.clear();
      peer.now++;
      for (int end = out.streams.size(); handledStreams < end; handledStreams++) {
        RecordedEffects.Stream stream = out.streams.get(handledStreams);
        if (crashed.contains(stream.to())) {
          peer.rules.client().failed(peer.now, stream.token(), failure, "", out);
        }
      }
      for (Timer timer : timers) {
        if (timer.at() == peer.now) {
          peer.rules.woken(peer.now, timer.wakeup(), out);
        }
      }
    }
  }

  private <M extends GossipMessage> List<M> sent(Entry to, Class<M> kind) {
    return out.packets.stream()
        .filter(packet -> packet.to().equals(to.address()))
        .map(packet -> packet.first(kind))
        .filter(message -> message != null)
        .toList();
  }

  private List<Ping> questions() {
    return sent(witness, Ping.class).stream()
        .filter(ping -> ping.announcement().field(RefusalAsked.class) != null)
        .toList();
  }

  private void confirm() {
    Announcement seen = Announcement.of(new RefusalSeen(true, true));
    questions()
        .forEach(ping -> inquests.acked(peer.now, new Ack(ping.seqNo(), Bytes.NIL, seen), out));
  }

  private long relaySeqNo(Entry relay) {
    return sent(relay, IndirectPing.class).get(0).seqNo();
  }

  private static Ack ack(long seqNo) {
    return new Ack(seqNo, Bytes.NIL, Announcement.PLAIN);
  }

  private boolean receiveQuestion() {
    return inquests.asked(
        peer.now, 77, witness.address(), witness, new RefusalAsked("target", 3), out);
  }

  private List<RefusalSeen> responses() {
    return sent(witness, Ack.class).stream()
        .map(ack -> ack.announcement().field(RefusalSeen.class))
        .toList();
  }

  private void endWatch(boolean orderly) {
    assertTrue(
        inquests.begin(
            peer.now, target, new Attempt(START, Way.WATCH, "", Outcome.ENDED, 0), orderly, out));
  }

  @Test
  void theEvidenceRecordsTheDurationOfEachAttempt() {
    target.rttMillis(2);
    inquests.begin(peer.now, target, out);
    run(30);
    confirm();
    Evidence evidence = out.changes.get(0).evidence();
    assertEquals(
        List.of(
            new Attempt(START, Way.PING, "", Outcome.SILENT, 30),
            new Attempt(START, Way.CONNECT, "", Outcome.REFUSED, 1),
            new Attempt(START + 21, Way.CONNECT, "", Outcome.REFUSED, 1),
            new Attempt(START, Way.CONNECT, "witness", Outcome.REFUSED, 30)),
        evidence.attempts());
    assertEquals(OptionalDouble.of(2), evidence.rttMillis());
  }

  @Test
  void anUnhealthyPeerWaitsLongerForThePing() {
    peer.core.health().adjustScore(3);
    inquests.begin(peer.now, target, out);
    run(1);
    confirm();
    run(78);
    assertEquals(MemberState.ALIVE, target.state());
    run(1);
    assertEquals(MemberState.DEAD, target.state());
  }

  @Test
  void aSilentWitnessIsAskedAgainAtDoublingIntervals() {
    inquests.begin(peer.now, target, out);
    run(1);
    for (int pause : new int[] {60, 120, 240}) {
      out.packets.clear();
      run(pause - 1);
      assertEquals(0, questions().size());
      run(1);
      assertEquals(1, questions().size());
    }
  }

  @Test
  void aBrokenConnectionIsRetriedTenTimes() {
    failure = StreamFailure.RESET;
    inquests.begin(peer.now, target, out);
    run(300);
    assertEquals(11, out.streams.size());
    run(1_200);
    assertEquals(11, out.streams.size());
    assertEquals(MemberState.ALIVE, target.state());
  }

  @Test
  void theLastSurvivorAlsoDeclaresItsWitnessFailed() {
    crash(witness);
    inquests.begin(peer.now, target, out);
    run(100);
    assertEquals(MemberState.DEAD, target.state());
    assertEquals(MemberState.DEAD, witness.state());
  }

  @Test
  void aWitnessDeclaresNoFailureEvenAfterTheRequesterHasLeft() {
    receiveQuestion();
    peer.core.members().become(witness, MemberState.LEFT, peer.now);
    run(100);
    assertEquals(MemberState.ALIVE, target.state());
  }

  @Test
  void theDeclarationWaitsForTheNackOfASerfAgent() {
    Entry agent = peer.ours("agent", 3);
    agent.mark(Entry.Mark.ANNOUNCED, false);
    inquests.begin(peer.now, target, out);
    run(30);
    confirm();
    inquests.nacked(peer.now, relaySeqNo(witness), out);
    assertEquals(MemberState.ALIVE, target.state());
    inquests.nacked(peer.now, relaySeqNo(agent), out);
    assertEquals(MemberState.DEAD, target.state());
  }

  @Test
  void aNackIsNoConfirmation() {
    inquests.begin(peer.now, target, out);
    run(30);
    assertTrue(inquests.acked(peer.now, ack(questions().get(0).seqNo()), out));
    inquests.nacked(peer.now, relaySeqNo(witness), out);
    run(100);
    assertEquals(MemberState.ALIVE, target.state());
  }

  @Test
  void aRelayedAckRevealsAFirewallUntilThePortAcceptsAgain() {
    inquests.begin(peer.now, target, out);
    run(1);
    assertTrue(inquests.acked(peer.now, ack(relaySeqNo(witness)), out));
    run(100);
    assertEquals(1, questions().size());
    assertEquals(List.of("target"), ports.names());
    assertTrue(receiveQuestion());
    assertEquals(List.of(new RefusalSeen(false, false)), responses());
    out.clear();
    peer.now += 5_000;
    ports.due(peer.now, out);
    peer.rules.client().answered(peer.now, out.streams.get(0).token(), ack(1), out);
    assertEquals(List.of(), ports.names());
  }

  @Test
  void aCompletedCheckAnswersEachQuestionOnceAndImmediately() {
    receiveQuestion();
    run(30);
    assertTrue(receiveQuestion());
    assertEquals(Collections.nCopies(2, new RefusalSeen(true, true)), responses());
  }

  @Test
  void upToThirtyTwoRequestersAreToldThatTheTargetResponds() {
    for (int i = 0; i < 32; i++) {
      assertTrue(receiveQuestion());
    }
    assertFalse(receiveQuestion());
    inquests.acked(peer.now, ack(sent(target, Ping.class).get(0).seqNo()), out);
    assertEquals(Collections.nCopies(32, new RefusalSeen(false, true)), responses());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aWitnessThatFindsItsOwnEvidenceAsksTheOthers(boolean watched) {
    receiveQuestion();
    run(5);
    assertEquals(0, questions().size());
    if (watched) {
      endWatch(false);
    } else {
      inquests.begin(peer.now, target, out);
    }
    assertEquals(1, questions().size());
  }

  @ParameterizedTest
  @CsvSource({"false, 0", "true, 3"})
  void manyRefusingPortsCountAsCrashesOnlyAfterAnOrderlyClose(boolean orderly, int failed) {
    endWatch(orderly);
    inquests.begin(peer.now, crash(peer.ours("b", 3)), out);
    inquests.begin(peer.now, crash(peer.ours("c", 4)), out);
    run(30);
    confirm();
    assertEquals(failed, peer.core.members().count(MemberState.DEAD));
  }

  @Test
  void aLargeClusterSuppliesEightWitnessesAmongSixtyFourRelays() {
    for (int i = 3; i < 100; i++) {
      peer.ours("n" + i, i);
    }
    Witnesses witnesses = new Witnesses(peer.core, target, out);
    assertEquals(8, witnesses.pending().size());
    assertEquals(64, out.packets.size());
    assertEquals(
        9,
        out.packets.stream()
            .map(packet -> packet.first(IndirectPing.class).seqNo())
            .distinct()
            .count());
    assertFalse(
        witnesses.nacked(relaySeqNo(witnesses.pending().get(0))),
        "a peer must check the port itself");
    assertNotEquals(witnesses.pending(), new Witnesses(peer.core, target, out).pending());
  }

  @Test
  void theWanProfileWaitsLongEnoughForANack() {
    Fixture wan = new Fixture(ProtocolConfig.wan());
    wan.rules.inquests().begin(wan.now, wan.ours("a", 1), out);
    assertEquals(List.of(3_000L, 6_500L), out.wakeups.stream().map(Delay::millis).toList());
  }
}
