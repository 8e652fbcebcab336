package io.gossip.core.protocol.dispatch;

import static io.gossip.core.protocol.Fixture.FIRST;
import static io.gossip.core.protocol.Fixture.SECOND;
import static io.gossip.member.MemberState.ALIVE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.message.Ack;
import io.gossip.core.message.Announcement;
import io.gossip.core.message.GossipMessage;
import io.gossip.core.message.IndirectPing;
import io.gossip.core.message.Notice;
import io.gossip.core.message.Ping;
import io.gossip.core.message.Repair;
import io.gossip.core.message.Source;
import io.gossip.core.message.Suspect;
import io.gossip.core.message.UserMessage;
import io.gossip.core.message.ViewMessage;
import io.gossip.core.protocol.Fixture;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.RecordedEffects;
import io.gossip.core.protocol.table.Entry;
import io.gossip.member.Bytes;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Datagrams reach the upper layer, and acks carry what their pings call for. */
class PacketRoutingTest {
  private final Fixture peer = new Fixture(ProtocolConfig.lan());
  private final RecordedEffects out = peer.out;

  private void receive(GossipMessage message) {
    message.deliverTo(new PacketDelivery(peer.core, peer.rules, peer.now, FIRST, out));
  }

  private void ack(Announcement announcement) {
    receive(new Ack(out.packets.get(0).first(Ping.class).seqNo(), Bytes.NIL, announcement));
  }

  @Test
  void messagesOfTheUpperLayerAreDelivered() {
    Notice notice = new Notice(1, "peer", true, Bytes.EMPTY, "");
    Repair repair = new ViewMessage.Buckets("peer", 1, 2, List.of());
    receive(new UserMessage(Bytes.ofText("event")));
    receive(notice);
    receive(repair);
    assertEquals(List.of(Bytes.ofText("event")), out.delivered);
    assertEquals(List.of(notice), out.notices);
    assertEquals(List.of(repair), out.repairs);
  }

  @Test
  void theAckOfAGreetingIsReportedAndEndsIsolation() {
    peer.ours("peer", 1);
    peer.core.health().contactConfirmed(peer.now);
    peer.now += 60_000;
    long seqNo = peer.layerDoor().tellOwnClaim("peer", out);
    assertTrue(peer.core.health().isolated(peer.now));
    ack(Announcement.PLAIN);
    assertEquals(List.of(seqNo), out.greeted);
    assertEquals(List.of(), out.refusals);
    assertFalse(peer.core.health().isolated(peer.now));
  }

  @Test
  void theAckOfARelayedPingIdentifiesAPeer() {
    Entry target = peer.add("peer", FIRST, ALIVE, 1, Bytes.EMPTY);
    peer.ours("asker", 2);
    receive(new IndirectPing(7, FIRST, "peer", false, new Source(SECOND, "asker")));
    ack(Announcement.PLAIN);
    assertTrue(target.announced());
  }

  @Test
  void anAckCarriesUpdatesUnlessThePingCarriedOne() {
    peer.add("serf", FIRST, ALIVE, 1, Bytes.EMPTY);
    Suspect update = new Suspect(1, "subject", "self");
    peer.core.broadcast("subject", update);
    receive(new Ping(1, "self", Source.NONE, Announcement.NONE));
    assertEquals(update, out.packets.get(0).first(Suspect.class));
    Ping carrier =
        new Ping(2, "self", Source.NONE, Announcement.of(new Announcement.Carried(update)));
    receive(carrier);
    assertEquals(1, out.packets.get(1).parts().size());
    receive(carrier);
    assertFalse(peer.core.queue().holds("subject"), "a duplicate counts as two transmissions");
  }
}
