package io.gossip.node.runtime;

import static io.gossip.Futures.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gossip.bus.internal.StateSetRequest;
import io.gossip.core.message.UserMessage;
import io.gossip.core.wire.MessageCodec;
import io.gossip.core.wire.PacketCodec;
import io.gossip.core.wire.WireOptions;
import io.gossip.member.Bytes;
import io.gossip.member.HostAndPort;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberEvent;
import io.gossip.member.StateEntry;
import io.gossip.node.Leftovers;
import io.gossip.node.LoopbackPeers;
import io.gossip.node.Waiting;
import io.gossip.node.transport.PacketSocket;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The node by itself, without event bus or verticle. */
@Timeout(30)
class GossipNodeTest {
  private static final MemberAddress SENDER = MemberAddress.parse("127.0.0.1:9");

  private final Vertx vertx = Vertx.vertx();
  private final List<MemberEvent> events = new CopyOnWriteArrayList<>();

  @AfterEach
  void close() throws Exception {
    vertx.close().await(10, TimeUnit.SECONDS);
  }

  @Test
  void nodesMeetWithoutAnEventBus() throws Exception {
    GossipNode a = started("a");
    GossipNode b = started("b");
    assertEquals("", await(b.join(new HostAndPort("127.0.0.1", a.actualPort()))));
    Waiting.until(vertx, 5, a::members, list -> list.members().size() == 2);
    await(b.leave());
    await(a.leave());
  }

  @Test
  void bytesOfStreamsAreCountedOnBothSides() throws Exception {
    GossipNode a = started("a");
    GossipNode b = started("b");
    assertEquals("", await(b.join(new HostAndPort("127.0.0.1", a.actualPort()))));
    awaitCounted(b, a);
    awaitCounted(a, b);
    await(b.close());
    await(a.close());
  }

  /** Each kind of message by itself, in packets and streams. */
  @Test
  void whatOneSendsTheOtherCounts() throws Exception {
    GossipNode a = started("a");
    GossipNode b = started("b");
    assertEquals("", await(b.join(new HostAndPort("127.0.0.1", a.actualPort()))));
    Waiting.until(
        vertx,
        20,
        () ->
            Future.all(a.stats(), b.stats())
                .map(
                    both ->
                        List.of(
                            traffic(both.<JsonObject>resultAt(0), "out"),
                            traffic(both.<JsonObject>resultAt(1), "in"))),
        sides -> sides.get(0).get("messages.ping") != null && sides.get(0).equals(sides.get(1)));
    await(b.close());
    await(a.close());
  }

  private static Map<String, Object> traffic(JsonObject stats, String way) {
    Map<String, Object> counted = new TreeMap<>();
    for (Map.Entry<String, Object> each : stats.getJsonObject("counters")) {
      String name = each.getKey();
      if (name.matches("(messages|packets|bytes)\\." + way + "(\\..*)?")) {
        counted.put(name.replace("." + way, ""), each.getValue());
      }
    }
    return counted;
  }

  /** Between one question and the other a further stream may have been opened. */
  private void awaitCounted(GossipNode sender, GossipNode receiver) throws Exception {
    Waiting.until(
        vertx,
        20,
        () -> Future.all(sender.stats(), receiver.stats()).map(both -> counted(both.list())),
        counted -> counted.get(0) > 100 && counted.get(0).equals(counted.get(1)));
  }

  /** What the first has sent and the second received over streams. */
  private static List<Long> counted(List<JsonObject> stats) {
    return List.of(
        stats.get(0).getJsonObject("counters").getLong("streams.bytes.out"),
        stats.get(1).getJsonObject("counters").getLong("streams.bytes.in"));
  }

  @Test
  void closingFreesThePortsAtOnceAndMayBeDoneTwice() throws Exception {
    int timers = Leftovers.timers(vertx);
    GossipNode node = started("a");
    InetAddress loopback = InetAddress.getByName("127.0.0.1");
    for (int again = 0; again < 30; again++) { // a port that is freed only soon would show
      int port = node.actualPort();
      await(node.close());
      new ServerSocket(port, 1, loopback).close();
      new DatagramSocket(port, loopback).close();
      await(node.close());
      node = started("a");
    }
    await(node.close());
    GossipNode closed = node;
    assertThrows(IllegalStateException.class, () -> await(closed.members()));
    Leftovers.awaitTimers(vertx, timers);
  }

  @Test
  void aNodeClosedWhileItStartsLeavesNoPortBound() throws Exception {
    GossipNode node = node("a", event -> {});
    Future<Void> start = node.start();
    await(node.close());
    // The start may have won the race; closed is closed all the same.
    await(start.otherwiseEmpty());
    assertThrows(IllegalStateException.class, () -> await(node.members()));
    if (node.actualPort() != 0) {
      new ServerSocket(node.actualPort(), 1, InetAddress.getByName("127.0.0.1")).close();
    }
  }

  @Test
  void aNodeStartsOnlyOnceAndAnswersOnlyAfterwards() throws Exception {
    GossipNode node = node("a", event -> {});
    assertThrows(IllegalStateException.class, () -> await(node.members()));
    await(node.start());
    assertThrows(IllegalStateException.class, () -> await(node.start()));
    await(node.close());
  }

  @Test
  void aListenerThatThrowsIsCountedAndHarmsNobody() throws Exception {
    GossipNode node =
        node(
            "a",
            event -> {
              throw new IllegalArgumentException("of a test");
            });
    await(node.start());
    await(node.setTags(Map.of("k", "v")));
    assertEquals(Map.of("k", "v"), await(node.members()).members().get(0).tags());
    assertEquals(2, counter(node, "errors.listener"));
    await(node.close());
  }

  @Test
  void allListenersHearAllEventsInTheSameOrder() throws Exception {
    List<String> first = new CopyOnWriteArrayList<>();
    List<String> third = new CopyOnWriteArrayList<>();
    GossipNode node =
        node("a", heard("first", first))
            .listen(
                event -> {
                  throw new IllegalArgumentException("of a test");
                })
            .listen(heard("third", third));
    await(node.start());
    await(node.state().set(new StateSetRequest("k", Bytes.ofText("1"), 0, "")));
    await(node.setTags(Map.of("k", "v")));
    assertEquals(List.of("first JOIN", "first k", "first UPDATE"), first);
    assertEquals(List.of("third JOIN", "third k", "third UPDATE"), third);
    assertEquals(2, counter(node, "errors.listener"));
    assertThrows(IllegalStateException.class, () -> node.listen(event -> {}));
    await(node.close());
  }

  private static NodeListener heard(String who, List<String> heard) {
    return new NodeListener() {
      @Override
      public void changed(MemberEvent event) {
        heard.add(who + " " + event.type());
      }

      @Override
      public void stateChanged(StateEntry entry) {
        heard.add(who + " " + entry.key());
      }
    };
  }

  @Test
  void aDatagramThatFillsTheBufferIsCountedAndDropped() throws Exception {
    GossipNode node = started("a");
    byte[] full = new byte[PacketSocket.READ_BUFFER];
    full[0] = 8; // would be a user message
    node.context().runOnContext(now -> node.packets().received(full, SENDER));
    Waiting.until(vertx, 5, () -> counterOf(node, "drops.too-large"), drops -> drops == 1);
    assertEquals(0, counter(node, "messages.delivered"));
    await(node.close());
  }

  @Test
  void theLargestDatagramArrivesWhole() throws Exception {
    GossipNode node = started("a");
    byte[] largest = largestPacket();
    try (DatagramSocket socket = new DatagramSocket()) {
      InetAddress loopback = InetAddress.getByName("127.0.0.1");
      socket.send(new DatagramPacket(largest, largest.length, loopback, node.actualPort()));
    }
    Waiting.until(vertx, 5, () -> counterOf(node, "messages.in.user"), count -> count == 1);
    assertEquals(65_507, counter(node, "bytes.in"));
    await(node.close());
  }

  private static byte[] largestPacket() {
    UserMessage message = new UserMessage(Bytes.wrap(new byte[65_506]));
    return new PacketCodec(WireOptions.PLAIN)
        .seal(List.of(new MessageCodec().encode(message)), false);
  }

  private GossipNode started(String name) throws Exception {
    GossipNode node = node(name, events::add);
    await(node.start());
    assertFalse(node.actualPort() == 0);
    return node;
  }

  private GossipNode node(String name, NodeListener listener) {
    return LoopbackPeers.node(vertx, LoopbackPeers.quick(name), listener);
  }

  private static long counter(GossipNode node, String name) throws Exception {
    return await(counterOf(node, name));
  }

  private static Future<Long> counterOf(GossipNode node, String name) {
    return node.stats().map(stats -> count(stats, name));
  }

  private static long count(JsonObject stats, String name) {
    return stats.getJsonObject("counters").getLong(name, 0L);
  }
}
