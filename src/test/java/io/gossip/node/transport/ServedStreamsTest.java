package io.gossip.node.transport;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.OnOldestVertx;
import io.gossip.Slow;
import io.gossip.core.message.Ack;
import io.gossip.core.message.Announcement;
import io.gossip.core.message.GossipMessage;
import io.gossip.core.message.Ping;
import io.gossip.core.message.PushPull;
import io.gossip.core.message.Source;
import io.gossip.core.wire.StreamCodec;
import io.gossip.core.wire.WireOptions;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import io.gossip.member.internal.QuorumStatus;
import io.gossip.node.Waiting;
import io.gossip.node.stats.Counters;
import io.gossip.node.stats.ForeignSources;
import io.gossip.node.stats.MonotonicClock;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetServer;
import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The life cycle and the counters of inbound streams. */
@Timeout(30)
@OnOldestVertx
class ServedStreamsTest implements InboundStreams.Answerer {
  /** A timeout that no test reaches. */
  private static final long PATIENCE_MILLIS = 20_000;

  private static final StreamCodec CODEC = new StreamCodec(WireOptions.PLAIN);
  private static final byte[] PING =
      CODEC.sealRequest(new Ping(7, "a", Source.NONE, Announcement.NONE));
  private static final Ack ACK = new Ack(7, Bytes.NIL, Announcement.NONE);
  private static final byte[] ANSWER = CODEC.sealReply(ACK);

  private final Vertx vertx = Vertx.vertx();
  private final Context loop = vertx.getOrCreateContext();
  private final Counters counters = new Counters();
  private final BlockingQueue<String> told = new LinkedBlockingQueue<>();
  private final List<Socket> sockets = new ArrayList<>();
  private InboundStreams streams;
  private int port;

  private void serve(long timeoutMillis) throws Exception {
    streams =
        new InboundStreams(
            vertx,
            timeoutMillis,
            this,
            CODEC,
            counters,
            new ForeignSources(new MonotonicClock(), counters, "", traffic -> {}),
            () -> QuorumStatus.UNKNOWN);
    NetServer server = vertx.createNetServer().connectHandler(streams::accept);
    Future<NetServer> listening =
        Future.future(p -> loop.runOnContext(on -> server.listen(0, "127.0.0.1").onComplete(p)));
    port = listening.await(5, TimeUnit.SECONDS).actualPort();
  }

  @AfterEach
  void close() throws Exception {
    for (Socket socket : sockets) {
      socket.close();
    }
    vertx.close().await(10, TimeUnit.SECONDS);
  }

  @Override
  public boolean attached() {
    return true;
  }

  @Override
  public void streamReceived(long token, MemberAddress from, GossipMessage request) {
    told.add(token + " asks from " + from);
  }

  @Override
  public void watcherEnded(long token) {
    told.add(token + " ended");
  }

  private Socket connect() throws Exception {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
    socket.setSoTimeout(10_000);
    sockets.add(socket);
    return socket;
  }

  /** Opens a stream and waits until its request has arrived. */
  private Socket asking(long token) throws Exception {
    Socket socket = connect();
    socket.getOutputStream().write(PING);
    assertEquals(token + " asks from 127.0.0.1:" + socket.getLocalPort(), next());
    return socket;
  }

  private static byte[] all(Socket socket) throws Exception {
    return socket.getInputStream().readAllBytes();
  }

  private String next() throws Exception {
    return told.poll(10, TimeUnit.SECONDS);
  }

  private void onLoop(Runnable step) throws Exception {
    seen(() -> {
          step.run();
          return "";
        })
        .await(10, TimeUnit.SECONDS);
  }

  private <T> Future<T> seen(Supplier<T> what) {
    return Future.future(p -> loop.runOnContext(on -> p.complete(what.get())));
  }

  private void awaitOpen(int expected) throws Exception {
    Waiting.until(vertx, 10, () -> seen(streams::open), open -> open == expected);
  }

  private void assertCounted(long expected, String name) throws Exception {
    assertEquals(expected, seen(() -> counters.get(name)).await(5, TimeUnit.SECONDS), name);
  }

  @Test
  void aRequestGetsOneResponse() throws Exception {
    serve(PATIENCE_MILLIS);
    Socket socket = asking(1);
    onLoop(
        () -> {
          streams.reply(1, ACK);
          streams.reply(1, ACK);
          streams.keep(1, ACK);
          streams.close(1);
        });
    assertArrayEquals(ANSWER, all(socket));
    socket.close();
    awaitOpen(0);
    onLoop(() -> streams.reply(1, ACK)); // the stream has ended
    assertCounted(PING.length, "streams.bytes.in");
    assertCounted(ANSWER.length, "streams.bytes.out");
    assertCounted(1, "streams.in.ping");
    assertCounted(1, "streams.replied.ack");
    for (String trouble : List.of("unanswered", "gone", "unread", "broken", "timeout")) {
      assertCounted(0, "streams." + trouble);
    }
  }

  @Test
  void aStreamWithoutAResponseIsClosed() throws Exception {
    serve(PATIENCE_MILLIS);
    Socket socket = asking(1);
    onLoop(() -> streams.close(1));
    onLoop(() -> streams.reply(1, ACK)); // too late
    assertEquals(0, all(socket).length);
    assertCounted(1, "streams.unanswered");

    connect().getOutputStream().write(new byte[] {99, 1, 2, 3});
    assertEquals(0, all(sockets.get(1)).length);
    assertCounted(1, "streams.unreadable");

    onLoop(() -> streams.close());
    assertEquals(0, all(connect()).length);
    assertCounted(1, "streams.turned-away");
    awaitOpen(0);
  }

  @Test
  void countsAStreamThatClosesDuringItsRequest() throws Exception {
    serve(PATIENCE_MILLIS);
    Socket socket = connect();
    socket.getOutputStream().write(PING, 0, PING.length - 1);
    awaitOpen(1);
    socket.close();
    awaitOpen(0);
    assertCounted(1, "streams.gone");
    assertCounted(0, "streams.timeout");
  }

  @Test
  @Slow
  void aKeptStreamOutlivesTheDeadlineUntilEitherSideClosesIt() throws Exception {
    serve(1_500);
    Socket watcher = asking(1);
    onLoop(() -> streams.keep(1, ACK));
    assertArrayEquals(ANSWER, watcher.getInputStream().readNBytes(ANSWER.length));
    assertEquals(0, all(connect()).length, "one that came later has had its time");
    assertCounted(1, "streams.timeout");
    awaitOpen(1);
    watcher.close();
    assertEquals("1 ended", next());

    Socket other = asking(3);
    onLoop(() -> streams.keep(3, ACK));
    onLoop(() -> streams.close(3));
    assertArrayEquals(ANSWER, all(other));
    assertCounted(1, "streams.watch.closed");
    awaitOpen(0);
    asking(4); // the local close was not reported
  }

  @Test
  @Slow
  void aResponseFreesTheBudgetOfItsStream() throws Exception {
    serve(PATIENCE_MILLIS);
    int large = 16 * 1024 * 1024;
    for (long token = 1; token <= 1 + InboundStreams.MOST_BYTES / large; token++) {
      Socket socket = asking(token);
      long stream = token;
      onLoop(
          () -> streams.reply(stream, new PushPull(false, List.of(), Bytes.wrap(new byte[large]))));
      assertTrue(all(socket).length > large, "all of it has come");
      socket.close();
      awaitOpen(0);
    }
    assertCounted(0, "streams.over-budget");
  }

  @Test
  void closingEndsWaitingStreamsToo() throws Exception {
    serve(PATIENCE_MILLIS);
    for (int i = 0; i < InboundStreams.MOST_OF_ONE_HOST + 2; i++) {
      connect();
    }
    Waiting.until(vertx, 5, () -> seen(() -> counters.get("streams.waited")), n -> n == 2);
    onLoop(streams::close);
    for (Socket socket : sockets) {
      assertEquals(-1, socket.getInputStream().read());
    }
    awaitOpen(0);
    assertCounted(InboundStreams.MOST_OF_ONE_HOST, "streams.stopped");
  }
}
