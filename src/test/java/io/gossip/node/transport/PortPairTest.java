package io.gossip.node.transport;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.config.Logged;
import io.gossip.interop.LoopbackPorts;
import io.gossip.node.LoopbackPeers;
import io.netty.channel.EventLoop;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PortPairTest {
  private static final InetAddress HOST = InetAddress.getLoopbackAddress();

  private final Vertx vertx = Vertx.vertx();
  private final Context context = vertx.getOrCreateContext();
  private final EventLoop acceptor = ((VertxInternal) vertx).acceptorEventLoopGroup().next();
  private final int port = LoopbackPorts.next();
  private final Promise<Void> accepted = Promise.promise();
  private PortPair ports;
  private volatile boolean busy = true;

  @BeforeEach
  void bind() throws Exception {
    NodeResources resources = LoopbackPeers.socketAndTimer(vertx);
    ports =
        PortPair.bind(
                vertx,
                resources,
                HOST,
                port,
                socket -> accepted.tryComplete(),
                (datagram, from) -> {})
            .await(20, SECONDS);
  }

  @AfterEach
  void close() throws Exception {
    busy = false;
    vertx.close().await(20, SECONDS);
  }

  @Test
  void portsAreFreeAlthoughTheAcceptorStaysInOneRound() throws Exception {
    acceptor.execute(this::stayInThisRound);

    ports.close(context).await(20, SECONDS);

    assertTrue(LoopbackPorts.free(port));
  }

  /** Has the same effect as a thread that is preempted between its tasks. */
  private void stayInThisRound() {
    LockSupport.parkNanos(3_000_000);
    if (busy) {
      acceptor.execute(this::stayInThisRound);
    }
  }

  @Test
  void aConnectionDuringTheCloseCausesNoWarning() throws Exception {
    new Socket(HOST, port).close();
    accepted.future().await(20, SECONDS);
    // Vert.x needs this context between removing the server's event loop and closing its port.
    CompletableFuture<Void> resume = new CompletableFuture<Void>().orTimeout(20, SECONDS);
    context.runOnContext(now -> resume.join());
    Future<Void> closed = acceptor.submit(() -> ports.close(context)).get(20, SECONDS);

    String log =
        Logged.during(
            () -> {
              assertThrows(IOException.class, this::connectAndRead);
              resume.complete(null);
              assertDoesNotThrow(() -> closed.await(20, SECONDS));
            });

    assertFalse(log.contains("Failed to register an accepted channel"), log);
  }

  private void connectAndRead() throws IOException {
    try (Socket socket = new Socket(HOST, port)) {
      socket.setSoTimeout(10_000);
      new DataInputStream(socket.getInputStream()).readByte();
    }
  }
}
