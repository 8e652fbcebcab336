package io.gossip.core.protocol.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.message.Alive;
import io.gossip.core.message.Dead;
import io.gossip.core.protocol.Fixture;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.RecordedEffects;
import io.gossip.core.protocol.RecordedEffects.Packet;
import io.gossip.member.Bytes;
import io.gossip.member.MemberState;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RefutationTest {
  private final Fixture peer = new Fixture(ProtocolConfig.lan());
  private final RecordedEffects out = peer.out;

  @ParameterizedTest
  @CsvSource({"true, 4999, 9", "true, 5000, 2", "false, 5000, 9"})
  void onlyTheFirstRefutationOfANewcomerSignalsARestart(
      boolean joined, long age, long incarnation) {
    peer.core.self().arrived(joined);
    peer.core.self().startedAt(peer.now - age);
    peer.rules.deadRule().apply(peer.now, new Dead(1, "self", "a"), Fixture.FIRST, out);
    assertEquals(incarnation, peer.core.self().entry().incarnation());
    peer.rules.deadRule().apply(peer.now, new Dead(20, "self", "a"), Fixture.FIRST, out);
    assertEquals(21, peer.core.self().entry().incarnation());
  }

  @Test
  void aMoveIsGossipedAndSentToEveryPeerThatHasNotLeft() {
    peer.ours("a", 1);
    peer.add("agent", Fixture.SECOND, MemberState.ALIVE, 1, Bytes.EMPTY);
    peer.core.members().become(peer.ours("left", 3), MemberState.LEFT, peer.now);
    peer.rules.refutation().announceMove(out);
    assertEquals(List.of(Fixture.FIRST), out.packets.stream().map(Packet::to).toList());
    assertEquals(Fixture.OWN, out.packets.get(0).first(Alive.class).address());
    assertTrue(peer.core.queue().holds("self"));
  }
}
