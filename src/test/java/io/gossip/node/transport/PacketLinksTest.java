package io.gossip.node.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.message.Ack;
import io.gossip.core.message.Announcement;
import io.gossip.core.wire.WireOptions;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import io.vertx.core.net.NetSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Both ends of packet links. Time passes only when a test calls {@code tick}. */
class PacketLinksTest extends LinkFixture {
  private static final MemberAddress SELF = MemberAddress.parse("127.0.0.1:1");
  private static final Bytes PROBE = Bytes.ofText("probe");
  private static final Bytes DATA = Bytes.wrap(new byte[1_400]);
  private static final int STALE_TICKS = 10;

  private final List<Bytes> received = new ArrayList<>();
  private int responses;
  private final PacketLinks out =
      new PacketLinks(
          loop, WireOptions.PLAIN, counters, () -> SELF, from -> responses++, 1_000, NEVER);
  private final InboundLinks in =
      new InboundLinks(
          vertx,
          LinkKind.PACKETS,
          "",
          WireOptions.PLAIN,
          counters,
          (from, packet) -> received.add(from.equals(SELF.toString()) ? packet : Bytes.EMPTY),
          NEVER);
  private MemberAddress peer;

  @BeforeEach
  void start() {
    peer = listen(streams(WireOptions.PLAIN, in));
  }

  @Test
  void aPacketWaitsForTheHandshake() {
    assertTrue(on(() -> out.send(peer, PROBE, true)));

    until(() -> received.equals(List.of(PROBE)));
  }

  @Test
  void aProbeDoesNotWaitBehindOtherPackets() {
    deliver(PROBE);
    run(
        () ->
            IntStream.range(0, 2 * PacketLinks.MAX_AHEAD_OF_PROBE)
                .forEach(i -> out.send(peer, DATA, false)));
    until(() -> received.size() == 2 * PacketLinks.MAX_AHEAD_OF_PROBE);
    run(received::clear);
    on(() -> accepted.get(1).pause());

    long taken =
        on(() -> IntStream.range(0, 1_000).filter(i -> out.send(peer, DATA, false)).count());
    assertTrue(on(() -> out.send(peer, PROBE, true)));

    until(() -> received.equals(List.of(PROBE)));
    assertTrue(taken > 0 && taken < PacketLinks.MAX_UNACKNOWLEDGED, "taken: " + taken);
  }

  @Test
  void aPacketThatHasWaitedForAProbeIntervalIsNeverSent() {
    holdsConnections = true;
    on(() -> out.send(peer, DATA, false));
    until(() -> accepted.size() == 1);
    tick(STALE_TICKS);
    on(() -> out.send(peer, PROBE, true));

    on(() -> accepted.get(0).resume());

    until(() -> received.equals(List.of(PROBE)));
    assertEquals(1, count("packets.links.stale"));
  }

  @Test
  void aLinkIsResetWhenItsOldestPacketIsStale() {
    deliver(PROBE);
    NetSocket first = on(() -> accepted.get(0).pause());
    on(() -> out.send(peer, DATA, false));
    tick(1);
    // This acknowledges the probe alone, and must not pass for an acknowledgement of the rest.
    on(in::tick);
    until(() -> acknowledgements() == 1);
    tick(STALE_TICKS - 1);

    assertEquals(1, count("packets.links.timeout"));
    deliver(PROBE);
    assertFalse(on(() -> accepted.get(accepted.size() - 1).equals(first)));
  }

  @Test
  void keepsOnlyTheMostRecentlyUsedLinks() {
    int members = PacketLinks.KEPT_LINKS + 8;
    InboundStreams streams = streams(WireOptions.PLAIN, in);
    for (int i = 0; i < members; i++) {
      peer = listen(streams);
      deliver(PROBE);
    }
    on(in::tick);
    until(() -> acknowledgements() == members);

    tick(1);
    assertEquals(PacketLinks.KEPT_LINKS, on(out::size));
    deliver(PROBE);
    assertEquals(members, count("packets.links.opened"));
  }

  @Test
  void anOlderPeerIsLeftAloneUntilItSendsAPacketItself() {
    // It accepts request links, whose hello has the same field.
    InboundStreams older =
        streams(
            WireOptions.PLAIN,
            new InboundLinks(
                vertx, LinkKind.REQUESTS, "", WireOptions.PLAIN, counters, (from, m) -> {}, NEVER));
    responder = token -> older.reply(token, new Ack(0, Bytes.NIL, Announcement.PLAIN));
    peer = listen(older);
    on(() -> out.send(peer, PROBE, true));
    until(() -> counters.get("packets.links.refused") == 1);
    tick(PacketLinks.UNSUPPORTED_TICKS - 1);

    assertFalse(on(() -> out.send(peer, PROBE, true)));
    run(() -> out.heardFrom(peer));
    assertTrue(on(() -> out.send(peer, PROBE, true)));
  }

  private long acknowledgements() {
    return responses - counters.get("packets.links.opened");
  }

  private void deliver(Bytes packet) {
    assertTrue(on(() -> out.send(peer, packet, true)));
    until(() -> received.contains(packet));
    run(received::clear);
  }

  private void tick(int ticks) {
    run(() -> IntStream.range(0, ticks).forEach(i -> out.tick()));
  }
}
