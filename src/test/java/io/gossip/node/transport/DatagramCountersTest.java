package io.gossip.node.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.message.Encoded;
import io.gossip.core.wire.MessageCodec;
import io.gossip.core.wire.PacketCodec;
import io.gossip.core.wire.WireOptions;
import io.gossip.member.MemberAddress;
import io.gossip.node.stats.Faults;
import io.gossip.node.stats.MonotonicClock;
import io.vertx.core.Future;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The counters and error paths of datagrams. */
class DatagramCountersTest extends StreamFixture {
  private static final MemberAddress OTHER = MemberAddress.parse("127.0.0.1:7947");
  private static final List<Encoded> MESSAGES = List.of(new MessageCodec().encode(PING));

  private final FakeDatagrams udp = new FakeDatagrams();
  private final PacketSocket socket = udp.bind(loop, "127.0.0.1");
  private final PacketDoor door =
      new PacketDoor(
          new PeerInputs(new MonotonicClock(), new Faults(counters), counters),
          new PacketCodec(WireOptions.PLAIN.withLabel("blue")),
          counters,
          foreign);

  @BeforeEach
  void attach() {
    door.attach(socket);
  }

  @Test
  void packetsBytesAndMessagesAreCountedInBothDirections() {
    door.send(OTHER, MESSAGES, false);
    byte[] datagram = udp.sent.get(0);
    door.received(datagram, OTHER);
    for (String direction : List.of("in", "out")) {
      assertEquals(1, counters.get("packets." + direction));
      assertEquals(datagram.length, counters.get("bytes." + direction));
      assertEquals(1, counters.get("messages." + direction + ".ping"));
    }
    assertEquals(1, counters.get("drops.not-running"));
    assertEquals(1, door.datagrams());
    assertEquals(datagram.length, door.largest());
    assertEquals(6, door.overhead());
  }

  @Test
  void unsentPacketsAreCounted() {
    door.send(MemberAddress.parse("127.0.0.1:0"), MESSAGES, false);
    udp.failing = true;
    door.send(OTHER, MESSAGES, false);
    assertEquals(2, counters.get("packets.out.failed"));
  }

  @Test
  void aDatagramThatFillsTheReadBufferIsDroppedUnopened() {
    door.received(new byte[65_536], OTHER);
    assertEquals(1, counters.get("drops.too-large"));
    assertEquals(0, counters.get("foreign.label"));
    door.received(new byte[10], OTHER);
    assertEquals(1, counters.get("foreign.label"));
  }

  @Test
  void eachDropOfTheKernelIsCountedOnce() {
    for (long total : new long[] {5, 0, 7}) {
      Future<Void> counted = door.countLost(loop.context);
      loop.work.remove().complete(total);
      assertTrue(counted.succeeded());
    }
    assertEquals(7, counters.get("drops.buffer-full"));
  }

  @Test
  void sendingFailsUntilARetryHasReopenedTheSocket() {
    udp.failing = true;
    udp.readFailed.handle(new IOException("no memory"));
    loop.tick(2);
    udp.failing = false;
    door.send(OTHER, MESSAGES, false);
    assertEquals(1, counters.get("packets.out.failed"));
    loop.tick(1);
    door.send(OTHER, MESSAGES, false);
    assertEquals(1, udp.sent.size());
    assertEquals(4, udp.opened);
  }
}
