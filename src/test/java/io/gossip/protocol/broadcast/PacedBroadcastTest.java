package io.gossip.protocol.broadcast;

import static io.gossip.member.MemberState.ALIVE;
import static io.gossip.protocol.Fixture.FIRST;
import static io.gossip.protocol.Fixture.SECOND;
import static io.gossip.protocol.MemberLists.address;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.member.Bytes;
import io.gossip.message.Encoded;
import io.gossip.message.Notice;
import io.gossip.message.Wave;
import io.gossip.protocol.Fixture;
import io.gossip.protocol.Lane;
import io.gossip.protocol.LayerDoor;
import io.gossip.protocol.ProtocolConfig;
import io.gossip.protocol.RecordedEffects;
import io.gossip.protocol.Spreading;
import io.gossip.protocol.Wakeup;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Application messages are sent in order and within the packet budget. */
class PacedBroadcastTest {
  /** One packet every 20 ms, in bursts of up to ten. */
  private final Fixture peer =
      new Fixture(ProtocolConfig.lan().with(new Spreading(true, true, true, 50)));

  private final RecordedEffects out = peer.out;
  private final LayerDoor door = peer.layerDoor();
  private final EagerPush push = peer.rules.eagerPush();

  /** Unlike {@link Fixture#ours}, this also updates the table's count of foreign members. */
  private void addPeers(int count) {
    peer.core.members().announced(peer.core.self().entry(), true);
    for (int i = 1; i <= count; i++) {
      peer.core.members().announced(peer.add("m" + i, address(i), ALIVE, 1, Bytes.EMPTY), true);
    }
  }

  private static Notice notice(long id) {
    return new Notice(id, "self", true, Bytes.EMPTY);
  }

  /** Enqueues messages that need a packet each. */
  private void enqueue(int count) {
    for (int id = 1; id <= count; id++) {
      push.enqueue(new Encoded(notice(id), new byte[700]));
    }
  }

  private List<Long> sent() {
    return out.packets.stream()
        .filter(packet -> packet.to().equals(FIRST))
        .flatMap(packet -> packet.first(Wave.class).rumours().stream())
        .map(part -> ((Notice) part.message()).id())
        .toList();
  }

  private void assertNextSendAfter(long millis, long now) {
    push.settle(now, out);
    assertEquals(List.of(new RecordedEffects.Delay(millis, new Wakeup.RumoursDue())), out.wakeups);
  }

  @Test
  void aBurstContinuesAsTheBudgetRefills() {
    addPeers(2);
    enqueue(8);
    push.due(peer.now, out);
    assertEquals(List.of(1L, 2L, 3L, 4L, 5L), sent());
    assertNextSendAfter(40, peer.now);
    out.clear();
    push.due(peer.now + 20, out);
    assertEquals(3, push.enqueued());
    push.due(peer.now + 80, out);
    assertEquals(List.of(6L, 7L), sent());
  }

  @Test
  void theNextPacketWaitsUntilAllItsCopiesFitTheBudget() {
    addPeers(8);
    enqueue(2);
    push.due(peer.now, out);
    assertEquals(8, out.packets.size());
    assertNextSendAfter(120, peer.now);
  }

  @Test
  void aForeignMemberReservesPartOfTheBudget() {
    addPeers(1);
    peer.add("serf", SECOND, ALIVE, 1, Bytes.EMPTY);
    enqueue(8);
    push.due(peer.now, out);
    assertEquals(List.of(1L), sent());
  }

  @Test
  void aMessageIsKeptForRepairFromTheTimeItIsSent() {
    addPeers(1);
    enqueue(1);
    push.due(peer.now, out);
    assertTrue(peer.core.rumours().any(peer.now + 30_000, heard -> true));
    assertFalse(peer.core.rumours().any(peer.now + 30_001, heard -> true));
  }

  @Test
  void anIdlePeerSendsAtOnceAndThenCoalescesForThreeMilliseconds() {
    addPeers(1);
    door.broadcastPaced(notice(1));
    door.sendIfIdle(peer.now, out);
    door.broadcastPaced(notice(2));
    door.sendIfIdle(peer.now + 1, out);
    assertEquals(List.of(1L), sent());
    assertNextSendAfter(2, peer.now + 1);
  }

  @Test
  void aMessageIsDroppedIfNoPeerCouldReceiveIt() {
    door.broadcastPaced(notice(1));
    assertEquals(0, push.enqueued());
    assertTrue(peer.core.queuesEmpty());
  }

  @Test
  void aFullBacklogBlocksOnlyNotices() {
    addPeers(1);
    enqueue(4_095);
    assertFalse(door.full(Lane.NOTICE));
    door.broadcastPaced(notice(4_096));
    assertTrue(door.full(Lane.NOTICE));
    assertFalse(door.full(Lane.EVENT));
  }
}
