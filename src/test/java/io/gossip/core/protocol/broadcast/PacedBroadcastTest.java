package io.gossip.core.protocol.broadcast;

import static io.gossip.core.protocol.Fixture.FIRST;
import static io.gossip.core.protocol.Fixture.SECOND;
import static io.gossip.core.protocol.MemberLists.address;
import static io.gossip.member.MemberState.ALIVE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.message.Encoded;
import io.gossip.core.message.Notice;
import io.gossip.core.message.Wave;
import io.gossip.core.protocol.Fixture;
import io.gossip.core.protocol.Lane;
import io.gossip.core.protocol.LayerDoor;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.RecordedEffects;
import io.gossip.core.protocol.Spreading;
import io.gossip.core.protocol.Wakeup;
import io.gossip.member.Bytes;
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
  private long offered;

  /** Unlike {@link Fixture#ours}, this also updates the table's count of foreign members. */
  private void addPeers(int count) {
    peer.core.members().announced(peer.core.self().entry(), true);
    for (int i = 1; i <= count; i++) {
      peer.core.members().announced(peer.add("m" + i, address(i), ALIVE, 1, Bytes.EMPTY), true);
    }
  }

  private static Notice notice(long id) {
    return new Notice(id, "self", true, Bytes.EMPTY, "");
  }

  /** Offers messages that need a packet each until one is refused, and sends those before it. */
  private void send(long now, int most) {
    door.at(now);
    for (int i = 0; i < most; i++) {
      Notice notice = new Notice(offered + 1, "self", true, Bytes.EMPTY, "");
      Encoded message = new Encoded(notice, new byte[700]);
      if (!push.admit(now, Lane.NOTICE, message)) {
        break;
      }
      peer.core.broadcast(Lane.NOTICE, message);
      offered++;
    }
    door.sendOffered(Lane.NOTICE, out);
  }

  private List<Long> sent() {
    return out.packets.stream()
        .filter(packet -> packet.to().equals(FIRST))
        .flatMap(packet -> packet.first(Wave.class).rumours().stream())
        .map(part -> ((Notice) part.message()).id())
        .toList();
  }

  @Test
  void aBurstContinuesAsTheBudgetRefills() {
    addPeers(2);
    send(peer.now, 8);
    assertEquals(List.of(1L, 2L, 3L, 4L, 5L), sent());
    assertEquals(40, door.offerDelay(Lane.NOTICE));
    out.clear();
    send(peer.now + 20, 3);
    assertEquals(List.of(), sent());
    send(peer.now + 80, 3);
    assertEquals(List.of(6L, 7L), sent());
  }

  @Test
  void theNextPacketWaitsUntilAllItsCopiesFitTheBudget() {
    addPeers(8);
    send(peer.now, 2);
    assertEquals(8, out.packets.size());
    assertEquals(120, door.offerDelay(Lane.NOTICE));
  }

  @Test
  void aForeignMemberReservesPartOfTheBudget() {
    addPeers(1);
    peer.add("serf", SECOND, ALIVE, 1, Bytes.EMPTY);
    send(peer.now, 8);
    assertEquals(List.of(1L), sent());
  }

  @Test
  void aMessageIsKeptForRepairFromTheTimeItIsSent() {
    addPeers(1);
    send(peer.now, 1);
    assertTrue(peer.core.rumours().any(peer.now + 30_000, heard -> true));
    assertFalse(peer.core.rumours().any(peer.now + 30_001, heard -> true));
  }

  @Test
  void theFurtherMessagesOfAMillisecondWaitForTheNext() {
    addPeers(1);
    door.at(peer.now);
    assertTrue(door.offer(Lane.NOTICE, notice(1)).isPresent());
    door.sendOffered(Lane.NOTICE, out);

    assertEquals(List.of(1L), sent());
    assertFalse(door.offer(Lane.NOTICE, notice(2)).isPresent());
    assertEquals(1, door.offerDelay(Lane.NOTICE));
  }

  @Test
  void anIdlePeerSendsAnUpdateAtOnceAndThenCoalescesForThreeMilliseconds() {
    addPeers(1);
    door.broadcast(notice(1));
    door.sendIfIdle(peer.now, out);
    door.broadcast(notice(2));
    door.sendIfIdle(peer.now + 1, out);
    push.settle(peer.now + 1, out);

    assertEquals(List.of(1L), sent());
    assertEquals(List.of(new RecordedEffects.Delay(2, new Wakeup.RumoursDue())), out.wakeups);
  }

  @Test
  void aMessageIsDroppedIfNoPeerCouldReceiveIt() {
    assertTrue(door.offer(Lane.NOTICE, notice(1)).orElseThrow().getAsBoolean());
    assertTrue(peer.core.queuesEmpty());
  }
}
