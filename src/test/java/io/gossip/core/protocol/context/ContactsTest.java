package io.gossip.core.protocol.context;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.message.Ack;
import io.gossip.core.message.Alive;
import io.gossip.core.message.Announcement;
import io.gossip.core.message.Announcement.Carried;
import io.gossip.core.message.Announcement.Digest;
import io.gossip.core.message.Announcement.Speaker;
import io.gossip.core.message.Encoded;
import io.gossip.core.message.GossipMessage;
import io.gossip.core.message.IndirectPing;
import io.gossip.core.message.NodeState;
import io.gossip.core.message.Notice;
import io.gossip.core.message.Offer;
import io.gossip.core.message.Ping;
import io.gossip.core.message.PushPull;
import io.gossip.core.message.Repair;
import io.gossip.core.message.Source;
import io.gossip.core.message.Suspect;
import io.gossip.core.message.Watch;
import io.gossip.core.message.Wave;
import io.gossip.core.protocol.Fixture;
import io.gossip.core.protocol.Lane;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.RecordedEffects;
import io.gossip.core.protocol.Wakeup;
import io.gossip.core.protocol.dispatch.PacketDelivery;
import io.gossip.core.protocol.table.Entry;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberState;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Who is one of ours, and what reaches whom (wire §3). */
class ContactsTest {
  private static final MemberAddress THIRD = MemberAddress.parse("10.0.0.3:7946");
  private final Fixture peer = new Fixture(ProtocolConfig.lan());
  private final RecordedEffects out = peer.out;
  private final Entry member = peer.add("n", Fixture.FIRST, MemberState.ALIVE, 5, Bytes.EMPTY);

  private void receive(MemberAddress from, GossipMessage message) {
    message.deliverTo(new PacketDelivery(peer.core, peer.rules, peer.now, from, out));
    peer.rules.settleContacts(out);
  }

  private static Ping ping(Announcement announcement) {
    return new Ping(1, "self", Source.NONE, announcement);
  }

  private static Alive alive(String node, MemberAddress address, Announcement announcement) {
    return new Alive(7, node, address, Bytes.EMPTY, Fixture.PLAIN, announcement);
  }

  /** The ping that a probe of the only other sends. */
  private Ping probe() {
    out.clear();
    peer.rules.prober().due(peer.now, out);
    return out.packets.get(0).first(Ping.class);
  }

  private static Ack ack(Ping ping, Announcement announcement) {
    return new Ack(ping.seqNo(), Bytes.NIL, announcement);
  }

  private List<Ping> pingsTo(MemberAddress to) {
    return out.packets.stream()
        .filter(packet -> packet.to().equals(to) && packet.first(Ping.class) != null)
        .map(packet -> packet.first(Ping.class))
        .toList();
  }

  @Test
  void aPingAnnouncesAndOneWithoutTheKeyTakesItBackAtOnce() {
    receive(Fixture.FIRST, ping(Announcement.PLAIN));
    assertTrue(member.announced());
    receive(Fixture.FIRST, ping(Announcement.NONE));
    assertFalse(member.ours());
  }

  @Test
  void whoStandsBehindAnotherAddressIsKnownByTheSourceItNames() {
    Source source = new Source(Fixture.FIRST, "n");
    receive(THIRD, new Ping(1, "self", source, Announcement.PLAIN));
    assertTrue(member.announced());
    receive(THIRD, new Ping(1, "self", new Source(THIRD, "n"), Announcement.NONE));
    assertTrue(member.announced(), "it is at another address");
  }

  @Test
  void anAckAnnouncesAndOneWithoutTheKeyTakesItBackAtOnce() {
    receive(Fixture.FIRST, ack(probe(), Announcement.PLAIN));
    assertTrue(member.announced());
    receive(Fixture.FIRST, ack(probe(), Announcement.NONE));
    assertFalse(member.ours());
  }

  @Test
  void aLateAckOfItsOwnCountsAndAnothersForItDoesNot() {
    receive(Fixture.FIRST, ping(Announcement.PLAIN));
    peer.add("relay", Fixture.SECOND, MemberState.ALIVE, 1, Bytes.EMPTY);
    peer.rules.prober().atOnce(peer.now, member, out);
    Ping ping = out.packets.get(out.packets.size() - 1).first(Ping.class);
    peer.rules.prober().pingLate(peer.now, ping.seqNo(), out);
    receive(Fixture.SECOND, ack(ping, Announcement.NONE));
    assertTrue(member.announced());
    peer.rules.prober().atOnce(peer.now, member, out);
    ping = out.packets.get(out.packets.size() - 1).first(Ping.class);
    peer.rules.prober().pingLate(peer.now, ping.seqNo(), out);
    peer.now += 700;
    receive(Fixture.FIRST, ack(ping, Announcement.NONE));
    assertFalse(member.ours());
  }

  @Test
  void answersOverStreamsCountAsWell() {
    receive(Fixture.FIRST, ping(Announcement.PLAIN));
    Ping ping = probe();
    peer.rules.prober().pingLate(peer.now, ping.seqNo(), out);
    long token = out.streams.get(0).token();
    peer.rules.client().answered(peer.now, token, ack(ping, Announcement.NONE), out);
    assertFalse(member.ours());
    Source source = new Source(Fixture.FIRST, "n");
    Ping over = new Ping(9, "self", source, Announcement.PLAIN);
    peer.rules.server().received(peer.now, 77, THIRD, over, out);
    assertTrue(member.announced());
  }

  @Test
  void anUnexpectedAckSaysNothing() {
    receive(Fixture.FIRST, ping(Announcement.PLAIN));
    receive(Fixture.FIRST, new Ack(4_711, Bytes.NIL, Announcement.NONE));
    assertTrue(member.announced());
  }

  @Test
  void aClaimThatIsPassedOnOnlySaysItAndItsOwnAnnounces() {
    receive(THIRD, alive("n", Fixture.FIRST, Announcement.PLAIN));
    assertTrue(member.ours());
    assertFalse(member.announced());
    receive(Fixture.SECOND, alive("m", Fixture.SECOND, Announcement.PLAIN));
    assertTrue(peer.core.members().get("m").announced());
  }

  @Test
  void aPushPullAnnouncesItsSenderAlone() {
    NodeState speaker = node("m", Fixture.SECOND, Announcement.of(new Speaker()));
    NodeState other = node("o", THIRD, Announcement.PLAIN);
    MemberAddress socket = MemberAddress.parse("10.0.0.2:50000");
    PushPull request = new PushPull(true, List.of(other, speaker), Bytes.EMPTY);
    peer.rules.server().received(peer.now, 7, socket, request, out);
    assertTrue(peer.core.members().get("m").announced());
    assertTrue(peer.core.members().get("o").ours());
    assertFalse(peer.core.members().get("o").announced());
    for (NodeState told : peer.rules.pushPulls().request(false).nodes()) {
      boolean speaks = told.announcement().field(Speaker.class) != null;
      assertEquals(told.name().equals("self"), speaks, told.name());
    }
    for (Encoded rumour : peer.core.queue().take(2, 60_000, 9)) {
      assertNull(((Alive) rumour.message()).announcement().field(Speaker.class));
    }
  }

  private static NodeState node(String name, MemberAddress address, Announcement announcement) {
    return new NodeState(
        name, address, Bytes.EMPTY, 3, NodeState.ALIVE, Fixture.PLAIN, announcement);
  }

  @Test
  void aNewcomerOfWhomAStrangerTellsIsPingedOnce() {
    receive(THIRD, alive("m", Fixture.SECOND, Announcement.NONE));
    Wakeup.GreetingDue due = out.wakeup(Wakeup.GreetingDue.class);
    peer.rules.woken(peer.now, due, out);
    Ping ping = pingsTo(Fixture.SECOND).get(0);
    assertEquals(Announcement.PLAIN, ping.announcement());
    assertEquals(new Source(Fixture.OWN, "self"), ping.source());
    out.clear();
    Alive newer = new Alive(8, "m", Fixture.SECOND, Bytes.EMPTY, Fixture.PLAIN, Announcement.NONE);
    receive(THIRD, newer);
    peer.rules.woken(peer.now, due, out);
    assertEquals(List.of(), pingsTo(Fixture.SECOND));
    receive(Fixture.SECOND, ack(ping, Announcement.PLAIN));
    assertTrue(peer.core.members().get("m").announced());
  }

  @Test
  void whoTellsOfItselfIsNotAsked() {
    receive(Fixture.SECOND, alive("m", Fixture.SECOND, Announcement.NONE));
    receive(THIRD, alive("o", THIRD, Announcement.PLAIN));
    assertNull(out.wakeup(Wakeup.GreetingDue.class));
  }

  @Test
  void oneOfOursIsNotToldWhereToAnswerAStrangerIs() {
    Ping first = probe();
    assertEquals(new Source(Fixture.OWN, "self"), first.source());
    receive(Fixture.FIRST, ack(first, Announcement.PLAIN));
    assertEquals(Source.NONE, probe().source());
  }

  @Test
  void whoIsOnlySaidToBeOursGetsAWaveInsideAPingUntilItAnswers() {
    receive(THIRD, alive("n", Fixture.FIRST, Announcement.PLAIN));
    out.clear();
    peer.rules.eagerPush().due(peer.now, out);
    Ping ping = pingsTo(Fixture.FIRST).get(0);
    assertTrue(ping.announcement().field(Carried.class).message() instanceof Wave);
    assertNoOwnTypes(Fixture.FIRST);
    receive(Fixture.FIRST, ack(ping, Announcement.PLAIN));
    out.clear();
    peer.core.broadcast("x", new Suspect(1, "x", "self"));
    peer.rules.eagerPush().due(peer.now, out);
    assertTrue(out.packets.stream().anyMatch(packet -> packet.first(Wave.class) != null));
  }

  @Test
  void whatAPingCarriesIsTakenInAndItsAckGoesAlone() {
    Encoded rumour = Fixture.ENCODER.encode(alive("m", Fixture.SECOND, Announcement.PLAIN));
    Carried carried = new Carried(new Wave(null, List.of(rumour)));
    peer.core.broadcast("x", new Suspect(1, "x", "self"));
    receive(Fixture.FIRST, ping(Announcement.of(carried)));
    assertEquals(MemberState.ALIVE, peer.core.members().get("m").state());
    assertEquals(1, out.packets.get(0).parts().size());
    Ack ack = out.packets.get(0).first(Ack.class);
    assertTrue(ack.payload().isNil(), "digests never travel as payload");
    assertTrue(ack.announcement().field(Digest.class) != null);
  }

  @Test
  void whoStopsAnnouncingIsAStrangerAtOnce() {
    receive(Fixture.FIRST, ping(Announcement.PLAIN));
    assertTrue(peer.rules.watches().accepts(40, new Watch("n", 5), out));
    peer.reviewWatches();
    final long watch = out.watches.get(0).token();
    receive(Fixture.FIRST, ping(Announcement.NONE));
    assertEquals(List.of(watch, 40L), out.closed);
    out.clear();
    peer.core.broadcast("x", new Suspect(1, "x", "self"));
    peer.core.broadcast(
        Lane.NOTICE, Fixture.ENCODER.encode(new Notice(1, "x", true, Bytes.EMPTY, "")));
    peer.rules.eagerPush().due(peer.now, out);
    peer.rules.gossiper().due(peer.now, out);
    peer.reviewWatches();
    peer.rules.prober().due(peer.now, out);
    assertFalse(peer.rules.watches().accepts(41, new Watch("n", 5), out));
    assertEquals(1, out.watches.size());
    assertFalse(out.packets.isEmpty());
    assertNoOwnTypes(Fixture.FIRST);
    assertEquals(Announcement.PLAIN, pingsTo(Fixture.FIRST).get(0).announcement());
  }

  private void assertNoOwnTypes(MemberAddress to) {
    out.packets.stream()
        .filter(packet -> packet.to().equals(to))
        .flatMap(packet -> packet.parts().stream())
        .forEach(part -> assertFalse(ours(part.message()), part.message().toString()));
  }

  private static boolean ours(GossipMessage message) {
    return message instanceof Wave
        || message instanceof Offer
        || message instanceof Notice
        || message instanceof Repair
        || message instanceof Watch;
  }

  @Test
  void pingsThatWaitForAnAnswerAreBounded() {
    for (int i = 0; i < 5_000; i++) {
      peer.rules.contacts().greet(member, out);
    }
    assertFalse(
        peer.rules.contacts().acked(ack(pingsTo(Fixture.FIRST).get(0), Announcement.PLAIN)));
    assertTrue(
        peer.rules.contacts().acked(ack(pingsTo(Fixture.FIRST).get(4_999), Announcement.PLAIN)));
    assertNull(out.packets.get(0).first(IndirectPing.class));
  }

  /** They are spread out, as all members hear of them at once. */
  @Test
  void newcomersAreAskedSixteenAtATime() {
    for (int i = 0; i < 40; i++) {
      MemberAddress address = MemberAddress.parse("10.3.0." + i + ":7946");
      receive(THIRD, alive("m" + i, address, Announcement.NONE));
    }
    List<Integer> asked = new ArrayList<>();
    for (int batch = 0; batch < 4; batch++) {
      out.packets.clear();
      List<RecordedEffects.Delay> due =
          out.wakeups.stream().filter(d -> d.wakeup() instanceof Wakeup.GreetingDue).toList();
      out.wakeups.clear();
      assertEquals(batch < 3 ? 1 : 0, due.size());
      if (batch > 0 && batch < 3) {
        assertEquals(200, due.get(0).millis());
      }
      due.forEach(delay -> peer.rules.woken(peer.now, delay.wakeup(), out));
      asked.add(out.packets.size());
    }
    assertEquals(List.of(16, 16, 8, 0), asked);
  }

  @Test
  void anAckThatIsHalfAMinuteLateSaysNothingAnyMore() {
    for (long late : new long[] {30_000, 30_001}) {
      out.clear();
      peer.rules.contacts().greet(member, out);
      Ping ping = pingsTo(Fixture.FIRST).get(0);
      peer.core.now(peer.core.now() + late);
      peer.rules.contacts().greet(member, out);
      assertEquals(late == 30_000, peer.rules.contacts().acked(ack(ping, Announcement.PLAIN)));
    }
  }

  /** What is too large for a ping waits, as strangers must not be sent it. */
  @Test
  void aLargeMessageWaitsUntilItsReceiverHasSaidThatItIsOurs() {
    for (Announcement said : List.of(Announcement.PLAIN, Announcement.NONE)) {
      peer.core.members().announced(member, false);
      peer.core.members().saidOurs(member);
      out.clear();
      Notice large = new Notice(1, "self", false, Bytes.ofText("x".repeat(5_000)), "");
      peer.layerDoor().tell(Fixture.FIRST, large, out);
      assertEquals(1, out.streams.size());
      Ping asked = (Ping) out.streams.get(0).request();
      peer.rules.settleContacts(out);
      assertEquals(1, out.streams.size(), "it has not answered");
      peer.rules.client().answered(peer.now, out.streams.get(0).token(), ack(asked, said), out);
      peer.rules.settleContacts(out);
      boolean ours = said.announced();
      assertEquals(ours ? 2 : 1, out.streams.size());
      assertEquals(ours, out.streams.get(out.streams.size() - 1).request().equals(large));
    }
  }
}
