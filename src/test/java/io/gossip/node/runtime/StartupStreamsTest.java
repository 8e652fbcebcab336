package io.gossip.node.runtime;

import static io.gossip.Futures.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gossip.core.message.Ack;
import io.gossip.core.message.Announcement;
import io.gossip.core.message.Ping;
import io.gossip.core.message.Source;
import io.gossip.core.wire.StreamCodec;
import io.gossip.core.wire.WireOptions;
import io.gossip.interop.LoopbackPorts;
import io.gossip.member.MemberEvent;
import io.gossip.node.GossipOptions;
import io.gossip.node.LoopbackPeers;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Connections that arrive after a node has bound its port, while it loads its saved state. */
@Timeout(30)
class StartupStreamsTest {
  private static final StreamCodec CODEC = new StreamCodec(WireOptions.PLAIN);

  private final Vertx vertx = Vertx.vertx();
  private final Promise<Optional<Remembered>> savedState = Promise.promise();
  private GossipNode node;
  private Future<Void> started;

  @AfterEach
  void close() throws Exception {
    await(vertx.close());
  }

  /** Serf logs an error if its TCP ping to a restarting member is closed without a response. */
  @Test
  void areServedOnceTheNodeHasStarted() throws Exception {
    try (Socket socket = connectDuringStartup(20_000)) {
      socket
          .getOutputStream()
          .write(CODEC.sealRequest(new Ping(7, "a", Source.NONE, Announcement.NONE)));
      assertStaysOpen(socket);
      node.context().runOnContext(now -> savedState.complete(Optional.of(Remembered.NOTHING)));
      await(started);
      byte[] response = socket.getInputStream().readAllBytes();
      assertEquals(
          7, assertInstanceOf(Ack.class, CODEC.replyReader().feed(response).orElseThrow()).seqNo());
    }
  }

  @Test
  void areClosedIfTheStartFails() throws Exception {
    try (Socket socket = connectDuringStartup(20_000)) {
      assertStaysOpen(socket);
      node.context().runOnContext(now -> savedState.fail("the store is unreadable"));
      assertEquals(-1, socket.getInputStream().read());
    }
  }

  @Test
  void areClosedAfterTheTcpTimeout() throws Exception {
    try (Socket socket = connectDuringStartup(100)) {
      assertEquals(-1, socket.getInputStream().read());
    }
  }

  private Socket connectDuringStartup(int tcpTimeoutMillis) throws Exception {
    int port = LoopbackPorts.next();
    GossipOptions options =
        LoopbackPeers.quick("a").setPort(port).setTcpTimeoutMillis(tcpTimeoutMillis);
    node = LoopbackPeers.node(vertx, options, (MemberEvent event) -> {});
    Promise<Void> bound = Promise.promise();
    started =
        node.start(
            name -> {
              bound.complete();
              return savedState.future();
            });
    await(bound.future());
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
    socket.setSoTimeout(10_000);
    return socket;
  }

  private static void assertStaysOpen(Socket socket) throws Exception {
    socket.setSoTimeout(200);
    assertThrows(SocketTimeoutException.class, () -> socket.getInputStream().read());
    socket.setSoTimeout(10_000);
  }
}
