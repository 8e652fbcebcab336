package io.gossip.core.protocol;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.message.Ack;
import io.gossip.core.message.Alive;
import io.gossip.core.message.Announcement;
import io.gossip.core.message.Announcement.Away;
import io.gossip.core.message.Dead;
import io.gossip.core.message.Encoded;
import io.gossip.core.message.GossipMessage;
import io.gossip.core.message.NodeState;
import io.gossip.core.message.Origin;
import io.gossip.core.message.Ping;
import io.gossip.core.message.PushPull;
import io.gossip.core.message.Source;
import io.gossip.core.message.Suspect;
import io.gossip.core.message.Watch;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.gossip.member.internal.LimitExceeded;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The whole core through its doors. */
class SwimTest {
  private static final MemberAddress STRANGER = MemberAddress.parse("10.9.9.9:7946");
  private final RecordedEffects out = new RecordedEffects();
  private long now = 1_700_000_000_000L;
  private final Swim swim = swim(ProtocolConfig.lan(), "seed.example:7946");

  private Swim swim(ProtocolConfig config, String... seeds) {
    Swim started =
        new Swim("self", Fixture.PLAIN, config, List.of(seeds), new Random(3), Fixture.ENCODER);
    started.start(now, Fixture.OWN, Bytes.EMPTY, 1, out);
    return started;
  }

  private void receive(GossipMessage message) {
    swim.received(now, new Origin(STRANGER, 100), message, out);
  }

  private static Alive alive(String node, MemberAddress address, long incarnation) {
    return new Alive(incarnation, node, address, Bytes.EMPTY, Fixture.PLAIN, Announcement.NONE);
  }

  private MemberRecord member(String name) {
    return swim.members(now).stream().filter(m -> m.name().equals(name)).findFirst().orElse(null);
  }

  @Test
  void joinsItselfAndAsksForItsSeeds() {
    assertEquals(MemberEventType.JOIN, out.changes.get(0).type());
    swim.woken(now, out.wakeup(Wakeup.RejoinDue.class), out);
    assertEquals(List.of("seed.example:7946"), out.resolves);
    swim.resolved(now, "seed.example:7946", List.of(Fixture.FIRST, Fixture.OWN), out);
    assertEquals(1, out.streams.size(), "its own address is no seed");
    assertEquals(PushPull.about("self"), out.streams.get(0).request());
    swim.streamAnswered(now, out.streams.remove(0).token(), MemberLists.memberList(), out);
    assertTrue(((PushPull) out.streams.get(0).request()).join());
  }

  @Test
  void looksSeedsUpAgainEachTime() {
    for (int i = 0; i < 5; i++) {
      Wakeup.RejoinDue due = out.wakeup(Wakeup.RejoinDue.class);
      out.wakeups.clear();
      swim.woken(now, due, out);
    }
    assertEquals(5, out.resolves.size());
  }

  @Test
  void answersPingsInItsNameOrInNoName() {
    receive(new Ping(7, "", Source.NONE, Announcement.NONE));
    receive(new Ping(8, "self", new Source(Fixture.FIRST, "n"), Announcement.NONE));
    receive(new Ping(9, "other", Source.NONE, Announcement.NONE));
    assertEquals(2, out.packets.size());
    assertEquals(STRANGER, out.packets.get(0).to());
    assertEquals(7, out.packets.get(0).first(Ack.class).seqNo());
    assertEquals(Fixture.FIRST, out.packets.get(1).to());
  }

  @Test
  void aFreshRumourLeavesAtOnceAndTheTickSleepsWhenAllIsSaid() {
    swim.woken(now, new Wakeup.RumoursDue(), out);
    out.clear();
    now += 10;
    receive(alive("n", Fixture.FIRST, 3));
    assertTrue(
        out.wakeups.contains(new RecordedEffects.Delay(1, new Wakeup.RumoursDue())),
        out.wakeups.toString());
    swim.woken(now + 1, new Wakeup.RumoursDue(), out);
    assertEquals(Fixture.FIRST, out.packets.get(0).to());
    for (int i = 0; i < 20; i++) {
      now += 200;
      out.wakeups.clear();
      swim.woken(now, new Wakeup.GossipDue(), out);
    }
    assertTrue(out.wakeups.isEmpty(), "nothing left to say");
    assertEquals(0, swim.queued());
  }

  @Test
  void refusesWhatNoHonestMemberClaims() {
    receive(alive("n", Fixture.FIRST, 3));
    receive(alive("n", Fixture.FIRST, 4_000_000_000L));
    receive(new Suspect(4_000_000_000L, "n", "x"));
    receive(new Dead(4_000_000_000L, "n", "x"));
    receive(new Suspect(4_294_967_295L, "self", "x"));
    assertEquals(3, member("n").incarnation());
    assertEquals(1, member("self").incarnation());
    assertEquals(4, out.refusals.stream().filter(Refusal.INCARNATION_JUMP::equals).count());
  }

  /** Each start that nobody hears takes a thousand numbers, and a lost disk all of them. */
  @Test
  void aLongWayUpIsNoReasonToRefuseAnHonestMember() {
    receive(alive("n", Fixture.FIRST, 5));
    receive(alive("n", Fixture.FIRST, 5 + (1 << 21)));
    assertEquals(5 + (1 << 21), member("n").incarnation());
    receive(new Dead(1 << 21, "self", "n"));
    assertEquals((1 << 21) + 8, member("self").incarnation(), "as after a restart");
    assertEquals(MemberState.ALIVE, member("self").state());
  }

  @Test
  void theTableIsBoundedAndTheGoneMakeRoom() {
    ProtocolConfig lan = ProtocolConfig.lan();
    ProtocolConfig small =
        new ProtocolConfig(
            lan.probing(),
            lan.suspicions(),
            lan.gossip(),
            lan.repair(),
            new ProtocolConfig.Memory(5_000, 60_000, 60_000, 1_000, 10));
    Swim bounded = swim(small);
    Origin origin = new Origin(STRANGER, 100);
    for (int i = 0; i < 50; i++) {
      MemberAddress address = MemberAddress.parse("10.0.0." + i + ":7946");
      bounded.received(now, origin, alive("n" + i, address, 1), out);
    }
    assertEquals(10, bounded.members(now).size());
    assertTrue(out.refusals.contains(Refusal.TABLE_FULL));
    bounded.received(now, origin, new Dead(1, "n3", "n3"), out);
    now += 31_000;
    bounded.woken(now, new Wakeup.ProbeDue(), out);
    for (int i = 0; i < 12; i++) {
      bounded.woken(now, new Wakeup.ProbeOver(i), out);
      bounded.woken(now, new Wakeup.ProbeDue(), out);
    }
    bounded.received(now, origin, alive("late", Fixture.FIRST, 1), out);
    assertTrue(
        bounded.members(now).stream().anyMatch(m -> m.name().equals("late")),
        "the member that left made room");
  }

  @Test
  void theDeadStayDeadLongAfterTheyWereReaped() {
    receive(alive("n", Fixture.FIRST, 3));
    receive(new Dead(3, "n", "x"));
    now += 25 * 3_600_000L;
    for (int i = 0; i < 3; i++) {
      swim.woken(now, new Wakeup.ProbeDue(), out);
    }
    swim.woken(now, new Wakeup.ReapDue(), out);
    assertNull(member("n"), "reaped");
    assertEquals(MemberEventType.REAP, out.changes.get(out.changes.size() - 1).type());
    out.clear();
    receive(alive("n", Fixture.FIRST, 3));
    assertNull(member("n"));
    assertEquals(List.of(Refusal.STALE), out.refusals);
    assertEquals(
        new Suspect(3, "n", "self"),
        out.packets.get(0).first(Suspect.class),
        "if it lives after all, it is told how to come back");
    receive(alive("n", Fixture.FIRST, 4));
    assertEquals(MemberState.ALIVE, member("n").state());
  }

  @Test
  void aTombstoneOfAnEarlierRunHoldsToo() {
    Swim fresh =
        new Swim(
            "self", Fixture.PLAIN, ProtocolConfig.lan(), List.of(), new Random(3), Fixture.ENCODER);
    fresh.remember(
        new MemberRecord(
            "n",
            Fixture.FIRST,
            Bytes.EMPTY,
            Fixture.PLAIN,
            9,
            MemberState.DEAD,
            now - 1_000,
            Double.NaN,
            0));
    fresh.start(now, Fixture.OWN, Bytes.EMPTY, 1, out);
    fresh.received(now, new Origin(STRANGER, 9), alive("n", Fixture.FIRST, 9), out);
    assertEquals(1, fresh.counts().failed());
    fresh.received(now, new Origin(STRANGER, 9), alive("n", Fixture.FIRST, 10), out);
    assertEquals(2, fresh.counts().alive());
  }

  @Test
  void aLeaveEndsAtOnceWhenNobodyIsThere() {
    swim.leave(now, out);
    assertEquals(1, out.leavesEnded);
    assertTrue(swim.leaving());
  }

  @Test
  void aLeaveWaitsForAGroupThatIsJustTakingUsIn() {
    long token = swim.join(Fixture.FIRST, out);
    swim.leave(now, out);
    assertEquals(0, out.leavesEnded);
    NodeState member =
        new NodeState("n", Fixture.FIRST, Bytes.EMPTY, 1, 0, Fixture.PLAIN, Announcement.NONE);
    out.clear();
    swim.streamAnswered(now, token, new PushPull(true, List.of(member), Bytes.EMPTY), out);
    assertEquals(0, out.leavesEnded);
    swim.woken(now, new Wakeup.GossipDue(), out);
    assertEquals(new Dead(1, "self", "self"), out.packets.get(0).first(Dead.class));
  }

  @Test
  void aLeaveEndsWhenTheGroupDoesNotAnswer() {
    long token = swim.join(Fixture.FIRST, out);
    swim.leave(now, out);
    swim.streamFailed(now, token, StreamFailure.REFUSED, "", out);
    assertEquals(1, out.leavesEnded);
  }

  @Test
  void aLeaveEndsWhenItWasSentOftenEnoughAndOthersHaveHeardIt() {
    receive(alive("n", Fixture.FIRST, 3));
    swim.leave(now, out);
    Ping told = toldOfTheLeave();
    for (int i = 0; i < 20; i++) {
      now += 200;
      swim.woken(now, new Wakeup.GossipDue(), out);
    }
    assertEquals(0, out.leavesEnded, "nobody has said that it has heard it");
    receive(new Ack(told.seqNo(), Bytes.NIL, Announcement.PLAIN));
    assertEquals(1, out.leavesEnded);
    swim.woken(now, out.wakeup(Wakeup.LeaveOver.class), out);
    assertEquals(1, out.leavesEnded);
  }

  @Test
  void refusesMetadataThatNoOneCouldRead() {
    LimitExceeded refusal =
        assertThrows(LimitExceeded.class, () -> swim.setMeta(now, Bytes.wrap(new byte[513]), out));
    assertEquals(513, refusal.size());
    assertEquals(512, refusal.limit());
    assertEquals(1, member("self").incarnation(), "nothing has changed");
  }

  @Test
  void aVersionThatDoesNotFitIsRefusedAsAWhole() {
    long token = swim.join(Fixture.FIRST, out);
    PushPull answer =
        new PushPull(
            true,
            List.of(
                new NodeState(
                    "serf",
                    Fixture.FIRST,
                    Bytes.EMPTY,
                    1,
                    0,
                    Bytes.ofHex("010502020504"),
                    Announcement.NONE)),
            Bytes.EMPTY);
    swim.streamAnswered(now, token, answer, out);
    assertFalse(out.joinProblems.get(0).isEmpty());
    assertNull(member("serf"));
  }

  @Test
  void saysWhyAMemberWasDeclaredDead() {
    for (int i = 0; i < 6; i++) {
      receive(alive("n" + i, MemberAddress.parse("10.0.0." + i + ":7946"), 1));
    }
    receive(new Suspect(1, "n1", "n2"));
    receive(new Suspect(1, "n1", "n3"));
    Wakeup.SuspicionOver over = out.wakeup(Wakeup.SuspicionOver.class);
    now += 30_000;
    swim.woken(now, over, out);
    MemberChange last = out.changes.get(out.changes.size() - 1);
    assertEquals(MemberEventType.FAILED, last.type());
    assertEquals(
        "declared failed by self: suspected by n2 for 30.0 s, confirmed by n3, not refuted",
        last.reason());
  }

  @Test
  void aSecondLeaveNeedsConfirmationsOfItsOwn() {
    receive(alive("n", Fixture.FIRST, 3));
    for (int leaves = 1; leaves <= 2; leaves++) {
      out.packets.clear();
      swim.leave(now, out);
      Ping told = toldOfTheLeave();
      for (int i = 0; i < 20; i++) {
        now += 200;
        swim.woken(now, new Wakeup.GossipDue(), out);
      }
      assertEquals(leaves - 1, out.leavesEnded, "nobody has said that it has heard this one");
      receive(new Ack(told.seqNo(), Bytes.NIL, Announcement.PLAIN));
      assertEquals(leaves, out.leavesEnded);
      swim.rejoin(now, out);
    }
  }

  private Ping toldOfTheLeave() {
    return out.packets.stream()
        .filter(packet -> packet.first(Dead.class) != null)
        .map(packet -> packet.first(Ping.class))
        .filter(Objects::nonNull)
        .findFirst()
        .orElseThrow();
  }

  private MemberChange lastChange() {
    return out.changes.get(out.changes.size() - 1);
  }

  /** What the others are told of us now. */
  private Alive toldOfUs() {
    out.packets.clear();
    swim.woken(now, new Wakeup.RumoursDue(), out);
    return out.packets.stream()
        .flatMap(packet -> packet.parts().stream())
        .map(Encoded::message)
        .filter(message -> message instanceof Alive claim && claim.node().equals("self"))
        .map(Alive.class::cast)
        .reduce((before, last) -> last)
        .orElseThrow();
  }

  /** A member of our own kind, as it tells of itself. */
  private void meet(String name, MemberAddress address) {
    Alive claim = new Alive(3, name, address, Bytes.EMPTY, Fixture.PLAIN, Announcement.PLAIN);
    swim.received(now, new Origin(address, 100), claim, out);
  }

  @Test
  void whoStartsAmongAGroupHoldsAllOfItAndHasNothingToTell() {
    Identity own = new Identity("self", Fixture.OWN, Bytes.EMPTY, Fixture.PLAIN);
    Identity first = new Identity("first", Fixture.FIRST, Bytes.EMPTY, Fixture.PLAIN);
    Identity second = new Identity("second", Fixture.SECOND, Bytes.EMPTY, Fixture.PLAIN);
    RecordedEffects heard = new RecordedEffects();
    Swim among =
        new Swim(
            "self", Fixture.PLAIN, ProtocolConfig.lan(), List.of(), new Random(3), Fixture.ENCODER);
    among.startAmong(now, own, List.of(own, first, second), heard);
    Map<String, Long> alive = new HashMap<>();
    among.forEachAlive(alive::put);
    assertEquals(Map.of("self", 1L, "first", 1L, "second", 1L), alive);
    assertEquals(3, among.counts().alive());
    assertEquals(List.of(), heard.changes);
    assertEquals(0, among.queued());
    among.woken(now, heard.review, heard);
    assertEquals(2, heard.watches.size(), "all are of our own kind, so they are watched");
    among.woken(now, heard.wakeup(Wakeup.ProbeDue.class), heard);
    assertEquals(1, heard.packets.size());
  }

  @Test
  void aMaintenanceIsToldToAllAndMayBeEndedBeforeItsTime() {
    receive(alive("n", Fixture.FIRST, 3));
    swim.away(now, 60_000, out);
    assertEquals("started maintenance", lastChange().reason());
    assertEquals(now + 60_000, member("self").awayUntil());
    Alive told = toldOfUs();
    assertEquals(2, told.incarnation());
    assertEquals(now + 60_000, told.announcement().field(Away.class).until());
    swim.away(now, 0, out);
    assertEquals("ended maintenance", lastChange().reason());
    assertEquals(0, member("self").awayUntil());
    told = toldOfUs();
    assertEquals(3, told.incarnation());
    assertNull(told.announcement().field(Away.class));
  }

  @Test
  void aMaintenanceLastsSevenDaysAtMost() {
    long week = 7 * 24 * 3_600_000L;
    swim.away(now, week, out);
    assertEquals(now + week, member("self").awayUntil());
    assertThrows(IllegalArgumentException.class, () -> swim.away(now, week + 1, out));
    assertThrows(IllegalArgumentException.class, () -> swim.away(now, -1, out));
    assertEquals(now + week, member("self").awayUntil());
  }

  @Test
  void newMetadataIsToldToAllAndTheSameAgainIsNoNews() {
    receive(alive("n", Fixture.FIRST, 3));
    Bytes longest = Bytes.wrap(new byte[512]);
    swim.setMeta(now, longest, out);
    assertEquals(MemberEventType.UPDATE, lastChange().type());
    assertEquals(longest, member("self").meta());
    Alive told = toldOfUs();
    assertEquals(2, told.incarnation());
    assertEquals(longest, told.meta());
    out.changes.clear();
    swim.setMeta(now, longest, out);
    assertEquals(List.of(), out.changes);
    assertEquals(2, swim.incarnation());
  }

  @Test
  void whatIsSetAfterALeaveIsToldWithTheReturn() {
    swim.leave(now, out);
    swim.setMeta(now, Bytes.ofText("new"), out);
    assertEquals(MemberState.LEFT, member("self").state(), "it does not bring us back");
    assertEquals(1, swim.incarnation());
    receive(alive("n", Fixture.FIRST, 3));
    swim.rejoin(now, out);
    assertEquals(MemberState.ALIVE, member("self").state());
    assertEquals(Bytes.ofText("new"), toldOfUs().meta());
    assertEquals(2, member("self").incarnation());
  }

  @Test
  void whoComesBackAsksItsSeedsAgain() {
    swim.leave(now, out);
    out.clear();
    swim.rejoin(now, out);
    assertFalse(swim.leaving());
    assertEquals("came back", lastChange().reason());
    swim.woken(now, out.wakeup(Wakeup.RejoinDue.class), out);
    assertEquals(List.of("seed.example:7946"), out.resolves);
    out.clear();
    swim.rejoin(now, out);
    assertEquals(List.of(), out.changes, "it is there already");
  }

  @Test
  void aReturnCallsOffALeaveThatIsUnderWay() {
    receive(alive("n", Fixture.FIRST, 3));
    swim.leave(now, out);
    final Wakeup over = out.wakeup(Wakeup.LeaveOver.class);
    swim.rejoin(now, out);
    swim.woken(now, over, out);
    assertEquals(0, out.leavesEnded);
    out.wakeups.clear();
    swim.leave(now, out);
    swim.woken(now, over, out);
    assertEquals(0, out.leavesEnded, "the next one has its own time");
    swim.woken(now, out.wakeup(Wakeup.LeaveOver.class), out);
    assertEquals(1, out.leavesEnded);
  }

  /** A probe that has begun a moment ago; its target does not answer. */
  private void probe() {
    out.packets.clear();
    swim.woken(now, new Wakeup.ProbeDue(), out);
  }

  private void probeEnds() {
    Ping ping = out.packets.get(0).first(Ping.class);
    swim.woken(now, new Wakeup.ProbeOver(ping.seqNo()), out);
  }

  @Test
  void silenceWhileWeStoodStillIsNotHeldAgainstAMember() {
    receive(alive("n", Fixture.FIRST, 3));
    now += 10_000;
    probe();
    now += 1_000;
    swim.lagged(now, 1_000, out);
    probeEnds();
    assertEquals(MemberState.ALIVE, member("n").state());
    now += 1_000;
    receive(new Ack(out.packets.get(0).first(Ping.class).seqNo(), Bytes.NIL, Announcement.NONE));
    now += 3_000;
    swim.lagged(now, 3_000, out);
    probe();
    now += 1_000;
    probeEnds();
    assertEquals(MemberState.ALIVE, member("n").state(), "the next probe is not trusted either");
    receive(new Ack(out.packets.get(0).first(Ping.class).seqNo(), Bytes.NIL, Announcement.NONE));
    now += 5_000;
    probe();
    now += 1_000;
    swim.lagged(now, 99, out);
    probeEnds();
    assertEquals(MemberState.SUSPECT, member("n").state(), "a timer is late by so much");
  }

  /** The time server answers a while after the peer has started. */
  @Test
  void aClockThatIsSetForwardMakesNothingOlder() {
    receive(alive("n", Fixture.FIRST, 3));
    receive(new Dead(3, "n", "x"));
    swim.away(now, 60_000, out);
    long days = 3 * 24 * 3_600_000L;
    now += days;
    swim.clockSet(now, days, out);
    assertEquals(now, swim.door().now(), "the next input must not tell ages by the old time");
    assertEquals(now, member("n").since());
    assertEquals(now + 60_000, member("self").awayUntil());
    swim.woken(now, new Wakeup.ReapDue(), out);
    assertEquals(MemberState.DEAD, member("n").state(), "its day has not passed");
  }

  /** A machine without a battery learns the time soon after its boot. */
  @Test
  void aClockThatIsSetForwardDoesNotSlowDownTheSearchForAGroup() {
    Wakeup.RejoinDue first = out.wakeup(Wakeup.RejoinDue.class);
    out.wakeups.clear();
    swim.woken(now, first, out);
    final Wakeup.RejoinDue due = out.wakeup(Wakeup.RejoinDue.class);
    now += 400 + 3_600_000;
    swim.clockSet(now, 3_600_000, out);
    swim.lagged(now, 3_600_000, out);
    out.wakeups.clear();
    swim.woken(now, due, out);
    long pause = out.wakeups.get(0).millis();
    assertTrue(pause <= 200, "the seed is asked again after " + pause + " ms");
  }

  /** A large group takes ten seconds to answer whoever has just come. */
  @Test
  void aClockThatIsSetForwardLeavesANewcomerItsTime() {
    for (int i = 0; i < 120; i++) {
      receive(alive("n" + i, MemberAddress.parse("10.0.0." + i + ":7946"), 1));
    }
    now += 3_600_000;
    swim.clockSet(now, 3_600_000, out);
    probe();
    now += 1_000;
    receive(new Ping(7, "", Source.NONE, Announcement.NONE));
    probeEnds();
    assertEquals(0, swim.counts().suspect());
  }

  @Test
  void theEndOfAStreamToAMemberHasItPingedAtOnce() {
    meet("n", Fixture.FIRST);
    swim.woken(now, out.review, out);
    long token = out.watches.get(0).token();
    assertEquals(0, swim.watches());
    swim.watchOpened(now, token, new Watch("n", 3), out);
    assertEquals(1, swim.watches());
    assertEquals(List.of("n"), swim.ties("self").orElseThrow().open());
    assertTrue(swim.ties("nobody").isEmpty());
    out.clear();
    swim.watchEnded(now, token, out);
    assertEquals(0, swim.watches());
    assertEquals("n", out.packets.get(0).first(Ping.class).node());
  }

  @Test
  void aWatchThatIsAnsweredWithSomethingElseIsClosedAndTriedAgainLater() {
    meet("n", Fixture.FIRST);
    swim.woken(now, out.review, out);
    long token = out.watches.get(0).token();
    swim.watchOpened(now, token, new Ack(1, Bytes.NIL, Announcement.PLAIN), out);
    assertEquals(List.of(token), out.closed);
    now += 1_500;
    swim.woken(now, out.review, out);
    assertEquals(2, out.watches.size());
  }

  @Test
  void whoNoLongerWatchesUsMakesRoomForAnother() {
    meet("n", Fixture.FIRST);
    swim.streamReceived(now, 40, Fixture.FIRST, new Watch("n", 3), out);
    assertEquals(List.of(40L), out.kept);
    assertEquals(1, swim.watches());
    swim.watcherEnded(40);
    assertEquals(0, swim.watches());
  }

  /** Silence from all at once is more likely our own fault, once somebody has heard us. */
  @Test
  void whoHearsNobodyAnyMoreAccusesNobodyForTheTime() {
    PushPull nothing = new PushPull(false, List.of(), Bytes.EMPTY);
    for (Runnable contact :
        List.<Runnable>of(
            () -> swim.streamReceived(now, 7, STRANGER, nothing, out),
            () -> swim.streamAnswered(now, 4_711, nothing, out))) {
      for (int i = 0; i < 6; i++) {
        receive(alive("n" + i, MemberAddress.parse("10.0.0." + i + ":7946"), 1));
      }
      now += 60_000;
      contact.run();
      now += 6_000;
      probe();
      now += 1_000;
      probeEnds();
      assertEquals(0, swim.counts().suspect());
    }
  }

  /** Whichever way it comes, a word from anybody shows that our ears are well. */
  @Test
  void whoStillHearsOthersAccusesTheSilentOne() {
    PushPull nothing = new PushPull(false, List.of(), Bytes.EMPTY);
    List<Runnable> words =
        List.of(
            () -> receive(new Ping(7, "", Source.NONE, Announcement.NONE)),
            () -> swim.streamReceived(now, 7, STRANGER, nothing, out),
            () -> swim.streamAnswered(now, 4_711, nothing, out),
            () -> swim.watchOpened(now, 4_711, new Watch("n", 3), out));
    for (int i = 0; i < 6; i++) {
      receive(alive("n" + i, MemberAddress.parse("10.0.0." + i + ":7946"), 1));
    }
    swim.streamAnswered(now, 4_711, nothing, out);
    for (int heard = 0; heard < words.size(); heard++) {
      now += 1_000;
      receive(new Ping(7, "", Source.NONE, Announcement.NONE));
      probe();
      now += 1_000;
      words.get(heard).run();
      probeEnds();
      assertEquals(heard + 1, swim.counts().suspect());
    }
  }

  /** As where all are given one list of seeds, and this is the last of them. */
  @Test
  void whoIsOneOfItsSeedsWaitsForTheOthers() {
    Swim last = swim(ProtocolConfig.lan(), "a.example:7946", "b.example:7946");
    last.resolved(now, "a.example:7946", List.of(Fixture.FIRST), out);
    last.resolved(now, "b.example:7946", List.of(Fixture.OWN), out);
    assertFalse(last.settled());
    assertTrue(last.door().seeking());
    last.resolved(now, "a.example:7946", List.of(Fixture.OWN), out);
    assertTrue(last.settled(), "both are names of its own");
  }

  @Test
  void aPeerIsSettledOnceItsGroupHasAnsweredOrItIsItsOwnSeed() {
    assertEquals("self", swim.name());
    assertFalse(swim.settled());
    swim.resolved(now, "seed.example:7946", List.of(Fixture.OWN), out);
    assertTrue(swim.settled(), "nobody else is to be waited for");
    swim.resolved(now, "seed.example:7946", List.of(Fixture.OWN, Fixture.FIRST), out);
    assertFalse(swim.settled());
    NodeState member =
        new NodeState("n", Fixture.FIRST, Bytes.EMPTY, 1, 0, Fixture.PLAIN, Announcement.NONE);
    swim.streamAnswered(now, out.streams.remove(0).token(), MemberLists.memberList(), out);
    long token = out.streams.get(0).token();
    swim.streamAnswered(now, token, new PushPull(true, List.of(member), Bytes.EMPTY), out);
    assertTrue(swim.settled());
    assertEquals(Map.of("known", 2, "remembered", 2, "queue", 2, "streams", 0), swim.sizes());
  }

  @Test
  void twoPeersWithTheSameViewHaveTheSameDigest() {
    Swim other =
        new Swim(
            "n", Fixture.PLAIN, ProtocolConfig.lan(), List.of(), new Random(4), Fixture.ENCODER);
    other.start(now, Fixture.FIRST, Bytes.EMPTY, 1, new RecordedEffects());
    receive(alive("n", Fixture.FIRST, 1));
    assertNotEquals(swim.digest(), other.digest());
    other.received(
        now, new Origin(STRANGER, 100), alive("self", Fixture.OWN, 1), new RecordedEffects());
    assertEquals(swim.digest(), other.digest());
  }

  @Test
  void aMessageOfTheLayerAboveLeavesAtOnce() {
    receive(alive("n", Fixture.FIRST, 3));
    toldOfUs();
    out.clear();
    final int before = swim.queued();
    assertTrue(swim.door().broadcast(Lane.EVENT, Bytes.ofText("deploy")));
    assertEquals(before + 1, swim.queued());
    swim.settle(now, out);
    assertTrue(out.wakeup(Wakeup.RumoursDue.class) != null);
  }

  @Test
  void whatAllOthersRepeatNeedNotBeSaidAgain() {
    receive(alive("n", Fixture.FIRST, 3));
    toldOfUs();
    for (int i = 0; i < 20; i++) {
      receive(alive("n", Fixture.FIRST, 3));
    }
    assertEquals(1, swim.queued(), "only what we say of ourselves");
  }

  @Test
  void aPeerStartsToProbeToExchangeToForgetAndToLookForItsSeeds() {
    List<Class<?>> due = new ArrayList<>();
    out.wakeups.forEach(delay -> due.add(delay.wakeup().getClass()));
    assertTrue(
        due.containsAll(
            List.of(
                Wakeup.ProbeDue.class,
                Wakeup.PushPullDue.class,
                Wakeup.ReapDue.class,
                Wakeup.RejoinDue.class)),
        due.toString());
  }

  @Test
  void eachReminderReachesTheRuleThatAskedForIt() {
    receive(alive("n", Fixture.FIRST, 3));
    out.clear();
    swim.woken(now, new Wakeup.PushPullDue(), out);
    assertTrue(out.streams.get(0).request() instanceof PushPull, "an exchange of full state");
    probe();
    Ping ping = out.packets.get(0).first(Ping.class);
    swim.woken(now, new Wakeup.PingLate(ping.seqNo()), out);
    assertEquals(ping.seqNo(), ((Ping) out.streams.get(1).request()).seqNo(), "a ping by TCP");
    swim.away(now, 1_000, out);
    now += 1_000;
    swim.woken(now, out.wakeup(Wakeup.AwayOver.class), out);
    assertEquals("maintenance expired", lastChange().reason());
    swim.leave(now, out);
    out.packets.clear();
    swim.woken(now, new Wakeup.LeaveUnheard(), out);
    assertEquals(new Dead(2, "self", "self"), out.packets.get(0).first(Dead.class));
  }

  /** One round that drew no member would be the last, and the leave would wait for its timeout. */
  @Test
  void anUnconfirmedLeaveIsRepeatedInEveryRound() {
    receive(alive("n", Fixture.FIRST, 3));
    swim.leave(now, out);
    for (int round = 0; round < 1_000; round++) {
      Wakeup.LeaveUnheard due = out.wakeup(Wakeup.LeaveUnheard.class);
      out.clear();
      swim.woken(now, due, out);
      assertEquals(1, out.packets.size(), "round " + round);
    }
  }

  @Test
  void whoWasDeclaredDeadIsPingedWithTheNextProbes() {
    receive(alive("n", Fixture.FIRST, 3));
    receive(new Dead(3, "n", "x"));
    probe();
    assertEquals(new Dead(3, "n", "self"), out.packets.get(0).first(Dead.class));
  }
}
