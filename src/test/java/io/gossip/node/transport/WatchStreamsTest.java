package io.gossip.node.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Slow;
import io.gossip.SpeedLimits;
import io.gossip.bus.internal.Addresses;
import io.gossip.bus.internal.LocalBus;
import io.gossip.member.Member;
import io.gossip.member.MemberState;
import io.gossip.node.GossipOptions;
import io.gossip.node.GossipVerticle;
import io.gossip.node.LoopbackPeers;
import io.gossip.node.Waiting;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Idle streams between real sockets, and what their end leads to. */
@Timeout(60)
class WatchStreamsTest {
  private final LoopbackPeers peers = new LoopbackPeers();

  @AfterEach
  void close() throws Exception {
    peers.close();
  }

  private void awaitWatches(String name, int count) throws Exception {
    Waiting.until(
        peers.vertx(),
        20,
        () -> new LocalBus(peers.vertx()).request(new Addresses(name).stats(), new JsonObject()),
        stats -> ((JsonObject) stats).getJsonObject("gauges").getInteger("watches") == count);
  }

  @Test
  void aProcessThatEndsIsKnownLongBeforeASuspicionWouldBeOver() throws Exception {
    // A long probe timeout, so that a busy machine does not pass for a pause.
    GossipVerticle first = null;
    GossipVerticle last = null;
    for (String name : List.of("a", "b", "c", "d")) {
      GossipOptions options =
          LoopbackPeers.quick(name)
              .setProbeIntervalMillis(5_000L)
              .setProbeTimeoutMillis(2_000L)
              .setSuspicionMult(20)
              .setSeeds(first == null ? List.of() : List.of("127.0.0.1:" + first.actualPort()));
      last = peers.start(options);
      first = first == null ? last : first;
    }
    for (String name : List.of("a", "b", "c", "d")) {
      awaitWatches(name, 4);
    }
    long ended = System.nanoTime();
    LoopbackPeers.nodeOf(last).close().await(10, TimeUnit.SECONDS);
    for (String name : List.of("a", "b", "c")) {
      // The shortest suspicion takes 100 s here, so it cannot end these waits.
      Member dead = peers.awaitState(name, 20, "d", MemberState.DEAD);
      assertEquals("d", dead.name());
    }
    long millis = (System.nanoTime() - ended) / 1_000_000;
    long noticed = 0;
    for (String name : List.of("a", "b", "c")) {
      noticed += counter(name, "watches.ended") + counter(name, "watches.broken");
    }
    assertTrue(noticed > 0, "who watched it has noticed");
    SpeedLimits.assertWithin(5_000, millis, "Detection");
  }

  @Test
  @Slow
  void aStreamThatWasAnsweredOutlivesTheTimeoutOfItsOpening() throws Exception {
    GossipVerticle a = peers.start(LoopbackPeers.quick("a").setTcpTimeoutMillis(1_000));
    peers.start(
        LoopbackPeers.quick("b")
            .setTcpTimeoutMillis(1_000)
            .setSeeds(List.of("127.0.0.1:" + a.actualPort())));
    awaitWatches("a", 2);
    awaitWatches("b", 2);
    peers.vertx().timer(2, TimeUnit.SECONDS).await(20, TimeUnit.SECONDS);
    assertEquals(0, counter("a", "watches.timeout"));
    assertTrue(counter("a", "watches.opened") > 0);
  }

  private long counter(String peer, String name) throws Exception {
    JsonObject stats = peers.client(peer).stats().await(10, TimeUnit.SECONDS);
    return stats.getJsonObject("counters").getLong(name, 0L);
  }

  @Test
  @Slow
  void whoLeavesIsNotTakenForDeadAndItsStreamsAreClosed() throws Exception {
    List<GossipVerticle> group = peers.group("a", "b", "c");
    for (String name : List.of("a", "b", "c")) {
      awaitWatches(name, 4);
    }
    LoopbackPeers.nodeOf(group.get(2)).leave().await(10, TimeUnit.SECONDS);
    for (String name : List.of("a", "b")) {
      peers.awaitState(name, 10, "c", MemberState.LEFT);
      awaitWatches(name, 2);
    }
  }
}
