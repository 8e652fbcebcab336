package io.gossip.node.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.gossip.core.message.ErrorReply;
import io.gossip.core.wire.LinkFrames;
import io.gossip.core.wire.LinkHandshake;
import io.gossip.core.wire.WireOptions;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import io.gossip.node.stats.Counters;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The timeouts, limits and cleanup of the sending ends of Raft links. */
class OutboundLinksTest {
  private static final MemberAddress TO = MemberAddress.parse("127.0.0.1:7947");
  private static final Bytes SMALL = Bytes.ofText("m");
  private static final Bytes BULK = bytes(32 * 1024);

  private final FakeLoop loop = new FakeLoop();
  private final Counters counters = new Counters();
  private final OutboundLinks links =
      new OutboundLinks(loop.context, "a", WireOptions.PLAIN, counters);

  @Test
  void aChallengeMayArriveInPartsAndAllBytesAreCounted() {
    assertFalse(send(SMALL));
    FakeSocket remote = loop.connect();
    for (byte part : LinkHandshake.challenge()) {
      assertFalse(send(SMALL));
      remote.send(part);
    }
    assertTrue(send(SMALL));
    remote.send((byte) 1);
    assertEquals(25, counters.get("streams.bytes.in"));
    assertEquals(remote.take().length, counters.get("streams.bytes.out"));
    assertEquals(1, counters.get("links.messages.out"));
  }

  @ParameterizedTest
  @MethodSource("rejections")
  void anyOtherResponseToTheHelloIsARefusal(byte[] response) {
    send(SMALL);
    FakeSocket remote = loop.connect();
    remote.send(response);
    assertTrue(remote.closed);
    assertTrue(links.failing("b"));
    assertEquals(1, counters.get("links.refused"));
  }

  static List<byte[]> rejections() {
    return List.of(
        StreamFixture.CODEC.sealReply(StreamFixture.ACK),
        StreamFixture.CODEC.sealReply(new ErrorReply("no")),
        new byte[24]);
  }

  @Test
  void aRefusedLinkIsRetriedAfterOneSecond() {
    links.onLost(member -> fail("the link has never worked"));
    send(SMALL);
    loop.refuse();
    loop.tick(9);
    send(SMALL);
    assertThat(loop.dials).isEmpty();
    loop.tick(1);
    assertTrue(links.failing("b"));
    open(SMALL);
    assertFalse(links.failing("b"));
  }

  @Test
  void aSilentLinkIsFailingAfterFourTicksAndClosedAfterThirty() {
    FakeSocket remote = open(SMALL);
    send(SMALL);
    loop.tick(3);
    assertFalse(links.failing("b"));
    loop.tick(1);
    assertTrue(links.failing("b"));
    loop.tick(25);
    assertFalse(remote.closed);
    loop.tick(1);
    assertTrue(remote.closed);
    assertEquals(List.of(), loop.timers.set());
  }

  @Test
  void anIdleLinkClosesAfterOneMinute() {
    FakeSocket remote = open(SMALL);
    loop.tick(599);
    assertFalse(remote.closed);
    loop.tick(1);
    assertTrue(remote.closed);
    assertEquals(List.of(), loop.timers.set());
  }

  @Test
  void anErrorDiscardsTheUnsentMessages() {
    FakeSocket remote = open(SMALL);
    send(SMALL);
    remote.fail();
    assertTrue(remote.closed);
    assertEquals(List.of(), remote.takeMessages());
    assertEquals(1, counters.get("links.broken"));
    assertFalse(links.failing("b"));
  }

  @Test
  void aNewAddressReplacesTheLink() {
    FakeSocket remote = open(SMALL);
    assertFalse(links.send("b", MemberAddress.parse("127.0.0.2:7947"), SMALL));
    assertTrue(remote.closed);
    assertEquals("127.0.0.2:7947", loop.dials.remove().address());
  }

  @Test
  void closingFlushesOpenLinksAndAbortsConnectingOnes() {
    FakeSocket remote = open(SMALL);
    assertTrue(send(SMALL));
    assertFalse(send(BULK));
    links.close();
    assertEquals(1, counters.get("links.frames.out"));
    assertEquals(List.of(SMALL), remote.takeMessages());
    assertTrue(remote.closed);
    assertTrue(loop.connect().closed);
    assertFalse(send(SMALL));
    assertEquals(0, loop.openClients);
    assertEquals(List.of(), loop.timers.set());
  }

  @ParameterizedTest
  @CsvSource({"32764, 1", "32765, 2"})
  void messagesShareAFrameUpTo64Kibibytes(int second, int frames) {
    open(SMALL);
    send(bytes(32_764));
    send(bytes(second));
    loop.runTasks();
    assertEquals(frames, counters.get("links.frames.out"));
  }

  @Test
  void aMessageMustFitInOneFrame() {
    open(BULK);
    assertFalse(send(bytes(LinkFrames.CAPACITY - 3)));
    assertTrue(send(bytes(LinkFrames.CAPACITY - 4)));
  }

  @Test
  void theLastFourOf32UnwrittenMebibytesAreReservedForSmallMessages() {
    open(SMALL);
    FakeSocket bulk = open(BULK);
    bulk.congested = true;
    // The frame and the message each add a length of four bytes.
    Bytes quarter = bytes(256 * 1024 - 8);
    for (int i = 1; i < 28 * 4; i++) {
      assertTrue(send(quarter));
      loop.runTasks();
    }
    assertFalse(send(bytes(256 * 1024 - 3)));
    assertTrue(send(bytes(256 * 1024 - 4)));
    loop.runTasks();
    assertFalse(send(BULK));
    assertTrue(send(bytes(32_764)));
    bulk.drain();
    assertTrue(send(BULK));
  }

  private FakeSocket open(Bytes message) {
    assertFalse(send(message));
    return loop.openLink();
  }

  private boolean send(Bytes message) {
    return links.send("b", TO, message);
  }

  private static Bytes bytes(int length) {
    return Bytes.wrap(new byte[length]);
  }
}
