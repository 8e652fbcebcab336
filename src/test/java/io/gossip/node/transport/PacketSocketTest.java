package io.gossip.node.transport;

import static io.gossip.Futures.await;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.OnOldestVertx;
import io.gossip.Slow;
import io.gossip.harness.Processes;
import io.gossip.member.MemberAddress;
import io.gossip.node.GossipVerticle;
import io.gossip.node.LoopbackPeers;
import io.gossip.node.Waiting;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.datagram.DatagramSocketOptions;
import io.vertx.core.metrics.MetricsOptions;
import io.vertx.core.net.SocketAddress;
import io.vertx.core.spi.metrics.DatagramSocketMetrics;
import io.vertx.core.spi.metrics.VertxMetrics;
import io.vertx.launcher.application.VertxApplication;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The datagram socket, and its appearance in the metrics of Vert.x. */
@Timeout(60)
@OnOldestVertx
class PacketSocketTest {
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

  private final List<String> measured = new CopyOnWriteArrayList<>();
  private final AtomicBoolean failNextRead = new AtomicBoolean();
  private final Vertx vertx =
      Vertx.builder()
          .with(new VertxOptions().setMetricsOptions(new MetricsOptions().setEnabled(true)))
          .withMetrics(options -> new Measuring())
          .build();

  @AfterEach
  void close() throws Exception {
    vertx.close().await(20, TimeUnit.SECONDS);
  }

  @Test
  void vertxMetricsCountItsPackets() throws Exception {
    BlockingQueue<byte[]> received = new LinkedBlockingQueue<>();
    PacketSocket to = await(bind(0, (datagram, from) -> received.add(datagram)));
    PacketSocket from = await(bind(0, (datagram, sender) -> {}));
    int there = to.address().getPort();
    int here = from.address().getPort();
    byte[] datagram = {1, 2, 3};
    await(from.send(MemberAddress.of(LOOPBACK, there), datagram));
    assertArrayEquals(datagram, received.poll(20, TimeUnit.SECONDS));
    await(to.close());
    await(to.close());
    Waiting.until(vertx, 20, () -> Future.succeededFuture(measured), all -> all.contains("closed"));
    assertEquals(
        List.of(
            "listens on " + there,
            "listens on " + here,
            "3 bytes to " + there,
            "3 bytes from " + here,
            "closed"),
        measured);
  }

  @Test
  void aPortThatIsTakenIsLeftToItsOwner() throws Exception {
    try (DatagramSocket owner = new DatagramSocket(0, LOOPBACK)) {
      int port = owner.getLocalPort();
      assertThrows(BindException.class, () -> await(bind(port, (datagram, from) -> {})));
    }
    assertTrue(measured.stream().noneMatch(said -> said.startsWith("listens")));
  }

  @Test
  void reopensThePortAfterAReadError() throws Exception {
    BlockingQueue<byte[]> received = new LinkedBlockingQueue<>();
    PacketSocket to = await(bind(0, (datagram, from) -> received.add(datagram)));
    PacketSocket from = await(bind(0, (datagram, sender) -> {}));
    MemberAddress target = MemberAddress.of(LOOPBACK, to.address().getPort());
    failNextRead.set(true);
    await(from.send(target, new byte[] {1}));
    Waiting.until(
        vertx,
        20,
        () -> Future.succeededFuture(measured),
        all -> Collections.frequency(all, "listens on " + target.port()) == 2);
    await(from.send(target, new byte[] {2}));
    assertArrayEquals(new byte[] {2}, received.poll(20, TimeUnit.SECONDS));
  }

  /** Netty chooses its allocator once, so this needs a separate JVM. */
  @Test
  @Slow
  void refusesTheUnpooledAllocator() throws Exception {
    ProcessBuilder peer =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Dio.netty.allocator.type=unpooled",
            "-cp",
            System.getProperty("java.class.path"),
            VertxApplication.class.getName(),
            GossipVerticle.class.getName(),
            "-conf",
            "{\"host\":\"127.0.0.1\",\"port\":0,\"storage\":false}");
    String output = Processes.run(peer, 50).output();
    assertTrue(
        output.contains("io.netty.allocator.type must be adaptive or pooled, was unpooled"),
        output);
  }

  private Future<PacketSocket> bind(int port, PacketSocket.Receiver receiver) {
    return PacketSocket.bind(vertx, LoopbackPeers.socketAndTimer(vertx), LOOPBACK, port, receiver);
  }

  /** Records the metrics of sockets. */
  private final class Measuring implements VertxMetrics {
    @Override
    public DatagramSocketMetrics createDatagramSocketMetrics(DatagramSocketOptions options) {
      return new DatagramSocketMetrics() {
        @Override
        public void listening(String localName, SocketAddress localAddress) {
          measured.add("listens on " + localAddress.port());
        }

        @Override
        public void bytesRead(Void socket, SocketAddress remote, long bytes) {
          if (failNextRead.getAndSet(false)) {
            throw new IllegalStateException("injected read error");
          }
          measured.add(bytes + " bytes from " + remote.port());
        }

        @Override
        public void bytesWritten(Void socket, SocketAddress remote, long bytes) {
          measured.add(bytes + " bytes to " + remote.port());
        }

        @Override
        public void close() {
          measured.add("closed");
        }
      };
    }
  }
}
