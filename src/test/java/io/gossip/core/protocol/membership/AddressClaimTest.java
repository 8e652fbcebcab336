package io.gossip.core.protocol.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.message.Alive;
import io.gossip.core.message.Announcement;
import io.gossip.core.message.Ping;
import io.gossip.core.protocol.Fixture;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.RecordedEffects;
import io.gossip.core.protocol.Refusal;
import io.gossip.core.protocol.table.Entry;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberState;
import java.util.List;
import org.junit.jupiter.api.Test;

class AddressClaimTest {
  private final Fixture peer = new Fixture(ProtocolConfig.lan());
  private final RecordedEffects out = peer.out;
  private final AddressCheck check = peer.rules.addressCheck();
  private final Entry member = peer.add("a", Fixture.FIRST, MemberState.ALIVE, 3, Bytes.EMPTY);

  private static Alive claim(String name, MemberAddress address, long incarnation) {
    return new Alive(incarnation, name, address, Bytes.EMPTY, Fixture.PLAIN, Announcement.PLAIN);
  }

  private void hear(Alive claim) {
    peer.rules.aliveRule().apply(peer.now, claim, claim.address(), out);
  }

  private boolean ack() {
    return check.acked(out.packets.get(0).first(Ping.class).seqNo(), out);
  }

  @Test
  void aSerfAgentThatRespondsAtItsOldAddressIsInConflict() {
    hear(claim("a", Fixture.SECOND, 4));
    assertEquals(List.of(), out.conflicts);
    assertTrue(ack());
    assertEquals(List.of("a"), out.conflicts);
  }

  @Test
  void aClaimOfTheLocalNameContestsIt() {
    hear(claim("self", Fixture.SECOND, 4));
    assertTrue(peer.core.self().contested());
    assertEquals(List.of(), out.conflicts);
    assertTrue(ack());
    assertEquals(List.of("self"), out.conflicts);
  }

  @Test
  void theAckOfARivalIsHandledOnce() {
    check.pingRival(Fixture.SECOND, out);
    assertTrue(ack());
    assertFalse(ack());
  }

  @Test
  void aFormerAddressIsStaleRatherThanAConflict() {
    peer.rules.aliveRule().takeOver(peer.now, claim("a", Fixture.SECOND, 4), out);
    hear(claim("a", Fixture.FIRST, 3));
    assertEquals(List.of(Refusal.STALE), out.refusals);
    assertEquals(Fixture.SECOND, member.address());
  }

  @Test
  void eachClaimedAddressIsCheckedOnce() {
    for (String address : List.of("10.0.0.2:7946", "[fd00::1]:7946", "10.0.0.2:7946")) {
      hear(claim("a", MemberAddress.parse(address), 4));
    }
    assertEquals(2, out.packets.size());
  }
}
