package io.gossip.node.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.member.MemberAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class OneWayQueueTest {
  private final List<Integer> connected = new ArrayList<>();
  private final OneWayQueue<Integer> queue = new OneWayQueue<>(connected::add);

  @Test
  void everyMessageOfABurstGetsAConnectionInTurn() {
    IntStream.range(0, 300).forEach(i -> queue.add(address(1), i, 2_000));
    assertEquals(OneWayQueue.MAX_OPEN_PER_ADDRESS, connected.size());

    IntStream.range(0, 300).forEach(i -> queue.remove(address(1), i));

    assertEquals(IntStream.range(0, 300).boxed().toList(), connected);
    assertEquals(0, queue.waiting());
  }

  @Test
  void connectionsAreLeftForProbes() {
    IntStream.range(0, 300).forEach(i -> queue.add(address(1 + i), i, 2_000));
    assertEquals(OneWayQueue.MAX_OPEN, connected.size());

    queue.remove(address(1), 0);

    assertEquals(OneWayQueue.MAX_OPEN + 1, connected.size());
    assertTrue(OneWayQueue.MAX_OPEN < OutboundStreams.MOST);
  }

  @Test
  void anUnreachableAddressLeavesRoomForOthers() {
    int added = 0;
    while (queue.hasRoom(address(1), 1 << 20)) {
      queue.add(address(1), added++, 1 << 20);
    }
    assertEquals(32, queue.waiting());
    assertTrue(queue.hasRoom(address(2), 1 << 20));
    assertFalse(connected.contains(added - 1));

    queue.remove(address(1), added - 1);

    assertTrue(queue.hasRoom(address(1), 1 << 20));
  }

  private static MemberAddress address(int port) {
    return MemberAddress.parse("127.0.0.1:" + port);
  }
}
