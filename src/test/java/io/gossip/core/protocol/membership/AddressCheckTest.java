package io.gossip.core.protocol.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.message.Alive;
import io.gossip.core.message.Announcement;
import io.gossip.core.message.NodeState;
import io.gossip.core.message.Ping;
import io.gossip.core.message.PushPull;
import io.gossip.core.protocol.Fixture;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.RecordedEffects;
import io.gossip.core.protocol.Refusal;
import io.gossip.core.protocol.StreamFailure;
import io.gossip.core.protocol.table.Entry;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberState;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A peer claims a present member's name at a new address, which is a move or a name conflict. */
class AddressCheckTest {
  private static final MemberAddress ELSEWHERE = MemberAddress.parse("10.0.0.99:7946");

  private final Fixture peer = new Fixture(ProtocolConfig.lan());
  private final RecordedEffects out = peer.out;
  private final Entry member = peer.ours("n", 1);
  private final MemberAddress old = member.address();

  private void claim(MemberAddress address, long incarnation) {
    Alive claim =
        new Alive(incarnation, "n", address, Bytes.EMPTY, Fixture.PLAIN, Announcement.PLAIN);
    peer.rules.aliveRule().apply(peer.now, claim, address, out);
  }

  private void respondsThatItIsAt(MemberAddress address) {
    assertEquals(old, out.streams.get(0).to());
    respond(address, NodeState.ALIVE);
  }

  private void respond(MemberAddress address, int ownState) {
    Announcement itself = Announcement.of(new Announcement.Speaker());
    NodeState state = new NodeState("n", address, Bytes.EMPTY, 4, ownState, Fixture.PLAIN, itself);
    PushPull response = new PushPull(false, List.of(state), Bytes.EMPTY);
    peer.rules.client().answered(peer.now, out.streams.get(0).token(), response, out);
  }

  private Ping asked() {
    assertEquals(old, out.packets.get(0).to());
    return out.packets.get(0).first(Ping.class);
  }

  @Test
  void aMemberHasMovedIfItsOldAddressIsSilent() {
    claim(ELSEWHERE, 4);
    assertEquals("n", asked().node());
    assertEquals(old, member.address(), "not yet");
    claim(ELSEWHERE, 4);
    assertEquals(1, out.packets.size(), "it is being looked into");
    assertEquals(500, out.wakeups.get(0).millis());
    peer.rules.woken(peer.now + 500, out.wakeups.get(0).wakeup(), out);
    peer.rules.woken(peer.now + 1_000, out.wakeups.get(1).wakeup(), out);
    assertEquals(ELSEWHERE, member.address());
    assertEquals(4, member.incarnation());
    assertEquals(List.of(), out.conflicts);
    assertTrue(out.changes.get(0).reason().startsWith("moved from " + old));
  }

  /** A lost packet or a local stall must not give the name to another member. */
  @Test
  void anUnansweredPingIsRepeated() {
    claim(ELSEWHERE, 4);
    Ping first = asked();
    out.packets.clear();
    peer.rules.woken(peer.now + 500, out.wakeups.get(0).wakeup(), out);
    assertEquals(old, member.address());
    assertEquals(first, asked(), "an answer to either will do");
    assertTrue(peer.rules.addressCheck().acked(first.seqNo(), out));
    respondsThatItIsAt(old);
    peer.rules.woken(peer.now + 1_000, out.wakeups.get(1).wakeup(), out);
    assertEquals(old, member.address());
    assertEquals(List.of("n"), out.conflicts);
  }

  /** As when the leave from the old address arrives after the first message from the new one. */
  @Test
  void aMemberThatHasMovedMeanwhileDoesNotConflictWithItself() {
    claim(ELSEWHERE, 4);
    assertEquals("n", asked().node());
    peer.core.members().become(member, MemberState.LEFT, peer.now);
    claim(ELSEWHERE, 4);
    assertEquals(ELSEWHERE, member.address());
    out.packets.clear();
    peer.rules.woken(peer.now + 500, out.wakeups.get(0).wakeup(), out);
    assertEquals(List.of(), out.packets);
    assertEquals(List.of(), out.conflicts);
  }

  @Test
  void aResponseFromTheOldAddressIsAConflict() {
    claim(ELSEWHERE, 4);
    Ping ping = asked();
    assertTrue(peer.rules.addressCheck().acked(ping.seqNo(), out));
    respondsThatItIsAt(old);
    assertEquals(List.of("n"), out.conflicts);
    peer.rules.woken(peer.now + 500, out.wakeups.get(0).wakeup(), out);
    assertEquals(old, member.address());
    assertFalse(peer.rules.addressCheck().acked(ping.seqNo(), out));
  }

  @Test
  void aMemberThatRespondsAtItsOldAddressMayConfirmTheNewOne() {
    claim(ELSEWHERE, 4);
    peer.rules.addressCheck().acked(asked().seqNo(), out);
    respondsThatItIsAt(ELSEWHERE);
    assertEquals(ELSEWHERE, member.address());
    assertEquals(List.of(), out.conflicts);
  }

  @Test
  void anAckWithoutAResponseOverTcpIsAConflict() {
    claim(ELSEWHERE, 4);
    peer.rules.addressCheck().acked(asked().seqNo(), out);
    peer.rules
        .client()
        .failed(peer.now, out.streams.get(0).token(), StreamFailure.TIMEOUT, "", out);
    assertEquals(old, member.address());
    assertEquals(List.of("n"), out.conflicts);
  }

  /** Serf agents repeat the old address until they have forgotten the member. */
  @Test
  void theOldAddressIsAConflictOnlyWithANewerIncarnation() {
    long before = member.incarnation();
    claim(ELSEWHERE, 4);
    peer.rules.addressCheck().acked(asked().seqNo(), out);
    respondsThatItIsAt(ELSEWHERE);
    out.clear();
    claim(old, before);
    assertEquals(List.of(), out.packets);
    claim(old, before + 1);
    acknowledgePingTo(ELSEWHERE);
    respond(ELSEWHERE, NodeState.ALIVE);
    assertEquals(List.of("n"), out.conflicts);
  }

  @Test
  void aClaimThatCannotBeAMoveIsAConflictOnlyIfTheOwnerResponds() {
    Alive older = new Alive(3, "n", ELSEWHERE, Bytes.EMPTY, Fixture.PLAIN, Announcement.PLAIN);
    Alive plain = new Alive(4, "n", ELSEWHERE, Bytes.EMPTY, Fixture.PLAIN, Announcement.NONE);
    for (Alive claim : List.of(older, plain)) {
      out.clear();
      peer.rules.aliveRule().apply(peer.now, claim, ELSEWHERE, out);
      timeOutBothPings();
      assertEquals(List.of(), out.conflicts);
      assertEquals(old, member.address());

      out.clear();
      peer.rules.aliveRule().apply(peer.now, claim, ELSEWHERE, out);
      acknowledgePingTo(old);
      respondsThatItIsAt(old);
      assertEquals(List.of("n"), out.conflicts);
    }
  }

  /** A successor without a store raises its incarnation as soon as it learns the old one. */
  @Test
  void theCheckOfAnOlderClaimDoesNotDelayAMove() {
    claim(ELSEWHERE, 1);
    out.clear();
    claim(ELSEWHERE, 4);
    timeOutBothPings();
    assertEquals(ELSEWHERE, member.address());
  }

  @Test
  void aMemberThatRespondsAfterItsLeaveIsNotInConflict() {
    claim(ELSEWHERE, 1);
    acknowledgePingTo(old);
    respond(old, NodeState.LEFT);
    assertEquals(List.of(), out.conflicts);
  }

  @Test
  void aLateClaimOfThePredecessorIsNotAConflict() {
    peer.core.members().become(member, MemberState.LEFT, peer.now);
    claim(ELSEWHERE, 1);
    out.clear();
    claim(old, 3);
    assertEquals(List.of(Refusal.STALE), out.refusals);
  }

  private void acknowledgePingTo(MemberAddress address) {
    assertEquals(address, out.packets.get(0).to());
    assertTrue(peer.rules.addressCheck().acked(out.packets.get(0).first(Ping.class).seqNo(), out));
  }

  private void timeOutBothPings() {
    peer.rules.woken(peer.now + 500, out.wakeups.get(0).wakeup(), out);
    peer.rules.woken(peer.now + 1_000, out.wakeups.get(1).wakeup(), out);
  }

  @Test
  void onlyOneCheckOfTheLocalNameRunsAtATime() {
    peer.rules.addressCheck().pingRival(ELSEWHERE, out);
    peer.rules.addressCheck().pingRival(ELSEWHERE, out);
    assertEquals(1, out.packets.size());
    assertEquals("self", out.packets.get(0).first(Ping.class).node());
    peer.rules.woken(peer.now, out.wakeups.get(0).wakeup(), out);
    peer.rules.addressCheck().pingRival(ELSEWHERE, out);
    assertEquals(2, out.packets.size());
  }
}
