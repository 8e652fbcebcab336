package io.gossip.node.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.gossip.Slow;
import io.gossip.core.message.GossipMessage;
import io.gossip.core.message.Watch;
import io.gossip.core.wire.DecodeException;
import io.gossip.core.wire.StreamCodec;
import io.gossip.core.wire.StreamReader;
import io.gossip.core.wire.WireOptions;
import io.gossip.interop.LoopbackPorts;
import io.gossip.member.MemberAddress;
import io.gossip.node.stats.Counters;
import io.vertx.core.Context;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Monitoring connections to servers that keep them, close them or misbehave. */
@Timeout(30)
@Slow
class WatchDialTest implements WatchStreams.Owner {
  private static final StreamCodec CODEC = new StreamCodec(WireOptions.PLAIN);
  private static final Watch HELLO = new Watch("a", 1);
  private static final byte[] ANSWER = CODEC.sealReply(new Watch("b", 2));
  private static final int TIMEOUT_MILLIS = 1_000;

  private final BlockingQueue<String> told = new LinkedBlockingQueue<>();
  private final BlockingQueue<NetSocket> served = new LinkedBlockingQueue<>();
  private final BlockingQueue<NetSocket> closed = new LinkedBlockingQueue<>();
  private final Vertx vertx = Vertx.vertx();
  private final Context loop = vertx.getOrCreateContext();
  private final Counters counters = new Counters();
  private WatchStreams watches;

  @BeforeEach
  void start() throws Exception {
    onLoop(() -> watches = new WatchStreams(vertx, TIMEOUT_MILLIS, this, CODEC, counters));
  }

  @AfterEach
  void close() throws Exception {
    vertx.close().await(10, TimeUnit.SECONDS);
  }

  @Override
  public void watchOpened(long token, GossipMessage answer) {
    told.add(token + " opened by " + ((Watch) answer).node());
  }

  @Override
  public void watchEnded(long token, boolean closed) {
    told.add(token + (closed ? " closed" : " ended"));
  }

  @Test
  void anAcceptedConnectionStaysUntilTheServerClosesIt() throws Exception {
    watch(7, serve(answering(ANSWER)));
    assertEquals("7 opened by b", next());
    assertEquals(1, counted("watches.opened"));
    // The deadline applies only to the response.
    vertx.timer(TIMEOUT_MILLIS + 100, TimeUnit.MILLISECONDS).await(10, TimeUnit.SECONDS);
    assertEquals(1, open());
    served.take().close().await(10, TimeUnit.SECONDS);
    assertEquals("7 closed", next());
    assertEquals(1, counted("watches.ended"));
    assertEquals(0, open());
    nothingMore();
  }

  /** A rejecting firewall sends a reset, which must not look like the exit of a process. */
  @Test
  void aResetIsNotAnOrderlyClose() throws Exception {
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      watch(1, MemberAddress.parse("127.0.0.1:" + server.getLocalPort()));
      try (Socket socket = server.accept()) {
        socket.getOutputStream().write(ANSWER);
        assertEquals("1 opened by b", next());
        socket.setSoLinger(true, 0);
      }
      assertEquals("1 ended", next());
    }
  }

  @Test
  void theHelloNamesTheWatcherAndBytesAreCounted() throws Exception {
    BlockingQueue<GossipMessage> hellos = new LinkedBlockingQueue<>();
    StreamReader reader = CODEC.requestReader();
    watch(
        1,
        serve(
            socket ->
                socket.handler(
                    chunk -> {
                      try {
                        reader.feed(chunk.getBytes()).ifPresent(hellos::add);
                      } catch (DecodeException e) {
                        throw new AssertionError(e);
                      }
                      socket.write(Buffer.buffer(ANSWER));
                    })));
    assertEquals(HELLO, hellos.poll(10, TimeUnit.SECONDS));
    assertEquals("1 opened by b", next());
    assertEquals(CODEC.sealRequest(HELLO).length, counted("streams.bytes.out"));
    assertEquals(ANSWER.length, counted("streams.bytes.in"));
  }

  @Test
  void eachFailureIsReportedOnceWithItsReason() throws Exception {
    watch(1, serve(socket -> {}));
    assertEquals("1 ended", next());
    assertEquals(1, counted("watches.timeout"));

    watch(2, serve(answering(new byte[] {6, (byte) 0xc1, 0})));
    assertEquals("2 ended", next());
    assertEquals(1, counted("watches.unreadable"));
    assertEquals(1, counted("drops.malformed"));

    // Not the port of a closed server: NIO keeps accepting on it until the next select.
    watch(3, MemberAddress.parse("127.0.0.1:" + LoopbackPorts.next()));
    assertEquals("3 ended", next());
    watch(4, MemberAddress.parse("127.0.0.1:0"));
    assertEquals("4 ended", next());
    assertEquals(2, counted("watches.refused"));
    assertEquals(0, open());
    nothingMore();
  }

  @Test
  void aLocalCloseIsNotReported() throws Exception {
    MemberAddress server = serve(answering(ANSWER));
    for (long token = 1; token <= 3; token++) {
      watch(token, server);
      assertEquals(token + " opened by b", next());
    }
    onLoop(() -> watches.close(2));
    assertEquals(2, open());
    onLoop(() -> watches.close(2)); // a second close has no effect
    onLoop(watches::close);
    assertEquals(0, open());
    for (int i = 0; i < 3; i++) {
      assertOneClosed();
    }
    nothingMore();
  }

  @Test
  void aCloseDuringTheConnectLeavesNoConnection() throws Exception {
    MemberAddress server = serve(answering(ANSWER));
    onLoop(
        () -> {
          watches.open(5, server, HELLO);
          watches.close(5);
        });
    assertOneClosed();
    nothingMore();
  }

  private void watch(long token, MemberAddress server) throws Exception {
    onLoop(() -> watches.open(token, server, HELLO));
  }

  private MemberAddress serve(Consumer<NetSocket> behaviour) throws Exception {
    NetServer server =
        vertx
            .createNetServer()
            .connectHandler(
                socket -> {
                  behaviour.accept(socket);
                  socket.closeHandler(end -> closed.add(socket));
                  served.add(socket);
                })
            .listen(0, "127.0.0.1")
            .await(10, TimeUnit.SECONDS);
    return MemberAddress.parse("127.0.0.1:" + server.actualPort());
  }

  private static Consumer<NetSocket> answering(byte[] answer) {
    return socket -> socket.handler(request -> socket.write(Buffer.buffer(answer)));
  }

  private void assertOneClosed() throws Exception {
    assertNotNull(closed.poll(10, TimeUnit.SECONDS), "a connection is still open");
  }

  private String next() throws Exception {
    return told.poll(10, TimeUnit.SECONDS);
  }

  /** Waits longer than any further report could take. */
  private void nothingMore() throws Exception {
    assertNull(told.poll(TIMEOUT_MILLIS + 200, TimeUnit.MILLISECONDS));
  }

  private int open() throws Exception {
    BlockingQueue<Integer> open = new LinkedBlockingQueue<>();
    onLoop(() -> open.add(watches.open()));
    return open.take();
  }

  private long counted(String name) throws Exception {
    BlockingQueue<Long> count = new LinkedBlockingQueue<>();
    onLoop(() -> count.add(counters.get(name)));
    return count.take();
  }

  private void onLoop(Runnable step) throws Exception {
    Promise<Void> done = Promise.promise();
    loop.runOnContext(
        now -> {
          step.run();
          done.complete();
        });
    done.future().await(10, TimeUnit.SECONDS);
  }
}
