package io.gossip.core.protocol.broadcast;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.message.Encoded;
import io.gossip.core.message.Offer;
import io.gossip.core.message.Offer.Sense;
import io.gossip.core.message.Suspect;
import io.gossip.core.message.Wave;
import io.gossip.core.protocol.Fixture;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.RecordedEffects;
import io.gossip.core.protocol.Refusal;
import io.gossip.core.protocol.context.Packer;
import io.gossip.core.protocol.queue.Heard;
import io.gossip.core.protocol.table.Entry;
import io.gossip.core.protocol.table.RumourId;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Updates are repaired by ID: a peer announces those that it has, and others request what they
 * lack.
 */
class LazyPushTest {
  private final Fixture peer = new Fixture(ProtocolConfig.lan());
  private final RecordedEffects out = peer.out;
  private final LazyPush lazyPush = peer.rules.lazyPush();
  private Entry other;

  @BeforeEach
  void group() {
    peer.core.now(peer.now);
    other = peer.ours("other", 1);
    for (int i = 2; i <= 4; i++) {
      peer.ours("n" + i, i);
    }
  }

  /** Queues a local update, and returns its ID. */
  private int tell(int number) {
    Suspect rumour = new Suspect(number, "n2", "self");
    peer.core.broadcast("n2/" + number, rumour);
    return RumourId.of(rumour);
  }

  private List<Offer> sent() {
    List<Offer> sent =
        out.packets.stream()
            .filter(packet -> packet.first(Offer.class) != null)
            .map(packet -> packet.first(Offer.class))
            .toList();
    out.packets.clear();
    return sent;
  }

  @Test
  void anUpdateIsAnnouncedUntilEnoughPeersHaveIt() {
    int id = tell(1);
    int told = 0;
    while (lazyPush.hasWork(peer.now)) {
      lazyPush.offer(peer.now, other, out);
      assertEquals(List.of(new Offer(Sense.HELD, List.of(id))), sent());
      told++;
    }
    assertEquals(peer.core.retransmitLimit(), told);
    lazyPush.offer(peer.now, other, out);
    assertEquals(List.of(), sent());
  }

  @Test
  void aMissingUpdateIsRequestedWithEachTick() {
    Offer offer = new Offer(Sense.HELD, List.of(4_711, 4_712));
    lazyPush.received(peer.now, offer, other.address(), out);
    Offer wanted = new Offer(Sense.WANTED, List.of(4_711, 4_712));
    assertEquals(List.of(wanted), sent());
    lazyPush.received(peer.now, offer, other.address(), out);
    assertEquals(List.of(), sent(), "it has been asked for");
    assertTrue(lazyPush.hasWork(peer.now));
    for (int tick = 0; tick < 5; tick++) {
      lazyPush.repeatRequests(peer.now, out);
      assertEquals(List.of(wanted), sent());
    }
    lazyPush.repeatRequests(peer.now, out);
    assertEquals(List.of(), sent(), "five times are enough");
    assertFalse(lazyPush.hasWork(peer.now));
  }

  @Test
  void aRequestedUpdateIsSentAndThenAnnouncedForLonger() {
    int id = tell(1);
    lazyPush.received(peer.now, new Offer(Sense.WANTED, List.of(id, 4_711)), other.address(), out);
    Wave wave = out.packets.get(0).first(Wave.class);
    assertEquals(1, wave.rumours().size());
    assertEquals(id, RumourId.of(wave.rumours().get(0).message()));
    out.packets.clear();
    int told = 0;
    while (lazyPush.hasWork(peer.now)) {
      lazyPush.offer(peer.now, other, out);
      assertEquals(Sense.MISSED_BY_SOME, sent().get(0).sense());
      told++;
    }
    assertEquals(2 * peer.core.retransmitLimit(), told);
  }

  @Test
  void anUpdateThatOthersHaveIsAnnouncedLessOften() {
    int id = tell(1);
    lazyPush.received(peer.now, new Offer(Sense.HELD, List.of(id)), other.address(), out);
    assertEquals(List.of(), sent(), "we have it");
    int told = 0;
    while (lazyPush.hasWork(peer.now)) {
      lazyPush.offer(peer.now, other, out);
      told++;
    }
    assertEquals(peer.core.retransmitLimit() - Heard.ECHO_WORTH, told);
  }

  @Test
  void anUpdateThatAddsNothingAboutAMemberIsNotRequested() {
    int held = RumourId.alive(other.name(), other.incarnation(), other.address(), other.meta());
    lazyPush.received(peer.now, new Offer(Sense.HELD, List.of(held)), other.address(), out);
    assertEquals(List.of(), sent());
  }

  @Test
  void aPacketHasAtMost255Ids() {
    IntStream.range(0, 300).forEach(this::tell);
    lazyPush.offer(peer.now, other, out);
    assertEquals(255, sent().get(0).rumours().size());
  }

  @Test
  void messagesFromNonPeersAreIgnored() {
    lazyPush.received(peer.now, new Offer(Sense.HELD, List.of(1)), Fixture.SECOND, out);
    Entry known = peer.core.members().at(Fixture.SECOND);
    peer.core.members().announced(known, false);
    out.clear();
    lazyPush.received(peer.now, new Offer(Sense.HELD, List.of(2)), Fixture.SECOND, out);
    assertEquals(List.of(Refusal.UNEXPECTED), out.refusals);
    assertEquals(List.of(), sent());
  }

  @Test
  void updatesAreSplitIntoPacketsThatFit() {
    WavePacker packer = new WavePacker(peer.core, peer.rules.contacts());
    Encoded half = new Encoded(new Suspect(1, "a", "b"), new byte[600]);
    Encoded small = new Encoded(new Suspect(1, "a", "b"), new byte[10]);
    assertEquals(
        List.of(2, 1), packer.packets(List.of(half, half, half)).stream().map(List::size).toList());
    assertEquals(List.of(), packer.packets(List.of()));
    List<Encoded> many = IntStream.range(0, 200).mapToObj(i -> small).toList();
    int room = Packer.room(peer.core.config()) - 24 - 96;
    assertEquals(room / 12, packer.packets(many).get(0).size());
  }

  /** After a long absence or a bogus announcement, a peer requests only a bounded number. */
  @Test
  void atMost1024UpdatesAreRequestedAnd255PerPacket() {
    int asked = 0;
    for (int first = 1; first < 2_000; first += 200) {
      List<Integer> ids = IntStream.range(first, first + 200).boxed().toList();
      lazyPush.received(peer.now, new Offer(Sense.HELD, ids), other.address(), out);
      asked += sent().stream().mapToInt(offer -> offer.rumours().size()).sum();
    }
    assertEquals(1_024, asked);
    lazyPush.repeatRequests(peer.now, out);
    assertEquals(List.of(255), sent().stream().map(offer -> offer.rumours().size()).toList());
  }
}
