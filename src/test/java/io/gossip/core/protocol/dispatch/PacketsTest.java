package io.gossip.core.protocol.dispatch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.message.Ack;
import io.gossip.core.message.Alive;
import io.gossip.core.message.Announcement;
import io.gossip.core.message.Announcement.Digest;
import io.gossip.core.message.Announcement.SeenAt;
import io.gossip.core.message.Announcement.SelfDoubted;
import io.gossip.core.message.Dead;
import io.gossip.core.message.Encoded;
import io.gossip.core.message.ErrorReply;
import io.gossip.core.message.GossipMessage;
import io.gossip.core.message.IndirectPing;
import io.gossip.core.message.Nack;
import io.gossip.core.message.Ping;
import io.gossip.core.message.PushPull;
import io.gossip.core.message.Source;
import io.gossip.core.message.Suspect;
import io.gossip.core.message.Watch;
import io.gossip.core.protocol.Fixture;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.RecordedEffects;
import io.gossip.core.protocol.Refusal;
import io.gossip.core.protocol.context.OwnWord;
import io.gossip.core.protocol.table.Entry;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberState;
import java.util.List;
import org.junit.jupiter.api.Test;

/** How datagrams are handled, and what the responses carry. */
class PacketsTest {
  private static final MemberAddress NOWHERE = MemberAddress.parse("10.9.9.9:7946");

  private final Fixture peer = new Fixture(ProtocolConfig.lan());
  private final RecordedEffects out = peer.out;

  private void receive(MemberAddress from, GossipMessage message) {
    message.deliverTo(new PacketDelivery(peer.core, peer.rules, peer.now, from, out));
  }

  private Ack pinged(MemberAddress from, Announcement said) {
    out.packets.clear();
    receive(from, new Ping(5, "self", Source.NONE, said));
    return out.packets.get(0).first(Ack.class);
  }

  @Test
  void anAckToAPeerCarriesTheDigestAndTheDoubt() {
    Entry ours = peer.ours("n", 1);
    Announcement said = pinged(ours.address(), Announcement.PLAIN).announcement();
    assertEquals(OwnWord.digest(peer.core), said.field(Digest.class));
    assertNull(said.field(SelfDoubted.class));
    assertNull(said.field(SeenAt.class), "it is where it says that it is");
    peer.core.health().stalled(peer.now, 2_000);
    assertEquals(
        new SelfDoubted(2_000),
        pinged(ours.address(), Announcement.PLAIN).announcement().field(SelfDoubted.class));
    assertEquals(
        new SeenAt(NOWHERE),
        pinged(NOWHERE, Announcement.PLAIN).announcement().field(SeenAt.class));
    assertEquals(Announcement.PLAIN, pinged(NOWHERE, Announcement.NONE).announcement());
  }

  @Test
  void aPingCarriesTheDigestAndTheDoubtOnlyToPeers() {
    Entry ours = peer.ours("n", 1);
    Entry plain = peer.add("m", Fixture.SECOND, MemberState.ALIVE, 1, Bytes.EMPTY);
    assertEquals(Announcement.PLAIN, OwnWord.withPing(peer.core, peer.now, ours));
    peer.core.health().stalled(peer.now, 2_000);
    Announcement said = OwnWord.withPing(peer.core, peer.now, ours);
    assertEquals(new SelfDoubted(2_000), said.field(SelfDoubted.class));
    assertEquals(Announcement.PLAIN, OwnWord.withPing(peer.core, peer.now, plain));
  }

  @Test
  void reportedDoubtIsRecorded() {
    Entry ours = peer.ours("n", 1);
    pinged(ours.address(), Announcement.of(new SelfDoubted(3_000)));
    assertTrue(peer.core.health().inGracePeriod(peer.now, "n"));
    assertFalse(peer.core.health().inGracePeriod(peer.now, "m"));
  }

  /** A peer that was declared failed may not know it yet. */
  @Test
  void theAckToAFailedMemberReportsItsFailure() {
    Entry dead = peer.ours("n", 1);
    peer.core.members().become(dead, MemberState.DEAD, peer.now);
    receive(
        dead.address(), new Ping(5, "self", new Source(dead.address(), "n"), Announcement.PLAIN));
    assertEquals(new Dead(3, "n", "self"), out.packets.get(0).first(Dead.class));
    assertEquals(5, out.packets.get(0).first(Ack.class).seqNo());
  }

  @Test
  void streamMessagesAreRejectedInDatagrams() {
    peer.ours("n", 1);
    for (GossipMessage message :
        List.of(
            new PushPull(false, List.of(), Bytes.EMPTY),
            new Watch("n", 3),
            new ErrorReply("no"),
            new Ack(99, Bytes.NIL, Announcement.NONE),
            new Ping(1, "another", Source.NONE, Announcement.NONE))) {
      out.clear();
      receive(Fixture.FIRST, message);
      assertEquals(List.of(Refusal.UNEXPECTED), out.refusals, message.toString());
      assertEquals(List.of(), out.packets);
    }
  }

  @Test
  void anAddressWithoutAPortGetsTheLocalPort() {
    MemberAddress bare = new MemberAddress(Fixture.FIRST.ip(), 0);
    receive(Fixture.FIRST, new Alive(1, "n", bare, Bytes.EMPTY, Fixture.PLAIN, Announcement.NONE));
    assertEquals(Fixture.FIRST, peer.core.members().get("n").address());
  }

  @Test
  void aNackCountsForTheProbeThatRequestedIt() {
    peer.add("n", Fixture.FIRST, MemberState.ALIVE, 1, Bytes.EMPTY);
    peer.rules.prober().due(peer.now, out);
    Ping ping = out.packets.get(0).first(Ping.class);
    Entry relay = peer.add("m", Fixture.SECOND, MemberState.ALIVE, 1, Bytes.EMPTY);
    peer.rules.prober().pingLate(peer.now, ping.seqNo(), out);
    peer.now += 400;
    receive(relay.address(), new Nack(ping.seqNo()));
    peer.now += 600;
    peer.rules.prober().over(peer.now, ping.seqNo(), out);
    assertEquals(0, peer.core.health().score(), "our line is good, as another found the same");
    String tried = peer.core.members().get("n").suspicion().attempts().toString();
    assertTrue(tried.contains("NACK"), tried);
  }

  @Test
  void anIndirectPingToAnInvalidAddressIsRejected() {
    MemberAddress nobody = new MemberAddress(Fixture.FIRST.ip(), 0);
    receive(Fixture.SECOND, new IndirectPing(7, nobody, "n", true, Source.NONE));
    assertEquals(List.of(Refusal.MALFORMED), out.refusals);
    receive(Fixture.SECOND, new IndirectPing(7, Fixture.FIRST, "n", true, Source.NONE));
    assertEquals(400, out.wakeups.get(0).millis(), "four fifths of a ping's time");
    peer.rules.woken(peer.now, out.wakeups.get(0).wakeup(), out);
    assertEquals(100, out.wakeups.get(1).millis(), "and the rest");
  }

  /** Each message to a memberlist member carries as many updates as fit the packet. */
  @Test
  void updatesFillAPacketUpToTheLimit() {
    peer.add("n", Fixture.FIRST, MemberState.ALIVE, 1, Bytes.EMPTY);
    for (int i = 0; i < 9; i++) {
      peer.core.queue().add("r" + i, new Encoded(new Suspect(i, "x", "y"), new byte[298]));
    }
    peer.rules.packer().gossip(peer.core.members().get("n"), out);
    assertEquals(4, out.packets.get(0).parts().size(), "4 x 300 of 1,393 bytes");
    Ack answer = new Ack(1, Bytes.NIL, Announcement.NONE);
    int size = Fixture.ENCODER.encode(answer).size();
    peer.rules.packer().send(answer, Fixture.FIRST, out);
    assertEquals(1 + (1_393 - 2 - size) / 300, out.packets.get(1).parts().size());
  }

  /** A Serf agent that receives the dead message before the intent reports a failure. */
  @Test
  void aLeaveWaitsForItsIntent() {
    Entry plain = peer.add("n", Fixture.FIRST, MemberState.ALIVE, 1, Bytes.EMPTY);
    peer.core.queue().add("m", Fixture.ENCODER.encode(new Dead(1, "m", "m")));
    peer.core.queue().add("k", Fixture.ENCODER.encode(new Dead(1, "k", "x")));
    Encoded intent = new Encoded(new Nack(1), new byte[1_200]);
    peer.core.lanes().addLeave("m", intent);
    peer.rules.packer().gossip(plain, out);
    assertEquals(new Dead(1, "k", "x"), out.packets.get(0).first(Dead.class));
    assertEquals(2, out.packets.get(0).parts().size());
    while (peer.core.lanes().leaveWaits("m")) {
      peer.rules.packer().gossip(plain, out);
    }
    out.packets.clear();
    peer.rules.packer().gossip(plain, out);
    assertEquals(1, out.packets.get(0).parts().stream().filter(p -> isLeaveOf(p, "m")).count());
  }

  private static boolean isLeaveOf(Encoded part, String name) {
    return part.message() instanceof Dead dead && dead.node().equals(name);
  }
}
