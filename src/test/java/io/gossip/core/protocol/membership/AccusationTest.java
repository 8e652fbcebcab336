package io.gossip.core.protocol.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.message.Dead;
import io.gossip.core.message.GossipMessage;
import io.gossip.core.message.Suspect;
import io.gossip.core.protocol.Fixture;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.RecordedEffects;
import io.gossip.core.protocol.Wakeup;
import io.gossip.core.protocol.table.Entry;
import io.gossip.core.protocol.table.Suspicion;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberState;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Whose accusations count, and that the accused can always refute them. */
class AccusationTest {
  private static final int OTHERS = 5;

  private final Fixture fixture = new Fixture(ProtocolConfig.lan());
  private final RecordedEffects out = fixture.out;
  private Entry well;

  @BeforeEach
  void group() {
    for (int i = 0; i < OTHERS; i++) {
      well = fixture.ours("n" + i, 10 + i);
    }
  }

  private void hear(GossipMessage claim) {
    if (claim instanceof Dead dead) {
      fixture.rules.deadRule().apply(fixture.now, dead, Fixture.FIRST, out);
    } else if (claim instanceof Suspect suspect) {
      fixture.rules.suspectRule().apply(fixture.now, suspect, Fixture.FIRST, out);
    }
  }

  /** Packets from the others keep arriving, but no responses. */
  private void hearUntil(long end) {
    while (fixture.now < end) {
      fixture.now = Math.min(end, fixture.now + 500);
      fixture.core.health().messageReceived(fixture.now);
    }
  }

  private long ownIncarnation() {
    return fixture.core.self().entry().incarnation();
  }

  /** It gets no responses, so its link may be lossy. It still refutes at once. */
  @Test
  void anAccusedPeerRefutesAtOnceWhateverItsLocalHealth() {
    for (int i = 1; i <= 10; i++) {
      fixture.rules.prober().due(fixture.now, out);
      fixture.now += 10_000;
      long seqNo = fixture.core.nextSeqNo() - 1;
      fixture.rules.prober().over(fixture.now, seqNo, out);
      hear(new Suspect(ownIncarnation(), "self", "n1"));
      assertEquals(2L * i, ownIncarnation());
      hear(new Dead(ownIncarnation(), "self", "n1"));
      assertEquals(2L * i + 1, ownIncarnation());
    }
  }

  @Test
  void accusationsByAFailedMemberAreIgnoredButStillRefuted() {
    fixture.add("apart", Fixture.FIRST, MemberState.DEAD, 3, Bytes.EMPTY);
    hear(new Suspect(well.incarnation(), well.name(), "apart"));
    hear(new Dead(well.incarnation(), well.name(), "apart"));
    assertEquals(MemberState.ALIVE, well.state());
    hear(new Dead(1, "self", "apart"));
    assertEquals(2, ownIncarnation());
    hear(new Dead(well.incarnation(), well.name(), "n1"));
    assertEquals(MemberState.DEAD, well.state());
  }

  /** While this peer was isolated, nobody could refute its suspicions. */
  @Test
  void aSuspicionGetsItsMinimumTimeAfterTheIsolationEnds() {
    fixture.core.health().contactConfirmed(fixture.now);
    fixture.rules.suspectRule().accuse(fixture.now, well, List.of(), out);
    Wakeup over = out.wakeups.get(out.wakeups.size() - 1).wakeup();
    hearUntil(well.suspicion().endsAt());
    fixture.core.health().contactConfirmed(fixture.now);
    fixture.rules.woken(fixture.now, over, out);
    assertEquals(MemberState.SUSPECT, well.state());
    hearUntil(fixture.now + fixture.core.health().shortestSuspicionMillis());
    fixture.core.health().contactConfirmed(fixture.now);
    fixture.rules.woken(fixture.now, over, out);
    assertEquals(MemberState.DEAD, well.state());
  }

  /** Probing each member in turn would take an isolated host up to 100 s. */
  @Test
  void aPeerThatIsIsolatedForTheLongestSuspicionSuspectsAllAtOnce() {
    fixture.core.health().messageReceived(fixture.now);
    fixture.now += fixture.core.health().longestSuspicionMillis() + 1;
    out.packets.clear();
    fixture.rules.prober().due(fixture.now, out);
    fixture.now += 1_000;
    fixture.rules.prober().over(fixture.now, fixture.core.nextSeqNo() - 1, out);
    assertEquals(OTHERS, fixture.core.members().count(MemberState.SUSPECT));
    assertEquals(
        fixture.core.health().shortestSuspicionMillis(), well.suspicion().endsAt() - fixture.now);
  }

  private String lastReason() {
    return out.changes.get(out.changes.size() - 1).reason();
  }

  @Test
  void theRefutationEventNamesTheAccuser() {
    hear(new Dead(1, "self", "n1"));
    assertEquals("refuted a failure declared by n1", lastReason());
    hear(new Dead(2, "self", "self"));
    assertEquals("refuted a failure reported by another member", lastReason());
    hear(new Suspect(3, "self", "n1"));
    assertEquals("refuted a suspicion raised by n1", lastReason());
    hear(new Suspect(4, "self", "self"));
    assertEquals("refuted a suspicion reported by another member", lastReason());
    hear(new Dead(well.incarnation(), well.name(), "n1"));
    assertEquals("declared failed by n1", lastReason());
  }

  /** When many members disappear at once, a network fault is more likely than crashes. */
  @Test
  void theThirdFailureWithinTenSecondsNeedsASuspicionWhoeverDeclaredTheOthers() {
    Entry first = fixture.core.members().get("n0");
    final Entry second = fixture.core.members().get("n1");
    assertTrue(fixture.rules.deadRule().convict(fixture.now, first, fixture.now, List.of(), out));
    hear(new Dead(second.incarnation(), "n1", "n2"));
    assertEquals(MemberState.DEAD, second.state());
    assertFalse(fixture.core.health().withinCrashLimit(fixture.now, 0));
    fixture.now += 10_000;
    assertTrue(fixture.core.health().withinCrashLimit(fixture.now, 0));
    fixture.rules.suspectRule().accuse(fixture.now, well, List.of(), out);
    assertTrue(fixture.rules.deadRule().convict(fixture.now, well, fixture.now, List.of(), out));
    assertNull(well.suspicion());
  }

  @Test
  void leavesAndExpiredSuspicionsDoNotCountTowardsTheCrashLimit() {
    hear(new Dead(3, "n0", "n0"));
    Entry silent = fixture.core.members().get("n1");
    silent.suspicion(new Suspicion("n2", fixture.now, 0, 1, 1));
    hear(new Dead(3, "n1", "n2"));
    hear(new Dead(3, "n2", "n3"));
    assertTrue(fixture.core.health().withinCrashLimit(fixture.now, 0));
  }

  /** After a partition, the suspect may never have received the suspicion. */
  @Test
  void anUnreachedSuspectIsNotifiedBeforeItIsDeclaredFailed() {
    fixture.core.health().contactConfirmed(fixture.now);
    fixture.rules.suspectRule().accuse(fixture.now, well, List.of(), out);
    Wakeup over = out.wakeups.get(out.wakeups.size() - 1).wakeup();
    hearUntil(well.suspicion().endsAt());
    fixture.core.health().contactConfirmed(fixture.now);
    out.clear();
    fixture.rules.woken(fixture.now, over, out);
    assertEquals(well.address(), out.packets.get(0).to());
    assertEquals(new Suspect(3, well.name(), "self"), out.packets.get(0).first(Suspect.class));
    assertEquals(fixture.core.health().shortestSuspicionMillis(), out.wakeups.get(0).millis());
  }

  @Test
  void noFailureIsDeclaredRightAfterAStall() {
    fixture.core.health().contactConfirmed(fixture.now);
    fixture.rules.suspectRule().accuse(fixture.now, well, List.of(), out);
    Wakeup over = out.wakeups.get(out.wakeups.size() - 1).wakeup();
    while (fixture.now < well.suspicion().endsAt()) {
      hearUntil(fixture.now + 1_000);
      fixture.core.health().contactConfirmed(fixture.now);
    }
    fixture.core.health().stalled(fixture.now, 600);
    out.clear();
    fixture.rules.woken(fixture.now, over, out);
    assertEquals(200, out.wakeups.get(0).millis(), "what our sockets hold is read first");
    fixture.now += 201;
    fixture.core.health().messageReceived(fixture.now);
    fixture.rules.woken(fixture.now, over, out);
    assertEquals(799, out.wakeups.get(1).millis(), "and for as long as we doubt");
    fixture.now += 799;
    fixture.core.health().messageReceived(fixture.now);
    fixture.rules.woken(fixture.now, over, out);
    assertEquals(MemberState.DEAD, well.state());
  }

  /** The members that should forward it may have stalled too. */
  @Test
  void aRefutationGoesDirectlyToLiveAndFailedMembersButNotToLeftOnes() {
    Entry dead = fixture.core.members().get("n0");
    Entry left = fixture.core.members().get("n1");
    fixture.core.members().become(dead, MemberState.DEAD, fixture.now);
    fixture.core.members().become(left, MemberState.LEFT, fixture.now);
    for (int i = 0; i < 5; i++) {
      hear(new Suspect(ownIncarnation(), "self", "n2"));
    }
    Set<MemberAddress> told =
        out.packets.stream().map(RecordedEffects.Packet::to).collect(Collectors.toSet());
    Set<MemberAddress> expected = new HashSet<>();
    for (Entry entry : fixture.core.members().ring()) {
      if (entry != left && entry != fixture.core.self().entry()) {
        expected.add(entry.address());
      }
    }
    assertEquals(expected, told);
  }

  /** The accuser may have a lossy link, and have told all other members. */
  @Test
  void aboutThreeRecipientsOfASuspicionNotifyTheSuspect() {
    for (int i = 0; i < 24; i++) {
      fixture.ours("more-" + i, 50 + i);
    }
    int rounds = 300;
    for (int round = 0; round < rounds; round++) {
      hear(new Suspect(well.incarnation(), well.name(), "n1"));
      well.suspicion(null);
      fixture.core.members().become(well, MemberState.ALIVE, fixture.now);
    }
    double tellers = 30.0 * out.packets.size() / rounds;
    assertTrue(tellers > 2 && tellers < 4, tellers + " of 30");
  }
}
