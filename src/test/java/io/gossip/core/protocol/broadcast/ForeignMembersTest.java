package io.gossip.core.protocol.broadcast;

import static io.gossip.core.protocol.Fixture.FIRST;
import static io.gossip.core.protocol.Fixture.SECOND;
import static io.gossip.core.protocol.MemberLists.address;
import static io.gossip.member.MemberState.ALIVE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.message.Alive;
import io.gossip.core.message.Announcement;
import io.gossip.core.message.Dead;
import io.gossip.core.message.GossipMessage;
import io.gossip.core.message.Notice;
import io.gossip.core.message.Suspect;
import io.gossip.core.message.Wave;
import io.gossip.core.protocol.Fixture;
import io.gossip.core.protocol.Lane;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.RecordedEffects;
import io.gossip.core.protocol.dispatch.PacketDelivery;
import io.gossip.member.Bytes;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How updates reach Serf and memberlist members, which take no part in the tree. */
class ForeignMembersTest {
  private final Fixture peer = new Fixture(ProtocolConfig.lan());
  private final RecordedEffects out = peer.out;

  private void addForeign(int count) {
    for (int i = 1; i <= count; i++) {
      peer.add("serf" + i, address(i), ALIVE, 1, Bytes.EMPTY);
    }
  }

  private void push(GossipMessage update) {
    peer.core.broadcast("subject", update);
    peer.rules.eagerPush().due(peer.now, out);
  }

  @Test
  void aFailureIsPushedButALeaveWaitsForItsIntent() {
    addForeign(1);
    push(new Dead(1, "subject", "subject"));
    assertEquals(List.of(), out.packets);
    Dead failure = new Dead(2, "subject", "self");
    push(failure);
    assertEquals(failure, out.packets.get(0).first(Dead.class));
  }

  @ParameterizedTest
  @CsvSource({"3, true", "4, false"})
  void pushesCountTowardsTheFourTransmissions(int members, boolean stillQueued) {
    addForeign(members);
    push(new Suspect(1, "subject", "self"));
    assertEquals(members, out.packets.size());
    assertEquals(stillQueued, peer.core.queue().holds("subject"));
  }

  @Test
  void successiveUpdatesGoToDifferentMembers() {
    addForeign(10);
    for (int i = 1; i <= 15; i++) {
      push(new Suspect(i, "subject", "self"));
    }
    assertEquals(10, out.packets.stream().map(RecordedEffects.Packet::to).distinct().count());
  }

  @Test
  void anUpdateFromAWaveIsForwardedOnlyWhenNew() {
    addForeign(1);
    peer.ours("peer", 2);
    Alive update = new Alive(4, "peer", SECOND, Bytes.EMPTY, Fixture.PLAIN, Announcement.PLAIN);
    Wave wave = new Wave(null, List.of(Fixture.ENCODER.encode(update)));
    PacketDelivery delivery = new PacketDelivery(peer.core, peer.rules, peer.now, SECOND, out);
    delivery.onWave(wave);
    assertEquals(List.of(FIRST), out.packets.stream().map(RecordedEffects.Packet::to).toList());
    assertEquals(update, out.packets.get(0).first(Alive.class));
    out.clear();
    delivery.onWave(wave);
    assertEquals(List.of(), out.packets);
  }

  @Test
  void noticesDoNotStayQueuedForForeignMembers() {
    addForeign(1);
    peer.ours("peer", 2);
    assertTrue(peer.layerDoor().broadcast(new Notice(1, "self", true, Bytes.EMPTY, "")));
    peer.rules.gossiper().due(peer.now, out);
    assertTrue(peer.core.lanes().isEmpty(Lane.NOTICE));
  }
}
