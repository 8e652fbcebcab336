package io.gossip.core.protocol.context;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.message.Alive;
import io.gossip.core.message.Announcement;
import io.gossip.core.message.Announcement.Away;
import io.gossip.core.message.Dead;
import io.gossip.core.message.Signature;
import io.gossip.core.protocol.Fixture;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.RecordedEffects;
import io.gossip.core.protocol.Refusal;
import io.gossip.core.protocol.RejectedKey;
import io.gossip.core.protocol.table.Entry;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberState;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeyOwnershipTest {
  private final Fixture peer = new Fixture(ProtocolConfig.lan());
  private final RecordedEffects out = peer.out;
  private final MemberSignatures signatures = new MemberSignatures(new FakeKey(1), Map.of());
  private final FakeKey key = new FakeKey(2);
  private final FakeKey otherKey = new FakeKey(3);
  private final Entry member = peer.ours("a", 1);

  /** The member is first known without a key, as if a Serf agent had forwarded its claim. */
  @BeforeEach
  void learnTheKey() {
    peer.core.signatures(signatures);
    peer.core.now(peer.now);
    hear(key, Fixture.FIRST, 3);
  }

  private static Signature sign(FakeKey by, MemberAddress address, long incarnation) {
    return Signature.here(by, "a", address, Bytes.EMPTY, Fixture.PLAIN, incarnation, 0);
  }

  private void hear(FakeKey by, MemberAddress address, long incarnation) {
    hear(address, incarnation, Announcement.of(sign(by, address, incarnation)));
  }

  private void hear(MemberAddress address, long incarnation, Announcement fields) {
    peer.rules
        .aliveRule()
        .apply(
            peer.now,
            new Alive(incarnation, "a", address, Bytes.EMPTY, Fixture.PLAIN, fields),
            address,
            out);
  }

  private void declareFailed() {
    peer.core.members().become(member, MemberState.DEAD, peer.now);
  }

  private List<RejectedKey> rejectedAfter(long millis) {
    return signatures.rejected(peer.now + millis, peer.core.members());
  }

  @Test
  void theFirstKeySeenIsKept() {
    hear(otherKey, Fixture.FIRST, 3);
    assertEquals(key.key(), member.identity().signature().key());
  }

  @Test
  void anotherKeyForAFailedMemberIsReportedForFiveMinutes() {
    hear(otherKey, Fixture.SECOND, 3);
    assertEquals(List.of(), rejectedAfter(0));
    declareFailed();
    assertEquals(
        List.of(new RejectedKey("a", Fixture.SECOND, false, peer.now)), rejectedAfter(300_000));
    assertEquals(List.of(), rejectedAfter(300_001));
  }

  @Test
  void aClaimantWithAnotherKeyIsToldOfTheFailure() {
    declareFailed();
    hear(otherKey, Fixture.SECOND, 3);
    assertEquals(List.of(Refusal.UNSIGNED), out.refusals);
    assertEquals(new Dead(3, "a", "self"), out.packets.get(0).first(Dead.class));
    assertEquals(List.of(), out.streams, "only a newer claim is verified");
  }

  @Test
  void aChangeNeedsANewerSignature() {
    hear(Fixture.SECOND, 4, Announcement.of(sign(key, Fixture.SECOND, 3)));
    assertEquals(List.of(Refusal.UNSIGNED), out.refusals);
  }

  @Test
  void aSignedLeaveFreesTheNameOfAFailedMember() {
    declareFailed();
    assertTrue(signatures.needs(peer.core.members(), "a"));
    Announcement signed = Announcement.of(Signature.gone(key, Signature.Sense.LEFT, "a", 3));
    peer.rules.deadRule().apply(peer.now, new Dead(3, "a", "a", signed), Fixture.FIRST, out);
    assertFalse(signatures.needs(peer.core.members(), "a"));
  }

  @Test
  void anUnsignedLeaveCompletesALeaveIntent() {
    peer.core.members().leaving(member, true);
    peer.rules.deadRule().apply(peer.now, new Dead(3, "a", "a"), Fixture.SECOND, out);
    assertEquals(MemberState.LEFT, member.state());
  }

  @Test
  void anUnsignedLeaveKeepsTheSignatureOfTheIntent() {
    Signature intent = Signature.gone(key, Signature.Sense.LEFT, "a", 3);
    member.identity(member.identity().signed(intent));
    peer.rules.deadRule().apply(peer.now, new Dead(3, "a", "a"), Fixture.SECOND, out);
    assertEquals(MemberState.LEFT, member.state());
    assertEquals(intent, member.identity().signature());
  }

  @ParameterizedTest
  @CsvSource({"2000, 4", "2001, 3"})
  void aWindowMayExceedTheSignedOneByTwoSeconds(long millis, long incarnation) {
    hear(
        Fixture.FIRST,
        4,
        Announcement.of(new Away(peer.now + millis, millis), sign(key, Fixture.FIRST, 4)));
    assertEquals(incarnation, member.incarnation());
  }

  @Test
  void aPeerSignsTheRemainderOfItsMaintenanceWindow() {
    peer.core.self().entry().awayUntil(peer.now + 60_000);
    assertEquals(60_000, Signature.in(peer.rules.refutation().claim().announcement()).awayMillis());
  }

  @Test
  void aPingRequestsOnlyAMissingSignature() {
    assertEquals(Announcement.PLAIN, OwnWord.withPing(peer.core, peer.now, member));
    assertEquals(
        Announcement.of(new Announcement.SignatureAsked()),
        OwnWord.withPing(peer.core, peer.now, peer.ours("b", 2)));
  }
}
