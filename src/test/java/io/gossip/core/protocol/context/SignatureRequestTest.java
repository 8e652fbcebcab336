package io.gossip.core.protocol.context;

import static io.gossip.core.protocol.Fixture.FIRST;
import static io.gossip.core.protocol.Fixture.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.core.message.Ack;
import io.gossip.core.message.Alive;
import io.gossip.core.message.Announcement;
import io.gossip.core.message.Ping;
import io.gossip.core.message.Source;
import io.gossip.core.protocol.Fixture;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.dispatch.PacketDelivery;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SignatureRequestTest {

  @ParameterizedTest
  @CsvSource({
    "true, true, false, true",
    "false, true, false, false",
    "true, false, false, false",
    "true, true, true, false"
  })
  void onlyAMemberGetsTheSignedAliveMessageOfAPeerThatStays(
      boolean signs, boolean member, boolean leaving, boolean sent) {
    Fixture peer = new Fixture(ProtocolConfig.lan());
    peer.ours("peer", 1);
    peer.core.self().leaving(leaving);
    if (signs) {
      peer.core.signatures(new MemberSignatures(new FakeKey(1), Map.of()));
    }
    Ping ping =
        new Ping(7, "self", Source.NONE, Announcement.of(new Announcement.SignatureAsked()));
    new PacketDelivery(peer.core, peer.rules, peer.now, member ? FIRST : SECOND, peer.out)
        .onPing(ping);
    assertEquals(7, peer.out.packets.get(0).first(Ack.class).seqNo());
    assertEquals(sent, peer.out.packets.get(0).first(Alive.class) != null);
  }
}
