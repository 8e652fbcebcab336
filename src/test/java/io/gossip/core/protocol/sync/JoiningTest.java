package io.gossip.core.protocol.sync;

import static io.gossip.member.MemberState.ALIVE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.message.Ack;
import io.gossip.core.message.Alive;
import io.gossip.core.message.Announcement;
import io.gossip.core.message.NodeState;
import io.gossip.core.message.Ping;
import io.gossip.core.message.PushPull;
import io.gossip.core.protocol.Fixture;
import io.gossip.core.protocol.NotListed;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.RecordedEffects;
import io.gossip.core.protocol.Refusal;
import io.gossip.core.protocol.StreamFailure;
import io.gossip.core.protocol.Wakeup;
import io.gossip.core.protocol.dispatch.Rules;
import io.gossip.core.protocol.table.Entry;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberState;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which addresses a peer joins, what it checks first, and whether it is then listed. */
class JoiningTest {
  private static final MemberAddress BALANCER = MemberAddress.parse("10.9.9.9:7946");
  private static final MemberAddress ELSEWHERE = MemberAddress.parse("10.0.0.77:7946");

  /** 10.0.0.1 as a program that is bound to 0.0.0.0 reports it. */
  private static final MemberAddress LONG =
      new MemberAddress(Bytes.ofHex("00000000000000000000ffff0a000001"), 7946);

  private final Fixture fixture = new Fixture(ProtocolConfig.lan());
  private final RecordedEffects out = fixture.out;

  @BeforeEach
  void start() {
    fixture.core.now(fixture.now);
    out.clear();
  }

  private void resolved(MemberAddress address) {
    out.clear();
    fixture.rules.rejoiner().resolved("seed", List.of(address), out);
  }

  /** Resolves a seed, and responds to the query that the name is free. */
  private void startJoin(MemberAddress address) {
    resolved(address);
    answer();
  }

  private void inGroup() {
    fixture.add("first", Fixture.FIRST, MemberState.ALIVE, 3, Bytes.EMPTY);
    fixture.core.self().merged(true);
  }

  private static NodeState self(MemberAddress address, int state, long incarnation) {
    return new NodeState(
        "self", address, Bytes.EMPTY, incarnation, state, Fixture.PLAIN, Announcement.NONE);
  }

  private void answer(NodeState... held) {
    long token = out.streams.get(out.streams.size() - 1).token();
    out.clear();
    PushPull answer = new PushPull(false, List.of(held), Bytes.EMPTY);
    fixture.rules.client().answered(fixture.now, token, answer, out);
  }

  private boolean joins() {
    return out.streams.stream()
        .anyMatch(stream -> stream.request() instanceof PushPull request && request.join());
  }

  @Test
  void bothFormsOfAnIpv4AddressIdentifyOneMember() {
    Entry first = fixture.add("first", LONG, MemberState.ALIVE, 3, Bytes.EMPTY);

    assertEquals(first, fixture.core.members().at(Fixture.FIRST));
    assertEquals(first, fixture.core.members().at(LONG));
    resolved(Fixture.FIRST);
    assertEquals(List.of(), out.streams);
  }

  @Test
  void theOtherFormOfAnAddressIsNotAMove() {
    Entry first = fixture.add("first", LONG, MemberState.ALIVE, 3, Bytes.EMPTY);
    Alive claim =
        new Alive(4, "first", Fixture.FIRST, Bytes.EMPTY, Fixture.PLAIN, Announcement.NONE);
    fixture.rules.aliveRule().apply(fixture.now, claim, Fixture.FIRST, out);
    assertEquals(4, first.incarnation());
    assertEquals(List.of(), out.conflicts);
  }

  @Test
  void anAliasOfTheOwnClusterIsCheckedWithBackoffAndNotJoined() {
    inGroup();
    int asked = 0;
    long end = fixture.now + 3_600_000;
    for (; fixture.now < end; fixture.now += 30_000) {
      fixture.core.now(fixture.now);
      resolved(BALANCER);
      if (!out.streams.isEmpty()) {
        asked++;
        assertFalse(joins());
        answer(self(Fixture.OWN, NodeState.ALIVE, 1));
        assertFalse(joins());
      }
    }
    assertTrue(asked >= 2 && asked <= 10, "asked " + asked + " times in an hour");
  }

  @Test
  void aSeedOfAnotherClusterIsJoined() {
    inGroup();
    resolved(BALANCER);
    answer();
    assertTrue(joins());
  }

  /** If the first third of a hundred seeds is down, the others must still be tried. */
  @Test
  void unresponsiveSeedsDoNotStarveALiveOne() {
    Rejoiner rejoiner = fixture.rules.rejoiner();
    Set<MemberAddress> dialled = new HashSet<>();
    for (int i = 1; i <= 100; i++) {
      rejoiner.resolved("seed", List.of(MemberAddress.parse("10.1.1." + i + ":7946")), out);
    }
    for (int round = 0; round < 4; round++) {
      List<RecordedEffects.Stream> open = List.copyOf(out.streams);
      out.clear();
      for (RecordedEffects.Stream stream : open) {
        dialled.add(stream.to());
        fixture.rules.client().failed(fixture.now, stream.token(), StreamFailure.TIMEOUT, "", out);
      }
      rejoiner.noticeLosses(out);
    }
    assertEquals(100, dialled.size());
  }

  @Test
  void aNameThatIsInUseElsewhereIsNotAnnounced() {
    fixture.core.layer(Fixture.GUARDED);
    resolved(BALANCER);
    assertFalse(joins());
    assertEquals(PushPull.about("self"), out.streams.get(0).request());

    answer(self(ELSEWHERE, NodeState.ALIVE, 1));
    assertEquals(ELSEWHERE, out.streams.get(0).to());
    Ping ping = (Ping) out.streams.get(0).request();
    long token = out.streams.get(0).token();
    Ack ack = new Ack(ping.seqNo(), Bytes.NIL, Announcement.NONE);
    fixture.rules.client().answered(fixture.now, token, ack, out);
    assertFalse(joins());
  }

  @Test
  void theNameOfADepartedMemberIsFree() {
    fixture.core.layer(Fixture.GUARDED);
    for (int gone : new int[] {NodeState.DEAD, NodeState.LEFT}) {
      resolved(BALANCER);
      answer(self(ELSEWHERE, gone, 9));
      assertTrue(joins());
      fixture.rules.client().failed(fixture.now, last(), StreamFailure.RESET, "", out);
    }
  }

  @Test
  void aPeerChecksOnceAfterAJoinWhetherItIsListed() {
    startJoin(Fixture.FIRST);
    answer(
        new NodeState("first", Fixture.FIRST, Bytes.EMPTY, 3, 0, Fixture.PLAIN, Announcement.NONE));
    fixture.core.now(fixture.now + 10_000);
    for (int i = 0; i < 3; i++) {
      out.clear();
      fixture.rules.rejoiner().start(out);
      fixture
          .rules
          .pushPulls()
          .joinVerifier()
          .joined(fixture.now - 10_000, PushPull.about("self"), Fixture.FIRST, false, out);
      fixture.rules.woken(fixture.now, out.wakeup(Wakeup.RejoinDue.class), out);
      assertEquals(PushPull.about("self"), out.streams.get(0).request());
      Wakeup next = nextRejoin();
      answer(self(Fixture.OWN, NodeState.ALIVE, 1));
      fixture.rules.woken(fixture.now, next, out);
      assertEquals(List.of(), out.streams, "once is enough");
      assertNotNull(out.wakeup(Wakeup.RejoinDue.class), "it has looked");
    }
  }

  private Wakeup nextRejoin() {
    Wakeup.RejoinDue due = new Wakeup.RejoinDue(0);
    for (RecordedEffects.Delay delay : out.wakeups) {
      due = delay.wakeup() instanceof Wakeup.RejoinDue next ? next : due;
    }
    return due;
  }

  private long last() {
    return out.streams.get(out.streams.size() - 1).token();
  }

  @Test
  void theEntryOfAnEarlierRunDelaysTheJoinByAtMostATimeout() {
    fixture.core.layer(Fixture.GUARDED);
    fixture.core.self().entry().incarnation(1_001);
    resolved(BALANCER);
    answer(self(ELSEWHERE, NodeState.ALIVE, 4));
    Wakeup.RejoinDue late = out.wakeup(Wakeup.RejoinDue.class);
    fixture.rules.woken(fixture.now, late, out);
    assertTrue(joins());
    assertEquals(1, fixture.rules.streams().count(), "nobody waits for the other any more");
  }

  @Test
  void withoutAStoreTheJoinWaitsUntilTheOldEntryHasFailed() {
    fixture.core.layer(Fixture.GUARDED);
    resolved(BALANCER);
    answer(self(ELSEWHERE, NodeState.ALIVE, 4));
    fixture.rules.client().failed(fixture.now, last(), StreamFailure.REFUSED, "", out);
    assertFalse(joins());
    resolved(BALANCER);
    answer(self(ELSEWHERE, NodeState.DEAD, 4));
    assertTrue(joins());
  }

  @Test
  void aJoinerWhoseClusterUsesTheLocalNameIsNotToldOfThisPeer() {
    fixture.core.layer(Fixture.GUARDED);
    PushPull request =
        new PushPull(true, List.of(self(ELSEWHERE, NodeState.ALIVE, 4)), Bytes.EMPTY);
    fixture.rules.server().received(fixture.now, 1, Fixture.FIRST, request, out);
    assertEquals(List.of(new PushPull(true, List.of(), Bytes.EMPTY)), out.replies);
    assertEquals(ELSEWHERE, out.packets.get(0).to(), "the owner is pinged");
    assertEquals(List.of(Refusal.CONFLICT), out.refusals);
  }

  @Test
  void aRequestedJoinFailsWithTheOwnerOfTheName() {
    fixture.core.layer(Fixture.GUARDED);
    long join = fixture.rules.rejoiner().join(BALANCER, out);
    answer(self(ELSEWHERE, NodeState.ALIVE, 4));
    Ping ping = (Ping) out.streams.get(0).request();
    Ack ack = new Ack(ping.seqNo(), Bytes.NIL, Announcement.NONE);
    fixture.rules.client().answered(fixture.now, last(), ack, out);
    assertEquals(1, out.joinProblems.size());
    assertTrue(out.joinProblems.get(0).contains(ELSEWHERE.toString()), "join " + join);
    assertFalse(joins());
  }

  @Test
  void settingTheClockForwardReportsNoRefusalEarly() {
    startJoin(Fixture.FIRST);
    NodeState first =
        new NodeState("first", Fixture.FIRST, Bytes.EMPTY, 3, 0, Fixture.PLAIN, Announcement.NONE);
    answer(first);
    fixture.now += 10_000;
    for (int i = 0; i < 2; i++) {
      out.clear();
      fixture.rules.pushPulls().due(out);
      answer(first);
    }
    fixture.now += 3_600_000;
    fixture.rules.rejoiner().clockSet(3_600_000);
    assertTrue(fixture.rules.pushPulls().joinVerifier().notListed().isEmpty());
  }

  @Test
  void aMemberThatRespondsButNeverListsThisPeerIsReported() {
    startJoin(Fixture.FIRST);
    NodeState first =
        new NodeState("first", Fixture.FIRST, Bytes.EMPTY, 3, 0, Fixture.PLAIN, Announcement.NONE);
    answer(first);
    for (int i = 0; i < 2; i++) {
      assertTrue(fixture.rules.pushPulls().joinVerifier().notListed().isEmpty());
      fixture.now += 10_000;
      fixture.core.now(fixture.now);
      out.clear();
      fixture.rules.pushPulls().due(out);
      answer(first);
    }
    NotListed refused = fixture.rules.pushPulls().joinVerifier().notListed().orElseThrow();
    assertEquals(List.of("first"), refused.by());
    assertEquals(fixture.now - 10_000, refused.since());

    out.clear();
    fixture.rules.pushPulls().due(out);
    answer(first, self(Fixture.OWN, NodeState.ALIVE, 1));
    assertTrue(fixture.rules.pushPulls().joinVerifier().notListed().isEmpty());
  }

  private static final String SEED = "seed.example:7946";

  /** The protocol handlers of a peer with one seed. */
  private Rules seeded() {
    Rules rules = new Rules(fixture.core, List.of(SEED));
    rules.rejoiner().start(out);
    return rules;
  }

  /** Runs the next round of attempts, and returns its delay. */
  private long nextRound(Rules rules) {
    Wakeup next = nextRejoin();
    RecordedEffects.Delay planned =
        out.wakeups.stream().filter(delay -> delay.wakeup().equals(next)).findFirst().orElseThrow();
    fixture.now += planned.millis();
    fixture.core.now(fixture.now);
    out.clear();
    out.resolves.clear();
    rules.woken(fixture.now, next, out);
    return planned.millis();
  }

  /** Pauses have 50% jitter, so that the peers of a cluster do not all retry at once. */
  private static void assertAbout(long expected, long pause) {
    boolean near = pause >= expected / 2 - 1 && pause <= expected * 3 / 2 + 1;
    assertTrue(near, pause + " ms, not about " + expected);
  }

  /**
   * No peer then waits much longer than its seed took to start, or over 1 s in its first minute.
   */
  @Test
  void beforeTheFirstJoinThePauseIsAQuarterOfTheTimeSpent() {
    Rules rules = seeded();
    assertEquals(0, nextRound(rules));
    final long began = fixture.now;
    assertEquals(List.of(SEED), out.resolves);
    assertTrue(rules.rejoiner().seeking());
    while (fixture.now < began + 300_000) {
      long sought = fixture.now - began;
      assertAbout(
          Math.min(sought < 60_000 ? 1_000 : 30_000, Math.max(100, sought / 4)), nextRound(rules));
      assertEquals(List.of(SEED), out.resolves);
    }
  }

  @Test
  void afterAJoinSeedsAreRetriedWithBackoffAndSoonAfterALoss() {
    Rules rules = seeded();
    nextRound(rules);
    inGroup();
    assertFalse(rules.rejoiner().seeking());
    nextRound(rules);
    assertEquals(List.of(), out.resolves, "it was planned in haste, before the group had answered");
    for (long expected : new long[] {1_000, 1_000, 2_000, 4_000, 8_000, 16_000, 30_000, 30_000}) {
      assertAbout(expected, nextRound(rules));
      assertEquals(List.of(SEED), out.resolves);
    }
    out.clear();
    rules.rejoiner().noticeLosses(out);
    assertEquals(List.of(), out.wakeups, "nobody was lost");
    Entry first = fixture.core.members().get("first");
    fixture.core.members().become(first, MemberState.DEAD, fixture.now);
    rules.rejoiner().noticeLosses(out);
    assertAbout(1_000, nextRound(rules));
    out.clear();
    fixture.core.members().become(first, MemberState.ALIVE, fixture.now);
    rules.rejoiner().noticeLosses(out);
    assertEquals(List.of(), out.wakeups);
  }

  /** A load balancer may now lead to the lost members. */
  @Test
  void anAliasIsCheckedAgainAfterALoss() {
    inGroup();
    resolved(BALANCER);
    answer(self(Fixture.OWN, NodeState.ALIVE, 1));
    resolved(BALANCER);
    assertEquals(List.of(), out.streams);
    fixture.add("lost", Fixture.SECOND, MemberState.DEAD, 3, Bytes.EMPTY);
    fixture.rules.rejoiner().noticeLosses(out);
    resolved(BALANCER);
    assertEquals(1, out.streams.size());
  }

  /** It may still be running, on the other side of a partition. */
  @Test
  void aSeedAtTheAddressOfAFailedMemberIsJoinedAtOnce() {
    inGroup();
    fixture.add("lost", Fixture.SECOND, MemberState.DEAD, 3, Bytes.EMPTY);
    resolved(Fixture.SECOND);
    assertTrue(joins());
    resolved(BALANCER);
    assertFalse(joins(), "nobody is known there, so it is only asked");
  }

  @Test
  void aLonePeerTriesFourStoredMembersAtATime() {
    for (int i = 0; i < 10; i++) {
      MemberAddress address = MemberAddress.parse("10.2.0." + i + ":7946");
      fixture.rules.rejoiner().remember("old-" + i, address);
    }
    assertTrue(fixture.rules.rejoiner().seeking());
    fixture.rules.rejoiner().start(out);
    nextRound(fixture.rules);
    assertEquals(4, out.streams.stream().map(RecordedEffects.Stream::to).distinct().count());
    assertFalse(joins(), "no state is sent before the member has identified itself");
    RecordedEffects.Stream first = out.streams.get(0);
    Ping ping = (Ping) first.request();
    assertEquals("old-" + first.to().ip().at(3), ping.node());
    Ack ack = new Ack(ping.seqNo(), Bytes.NIL, Announcement.NONE);
    fixture.rules.client().answered(fixture.now, first.token(), ack, out);
    answer();
    assertTrue(joins());
  }

  /** The whole cluster makes about three attempts per pause, whatever its size. */
  @Test
  void onlyAFewMembersOfAClusterTryALostOne() {
    inGroup();
    for (int i = 1; i < 29; i++) {
      fixture.add("n" + i, MemberAddress.parse("10.2.0." + i + ":1"), ALIVE, 1, Bytes.EMPTY);
    }
    fixture.add("lost", Fixture.SECOND, MemberState.DEAD, 3, Bytes.EMPTY);
    fixture.rules.rejoiner().start(out);
    int tried = 0;
    for (int round = 0; round < 400; round++) {
      nextRound(fixture.rules);
      for (RecordedEffects.Stream stream : List.copyOf(out.streams)) {
        assertEquals(Fixture.SECOND, stream.to());
        tried++;
        fixture.rules.client().failed(fixture.now, stream.token(), StreamFailure.TIMEOUT, "", out);
      }
    }
    assertTrue(tried > 20 && tried < 70, "a tenth of 400 times, not " + tried);
  }

  @Test
  void aListedMemberIsNotSoughtAtItsStoredAddress() {
    fixture.rules.rejoiner().remember("first", ELSEWHERE);
    inGroup();
    fixture.rules.rejoiner().start(out);
    for (int round = 0; round < 40; round++) {
      nextRound(fixture.rules);
      assertEquals(List.of(), out.streams);
    }
  }

  /** The others considered the name's old owner alive, and may have declared it failed since. */
  @Test
  void aRefusedAddressIsAnnouncedAgain() {
    inGroup();
    fixture.core.self().contested(true);
    fixture.rules.rejoiner().start(out);
    nextRound(fixture.rules);
    assertEquals(Fixture.FIRST, out.streams.get(0).to());
    assertTrue(joins());
    fixture.rules.client().failed(fixture.now, last(), StreamFailure.RESET, "", out);
    nextRound(fixture.rules);
    assertEquals(List.of(), out.streams);
  }

  @Test
  void aFailedJoinReportsItsReasons() {
    fixture.core.layer(Fixture.GUARDED);
    fixture.rules.rejoiner().join(BALANCER, out);
    fixture.rules.client().failed(fixture.now, last(), StreamFailure.REFUSED, "", out);
    assertEquals(List.of(StreamFailure.REFUSED.text()), out.joinProblems);
  }

  @Test
  void aLeavingPeerStopsReconnecting() {
    Rules rules = seeded();
    fixture.core.self().leaving(true);
    nextRound(rules);
    assertEquals(List.of(), out.resolves);
    resolved(BALANCER);
    assertEquals(List.of(), out.streams);
  }

  /** The name's owner may have crashed, which its cluster detects within seconds. */
  @Test
  void aNameHeldByASilentMemberIsRetriedSoon() {
    fixture.core.layer(Fixture.GUARDED);
    inGroup();
    fixture.rules.rejoiner().start(out);
    for (int round = 0; round < 6; round++) {
      nextRound(fixture.rules);
    }
    resolved(BALANCER);
    answer(self(ELSEWHERE, NodeState.ALIVE, 4));
    final long ping = last();
    out.clear();
    fixture.rules.client().failed(fixture.now, ping, StreamFailure.TIMEOUT, "", out);
    assertAbout(1_000, nextRound(fixture.rules));
  }

  @Test
  void seedsAreDialedOnceEachAndThirtyTwoAtATime() {
    List<MemberAddress> seeds = new ArrayList<>();
    for (int i = 1; i <= 100; i++) {
      seeds.add(MemberAddress.parse("10.1.1." + i + ":7946"));
    }
    fixture.rules.rejoiner().resolved("seed", seeds.subList(0, 1), out);
    fixture.rules.rejoiner().resolved("seed", seeds, out);
    List<MemberAddress> dialled = out.streams.stream().map(RecordedEffects.Stream::to).toList();
    assertEquals(seeds.subList(0, 32), dialled);
  }

  @Test
  void aJoinReportsTheMemberThatAcceptedIt() {
    startJoin(Fixture.FIRST);
    assertEquals(List.of(), out.joinedBy);
    answer(
        new NodeState("first", Fixture.FIRST, Bytes.EMPTY, 3, 0, Fixture.PLAIN, Announcement.NONE));
    assertEquals(List.of(Fixture.FIRST), out.joinedBy);
  }

  /** The delay that the last of several rounds schedules. */
  private long pauseAfterRounds() {
    for (int round = 0; round < 8; round++) {
      fixture.rules.woken(fixture.now, nextRejoin(), out);
    }
    Wakeup last = nextRejoin();
    return out.wakeups.stream()
        .filter(delay -> delay.wakeup().equals(last))
        .findAny()
        .orElseThrow()
        .millis();
  }

  @Test
  void aSeedThatHasLeftIsRetriedSoonerThanOtherMembers() {
    inGroup();
    resolved(BALANCER);
    fixture.rules.rejoiner().start(out);
    fixture.add("other", ELSEWHERE, MemberState.LEFT, 1, Bytes.EMPTY);
    fixture.rules.rejoiner().noticeLosses(out);
    assertTrue(pauseAfterRounds() >= 15_000);

    fixture.add("seed", BALANCER, MemberState.LEFT, 1, Bytes.EMPTY);
    out.clear();
    fixture.rules.rejoiner().noticeLosses(out);
    assertTrue(out.wakeups.get(0).millis() <= 1_500);
    assertTrue(pauseAfterRounds() <= 15_000);
  }
}
