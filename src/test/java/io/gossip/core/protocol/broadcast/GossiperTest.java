package io.gossip.core.protocol.broadcast;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.message.Announcement;
import io.gossip.core.message.Notice;
import io.gossip.core.message.Offer;
import io.gossip.core.message.Ping;
import io.gossip.core.message.Suspect;
import io.gossip.core.protocol.Departures;
import io.gossip.core.protocol.Fixture;
import io.gossip.core.protocol.Lane;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.RecordedEffects;
import io.gossip.core.protocol.Spreading;
import io.gossip.core.protocol.Wakeup;
import io.gossip.core.protocol.table.Entry;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberState;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which members get gossip with each tick, and in which form. */
class GossiperTest {
  private final Fixture peer = new Fixture(ProtocolConfig.lan());
  private final RecordedEffects out = peer.out;

  @BeforeEach
  void clock() {
    peer.core.now(peer.now);
  }

  private List<MemberAddress> hearers() {
    out.packets.clear();
    peer.rules.gossiper().due(peer.now, out);
    return out.packets.stream().map(RecordedEffects.Packet::to).distinct().toList();
  }

  private void rumour() {
    peer.core.broadcast("x", new Suspect(1, "x", "self"));
  }

  /** This lets the member refute its failure, for which half a minute is enough. */
  @Test
  void recentlyFailedMembersGetGossipAndLeftOnesDoNot() {
    peer.add("dead", Fixture.FIRST, MemberState.DEAD, 3, Bytes.EMPTY);
    peer.add("left", Fixture.SECOND, MemberState.LEFT, 3, Bytes.EMPTY);
    peer.add("unborn", MemberAddress.parse("10.0.0.3:1"), MemberState.DEAD, 0, Bytes.EMPTY);
    rumour();
    assertEquals(List.of(Fixture.FIRST), hearers());
    peer.now += 30_000;
    assertEquals(List.of(Fixture.FIRST), hearers());
    peer.now += 1;
    assertEquals(List.of(), hearers());
  }

  @Test
  void eachTickGossipsToThreeMembersAndToAllInTurn() {
    for (int i = 1; i <= 6; i++) {
      peer.add(
          "n" + i, MemberAddress.parse("10.0.0." + i + ":1"), MemberState.ALIVE, 1, Bytes.EMPTY);
    }
    rumour();
    List<MemberAddress> first = hearers();
    List<MemberAddress> second = hearers();
    assertEquals(3, first.size());
    assertEquals(3, second.size());
    assertTrue(first.stream().noneMatch(second::contains));
  }

  @Test
  void peersGetTheIdOfAnUpdateAndOtherMembersTheWholeUpdate() {
    Entry ours = peer.ours("ours", 1);
    Entry plain = peer.add("plain", Fixture.SECOND, MemberState.ALIVE, 1, Bytes.EMPTY);
    rumour();
    hearers();
    for (RecordedEffects.Packet packet : out.packets) {
      boolean whole = packet.first(Suspect.class) != null;
      assertEquals(packet.to().equals(plain.address()), whole);
      assertEquals(packet.to().equals(ours.address()), packet.first(Offer.class) != null);
    }
    assertEquals(2, out.packets.size());
  }

  @Test
  void aMissingUpdateIsRequestedAgain() {
    Entry ours = peer.ours("ours", 1);
    Offer offer = new Offer(Offer.Sense.HELD, List.of(4_711));
    peer.rules.lazyPush().received(peer.now, offer, ours.address(), out);
    hearers();
    assertEquals(
        new Offer(Offer.Sense.WANTED, List.of(4_711)), out.packets.get(0).first(Offer.class));
  }

  /** Extension messages are kept for vertx-gossip peers, and dropped if there is none. */
  @Test
  void anUnconfirmedPeerIsPingedBeforeItGetsExtensionMessages() {
    ProtocolConfig lan = ProtocolConfig.lan();
    Departures plain = new Departures(true, true, true, new Spreading(true, false, false, 1_000));
    assertAsked(lan, Lane.STATE);
    assertAsked(lan.with(plain), Lane.STATE);
    assertAsked(lan.with(plain), Lane.NOTICE);
  }

  private static void assertAsked(ProtocolConfig config, Lane lane) {
    Fixture peer = new Fixture(config);
    Entry said = peer.add("n", Fixture.FIRST, MemberState.ALIVE, 1, Bytes.EMPTY);
    peer.core.members().saidOurs(said);
    peer.rules.gossiper().due(peer.now, peer.out);
    assertEquals(List.of(), peer.out.packets, "nothing waits");
    peer.core.lanes().add(lane, Fixture.ENCODER.encode(new Notice(1, "x", true, Bytes.EMPTY, "")));
    peer.rules.gossiper().due(peer.now, peer.out);
    assertFalse(peer.core.lanes().isEmpty(lane));
    assertEquals(1, peer.out.packets.size());
    assertEquals(Announcement.PLAIN, peer.out.packets.get(0).first(Ping.class).announcement());
    peer.core.members().announced(said, false);
    peer.rules.gossiper().due(peer.now, peer.out);
    assertTrue(peer.core.lanes().isEmpty(lane));
    assertEquals(1, peer.out.packets.size());
  }

  @Test
  void stateReachesAPeerWithTheTick() {
    Entry ours = peer.ours("ours", 1);
    Notice state = new Notice(1, "x", true, Bytes.EMPTY, "");
    peer.core.lanes().add(Lane.STATE, Fixture.ENCODER.encode(state));
    assertEquals(List.of(ours.address()), hearers());
    assertEquals(state, out.packets.get(0).first(Notice.class));
  }

  /** An eagerly sent update has one interval to arrive before it is repaired. */
  @Test
  void theTimerRunsOnlyWhileUpdatesAreQueued() {
    Entry ours = peer.ours("ours", 1);
    peer.rules.gossiper().wakeIfNeeded(peer.now, out);
    assertEquals(List.of(), out.wakeups);
    rumour();
    peer.core.queue().clear();
    peer.rules.gossiper().wakeIfNeeded(peer.now, out);
    assertEquals(List.of(new RecordedEffects.Delay(200, new Wakeup.GossipDue())), out.wakeups);
    peer.rules.gossiper().wakeIfNeeded(peer.now, out);
    assertEquals(1, out.wakeups.size(), "it is awake");
    hearers();
    peer.core.members().announced(ours, false);
    peer.core.queue().clear();
    peer.rules.gossiper().wakeIfNeeded(peer.now, out);
    assertEquals(1, out.wakeups.size(), "nobody would take the number");
  }

  /**
   * Without tree broadcasts, an update is sent with the first tick, and the next an interval later.
   */
  @Test
  void withoutTreeBroadcastsTheFirstUpdateDoesNotWait() {
    ProtocolConfig lan = ProtocolConfig.lan();
    Departures ticks = new Departures(true, true, true, Spreading.BY_TICKS);
    Fixture slow = new Fixture(lan.with(ticks));
    slow.add("n", Fixture.FIRST, MemberState.ALIVE, 1, Bytes.EMPTY);
    slow.core.broadcast("x", new Suspect(1, "x", "self"));
    slow.rules.gossiper().wakeIfNeeded(slow.now, slow.out);
    assertEquals(0, slow.out.wakeups.get(0).millis());
    slow.rules.gossiper().due(slow.now, slow.out);
    slow.now += 50;
    slow.rules.gossiper().wakeIfNeeded(slow.now, slow.out);
    assertEquals(150, slow.out.wakeups.get(1).millis());
    slow.rules.gossiper().due(slow.now, slow.out);
    slow.now += 900;
    slow.rules.gossiper().wakeIfNeeded(slow.now, slow.out);
    assertEquals(0, slow.out.wakeups.get(2).millis());
  }
}
