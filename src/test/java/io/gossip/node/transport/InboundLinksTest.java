package io.gossip.node.transport;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.message.GossipMessage;
import io.gossip.core.wire.LinkHandshake;
import io.gossip.core.wire.WireOptions;
import io.gossip.member.Bytes;
import io.gossip.node.stats.Counters;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The acknowledgements, limits and cleanup of the receiving ends of one-way links. */
class InboundLinksTest {
  private static final Bytes MESSAGE = Bytes.ofText("m");

  private final FakeLoop loop = new FakeLoop();
  private final Counters counters = new Counters();
  private final GossipMessage hello = LinkHandshake.start(WireOptions.PLAIN, "a", "b").hello();
  private final InboundLinks links =
      new InboundLinks(loop.vertx, "b", WireOptions.PLAIN, counters, (from, message) -> {});

  @Test
  void progressIsAcknowledgedOnceWithTheNumberOfMessages() {
    FakeSocket remote = accept(1);
    remote.sendFrame(MESSAGE, MESSAGE);
    loop.tick(3);
    assertArrayEquals(new byte[] {2}, remote.take());
    assertEquals(2, counters.get("links.messages.in"));
  }

  @Test
  void aLinkClosesNinetySecondsAfterItsLastMessage() {
    FakeSocket remote = accept(1);
    loop.tick(5);
    remote.sendFrame(MESSAGE);
    loop.tick(899);
    assertFalse(remote.closed);
    loop.tick(1);
    assertTrue(remote.closed);
    assertEquals(List.of(), loop.timers.set());
  }

  @Test
  void aSenderThatReadsNoAcknowledgementsIsDisconnected() {
    FakeSocket remote = accept(1);
    remote.congested = true;
    loop.tick(1);
    assertTrue(remote.closed);
  }

  @Test
  void anInvalidFrameIsCountedAndEndsTheLink() {
    FakeSocket remote = accept(1);
    remote.send(new byte[] {127, 0, 0, 0});
    assertTrue(remote.closed);
    assertEquals(1, counters.get("drops.too-large"));
    assertFalse(links.tick());
  }

  @Test
  void atMost256LinksPerHostAnd1024InTotalAreAccepted() {
    for (int host = 1; host <= 4; host++) {
      for (int i = 0; i < 256; i++) {
        assertFalse(accept(host).closed);
      }
      assertTrue(accept(host).closed);
    }
    assertTrue(accept(5).closed);
    assertEquals(5, counters.get("links.turned-away"));
  }

  @Test
  void incompleteFramesHoldAtMost32Mebibytes() {
    byte[] part = ByteBuffer.allocate(256 * 1024).putInt(512 * 1024).array();
    FakeSocket first = accept(1);
    first.send(Arrays.copyOf(part, 4));
    first.send(new byte[part.length - 4]);
    for (int i = 1; i < 128; i++) {
      accept(1).send(part);
    }
    assertEquals(0, counters.get("links.over-budget"));
    first.send((byte) 0);
    assertTrue(first.closed);
    accept(1).send(part);
    assertEquals(1, counters.get("links.over-budget"));
  }

  private FakeSocket accept(int host) {
    FakeSocket remote = new FakeSocket(loop, "127.0.0." + host);
    assertTrue(assertDoesNotThrow(() -> links.takes(remote.socket, hello)));
    remote.take();
    return remote;
  }
}
