package io.gossip.core.protocol.detection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.message.Ack;
import io.gossip.core.message.Announcement;
import io.gossip.core.message.Ping;
import io.gossip.core.message.Watch;
import io.gossip.core.protocol.Detection;
import io.gossip.core.protocol.Fixture;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.RecordedEffects;
import io.gossip.core.protocol.Ties;
import io.gossip.core.protocol.Wakeup;
import io.gossip.core.protocol.table.Entry;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Who watches whom, and what is borne. */
class WatchesTest {
  private final Fixture peer = new Fixture(ProtocolConfig.lan());

  private List<Entry> ours(int count) {
    List<Entry> all = new ArrayList<>();
    for (int i = 1; i <= count; i++) {
      all.add(peer.ours("member-" + i, i));
    }
    return all;
  }

  private Watches watches() {
    return peer.rules.watches();
  }

  private void review() {
    peer.reviewWatches();
  }

  private List<Wakeup.WatchDue> reviews() {
    return peer.out.wakeups.stream()
        .map(RecordedEffects.Delay::wakeup)
        .filter(Wakeup.WatchDue.class::isInstance)
        .map(Wakeup.WatchDue.class::cast)
        .toList();
  }

  @Test
  void everyMemberOfTheRingIsWatchedByTwoOthers() {
    List<Entry> all = ours(20);
    Map<String, Integer> watched = new HashMap<>();
    for (Entry of : all) {
      for (Entry next : Ring.successors(peer.core, of, 2)) {
        watched.merge(next.name(), 1, Integer::sum);
        assertTrue(Ring.predecessors(peer.core, next, 2).contains(of));
      }
    }
    // We ourselves are on nobody's list here: two of the twenty would watch us.
    assertEquals(20, watched.size());
    assertEquals(40, watched.values().stream().mapToInt(Integer::intValue).sum());
  }

  @Test
  void opensStreamsToTheNextTwoAnnouncedMembersOnly() {
    peer.add("stranger", Fixture.FIRST, MemberState.ALIVE, 1, Bytes.EMPTY);
    ours(9);
    review();
    List<MemberAddress> expected =
        Ring.successors(peer.core, peer.core.self().entry(), 2).stream()
            .map(Entry::address)
            .toList();
    assertEquals(expected, peer.out.watches.stream().map(RecordedEffects.Stream::to).toList());
    review();
    assertEquals(2, peer.out.watches.size());
  }

  @Test
  void whatIsToldOfAnyMemberIsWhatItReckonsItself() {
    List<Entry> all = ours(9);
    peer.add("stranger", Fixture.FIRST, MemberState.ALIVE, 1, Bytes.EMPTY);
    review();
    List<MemberAddress> opened = peer.out.watches.stream().map(RecordedEffects.Stream::to).toList();
    Entry self = peer.core.self().entry();
    Ties own = watches().ties(self);
    assertEquals(opened, own.watches().stream().map(this::address).toList());
    assertEquals(List.of(), own.open());
    for (Entry of : all) {
      assertEquals(2, watches().ties(of).watches().size());
      for (String next : watches().ties(of).watches()) {
        assertTrue(watches().ties(peer.core.members().get(next)).watchedBy().contains(of.name()));
      }
    }
    assertEquals(own.watchedBy(), watchersOf(self, all));
    assertEquals(List.of(), watches().ties(peer.core.members().get("stranger")).watches());
    long token = peer.out.watches.get(0).token();
    String first = own.watches().get(0);
    watches().opened(peer.now, token, new Watch(first, 3), peer.out);
    assertEquals(List.of(first), watches().ties(self).open());
    all.get(0).mark(Entry.Mark.LEAVING, true);
    assertEquals(List.of(), watches().ties(all.get(0)).watchedBy());
  }

  private MemberAddress address(String name) {
    return peer.core.members().get(name).address();
  }

  /** In the order of the answer, so that the two can be compared. */
  private List<String> watchersOf(Entry self, List<Entry> all) {
    List<String> told = watches().ties(self).watchedBy();
    List<String> reckoned =
        all.stream()
            .filter(of -> watches().ties(of).watches().contains(self.name()))
            .map(Entry::name)
            .toList();
    assertEquals(reckoned.size(), told.size());
    return told.stream().filter(reckoned::contains).toList();
  }

  @Test
  void bearsTwiceItsShareAndFourMoreFromKnownMembersReplacedByName() {
    List<Entry> all = ours(12);
    for (int i = 0; i < 8; i++) {
      assertTrue(watches().accepts(100 + i, new Watch(all.get(i).name(), 3), peer.out));
    }
    assertFalse(watches().accepts(200, new Watch(all.get(8).name(), 3), peer.out));
    assertFalse(watches().accepts(201, new Watch("nobody", 3), peer.out));
    assertTrue(watches().accepts(202, new Watch(all.get(0).name(), 3), peer.out));
    assertEquals(List.of(100L), peer.out.closed);
    watches().watcherEnded(101);
    assertTrue(watches().accepts(203, new Watch(all.get(8).name(), 3), peer.out));
  }

  /** 1,000 peers in one JVM were busy with nothing else: each change had begun a chain for good. */
  @Test
  void whoHasNotAnsweredIsPingedByOneChainOfReviewsThatSlowsDown() {
    peer.ours("silent", 1).mark(Entry.Mark.ANNOUNCED, false);
    peer.core.members().saidOurs(peer.core.members().get("silent"));
    for (int change = 0; change < 20; change++) {
      review();
    }
    final int before = peer.out.packets.size();
    List<Long> pauses = new ArrayList<>();
    for (int i = 0; i < 8; i++) {
      RecordedEffects.Delay last = peer.out.wakeups.get(peer.out.wakeups.size() - 1);
      pauses.add(last.millis());
      int all = reviews().size();
      for (Wakeup.WatchDue each : reviews()) {
        watches().due(peer.now, each.number(), peer.out);
      }
      assertEquals(all + 1, reviews().size());
    }
    assertEquals(before + 8, peer.out.packets.size());
    assertEquals(List.of(8_000L, 8_000L), pauses.subList(6, 8));
  }

  @Test
  void closesTheStreamsOfTheDead() {
    List<Entry> all = ours(1);
    assertTrue(watches().accepts(7, new Watch("member-1", 3), peer.out));
    review();
    final long token = peer.out.watches.get(0).token();
    peer.core.members().become(all.get(0), MemberState.DEAD, peer.now);
    review();
    assertEquals(List.of(token, 7L), peer.out.closed);
  }

  @Test
  void anEndIsProbedAtOnceUnlessTheMemberHasSaidThatItLeaves() {
    final Entry member = ours(1).get(0);
    review();
    long token = peer.out.watches.get(0).token();
    watches().opened(peer.now, token, new Watch("member-1", 3), peer.out);
    peer.core.members().leaving(member, true);
    watches().ended(peer.now, token, true, peer.out);
    assertEquals(List.of(), peer.out.packets);
    peer.core.members().leaving(member, false);
    peer.now += 10_000;
    review();
    token = peer.out.watches.get(1).token();
    watches().opened(peer.now, token, new Watch("member-1", 3), peer.out);
    watches().ended(peer.now, token, true, peer.out);
    assertEquals("member-1", peer.out.packets.get(0).first(Ping.class).node());
    assertEquals(1, peer.out.streams.size());
  }

  @Test
  void twoRefusalsAreNoEvidenceOnAPortThatNeverAccepted() {
    final Entry member = ours(1).get(0);
    peer.rules.inquests().begin(peer.now, member, peer.out);
    refuseTwice(member);
    assertEquals(MemberState.ALIVE, member.state());
  }

  @Test
  void twoRefusalsOfTheOnlyOtherAreEvidence() {
    final Entry member = missedOf(1);
    refuseTwice(member);
    assertEquals(MemberState.DEAD, member.state());
  }

  /** A process that is killed closes its sockets one after the other. */
  @Test
  void aPortThatAcceptsForTheLastTimeIsTriedAgainAtOnce() {
    final Entry member = missedOf(1);
    assertEquals(1, peer.out.streams.size());
    peer.rules.inquests().broke(peer.now, 1, peer.out);
    peer.now += 20;
    peer.rules.inquests().due(peer.now, new Wakeup.InquestDue(member.name(), 1), peer.out);
    assertEquals(2, peer.out.streams.size());
    refuseTwice(member);
    assertEquals(3, peer.out.streams.size());
    assertEquals(MemberState.DEAD, member.state());
  }

  @Test
  void aPortThatAlwaysAcceptsIsNotTriedForEver() {
    final Entry member = ours(1).get(0);
    peer.rules.inquests().begin(peer.now, member, peer.out);
    for (int i = 0; i < 30; i++) {
      peer.rules.inquests().broke(peer.now, 1, peer.out);
      peer.now += 20;
      peer.rules.inquests().due(peer.now, new Wakeup.InquestDue(member.name(), 1), peer.out);
    }
    assertEquals(11, peer.out.streams.size());
    assertEquals(MemberState.ALIVE, member.state());
  }

  /** The answer to the ping may have come meanwhile and not be read yet. */
  @Test
  void whatWasFoundWhileWeStoodStillIsLookedAtOnceMore() {
    final Entry member = missedOf(1);
    peer.core.health().stalled(peer.now, 3_000);
    refuseTwice(member, 1);
    assertEquals(MemberState.ALIVE, member.state());
    peer.now += 1;
    refuseTwice(member, 2);
    assertEquals(MemberState.DEAD, member.state());
  }

  @Test
  void whoStandsStillEachTimeGivesTheMemberAnOrdinarySuspicion() {
    final Entry member = missedOf(1);
    peer.core.health().stalled(peer.now, 3_000);
    refuseTwice(member, 1);
    peer.core.health().stalled(peer.now, 3_000);
    refuseTwice(member, 2);
    assertEquals(MemberState.SUSPECT, member.state());
  }

  @Test
  void withAnotherPeerItsWordIsNeeded() {
    final Entry member = missedOf(3);
    refuseTwice(member);
    assertEquals(MemberState.ALIVE, member.state());
  }

  /**
   * One of so many others, whose port accepted before, and of which it is asked whether it lives.
   */
  private Entry missedOf(int others) {
    Entry member = ours(others).get(0);
    member.mark(Entry.Mark.ACCEPTED, true);
    peer.rules.inquests().begin(peer.now, member, peer.out);
    return member;
  }

  private void refuseTwice(Entry member) {
    refuseTwice(member, 1);
  }

  private void refuseTwice(Entry member, long inquest) {
    peer.rules.inquests().refused(peer.now, inquest, peer.out);
    peer.now += 600;
    peer.rules.inquests().due(peer.now, new Wakeup.InquestDue(member.name(), inquest), peer.out);
    peer.rules.inquests().refused(peer.now, inquest, peer.out);
  }

  /** A port that refuses is tried ever more rarely, after a minute at the latest. */
  @Test
  void aStreamThatCannotBeOpenedIsTriedAgainEverLater() {
    ours(1);
    long pause = 1_000;
    for (int failures = 0; failures < 10; failures++) {
      review();
      assertEquals(failures + 1, peer.out.watches.size());
      watches().ended(peer.now, peer.out.watches.get(failures).token(), true, peer.out);
      long again = peer.out.wakeups.get(peer.out.wakeups.size() - 1).millis();
      assertTrue(again >= pause / 2 && again < 3 * pause / 2, again + " of " + pause);
      peer.now += again - 1;
      review();
      assertEquals(failures + 1, peer.out.watches.size(), "not earlier");
      peer.now += 1;
      pause = Math.min(2 * pause, 64_000);
    }
    assertEquals(List.of(), peer.out.packets, "it never stood, so its end says nothing");
    review();
    watches().opened(peer.now, peer.out.watches.get(10).token(), hello("member-1"), peer.out);
    assertEquals(1, watches().count());
    watches().ended(peer.now, peer.out.watches.get(10).token(), true, peer.out);
    assertEquals(0, watches().count());
    long again = peer.out.wakeups.get(peer.out.wakeups.size() - 1).millis();
    assertTrue(again < 2_000, "it had worked: " + again);
  }

  private static Watch hello(String name) {
    return new Watch(name, 3);
  }

  @Test
  void whoeverAnswersInAnotherNameIsNotTheOneWeWatch() {
    final Entry member = ours(1).get(0);
    review();
    long token = peer.out.watches.get(0).token();
    watches().opened(peer.now, token, hello("another"), peer.out);
    assertEquals(List.of(token), peer.out.closed);
    assertEquals(0, watches().count());
    assertFalse(member.is(Entry.Mark.ACCEPTED));
    review();
    token = peer.out.watches.get(1).token();
    peer.now += 24;
    watches().opened(peer.now, token, hello("member-1"), peer.out);
    assertTrue(member.is(Entry.Mark.ACCEPTED), "its port has taken a connection");
    assertTrue(RoundTrips.timeoutMillis(member, 500) < 100, "and the round trip is known");
    watches().opened(peer.now, 4_711, hello("member-1"), peer.out);
    assertEquals(4_711, peer.out.closed.get(1), "nobody has asked for that one");
  }

  @Test
  void changesOfTheViewAreGatheredForAMoment() {
    ours(100);
    watches().changed(peer.out);
    watches().changed(peer.out);
    assertEquals(1, reviews().size());
    long pause = peer.out.wakeups.get(0).millis();
    assertTrue(pause >= 250 && pause < 500, pause + " ms with 101 members");
    watches().due(peer.now, reviews().get(0).number(), peer.out);
    int planned = reviews().size();
    watches().changed(peer.out);
    assertEquals(planned + 1, reviews().size());
  }

  @Test
  void whoLeavesWatchesNobodyAndIsWatchedByNobodyNew() {
    ours(3);
    review();
    assertEquals(2, peer.out.watches.size());
    peer.core.self().leaving(true);
    review();
    assertEquals(2, peer.out.closed.size());
    assertFalse(watches().accepts(9, hello("member-1"), peer.out));
    assertEquals(List.of(), watches().ties(peer.core.self().entry()).watches());
  }

  /** Then each port has to be known all the same, or no refusal would mean anything. */
  @Test
  void withoutStreamsTheNextMembersAreConnectedToOnce() {
    ProtocolConfig lan = ProtocolConfig.lan();
    Fixture without = new Fixture(lan.with(lan.detection().withWatchers(0)));
    for (int i = 1; i <= 5; i++) {
      without.ours("member-" + i, i);
    }
    without.reviewWatches();
    assertEquals(List.of(), without.out.watches);
    assertEquals(2, without.out.streams.size());
    assertFalse(without.rules.watches().accepts(9, hello("member-1"), without.out));
    Ping ping = (Ping) without.out.streams.get(0).request();
    long token = without.out.streams.get(0).token();
    Ack ack = new Ack(ping.seqNo(), Bytes.NIL, Announcement.PLAIN);
    without.rules.client().answered(without.now, token, ack, without.out);
    without.reviewWatches();
    assertEquals(3, without.out.streams.size(), "only the other one again");
  }

  @Test
  void withNeitherStreamsNorEvidenceNothingIsReviewed() {
    ProtocolConfig lan = ProtocolConfig.lan();
    Fixture without = new Fixture(lan.with(Detection.NONE));
    without.ours("member-1", 1);
    without.rules.watches().changed(without.out);
    assertEquals(List.of(), without.out.wakeups);
  }

  /** The pause after a failure is longer than the next change of the view takes to come. */
  @Test
  void aStreamThatFailedIsTriedAgainWhateverChangesMeanwhile() {
    ours(1);
    review();
    watches().ended(peer.now, peer.out.watches.get(0).token(), true, peer.out);
    final long pause = peer.out.wakeups.get(peer.out.wakeups.size() - 1).millis();
    peer.now += 300;
    peer.core.now(peer.now);
    review();
    assertEquals(1, peer.out.watches.size(), "too early");
    RecordedEffects.Delay again = peer.out.wakeups.get(peer.out.wakeups.size() - 1);
    assertEquals(pause - 300, again.millis());
    peer.now += again.millis();
    peer.rules.woken(peer.now, again.wakeup(), peer.out);
    assertEquals(2, peer.out.watches.size());
  }

  @Test
  void whoComesBackIsWatchedAgain() {
    Entry member = ours(1).get(0);
    assertTrue(watches().accepts(7, hello("member-1"), peer.out));
    review();
    peer.core.members().become(member, MemberState.DEAD, peer.now);
    review();
    assertEquals(0, watches().count());
    peer.core.members().become(member, MemberState.ALIVE, peer.now);
    review();
    assertEquals(2, peer.out.watches.size());
  }

  @Test
  void whoEndsItsWatchTakesNobodyElsesAway() {
    ours(3);
    assertTrue(watches().accepts(7, hello("member-1"), peer.out));
    assertTrue(watches().accepts(8, hello("member-2"), peer.out));
    watches().watcherEnded(7);
    assertEquals(1, watches().count());
    watches().watcherEnded(7);
    assertEquals(1, watches().count());
  }

  /** Where refusals are no evidence, a ping has to tell. */
  @Test
  void withoutEvidenceTheEndOfAStreamHasTheMemberProbed() {
    ProtocolConfig lan = ProtocolConfig.lan();
    Fixture plain = new Fixture(lan.with(lan.detection().withEvidence(false)));
    plain.ours("member-1", 1);
    plain.reviewWatches();
    long token = plain.out.watches.get(0).token();
    plain.rules.watches().opened(plain.now, token, hello("member-1"), plain.out);
    plain.rules.watches().ended(plain.now, token, true, plain.out);
    assertEquals("member-1", plain.out.packets.get(0).first(Ping.class).node());
    assertTrue(plain.out.wakeup(Wakeup.ProbeOver.class) != null, "as by any probe");
  }

  @Test
  void whoHasTurnedOutToBeOursIsWatchedSoon() {
    Entry silent = ours(1).get(0);
    peer.core.members().announced(silent, false);
    peer.core.members().saidOurs(silent);
    review();
    assertEquals(List.of(), peer.out.watches);
    peer.core.members().announced(silent, true);
    peer.core.now(peer.now);
    watches().met(peer.out);
    RecordedEffects.Delay soon = peer.out.wakeups.get(peer.out.wakeups.size() - 1);
    assertTrue(soon.millis() < 500, soon.millis() + " ms");
    peer.rules.woken(peer.now, soon.wakeup(), peer.out);
    assertEquals(1, peer.out.watches.size());
  }
}
