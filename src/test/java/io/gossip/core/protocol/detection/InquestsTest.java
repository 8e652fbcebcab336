package io.gossip.core.protocol.detection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.message.Ack;
import io.gossip.core.message.Announcement;
import io.gossip.core.message.Announcement.RefusalAsked;
import io.gossip.core.message.Announcement.RefusalSeen;
import io.gossip.core.message.Dead;
import io.gossip.core.message.Ping;
import io.gossip.core.protocol.Fixture;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.RecordedEffects;
import io.gossip.core.protocol.StreamFailure;
import io.gossip.core.protocol.Wakeup;
import io.gossip.core.protocol.table.Entry;
import io.gossip.member.Bytes;
import io.gossip.member.Evidence.Attempt;
import io.gossip.member.Evidence.Outcome;
import io.gossip.member.Evidence.Way;
import io.gossip.member.MemberState;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A refused connection is evidence of a crash if a witness confirms it. */
class InquestsTest {
  private final Fixture peer = new Fixture(ProtocolConfig.lan());
  private final RecordedEffects out = peer.out;
  private final List<Entry> others = new ArrayList<>();
  private Entry silent;

  @BeforeEach
  void group() {
    silent = peer.ours("silent", 1);
    silent.mark(Entry.Mark.ACCEPTED, true);
    for (int i = 2; i <= 6; i++) {
      others.add(peer.ours("other-" + i, i));
    }
  }

  private Inquests inquests() {
    return peer.rules.inquests();
  }

  private void refuse() {
    long token = out.streams.get(out.streams.size() - 1).token();
    peer.rules.client().failed(peer.now, token, StreamFailure.REFUSED, "", out);
  }

  private void wait(int millis) {
    peer.now += millis;
    inquests().due(peer.now, new Wakeup.InquestDue("silent", 1), out);
  }

  /** The requests that were sent to witnesses. */
  private List<Ping> questions() {
    return out.packets.stream()
        .map(packet -> packet.first(Ping.class))
        .filter(ping -> ping.announcement().field(RefusalAsked.class) != null)
        .toList();
  }

  /** All witnesses respond alike. */
  private void answer(boolean refused) {
    firstQuestions().forEach(question -> answer(question, new RefusalSeen(refused, true)));
  }

  private void answer(Ping question, RefusalSeen seen) {
    Ack ack = new Ack(question.seqNo(), Bytes.NIL, Announcement.of(seen));
    assertTrue(inquests().acked(peer.now, ack, out));
  }

  private List<Ping> firstQuestions() {
    return questions().subList(0, others.size());
  }

  @Test
  void twoRefusalsSilenceAndAConfirmationDeclareAFailure() {
    inquests().begin(peer.now, silent, out);
    peer.now += 12;
    refuse();
    assertEquals(5, questions().size());
    assertEquals(new RefusalAsked("silent", 3), about(questions().get(0)));
    assertEquals(1, out.streams.size());
    wait(19);
    assertEquals(1, out.streams.size(), "a port that is just being taken over refuses once");
    wait(1);
    assertEquals(2, out.streams.size());
    peer.now += 12;
    refuse();
    answer(true);
    wait(3);
    assertEquals(MemberState.ALIVE, silent.state(), "four round trips are not over");
    wait(1);
    assertEquals(MemberState.DEAD, silent.state());
    assertEquals(
        "declared failed by self: no response, and its port refuses connections",
        out.changes.get(out.changes.size() - 1).reason());
  }

  private static RefusalAsked about(Ping question) {
    return question.announcement().field(RefusalAsked.class);
  }

  @Test
  void aWitnessThatReachesTheMemberPreventsTheDeclaration() {
    inquests().begin(peer.now, silent, out);
    refuse();
    wait(20);
    refuse();
    answer(false);
    wait(2_000);
    assertEquals(MemberState.ALIVE, silent.state());
  }

  @Test
  void theDeclarationWaitsForEveryWitness() {
    inquests().begin(peer.now, silent, out);
    refuse();
    wait(20);
    refuse();
    List<Ping> asked = firstQuestions();
    asked.subList(1, 5).forEach(question -> answer(question, new RefusalSeen(true, true)));
    wait(900);
    assertEquals(MemberState.ALIVE, silent.state());
    assertEquals(asked.get(0), questions().get(5), "the silent witness is asked again");
    answer(asked.get(0), new RefusalSeen(true, true));
    assertEquals(MemberState.DEAD, silent.state());
  }

  /** Earlier releases send this response when they reach the member. */
  @Test
  void oneObjectionOutweighsAllConfirmations() {
    inquests().begin(peer.now, silent, out);
    refuse();
    wait(20);
    refuse();
    List<Ping> asked = firstQuestions();
    asked.forEach(
        question -> answer(question, new RefusalSeen(!question.equals(asked.get(4)), true)));
    wait(2_000);
    assertEquals(MemberState.ALIVE, silent.state());
  }

  @Test
  void aResponseFromTheMemberEndsTheCheck() {
    inquests().begin(peer.now, silent, out);
    Ping ping = out.packets.get(0).first(Ping.class);
    refuse();
    assertTrue(
        inquests().acked(peer.now, new Ack(ping.seqNo(), Bytes.NIL, Announcement.PLAIN), out));
    wait(20);
    assertEquals(1, out.streams.size(), "its port is not tried any more");
    assertFalse(
        inquests().acked(peer.now, new Ack(ping.seqNo(), Bytes.NIL, Announcement.PLAIN), out));
  }

  @Test
  void anAcceptedConnectionEndsTheCheck() {
    inquests().begin(peer.now, silent, out);
    refuse();
    wait(20);
    long token = out.streams.get(1).token();
    Ack ack = new Ack(1, Bytes.NIL, Announcement.PLAIN);
    peer.rules.client().answered(peer.now, token, ack, out);
    answered(false);
    wait(2_000);
    assertEquals(MemberState.ALIVE, silent.state());
  }

  private void answered(boolean expected) {
    RefusalSeen seen = new RefusalSeen(true, true);
    Ack ack = new Ack(questions().get(0).seqNo(), Bytes.NIL, Announcement.of(seen));
    assertEquals(expected, inquests().acked(peer.now, ack, out));
  }

  /** A witness reports its result, and declares no failure itself. */
  @Test
  void aWitnessReportsItsResult() {
    Entry asker = others.get(0);
    RefusalAsked about = new RefusalAsked("silent", 3);
    assertTrue(inquests().asked(peer.now, 77, asker.address(), asker, about, out));
    refuse();
    assertEquals(List.of(), questions(), "one who asks is enough");
    wait(20);
    refuse();
    wait(500);
    RecordedEffects.Packet last = out.packets.get(out.packets.size() - 1);
    assertEquals(asker.address(), last.to());
    assertEquals(77, last.first(Ack.class).seqNo());
    assertEquals(
        new RefusalSeen(true, true), last.first(Ack.class).announcement().field(RefusalSeen.class));
    assertEquals(MemberState.ALIVE, silent.state());
  }

  @Test
  void aWitnessReportsAKnownFailureAtOnce() {
    peer.core.members().become(silent, MemberState.DEAD, peer.now);
    Entry asker = others.get(0);
    RefusalAsked about = new RefusalAsked("silent", 3);
    assertTrue(inquests().asked(peer.now, 77, asker.address(), asker, about, out));
    assertEquals(new Dead(3, "silent", "self"), out.packets.get(0).first(Dead.class));
    assertEquals(77, out.packets.get(0).first(Ack.class).seqNo());
  }

  @Test
  void onlyRequestsFromMembersAboutAKnownIncarnationAreAnswered() {
    Entry asker = others.get(0);
    RefusalAsked about = new RefusalAsked("silent", 3);
    assertFalse(inquests().asked(peer.now, 1, Fixture.SECOND, null, about, out));
    assertFalse(inquests().asked(peer.now, 1, silent.address(), silent, about, out));
    for (RefusalAsked odd :
        List.of(
            new RefusalAsked("silent", 4),
            new RefusalAsked("nobody", 3),
            new RefusalAsked("self", 1))) {
      assertFalse(inquests().asked(peer.now, 1, asker.address(), asker, odd, out));
    }
    assertEquals(List.of(), out.packets);
  }

  @Test
  void beyondTheLimitMembersAreLeftToTheOrdinaryProbe() {
    for (int i = 0; i < 40; i++) {
      inquests().begin(peer.now, peer.ours("n" + i, 20 + i), out);
    }
    assertEquals(32, out.streams.size());
    inquests().begin(peer.now, peer.core.members().get("n0"), out);
    assertEquals(32, out.streams.size(), "it is looked into already");
  }

  /** A closed connection is evidence of a crash too. */
  @Test
  void aCheckWithoutAResultAfterASecondFallsBackToAProbe() {
    Attempt reason = new Attempt(peer.now, Way.WATCH, "", Outcome.ENDED, 5);
    assertTrue(inquests().begin(peer.now, silent, reason, false, out));
    assertEquals(List.of(500L, 1_500L), delays());
    refuse();
    answer(false);
    out.packets.clear();
    peer.now += 1_499;
    peer.rules.woken(peer.now, new Wakeup.InquestDue("silent", 1), out);
    assertEquals(List.of(), pinged());
    peer.now += 1;
    peer.rules.woken(peer.now, new Wakeup.InquestDue("silent", 1), out);
    assertEquals(List.of("silent"), pinged());
    peer.rules.woken(peer.now, new Wakeup.InquestDue("silent", 1), out);
    assertEquals(List.of("silent"), pinged(), "it is over");
  }

  private List<Long> delays() {
    return out.wakeups.stream().map(RecordedEffects.Delay::millis).toList();
  }

  private List<String> pinged() {
    return out.packets.stream().map(packet -> packet.first(Ping.class).node()).toList();
  }

  @Test
  void theDeclarationListsAllEvidence() {
    Attempt reason = new Attempt(peer.now, Way.WATCH, "", Outcome.ENDED, 5);
    inquests().begin(peer.now, silent, reason, false, out);
    refuse();
    wait(20);
    refuse();
    wait(480);
    answer(true);
    assertEquals(MemberState.DEAD, silent.state(), "the last word was another's");
    List<Attempt> tried = out.changes.get(out.changes.size() - 1).evidence().attempts();
    assertEquals(
        List.of(Way.PING, Way.WATCH, Way.CONNECT, Way.CONNECT),
        tried.stream().filter(one -> one.through().isEmpty()).map(Attempt::way).toList());
    assertEquals(3, tried.stream().filter(one -> !one.through().isEmpty()).count());
  }

  /** The witness may have had a connection to the port that this peer never had. */
  @Test
  void aConnectionThatAWitnessHasSeenAcceptedCounts() {
    for (boolean accepted : new boolean[] {false, true}) {
      silent.mark(Entry.Mark.ACCEPTED, false);
      out.clear();
      inquests().begin(peer.now, silent, out);
      long number = accepted ? 2 : 1;
      refuse();
      peer.now += 20;
      inquests().due(peer.now, new Wakeup.InquestDue("silent", number), out);
      refuse();
      peer.now += 480;
      firstQuestions().forEach(question -> answer(question, new RefusalSeen(true, accepted)));
      assertEquals(accepted ? MemberState.DEAD : MemberState.ALIVE, silent.state());
      peer.now += 1_000;
      inquests().due(peer.now, new Wakeup.InquestDue("silent", number), out);
    }
  }

  /** As when a machine fails that ran all members but one. */
  @Test
  void noWitnessIsLeftIfAllOtherMembersRefuse() {
    others
        .subList(1, others.size())
        .forEach(gone -> peer.core.members().become(gone, MemberState.LEFT, peer.now));
    Entry second = others.get(0);
    second.mark(Entry.Mark.ACCEPTED, true);
    inquests().begin(peer.now, silent, out);
    inquests().begin(peer.now, second, out);
    for (int connect = 0; connect < 2; connect++) {
      peer.now += 30;
      for (RecordedEffects.Stream stream : List.copyOf(out.streams)) {
        peer.rules.client().failed(peer.now, stream.token(), StreamFailure.REFUSED, "", out);
      }
      peer.now += 20;
      inquests().due(peer.now, new Wakeup.InquestDue("silent", 1), out);
      inquests().due(peer.now, new Wakeup.InquestDue(second.name(), 2), out);
    }
    peer.now += 500;
    assertEquals(MemberState.ALIVE, silent.state(), "its ping may still be answered");
    inquests().due(peer.now, new Wakeup.InquestDue("silent", 1), out);
    assertEquals(MemberState.DEAD, silent.state());
    assertEquals(MemberState.DEAD, second.state());
  }

  @Test
  void aRefutationRestartsTheCheck() {
    inquests().begin(peer.now, silent, out);
    inquests().begin(peer.now, silent, out);
    assertEquals(1, out.streams.size());
    silent.incarnation(4);
    inquests().begin(peer.now, silent, out);
    assertEquals(2, out.streams.size());
  }

  @Test
  void anAcceptedConnectionMarksOnlyThatMember() {
    silent.mark(Entry.Mark.ACCEPTED, false);
    inquests().met(silent.address());
    assertTrue(silent.is(Entry.Mark.ACCEPTED));
    assertFalse(others.get(0).is(Entry.Mark.ACCEPTED));
  }

  @Test
  void noCheckStartsWithoutEvidenceOrDuringALeave() {
    Attempt reason = new Attempt(peer.now, Way.WATCH, "", Outcome.ENDED, 5);
    ProtocolConfig lan = ProtocolConfig.lan();
    Fixture plain = new Fixture(lan.with(lan.detection().withEvidence(false)));
    Entry member = plain.ours("n", 1);
    assertFalse(plain.rules.inquests().begin(plain.now, member, reason, false, plain.out));
    peer.core.self().leaving(true);
    assertFalse(inquests().begin(peer.now, silent, reason, false, out));
    assertEquals(List.of(), out.streams);
  }
}
