package io.gossip.node.runtime;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gossip.Slow;
import io.gossip.bus.NotDeliveredException;
import io.gossip.member.Bytes;
import io.gossip.member.MemberState;
import io.gossip.node.GossipOptions;
import io.gossip.node.GossipVerticle;
import io.gossip.node.LoopbackPeers;
import io.gossip.node.Waiting;
import io.vertx.core.Future;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A broadcast that would displace an unsent one is refused. */
@Slow
@Timeout(90)
class BroadcastBacklogTest {
  /** Far more than the queue holds and the pace sends meanwhile. */
  private static final int BURST = 20_000;

  private final LoopbackPeers peers = new LoopbackPeers();

  @AfterEach
  void close() throws Exception {
    peers.close();
  }

  @Test
  void aFullQueueRefusesEventsAndMessages() throws Exception {
    GossipVerticle a = peers.start(patient("a"));
    peers.start(patient("b").setSeeds(List.of("127.0.0.1:" + a.actualPort())));
    peers.awaitState("a", 30, "b", MemberState.ALIVE);
    Waiting.until(
        peers.vertx(), 30, () -> LoopbackPeers.nodeOf(a).get(peer -> peer.extended("b")), is -> is);

    assertRefused(burst(a, node -> node.event("e", Bytes.wrap(new byte[900]), false)));
    assertRefused(burst(a, node -> node.message(Bytes.wrap(new byte[900]), "")));
  }

  @Test
  void aPeerThatIsAloneAcceptsAnyNumberOfEvents() throws Exception {
    burst(peers.start("a"), node -> node.event("e", Bytes.EMPTY, false)).await(60, SECONDS);
  }

  private static GossipOptions patient(String name) {
    return LoopbackPeers.options(name).setAddress(name).setProbeIntervalMillis(30_000L);
  }

  private static void assertRefused(Future<?> burst) {
    assertEquals(
        429,
        assertThrows(NotDeliveredException.class, () -> burst.await(60, SECONDS)).failureCode());
  }

  /** Sends from the peer's event loop, so that no timer can run in between. */
  private static Future<?> burst(GossipVerticle peer, Function<NodeCommands, Future<?>> send) {
    GossipNode node = LoopbackPeers.nodeOf(peer);
    return node.call(
        running ->
            Future.join(
                IntStream.range(0, BURST).mapToObj(i -> send.apply(node.commands())).toList()));
  }
}
