package io.gossip.core.protocol.context;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.message.Alive;
import io.gossip.core.message.Announcement;
import io.gossip.core.message.Announcement.Away;
import io.gossip.core.message.Dead;
import io.gossip.core.message.NodeState;
import io.gossip.core.message.PushPull;
import io.gossip.core.message.Signature;
import io.gossip.core.message.Signature.Sense;
import io.gossip.core.message.Suspect;
import io.gossip.core.protocol.Fixture;
import io.gossip.core.protocol.Identity;
import io.gossip.core.protocol.LayerDoor;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.RecordedEffects;
import io.gossip.core.protocol.Refusal;
import io.gossip.core.protocol.StreamFailure;
import io.gossip.core.protocol.table.Entry;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberState;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A member that signs its updates cannot be impersonated. */
class MemberSignaturesTest {
  private static final Bytes TAGS = Bytes.ofText("tags");
  private static final Bytes OTHER_TAGS = Bytes.ofText("other tags");

  private final FakeKey ours = new FakeKey(1);
  private final FakeKey theirs = new FakeKey(2);
  private final FakeKey forged = new FakeKey(3);
  private final Fixture peer = new Fixture(ProtocolConfig.lan());
  private final RecordedEffects out = peer.out;

  @BeforeEach
  void sign() {
    trust(Map.of());
  }

  private void trust(Map<String, Bytes> listed) {
    peer.core.signatures(new MemberSignatures(ours, listed));
    peer.core.now(peer.now);
  }

  private static Alive claim(
      String name, MemberAddress at, Bytes meta, long incarnation, Announcement said) {
    return new Alive(incarnation, name, at, meta, Fixture.PLAIN, said);
  }

  /** A member's alive message, signed with this key. */
  private static Alive by(
      FakeKey key, String name, MemberAddress at, Bytes meta, long incarnation) {
    Signature signed = Signature.here(key, name, at, meta, Fixture.PLAIN, incarnation, 0);
    return claim(name, at, meta, incarnation, Announcement.of(signed));
  }

  private static Alive by(FakeKey key, Bytes meta, long incarnation) {
    return by(key, "n", Fixture.FIRST, meta, incarnation);
  }

  private void hear(Alive claim) {
    peer.rules.aliveRule().apply(peer.now, claim, Fixture.SECOND, out);
  }

  private void hear(Dead claim) {
    peer.rules.deadRule().apply(peer.now, claim, Fixture.SECOND, out);
  }

  /** How many claims have been refused as unsigned since the last call. */
  private long refused() {
    long refused = out.refusals.stream().filter(Refusal.UNSIGNED::equals).count();
    out.refusals.clear();
    return refused;
  }

  private Entry member() {
    Entry member = peer.core.members().get("n");
    assertNotNull(member);
    return member;
  }

  private static Dead gone(FakeKey key, Sense sense, String by, long incarnation) {
    Signature signed = Signature.gone(key, sense, "n", incarnation);
    return new Dead(3, "n", by, Announcement.of(signed));
  }

  @Test
  void onlyAMemberItselfCanChangeItsDescription() {
    hear(by(theirs, TAGS, 3));
    hear(claim("n", Fixture.FIRST, OTHER_TAGS, 4, Announcement.PLAIN));
    hear(claim("n", Fixture.SECOND, TAGS, 4, Announcement.PLAIN));
    hear(new Alive(4, "n", Fixture.FIRST, TAGS, Bytes.ofHex("010503000000"), Announcement.PLAIN));
    hear(by(forged, OTHER_TAGS, 4));
    assertEquals(4, refused());
    assertEquals(TAGS, member().meta());
    assertEquals(3, member().incarnation());
    hear(by(theirs, OTHER_TAGS, 4));
    assertEquals(0, refused());
    assertEquals(OTHER_TAGS, member().meta());
  }

  /** Serf and memberlist members forward claims without the fields that they do not know. */
  @Test
  void anyMemberMayForwardAnUnchangedAliveMessage() {
    hear(by(theirs, TAGS, 3));
    hear(claim("n", Fixture.FIRST, TAGS, 4, Announcement.NONE));
    assertEquals(4, member().incarnation());
    hear(by(forged, OTHER_TAGS, 5));
    assertEquals(1, refused(), "and it is known by its key as before");
  }

  @Test
  void aMemberReclaimsItsNameAfterAForgedFirstClaim() {
    Signature stolen = new Signature(Sense.HERE, theirs.key(), 50, 0, Bytes.ofText("wrong"));
    hear(claim("n", Fixture.SECOND, OTHER_TAGS, 50, Announcement.of(stolen)));
    assertEquals(Fixture.SECOND, member().address());
    hear(by(theirs, TAGS, 3));
    assertEquals(Fixture.FIRST, member().address());
    assertEquals(TAGS, member().meta());
  }

  @Test
  void aListedMemberIsAcceptedOnlyWithItsKey() {
    trust(Map.of("n", theirs.key()));
    Signature wrong = new Signature(Sense.HERE, theirs.key(), 3, 0, Bytes.ofText("wrong"));
    hear(by(forged, TAGS, 3));
    hear(claim("n", Fixture.FIRST, TAGS, 3, Announcement.PLAIN));
    hear(claim("n", Fixture.FIRST, TAGS, 3, Announcement.of(wrong)));
    assertEquals(3, refused());
    assertNull(peer.core.members().get("n"));
    hear(by(theirs, TAGS, 3));
    assertEquals(TAGS, member().meta());
    hear(by(forged, "m", Fixture.SECOND, TAGS, 3));
    assertNotNull(peer.core.members().get("m"), "who is not listed may have any key");
  }

  @Test
  void aFloodOfForgeriesCostsLittleAndIsLimitedPerSecond() {
    hear(by(theirs, TAGS, 3));
    for (int i = 4; i < 1_000; i++) {
      Signature wrong = new Signature(Sense.HERE, theirs.key(), i, 0, Bytes.ofText("wrong"));
      hear(claim("n", Fixture.FIRST, OTHER_TAGS, i, Announcement.of(wrong)));
    }
    assertEquals(996, refused());
    assertTrue(ours.checks <= 101, ours.checks + " checks");
    peer.now += 1_000;
    hear(by(theirs, OTHER_TAGS, 4));
    assertEquals(OTHER_TAGS, member().meta());
  }

  @Test
  void aRepeatedClaimIsVerifiedOnce() {
    hear(by(theirs, TAGS, 3));
    Alive false4 = by(forged, OTHER_TAGS, 4);
    hear(false4);
    int checks = ours.checks;
    for (int i = 0; i < 10; i++) {
      hear(false4);
    }
    assertEquals(checks, ours.checks);
    assertEquals(11, refused());
  }

  @Test
  void aMaintenanceWindowCannotBeForgedOrEndedByAnother() {
    Away minute = new Away(peer.now + 60_000, 60_000);
    Away day = new Away(peer.now + 86_400_000, 86_400_000);
    Signature signed =
        Signature.here(theirs, "n", Fixture.FIRST, TAGS, Fixture.PLAIN, 4, minute.leftMillis());
    hear(by(theirs, TAGS, 3));
    hear(claim("n", Fixture.FIRST, TAGS, 4, Announcement.of(day, signed)));
    assertEquals(1, refused());
    assertEquals(0, member().awayUntil());
    hear(claim("n", Fixture.FIRST, TAGS, 4, Announcement.of(minute, signed)));
    assertEquals(minute.until(), member().awayUntil());
    hear(claim("n", Fixture.FIRST, TAGS, 5, Announcement.PLAIN));
    assertEquals(1, refused());
    assertEquals(minute.until(), member().awayUntil());
  }

  @Test
  void onlyAMemberItselfCanLeaveAndItsNameIsThenFree() {
    hear(by(theirs, TAGS, 3));
    hear(new Dead(3, "n", "n"));
    hear(gone(forged, Sense.LEFT, "n", 3));
    hear(gone(theirs, Sense.LEFT, "n", 2));
    assertEquals(3, refused(), "the last one is of an earlier leave");
    assertEquals(MemberState.ALIVE, member().state());
    hear(gone(theirs, Sense.LEFT, "n", 3));
    assertEquals(MemberState.LEFT, member().state());
    hear(by(forged, "n", Fixture.SECOND, OTHER_TAGS, 4));
    assertEquals(Fixture.SECOND, member().address());
  }

  @Test
  void onlyASigningMemberCanForceALeave() {
    FakeKey operator = new FakeKey(4);
    hear(by(theirs, TAGS, 3));
    hear(gone(operator, Sense.FORCED, "n", 3));
    assertEquals(1, refused(), "no member has this key");
    hear(by(operator, "m", Fixture.SECOND, TAGS, 1));
    hear(gone(operator, Sense.FORCED, "n", 3));
    assertEquals(MemberState.LEFT, member().state());
  }

  @Test
  void anUnsignedLeaveIsAcceptedAfterASignedLeaveIntent() {
    hear(by(theirs, TAGS, 3));
    LayerDoor door = peer.layerDoor();
    assertFalse(door.parts("n", Signature.NONE));
    assertFalse(door.parts("n", Signature.gone(forged, Sense.LEFT, "n", 3)));
    assertTrue(door.parts("n", Signature.gone(theirs, Sense.LEFT, "n", 3)));
    hear(new Dead(3, "n", "n"));
    assertEquals(MemberState.LEFT, member().state());
  }

  /**
   * An accusation can be refuted, so it needs no key. But a sender that is not a member probes
   * nobody.
   */
  @Test
  void onlyMembersMayAccuseAnother() {
    hear(by(theirs, TAGS, 3));
    peer.rules.suspectRule().apply(peer.now, new Suspect(3, "n", "x"), Fixture.SECOND, out);
    hear(new Dead(3, "n", "x"));
    assertEquals(2, refused());
    assertEquals(MemberState.ALIVE, member().state());
    hear(new Dead(1, "self", "x"));
    assertEquals(2, peer.core.self().entry().incarnation(), "what concerns us we refute");
    peer.ours("m", 7);
    hear(new Dead(3, "n", "m"));
    assertEquals(MemberState.DEAD, member().state());
  }

  /** The sending side: peers that know this peer's key accept its messages. */
  @Test
  void theLocalDescriptionIsSignedAgainWithEachChange() {
    Fixture other = new Fixture("other", Fixture.SECOND, ProtocolConfig.lan());
    other.core.signatures(new MemberSignatures(theirs, Map.of()));
    Entry own = peer.core.self().entry();
    other.rules.aliveRule().apply(1, peer.rules.refutation().claim(), Fixture.OWN, other.out);
    Identity tagged = new Identity("self", Fixture.OWN, TAGS, Fixture.PLAIN);
    peer.core.members().claimed(own, 2, tagged);
    other.rules.aliveRule().apply(1, peer.rules.refutation().claim(), Fixture.OWN, other.out);
    Entry there = other.core.members().get("self");
    assertEquals(TAGS, there.meta());
    Signature bye = peer.core.signatures().parting(peer.core, own);
    Dead left = new Dead(2, "self", "self", Announcement.of(bye));
    other.rules.deadRule().apply(1, left, Fixture.OWN, other.out);
    assertEquals(MemberState.LEFT, there.state());
    assertEquals(List.of(), other.out.refusals);
  }

  @Test
  void upperLayerMessagesNeedTheirSendersSignature() {
    List<Bytes> words = List.of(Bytes.ofText("which keys"), TAGS);
    hear(by(theirs, TAGS, 3));
    peer.ours("plain", 7);
    LayerDoor door = peer.layerDoor();
    assertTrue(door.said("n", Signature.word(theirs, "n", words), words));
    assertFalse(door.said("n", Signature.word(theirs, "n", words), List.of(TAGS)));
    assertFalse(door.said("n", Signature.word(forged, "n", words), words));
    assertFalse(door.said("n", Signature.NONE, words));
    assertFalse(door.said("nobody", Signature.NONE, words));
    assertTrue(door.said("plain", Signature.NONE, words), "it has no key");
    peer.core.signatures(MemberSignatures.OFF);
    assertTrue(door.said("nobody", Signature.NONE, words));
    assertTrue(door.sign(words).missing());
  }

  /** Signed messages that members store and forward are verified by every recipient. */
  @Test
  void forwardedMessagesCountOnlyWithTheirAuthorsSignature() {
    List<Bytes> words = List.of(Bytes.ofText("a key"), TAGS);
    hear(by(theirs, TAGS, 3));
    peer.ours("plain", 7);
    MemberSignatures trust = peer.core.signatures();
    assertTrue(trust.needs(peer.core.members(), "n"));
    assertFalse(trust.needs(peer.core.members(), "plain"));
    assertFalse(trust.needs(peer.core.members(), "nobody"));
    Bytes value = Signature.word(theirs, "n", words).value();
    assertTrue(trust.signed(peer.core, "n", words, value));
    int checks = ours.checks;
    assertTrue(trust.signed(peer.core, "n", words, value));
    assertEquals(checks, ours.checks, "once is enough");
    assertFalse(trust.signed(peer.core, "n", List.of(TAGS), value));
    assertFalse(trust.signed(peer.core, "n", words, Signature.word(forged, "n", words).value()));
    assertFalse(trust.signed(peer.core, "plain", words, value));
    assertFalse(trust.signed(peer.core, "nobody", words, value));
    Bytes own = trust.word("self", words).value();
    assertTrue(trust.signed(peer.core, "self", words, own), "what comes back to us is ours");
  }

  /** Signing is slow and others store the result, so each change is signed once. */
  @Test
  void theLocalSignatureIsReusedUntilTheDescriptionChanges() {
    MemberSignatures trust = peer.core.signatures();
    Entry own = peer.core.self().entry();
    Signature first = signature();
    assertEquals(ours.key(), first.key());
    assertSame(first, signature());
    assertSame(trust.parting(peer.core, own), trust.parting(peer.core, own));
    peer.core.members().claimed(own, own.incarnation() + 1, own.identity());
    assertEquals(own.incarnation(), signature().incarnation());
    assertEquals(own.incarnation(), trust.parting(peer.core, own).incarnation());
    hear(by(theirs, TAGS, 3));
    Signature forced = trust.parting(peer.core, member());
    assertEquals(Sense.FORCED, forced.sense());
    assertEquals(3, forced.incarnation());
    hear(new Dead(3, "n", "n", Announcement.of(forced)));
    assertEquals(MemberState.LEFT, member().state());
  }

  private Signature signature() {
    Entry own = peer.core.self().entry();
    return MemberSignatures.announcement(peer.core, own).field(Signature.class);
  }

  private void answer(MemberAddress at, Alive claim) {
    long token = out.streams.get(out.streams.size() - 1).token();
    NodeState node =
        new NodeState(
            claim.node(),
            claim.address(),
            claim.meta(),
            claim.incarnation(),
            NodeState.ALIVE,
            claim.versions(),
            claim.announcement());
    assertEquals(at, out.streams.get(out.streams.size() - 1).to());
    PushPull answer = new PushPull(false, List.of(node), Bytes.EMPTY);
    peer.rules.client().answered(peer.now, token, answer, out);
  }

  /** It has lost its disk, and no other member responds at its address. */
  @Test
  void aMemberThatLostItsKeyIsVerifiedAtItsKnownAddress() {
    hear(by(theirs, TAGS, 3));
    Alive renewed = by(forged, OTHER_TAGS, 4);
    hear(renewed);
    assertEquals(TAGS, member().meta());
    assertEquals(PushPull.about("n"), out.streams.get(0).request());
    answer(Fixture.FIRST, renewed);
    assertEquals(OTHER_TAGS, member().meta());
    refused();
    hear(by(theirs, TAGS, 5));
    assertEquals(1, refused(), "the old key is worth nothing any more");
  }

  @Test
  void aResponseFromAnotherAddressIsNotTrusted() {
    hear(by(theirs, TAGS, 3));
    Alive elsewhere = by(forged, "n", Fixture.SECOND, OTHER_TAGS, 4);
    hear(elsewhere);
    answer(Fixture.SECOND, elsewhere);
    assertEquals(Fixture.FIRST, member().address());
    assertEquals(TAGS, member().meta());
  }

  @Test
  void aMemberIsAskedOnceASecondAndSixteenAtATime() {
    hear(by(theirs, TAGS, 3));
    int asked = 0;
    for (int step = 0; step < 20; step++) {
      hear(by(forged, OTHER_TAGS, 4));
      for (RecordedEffects.Stream stream : out.streams) {
        asked++;
        peer.rules.client().failed(peer.now, stream.token(), StreamFailure.TIMEOUT, "", out);
      }
      out.clear();
      peer.now += 250;
    }
    assertEquals(5, asked, "in five seconds");
    for (int i = 0; i < 30; i++) {
      MemberAddress at = MemberAddress.parse("10.2.0." + i + ":7946");
      hear(by(theirs, "m" + i, at, TAGS, 3));
      hear(by(forged, "m" + i, at, OTHER_TAGS, 4));
    }
    assertEquals(16, out.streams.size());
  }
}
