package io.gossip.node.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.message.Encoded;
import io.gossip.core.peer.PacketRoutes;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.wire.LinkHandshake;
import io.gossip.core.wire.MessageCodec;
import io.gossip.core.wire.PacketCodec;
import io.gossip.core.wire.WireOptions;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import io.gossip.node.stats.Faults;
import io.gossip.node.stats.MonotonicClock;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The wiring between packet routes, datagrams and links. */
class PacketFallbackTest extends StreamFixture {
  private static final MemberAddress OTHER = MemberAddress.parse("10.0.0.2:7946");
  private static final List<Encoded> MESSAGES = List.of(new MessageCodec().encode(PING));
  private static final PacketRoutes.Packet PACKET = new PacketRoutes.Packet(MESSAGES, false);

  private final PacketCodec codec = new PacketCodec(WireOptions.PLAIN);
  private final Bytes datagram = Bytes.wrap(codec.seal(MESSAGES, false));
  private final PacketDoor door =
      new PacketDoor(
          new PeerInputs(new MonotonicClock(), new Faults(counters), counters),
          codec,
          counters,
          foreign);

  @ParameterizedTest
  @CsvSource({"NEVER, 0, false", "AS_NEEDED, 1, false", "ALWAYS, 1, true"})
  void refusalsAreDoubtedOnlyBehindASidecarWithoutUdp(
      PacketRoutes.Mode mode, int links, boolean tcpOnly) {
    PacketFallback fallback = fallback(mode);
    assertEquals(tcpOnly, fallback.tcpOnly());
    assertFalse(fallback.sidecarMayRefuse(OTHER));
    linkFrom("10.0.0.2:7946");
    assertEquals(links, fallback.links());
    assertEquals(tcpOnly, fallback.sidecarMayRefuse(OTHER));
  }

  @Test
  void aPacketFromAnInvalidAddressIsDropped() {
    fallback(PacketRoutes.Mode.AS_NEEDED);
    linkFrom("no address").sendFrame(datagram);
    assertEquals(1, counters.get("drops.malformed"));
    assertEquals(0, counters.get("messages.in.ping"));
  }

  @Test
  void aPacketFromAMemberEndsThePauseAfterItsRefusal() {
    PacketFallback fallback = fallback(PacketRoutes.Mode.ALWAYS);
    fallback.send(OTHER, MESSAGES, false);
    loop.refuse();
    fallback.send(OTHER, MESSAGES, false);
    linkFrom("10.0.0.2:7946").sendFrame(datagram);
    fallback.send(OTHER, MESSAGES, false);
    assertEquals(List.of(datagram), loop.openLink().takeMessages());
    assertEquals(2, counters.get("packets.links.messages.out"));
    assertEquals(1, counters.get("packets.links.dropped"));
    assertEquals(1, counters.get("messages.in.ping"));
    assertEquals(2, fallback.links());
  }

  @Test
  void theReportTimerStopsWhenNoMemberDependsOnTcp() {
    fallback(PacketRoutes.Mode.AS_NEEDED).sendOnLink(OTHER, PACKET);
    assertEquals(List.of(100L, 1_000L), loop.timers.set());
    loop.tick(2);
    assertEquals(List.of(100L), loop.timers.set());
  }

  @Test
  void datagramsDoNotPostponeAWakeupThatIsNotLate() {
    fallback(PacketRoutes.Mode.AS_NEEDED).wakeAfter(3_600_000);
    door.received(datagram.toArray(), OTHER);
    loop.tick(1);
    assertEquals(List.of(), loop.timers.set());
  }

  @Test
  void aLateWakeupWaitsWhileDatagramsArrive() {
    // The fallback reads the real clock, so only a negative delay is late without waiting.
    fallback(PacketRoutes.Mode.AS_NEEDED).wakeAfter(-1_000);
    door.received(datagram.toArray(), OTHER);
    loop.tick(1);
    assertEquals(List.of(1L), loop.timers.set());
    loop.tick(1);
    assertEquals(List.of(), loop.timers.set());
  }

  @Test
  void closingReleasesLinksAndTimers() {
    PacketFallback fallback = fallback(PacketRoutes.Mode.AS_NEEDED);
    fallback.wakeAfter(50);
    fallback.sendOnLink(OTHER, PACKET);
    FakeSocket remote = loop.openLink();
    fallback.close();
    assertTrue(remote.closed);
    assertEquals(List.of(), loop.timers.set());
  }

  private FakeSocket linkFrom(String sender) {
    return request(LinkKind.PACKETS.hello(LinkHandshake.start(WireOptions.PLAIN, sender, "")));
  }

  private PacketFallback fallback(PacketRoutes.Mode mode) {
    return new PacketFallback(
        loop.context,
        mode,
        ProtocolConfig.lan(),
        WireOptions.PLAIN,
        counters,
        door,
        inbound,
        () -> MemberAddress.parse("10.0.0.1:7946"),
        address -> "b");
  }
}
