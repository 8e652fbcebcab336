package io.gossip.core.protocol.broadcast;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.message.Alive;
import io.gossip.core.message.Announcement;
import io.gossip.core.message.Announcement.Carried;
import io.gossip.core.message.Dead;
import io.gossip.core.message.Encoded;
import io.gossip.core.message.GossipMessage;
import io.gossip.core.message.Ping;
import io.gossip.core.message.Source;
import io.gossip.core.message.Suspect;
import io.gossip.core.message.Wave;
import io.gossip.core.protocol.Fixture;
import io.gossip.core.protocol.Lane;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.RecordedEffects;
import io.gossip.core.protocol.StreamFailure;
import io.gossip.core.protocol.context.Packer;
import io.gossip.core.protocol.dispatch.PacketDelivery;
import io.gossip.core.protocol.queue.Heard;
import io.gossip.core.protocol.table.Entry;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberState;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A peer that receives updates with a range of members delivers them to that whole range. */
class WavesTest {
  private static final int OTHERS = 60;
  private static final Suspect NEWS = new Suspect(3, "m30", "m31");

  /** Its name sorts before all others, so its range starts at the first member. */
  private final Fixture peer = new Fixture("a", Fixture.OWN, ProtocolConfig.lan());

  private final RecordedEffects out = peer.out;
  private final List<String> names = new ArrayList<>();

  @BeforeEach
  void group() {
    peer.core.now(peer.now);
    for (int i = 10; i < 10 + OTHERS; i++) {
      names.add("m" + i);
      peer.ours("m" + i, i);
    }
    out.clear();
  }

  private static Wave wave(String until, GossipMessage news) {
    return new Wave(until, List.of(Fixture.ENCODER.encode(news)));
  }

  private void receive(String from, Wave wave) {
    MemberAddress address = peer.core.members().get(from).address();
    wave.deliverTo(new PacketDelivery(peer.core, peer.rules, peer.now, address, out));
  }

  /** The members that are reached directly or through a delegated range. */
  private Set<String> reached() {
    Set<String> reached = new TreeSet<>();
    for (RecordedEffects.Packet packet : out.packets) {
      Wave wave = packet.first(Wave.class);
      assertEquals(NEWS, wave.rumours().get(0).message());
      String first = peer.core.members().at(packet.to()).name();
      reached.add(first);
      if (wave.until() != null) {
        names.stream()
            .filter(name -> name.compareTo(first) > 0 && name.compareTo(wave.until()) < 0)
            .forEach(reached::add);
      }
    }
    return reached;
  }

  @Test
  void aLargeRangeIsSplitAndOneRedundantCopyIsSent() {
    receive("m69", wave("m60", NEWS));
    assertEquals(new TreeSet<>(names.subList(0, 50)), reached());
    assertEquals(peer.core.fanOut() + 1, out.packets.size());
  }

  @Test
  void aSmallRangeIsServedDirectlyExceptForTheSender() {
    receive("m12", wave("m15", NEWS));
    assertEquals(new TreeSet<>(List.of("m10", "m11", "m13", "m14")), reached());
    assertEquals(4, out.packets.size());
  }

  @Test
  void anUpdateThatOvertookItsWaveIsForwardedOnce() {
    receive("m12", wave(null, NEWS));
    assertEquals(List.of(), out.packets);

    receive("m69", wave("m60", NEWS));
    assertEquals(new TreeSet<>(names.subList(0, 50)), reached());

    out.clear();
    receive("m68", wave("m60", NEWS));
    assertEquals(List.of(), out.packets);
  }

  @Test
  void anOutdatedUpdateIsNotForwarded() {
    receive("m12", wave(null, NEWS));
    receive("m12", wave(null, new Dead(3, "m30", "m31")));
    out.clear();

    receive("m69", wave("m60", NEWS));
    assertEquals(List.of(), out.packets);
  }

  /** Until then, it does not know the members of its range. */
  @Test
  void aJoiningPeerServesItsRangeOnceItHasTheMemberList() {
    MemberAddress seed = MemberAddress.parse("10.9.9.9:7946");
    peer.rules.rejoiner().resolved("seed", List.of(seed), out);
    long joining = out.streams.get(0).token();
    receive("m69", wave("m60", NEWS));
    peer.rules.eagerPush().settle(peer.now, out);
    assertEquals(List.of(), out.packets);
    peer.rules.client().failed(peer.now, joining, StreamFailure.TIMEOUT, "", out);
    peer.rules.eagerPush().settle(peer.now, out);
    assertEquals(new TreeSet<>(names.subList(0, 50)), reached());
  }

  @Test
  void aTcpPingDoesNotCountAsAPendingJoin() {
    Ping ping = new Ping(1, "m10", Source.NONE, Announcement.PLAIN);
    peer.rules.streams().tcpPing(ping, peer.core.members().get("m10"), out);
    receive("m69", wave("m60", NEWS));
    assertEquals(new TreeSet<>(names.subList(0, 50)), reached());
  }

  /** An update that others already have needs fewer retransmissions. */
  @Test
  void anUpdateThatReturnsInAWaveIsRetransmittedLess() {
    receive("m12", wave(null, NEWS));
    receive("m13", wave(null, NEWS));
    int told = 0;
    for (; !peer.core.queue().isEmpty(); told++) {
      peer.rules.packer().gossip(peer.core.members().get("m11"), out);
    }
    assertEquals(peer.core.retransmitLimit() - Heard.ECHO_WORTH, told);
  }

  private Entry saidToBeOurs(String name, int number) {
    MemberAddress address = MemberAddress.parse("10.0.0." + number + ":7946");
    Entry entry = peer.add(name, address, MemberState.ALIVE, 3, Bytes.EMPTY);
    peer.core.members().saidOurs(entry);
    return entry;
  }

  /** A memberlist member understands a ping, whatever it carries. */
  @Test
  void anUnconfirmedPeerGetsUpdatesInAPingOrIsPingedFirst() {
    Entry maybe = saidToBeOurs("b".repeat(200), 100);
    receive("m69", wave("m10", NEWS));
    Ping carrying = out.packets.get(0).first(Ping.class);
    assertEquals(maybe.address(), out.packets.get(0).to());
    Wave carried = (Wave) carrying.announcement().field(Carried.class).message();
    assertEquals(NEWS, carried.rumours().get(0).message());
    out.clear();
    Bytes tags = Bytes.wrap(new byte[512]);
    MemberAddress at = MemberAddress.parse("10.0.0.40:7946");
    receive("m69", wave("m10", new Alive(4, "m40", at, tags, Fixture.PLAIN, Announcement.PLAIN)));
    Ping asking = out.packets.get(0).first(Ping.class);
    assertNotNull(asking, "too long for a ping to carry");
    assertNull(asking.announcement().field(Carried.class));
  }

  private static Encoded ofBytes(int bytes) {
    return new Encoded(NEWS, new byte[bytes]);
  }

  /** 1,400 bytes, minus the compound header, the checksum and the update's length prefix. */
  @Test
  void packetsAreFilledUpToTheLimit() {
    int whole = ProtocolConfig.lan().gossip().packetBytes();
    Fixture plain = new Fixture(ProtocolConfig.lan());
    Entry other = plain.add("n", Fixture.FIRST, MemberState.ALIVE, 1, Bytes.EMPTY);
    plain.core.queue().add("x", ofBytes(whole - 2 - 5 - 2 + 1));
    plain.rules.packer().gossip(other, plain.out);
    assertEquals(List.of(), plain.out.packets);
    plain.core.queue().add("x", ofBytes(whole - 2 - 5 - 2));
    plain.rules.packer().gossip(other, plain.out);
    assertEquals(1, plain.out.packets.size());
    assertEquals(whole - 2 - 5 - 2, Packer.room(ProtocolConfig.lan()));
  }

  @Test
  void upperLayerMessagesGetTheRestOfThePacket() {
    int rest = ProtocolConfig.lan().gossip().packetBytes() - 2 - 5 - (600 + 2) - 2;
    for (int tooMuch = 0; tooMuch <= 1; tooMuch++) {
      Fixture plain = new Fixture(ProtocolConfig.lan());
      Entry other = plain.add("n", Fixture.FIRST, MemberState.ALIVE, 1, Bytes.EMPTY);
      plain.core.queue().add("x", ofBytes(600));
      plain.core.lanes().add(Lane.EVENT, ofBytes(rest + tooMuch));
      plain.rules.packer().gossip(other, plain.out);
      assertEquals(2 - tooMuch, plain.out.packets.get(0).parts().size());
      assertTrue(plain.core.lanes().size() > 0);
    }
  }
}
