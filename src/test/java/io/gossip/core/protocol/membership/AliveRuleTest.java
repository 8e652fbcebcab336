package io.gossip.core.protocol.membership;

import static io.gossip.member.MemberState.ALIVE;
import static io.gossip.member.MemberState.DEAD;
import static io.gossip.member.MemberState.LEAVING;
import static io.gossip.member.MemberState.LEFT;
import static io.gossip.member.MemberState.SUSPECT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.message.Alive;
import io.gossip.core.message.Announcement;
import io.gossip.core.message.Announcement.Away;
import io.gossip.core.message.Dead;
import io.gossip.core.message.Suspect;
import io.gossip.core.protocol.Fixture;
import io.gossip.core.protocol.Operations;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.RecordedEffects;
import io.gossip.core.protocol.Refusal;
import io.gossip.core.protocol.table.Entry;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberState;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What an alive message changes, and which events it causes. */
class AliveRuleTest {
  private static final Bytes OTHER_TAGS = Bytes.ofText("other tags");

  private final Fixture peer = new Fixture(ProtocolConfig.lan());
  private final RecordedEffects out = peer.out;

  private Entry holding(MemberState state) {
    return peer.add("n", Fixture.FIRST, state, 3, Bytes.EMPTY);
  }

  private void claim(long incarnation, MemberAddress at, Bytes meta, Announcement said) {
    Alive claim = new Alive(incarnation, "n", at, meta, Fixture.PLAIN, said);
    peer.rules.aliveRule().apply(peer.now, claim, at, out);
  }

  private void claim(long incarnation) {
    claim(incarnation, Fixture.FIRST, Bytes.EMPTY, Announcement.NONE);
  }

  /** The events since the last call. */
  private List<String> news() {
    List<String> news =
        out.changes.stream().map(change -> (change.type() + " " + change.reason()).trim()).toList();
    out.changes.clear();
    return news;
  }

  @Test
  void aNewcomerJoinsAndItsNewTagsAreAnUpdate() {
    claim(1);
    assertEquals(List.of("JOIN"), news());
    claim(2);
    assertEquals(List.of(), news(), "it has refuted something that we never heard of");
    claim(3, Fixture.FIRST, OTHER_TAGS, Announcement.NONE);
    assertEquals(List.of("UPDATE"), news());
  }

  @Test
  void aRefutationRevivesASuspectAndReportsNewTagsToo() {
    final Entry member = holding(SUSPECT);
    claim(4);
    assertEquals(List.of("ALIVE refuted a suspicion"), news());
    assertEquals(null, member.suspicion());
    peer.core.members().become(member, SUSPECT, peer.now);
    claim(5, Fixture.FIRST, OTHER_TAGS, Announcement.NONE);
    assertEquals(List.of("ALIVE refuted a suspicion", "UPDATE"), news());
  }

  @Test
  void aFailedMemberReturnsPossiblyAtAnotherAddress() {
    final Entry member = holding(DEAD);
    claim(4);
    assertEquals(List.of("ALIVE is back"), news());
    peer.core.members().become(member, DEAD, peer.now);
    peer.now += 60_000;
    claim(5, Fixture.SECOND, OTHER_TAGS, Announcement.NONE);
    String moved = ", moved from " + Fixture.FIRST + " to " + Fixture.SECOND;
    assertEquals(List.of("ALIVE is back" + moved), news());
  }

  @Test
  void aMemberThatHadLeftJoinsAgain() {
    holding(LEFT);
    claim(4, Fixture.SECOND, Bytes.EMPTY, Announcement.NONE);
    assertEquals(List.of("JOIN moved from " + Fixture.FIRST + " to " + Fixture.SECOND), news());
  }

  @Test
  void aMaintenanceWindowIsAnUpdateAtItsStartAndItsEnd() {
    holding(ALIVE);
    Away away = new Away(peer.now + 60_000, 60_000);
    claim(4, Fixture.FIRST, Bytes.EMPTY, Announcement.of(away));
    assertEquals(List.of("UPDATE started maintenance"), news());
    claim(5, Fixture.FIRST, Bytes.EMPTY, Announcement.PLAIN);
    assertEquals(List.of("UPDATE ended maintenance"), news());
  }

  /** A leave intent stays in effect, unless the member had already departed. */
  @Test
  void aReturnClearsTheLeaveIntent() {
    for (MemberState gone : List.of(DEAD, LEFT)) {
      Entry member = holding(ALIVE);
      peer.core.members().leaving(member, true);
      claim(member.incarnation() + 1);
      assertEquals(LEAVING, member.visible());
      peer.core.members().become(member, gone, peer.now);
      claim(member.incarnation() + 1);
      assertEquals(ALIVE, member.visible());
      peer.core.members().dropIf(entry -> entry == member);
      peer.core.members().forget(member);
    }
  }

  @Test
  void aMemberThatReturnsMuchLaterIsProbedAgain() {
    Entry member = holding(DEAD);
    peer.core.members().dropIf(entry -> entry == member);
    assertFalse(peer.core.members().ring().contains(member));
    claim(4);
    assertTrue(peer.core.members().ring().contains(member));
  }

  /** A refusal is evidence only if the port has accepted a connection before. */
  @Test
  void aNewAddressResetsWhatIsKnownAboutThePort() {
    final Entry member = holding(LEFT);
    member.mark(Entry.Mark.ACCEPTED, true);
    claim(4);
    assertTrue(member.is(Entry.Mark.ACCEPTED));
    peer.core.members().become(member, LEFT, peer.now);
    claim(5, Fixture.SECOND, Bytes.EMPTY, Announcement.NONE);
    assertFalse(member.is(Entry.Mark.ACCEPTED));
  }

  @Test
  void aFlappingMemberGetsMoreTimeWithEachReturn() {
    Entry member = holding(ALIVE);
    for (int i = 0; i < 4; i++) {
      peer.core.members().become(member, SUSPECT, peer.now);
      claim(member.incarnation() + 1);
    }
    assertEquals(2, member.stretch(peer.now), "half a point for each");
    peer.core.members().become(member, DEAD, peer.now);
    claim(member.incarnation() + 1);
    assertEquals(2, member.stretch(peer.now), "a return from a failure adds no time");
    assertEquals(3, member.record(peer.now).penalty(), "but it counts as flapping");
  }

  @Test
  void withoutFlapDampingAllMembersGetTheSameTime() {
    ProtocolConfig lan = ProtocolConfig.lan();
    Fixture even = new Fixture(lan.with(Operations.NONE));
    Entry member = even.add("n", Fixture.FIRST, DEAD, 3, Bytes.EMPTY);
    for (int i = 4; i < 9; i++) {
      even.core.members().become(member, DEAD, even.now);
      Alive back = new Alive(i, "n", Fixture.FIRST, Bytes.EMPTY, Fixture.PLAIN, Announcement.NONE);
      even.rules.aliveRule().apply(even.now, back, Fixture.FIRST, even.out);
    }
    assertEquals(1, member.stretch(even.now));
  }

  /** It has restarted without a store, and raises its incarnation above the one that it is told. */
  @Test
  void aMemberThatClaimsAFailedIncarnationIsNotifiedOnceASecond() {
    holding(DEAD);
    claim(3, Fixture.FIRST, Bytes.EMPTY, Announcement.PLAIN);
    assertEquals(new Dead(3, "n", "self"), out.packets.get(0).first(Dead.class));
    assertTrue(out.packets.get(0).checksummed());
    peer.now += 999;
    claim(3);
    assertEquals(1, out.packets.size());
    peer.now += 1;
    claim(3);
    assertNotNull(out.packets.get(1).first(Suspect.class), "a stranger would not refute a death");
    assertEquals(List.of(Refusal.STALE, Refusal.STALE, Refusal.STALE), out.refusals);
  }

  @Test
  void anOldMemberlistIsSentNoChecksum() {
    holding(DEAD);
    for (String versions : List.of("010402000000", "")) {
      peer.now += 1_000;
      Alive old =
          new Alive(3, "n", Fixture.FIRST, Bytes.EMPTY, Bytes.ofHex(versions), Announcement.NONE);
      peer.rules.aliveRule().apply(peer.now, old, Fixture.FIRST, out);
      assertFalse(out.packets.get(out.packets.size() - 1).checksummed());
    }
  }

  /** Its old address has stayed silent, but a newer update about it has arrived meanwhile. */
  @Test
  void anOutdatedMoveIsIgnored() {
    Entry member = holding(ALIVE);
    Alive moved = new Alive(3, "n", Fixture.SECOND, Bytes.EMPTY, Fixture.PLAIN, Announcement.PLAIN);
    peer.rules.aliveRule().takeOver(peer.now, moved, out);
    assertEquals(Fixture.FIRST, member.address());
  }
}
