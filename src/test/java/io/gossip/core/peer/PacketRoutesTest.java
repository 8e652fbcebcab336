package io.gossip.core.peer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.message.Ack;
import io.gossip.core.message.Announcement;
import io.gossip.core.message.Encoded;
import io.gossip.core.message.GossipMessage;
import io.gossip.core.message.Ping;
import io.gossip.core.message.Source;
import io.gossip.core.message.UserMessage;
import io.gossip.core.peer.PacketRoutes.Mode;
import io.gossip.core.peer.PacketRoutes.Packet;
import io.gossip.core.protocol.Transport;
import io.gossip.core.wire.MessageCodec;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Hosts that ack pings, on a network with the timing of the LAN profile. */
class PacketRoutesTest {
  private static final MessageCodec CODEC = new MessageCodec();
  private static final GossipMessage NEWS = new UserMessage(Bytes.ofText("news"));

  private final TreeMap<Long, List<Runnable>> events = new TreeMap<>();
  private final Map<MemberAddress, Host> hosts = new HashMap<>();
  private final Host a = new Host(Mode.AS_NEEDED);
  private final Host b = new Host(Mode.AS_NEEDED);
  private final Host c = new Host(Mode.AS_NEEDED);
  private BiPredicate<Host, Host> dropsUdp = (from, to) -> false;
  private long latency = 1;
  private long now;

  @Test
  void addsNothingWhileUdpWorks() {
    probe(a, b, 60);

    assertEquals(60, a.datagrams);
    assertEquals(0, a.wakeups + b.wakeups);
    assertEquals(0, a.copies + b.copies);
  }

  @Test
  void deliversTheFirstPacketsInANetworkWithoutUdp() {
    dropsUdp = (from, to) -> true;

    a.send(b, NEWS);
    run(250);

    assertEquals(List.of(NEWS), b.delivered);
  }

  @ParameterizedTest
  @ValueSource(strings = {"both", "outbound", "inbound"})
  void fallsBackAndReturns(String direction) {
    probe(a, b, 3);
    dropsUdp = (from, to) -> !direction.equals(from == a ? "inbound" : "outbound");

    probe(a, b, 10);

    assertTrue(a.acks() >= 13, a.delivered::toString);
    assertEquals(List.of(b.name), a.routes.overTcp());
    assertEquals(List.of(a.name), b.routes.overTcp());

    dropsUdp = (from, to) -> false;
    probe(a, b, 2);
    probe(b, a, 2);
    int copies = a.copies + b.copies;
    probe(a, b, 10);
    probe(b, a, 10);

    assertEquals(copies, a.copies + b.copies);
    assertEquals(List.of(), a.routes.overTcp());
    assertEquals(List.of(), b.routes.overTcp());
  }

  @Test
  void doesNotDelayTheFirstPacketToFurtherMembers() {
    dropsUdp = (from, to) -> true;
    probe(a, b, 1);

    a.send(c, NEWS);
    run(latency);

    assertEquals(List.of(NEWS), c.delivered);
  }

  @Test
  void oneMemberWithoutUdpDoesNotMoveTheOthersToTcp() {
    dropsUdp = (from, to) -> from == b || to == b;
    for (int round = 0; round < 10; round++) {
      probe(a, b, 1);
      probe(a, c, 1);
    }

    assertEquals(List.of(b.name), a.routes.overTcp());
    assertTrue(a.routes.needsLink(b.address));
    assertFalse(a.routes.needsLink(c.address));
    assertEquals(List.of(), c.routes.overTcp());
    assertTrue(c.copies <= 1, "copies: " + c.copies);
  }

  @Test
  void theFirstRestoredRouteRestoresTheUnusedOnes() {
    dropsUdp = (from, to) -> true;
    probe(a, c, 10);
    probe(a, b, 10);
    assertEquals(List.of(b.name, c.name), a.routes.overTcp());

    dropsUdp = (from, to) -> false;
    probe(a, b, 2);

    assertEquals(List.of(), a.routes.overTcp());
  }

  @Test
  void aBriefLossOfAllDatagramsIsNotReported() {
    dropsUdp = (from, to) -> true;
    probe(a, b, 2);
    dropsUdp = (from, to) -> false;

    run(10_000);

    assertEquals(List.of(), a.routes.overTcp());
    assertEquals(List.of(), b.routes.overTcp());
  }

  @Test
  void aMemberThatStallsAfterAcceptingALinkIsNotReported() {
    dropsUdp = (from, to) -> true;
    probe(a, b, 1);
    b.running = false;

    probe(a, b, 10);

    assertEquals(List.of(), a.routes.overTcp());
  }

  @Test
  void aCrashedMemberSaysNothingAboutUdp() {
    probe(a, c, 1);
    b.running = false;
    probe(a, b, 10);
    int copies = a.copies;

    a.send(c, NEWS);
    run(1_000);

    assertEquals(copies, a.copies);
    assertEquals(List.of(), a.routes.overTcp());
  }

  @Test
  void theAckOfARelayDoesNotProveThatUdpReachesTheMember() {
    probe(a, c, 1);
    dropsUdp = (from, to) -> to == b;

    a.send(b, new Ping(77, b.name, Source.NONE, Announcement.PLAIN));
    c.send(a, new Ack(77, Bytes.NIL, Announcement.PLAIN));
    run(10_000);
    a.send(b, NEWS);
    run(10);

    assertEquals(List.of(b.name), a.routes.overTcp());
  }

  @Test
  void packetLossRarelyOpensALinkAndIsNeverReported() {
    SplittableRandom random = new SplittableRandom(1);
    dropsUdp = (from, to) -> random.nextInt(100) < 5;
    for (int round = 0; round < 2_000; round++) {
      probe(a, b, 1);
      assertEquals(List.of(), a.routes.overTcp());
    }

    assertTrue(a.copies < 40, "copies: " + a.copies);
  }

  @Test
  void aDistantMemberIsNotSentCopies() {
    latency = 120;
    probe(a, b, 3);
    int copies = a.copies;

    probe(a, b, 60);

    assertEquals(copies, a.copies);
  }

  @Test
  void otherProgramsGetOnlyThePacketsOfThePeer() {
    b.extended = false;
    dropsUdp = (from, to) -> true;
    probe(a, c, 10);
    int datagrams = a.datagrams;
    int copies = a.copies;

    probe(a, b, 10);

    assertEquals(datagrams + 10, a.datagrams);
    assertEquals(copies, a.copies);
  }

  @Test
  void aPeerThatMustNotUseUdpWorksWithOneThatPrefersIt() {
    Host strict = new Host(Mode.ALWAYS);

    probe(a, strict, 10);
    probe(strict, a, 10);

    assertEquals(0, strict.datagrams);
    assertEquals(10, a.acks());
    assertEquals(10, strict.acks());
  }

  @Test
  void aDisabledFallbackSendsNoCopy() {
    Host plain = new Host(Mode.NEVER);
    dropsUdp = (from, to) -> true;

    probe(plain, a, 10);

    assertEquals(10, plain.datagrams);
    assertEquals(0, plain.copies);
  }

  private void probe(Host from, Host to, int seconds) {
    for (int i = 0; i < seconds; i++) {
      from.send(to, new Ping(++from.seqNo, to.name, Source.NONE, Announcement.PLAIN));
      run(1_000);
    }
  }

  private void after(long millis, Runnable event) {
    events.computeIfAbsent(now + millis, time -> new ArrayList<>()).add(event);
  }

  private void run(long millis) {
    long end = now + millis;
    while (!events.isEmpty() && events.firstKey() <= end) {
      Map.Entry<Long, List<Runnable>> next = events.pollFirstEntry();
      now = next.getKey();
      next.getValue().forEach(Runnable::run);
    }
    now = end;
  }

  private final class Host implements PacketRoutes.Network {
    final String name = "host" + hosts.size();
    final MemberAddress address = MemberAddress.parse("10.0.0." + (hosts.size() + 1) + ":7946");
    final List<GossipMessage> delivered = new ArrayList<>();
    final PacketRoutes routes;
    boolean running = true;
    boolean extended = true;
    long seqNo;
    int datagrams;
    int copies;
    int wakeups;
    int timer;

    Host(Mode mode) {
      hosts.put(address, this);
      routes =
          new PacketRoutes(
              mode,
              1_000,
              500,
              CODEC,
              at -> hosts.get(at).extended ? hosts.get(at).name : null,
              this);
    }

    long acks() {
      return delivered.stream().filter(Ack.class::isInstance).distinct().count();
    }

    void send(Host to, GossipMessage message) {
      routes.send(now, to.address, new Packet(List.of(CODEC.encode(message)), false));
    }

    void receive(Host from, Transport transport, Packet packet) {
      for (Encoded part : packet.messages()) {
        routes.received(now, from.address, transport, part.message(), () -> deliver(from, part));
      }
    }

    void deliver(Host from, Encoded part) {
      if (part.message() instanceof Ping ping) {
        send(from, new Ack(ping.seqNo(), Bytes.NIL, Announcement.PLAIN));
      } else {
        delivered.add(part.message());
      }
    }

    @Override
    public void sendDatagram(MemberAddress address, Packet packet) {
      Host to = hosts.get(address);
      datagrams++;
      if (to.running && !dropsUdp.test(this, to)) {
        after(latency, () -> to.receive(this, Transport.UDP, packet));
      }
    }

    @Override
    public void sendOnLink(MemberAddress address, Packet packet) {
      Host to = hosts.get(address);
      copies++;
      if (to.running) {
        after(latency, () -> to.receive(this, Transport.TCP, packet));
        after(2 * latency, () -> routes.linkResponded(now, address));
      }
    }

    @Override
    public void wakeAfter(long millis) {
      int id = ++timer;
      after(
          millis,
          () -> {
            if (id == timer) {
              wakeups++;
              routes.due(now);
            }
          });
    }

    @Override
    public void cancelWakeup() {
      timer++;
    }
  }
}
