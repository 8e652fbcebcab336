package io.gossip.node.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.wire.WireOptions;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import io.gossip.node.stats.Counters;
import io.netty.channel.ChannelOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The timeouts, limits and cleanup of the sending ends of packet links. */
class PacketLinkLimitsTest {
  private static final MemberAddress TO = address(7947);
  private static final Bytes PACKET = Bytes.ofText("p");

  private final FakeLoop loop = new FakeLoop();
  private final Counters counters = new Counters();
  private final List<MemberAddress> responded = new ArrayList<>();
  private MemberAddress self = address(7946);
  private final PacketLinks links =
      new PacketLinks(
          loop.context, WireOptions.PLAIN, counters, () -> self, responded::add, 2_000, 100);

  /** At tick zero, a wrong computation of an age would go unnoticed. */
  @BeforeEach
  void advanceTheClock() {
    assertFalse(links.tick());
  }

  @Test
  void theNinthUnacknowledgedPacketOpensASecondLink() {
    for (int i = 0; i < 9; i++) {
      assertTrue(links.send(TO, PACKET, false));
    }
    assertEquals(8, loop.openLink().takeMessages().size());
    assertEquals(1, loop.openLink().takeMessages().size());
  }

  @Test
  void atMost255PacketsAreUnacknowledged() {
    assertEquals(255, IntStream.range(0, 300).filter(i -> probe()).count());
    loop.openLink().send(new byte[] {1, 3});
    assertEquals(3, IntStream.range(0, 300).filter(i -> probe()).count());
    assertEquals(List.of(TO, TO), responded);
  }

  @Test
  void atMost256LinksAreOpened() {
    assertEquals(
        256,
        IntStream.range(1, 300).filter(port -> links.send(address(port), PACKET, true)).count());
    assertEquals(256, links.size());
  }

  @Test
  void aStalePacketIsAlsoDiscardedFromTheKernel() {
    FakeSocket remote = open();
    assertClosesAfter(20, remote);
    assertEquals(Map.of(ChannelOption.SO_LINGER, 0), remote.options);
  }

  @Test
  void aHandshakeMayTakeThreeSeconds() {
    probe();
    assertEquals(3_000, loop.dials.element().options().getConnectTimeout());
    assertClosesAfter(30, loop.connect());
    assertEquals(1, counters.get("packets.links.timeout"));
  }

  @Test
  void anIdleLinkClosesAfterOneMinute() {
    FakeSocket remote = open();
    remote.send((byte) 1);
    assertClosesAfter(600, remote);
  }

  @Test
  void aRefusedLinkIsRetriedAfterOneSecond() {
    probe();
    loop.refuse();
    assertEquals(0, links.size());
    assertEquals(1, counters.get("packets.links.refused"));
    loop.tick(9);
    assertFalse(probe());
    loop.tick(1);
    assertEquals(List.of(), loop.timers.set());
    assertTrue(probe());
  }

  @Test
  void aBrokenLinkIsReplacedAtOnce() {
    open().close();
    assertEquals(1, counters.get("packets.links.broken"));
    assertEquals(List.of(PACKET), open().takeMessages());
  }

  @Test
  void aNewAdvertisedAddressReplacesTheLink() {
    FakeSocket old = open();
    self = address(8000);
    assertEquals(List.of(PACKET), open().takeMessages());
    assertTrue(old.closed);
  }

  @Test
  void closingReleasesEverything() {
    FakeSocket remote = open();
    links.close();
    assertTrue(remote.closed);
    assertFalse(probe());
    assertEquals(0, loop.openClients);
    assertEquals(List.of(), loop.timers.set());
  }

  private void assertClosesAfter(int ticks, FakeSocket remote) {
    loop.tick(ticks - 1);
    assertFalse(remote.closed);
    loop.tick(1);
    assertTrue(remote.closed);
    assertEquals(List.of(), loop.timers.set());
  }

  private FakeSocket open() {
    assertTrue(probe());
    return loop.openLink();
  }

  private boolean probe() {
    return links.send(TO, PACKET, true);
  }

  private static MemberAddress address(int port) {
    return MemberAddress.parse("127.0.0.1:" + port);
  }
}
