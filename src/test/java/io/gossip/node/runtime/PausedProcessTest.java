package io.gossip.node.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.member.MemberEvent;
import io.gossip.node.LoopbackPeers;
import io.gossip.node.Waiting;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Packets that arrive while the event loop stalls, as in a GC pause. */
@Timeout(30)
class PausedProcessTest {
  private static final int SMALL = 200;
  private static final int LARGE = 1_400;

  private final Vertx vertx = Vertx.vertx();
  private final Context context = vertx.getOrCreateContext();
  private GossipNode node;

  @BeforeEach
  void start() throws Exception {
    node = LoopbackPeers.node(vertx, LoopbackPeers.quick("a"), (MemberEvent event) -> {});
    Promise<Void> started = Promise.promise();
    context.runOnContext(here -> node.start().onComplete(started));
    started.future().await(10, TimeUnit.SECONDS);
  }

  @AfterEach
  void close() throws Exception {
    node.close().await(10, TimeUnit.SECONDS);
    vertx.close().await(10, TimeUnit.SECONDS);
  }

  @Test
  void hundredsOfPacketsSurviveAPause() throws Exception {
    whilePaused(400, SMALL); // the default limit of Linux
    counted(400);
    assertEquals(400, counter("packets.in"));
  }

  @Test
  void kernelDropsAreCounted() throws Exception {
    Assumptions.assumeTrue(
        Files.isReadable(Path.of("/proc/self/net/udp")), "only Linux says what it drops");
    // the kernel counts 2,304 bytes each, so this is four times the requested buffer
    int sent = 8_000;
    whilePaused(sent, LARGE);
    counted(sent);
    assertTrue(counter("drops.buffer-full") > 0);
    assertTrue(counter("packets.in") > 0);
  }

  private void whilePaused(int packets, int size) throws Exception {
    CountDownLatch paused = new CountDownLatch(1);
    CountDownLatch over = new CountDownLatch(1);
    context.runOnContext(
        here -> {
          paused.countDown();
          try {
            over.await();
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          }
        });
    paused.await();
    try (DatagramSocket socket = new DatagramSocket()) {
      InetAddress loopback = InetAddress.getLoopbackAddress();
      for (int i = 0; i < packets; i++) {
        socket.send(new DatagramPacket(new byte[size], size, loopback, node.actualPort()));
      }
    } finally {
      over.countDown();
    }
  }

  /** Waits until each packet was either read or counted as dropped. */
  private void counted(int packets) throws Exception {
    Waiting.until(
        vertx,
        10,
        () ->
            node.countLost()
                .compose(done -> node.stats())
                .map(stats -> count(stats, "packets.in") + count(stats, "drops.buffer-full")),
        all -> all == packets);
  }

  private long counter(String name) throws Exception {
    Future<JsonObject> stats = node.stats();
    return count(stats.await(5, TimeUnit.SECONDS), name);
  }

  private static long count(JsonObject stats, String name) {
    return stats.getJsonObject("counters").getLong(name, 0L);
  }
}
