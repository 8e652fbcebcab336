package io.gossip.node.transport;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.message.GossipMessage;
import io.gossip.core.wire.StreamCodec;
import io.gossip.core.wire.WireOptions;
import io.gossip.member.HostAndPort;
import io.gossip.member.MemberAddress;
import io.gossip.member.internal.QuorumStatus;
import io.gossip.node.stats.Counters;
import io.gossip.node.stats.ForeignSources;
import io.gossip.node.stats.MonotonicClock;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;

/** Servers that accept links on loopback, and one event loop for both ends. */
abstract class LinkFixture implements InboundStreams.Answerer {
  static final long NEVER = TimeUnit.HOURS.toMillis(1);

  final Vertx vertx = Vertx.vertx();
  final Context loop = vertx.getOrCreateContext();
  final Counters counters = new Counters();
  final List<NetSocket> accepted = new ArrayList<>();

  /** Gets the token of each request that opens no link. */
  volatile LongConsumer responder = token -> {};

  /** Whether new connections are paused. */
  volatile boolean holdsConnections;

  InboundStreams streams(WireOptions wire, InboundLinks links) {
    InboundStreams streams =
        new InboundStreams(
            vertx,
            NEVER,
            this,
            new StreamCodec(wire),
            counters,
            new ForeignSources(new MonotonicClock(), counters, "blue", traffic -> {}),
            () -> QuorumStatus.UNKNOWN);
    streams.upgrade(links);
    return streams;
  }

  MemberAddress listen(InboundStreams streams) {
    int port =
        on(() ->
                vertx
                    .createNetServer()
                    .connectHandler(
                        socket -> {
                          accepted.add(holdsConnections ? socket.pause() : socket);
                          streams.accept(socket);
                        })
                    .listen(0, "127.0.0.1"))
            .await()
            .actualPort();
    return MemberAddress.of(new HostAndPort("127.0.0.1", port));
  }

  @AfterEach
  void close() {
    vertx.close().await();
  }

  long count(String counter) {
    return on(() -> counters.get(counter));
  }

  void until(BooleanSupplier condition) {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(20);
    while (!on(condition::getAsBoolean)) {
      assertTrue(System.nanoTime() - deadline < 0, () -> on(counters::toJson).encode());
      vertx.timer(1).await();
    }
  }

  void run(Runnable action) {
    on(
        () -> {
          action.run();
          return true;
        });
  }

  <T> T on(Supplier<T> action) {
    return Future.<T>future(done -> loop.runOnContext(now -> done.complete(action.get()))).await();
  }

  @Override
  public boolean attached() {
    return true;
  }

  @Override
  public void streamReceived(long token, MemberAddress from, GossipMessage request) {
    responder.accept(token);
  }

  @Override
  public void watcherEnded(long token) {}
}
