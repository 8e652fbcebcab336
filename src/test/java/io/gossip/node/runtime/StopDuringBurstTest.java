package io.gossip.node.runtime;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.Slow;
import io.gossip.bus.NotDeliveredException;
import io.gossip.config.Logged;
import io.gossip.member.Bytes;
import io.gossip.member.MemberState;
import io.gossip.node.GossipOptions;
import io.gossip.node.GossipVerticle;
import io.gossip.node.LoopbackPeers;
import io.gossip.node.Waiting;
import io.vertx.core.Future;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A graceful stop sends the broadcasts that a peer has accepted, or reports them. */
@Slow
@Timeout(90)
class StopDuringBurstTest {
  /** So many broadcasts of this size exceed the packet budget of a second. */
  private static final int COUNT = 2_000;

  private static final int BYTES = 900;
  private static final String UNSENT = "unsent user events and broadcast messages";

  private final LoopbackPeers peers = new LoopbackPeers();
  private final AtomicInteger received = new AtomicInteger();

  @AfterEach
  void close() throws Exception {
    peers.close();
  }

  @Test
  void aStopSendsTheQueuedEvents() throws Exception {
    GossipVerticle sender = start(60_000);
    List<Future<?>> calls = burst(sender, (node, payload) -> node.event("e", payload, false));

    assertThat(stop(sender)).doesNotContain(UNSENT);
    assertThat(calls).allMatch(Future::succeeded);
    awaitReceived(COUNT);
  }

  @Test
  void aStopSendsTheQueuedMessages() throws Exception {
    GossipVerticle sender = start(60_000);
    burst(sender, (node, payload) -> node.message(payload, ""));

    assertThat(stop(sender)).doesNotContain(UNSENT);
    awaitReceived(COUNT);
  }

  /** The peer may close at any point of its batching interval. */
  @RepeatedTest(5)
  void eventsThatOutlastTheLeaveTimeoutFailAndAreLogged() throws Exception {
    GossipVerticle sender = start(100);
    List<Future<?>> calls = burst(sender, (node, payload) -> node.event("e", payload, false));

    String log = stop(sender);
    Future.join(calls).otherwiseEmpty().await(30, SECONDS);
    List<Throwable> failures = calls.stream().filter(Future::failed).map(Future::cause).toList();
    assertThat(failures)
        .isNotEmpty()
        .allMatch(cause -> cause instanceof NotDeliveredException e && e.failureCode() == 503);
    assertThat(log).contains("stops with " + failures.size() + " " + UNSENT);
    awaitReceived(COUNT - failures.size());
  }

  private GossipVerticle start(long leaveTimeoutMillis) throws Exception {
    GossipVerticle sender = peers.start(options("a").setLeaveTimeoutMillis(leaveTimeoutMillis));
    peers.start(options("b").setSeeds(List.of("127.0.0.1:" + sender.actualPort())));
    peers.awaitState("a", 30, "b", MemberState.ALIVE);
    Waiting.until(
        peers.vertx(),
        30,
        () -> LoopbackPeers.nodeOf(sender).get(peer -> peer.extended("b")),
        is -> is);
    peers.client("b").onEventBuffer("e", event -> received.incrementAndGet());
    peers.client("b").onMessages(message -> received.incrementAndGet());
    return sender;
  }

  private static GossipOptions options(String name) {
    return LoopbackPeers.options(name).setAddress(name);
  }

  /** Returns once the peer has accepted all calls. */
  private static List<Future<?>> burst(
      GossipVerticle peer, BiFunction<NodeCommands, Bytes, Future<?>> send) throws Exception {
    GossipNode node = LoopbackPeers.nodeOf(peer);
    return node.get(
            running ->
                IntStream.range(0, COUNT)
                    .mapToObj(i -> Bytes.wrap(ByteBuffer.allocate(BYTES).putInt(i).array()))
                    .<Future<?>>map(payload -> send.apply(node.commands(), payload))
                    .toList())
        .await(30, SECONDS);
  }

  /** Returns the log of the stop. */
  private String stop(GossipVerticle peer) {
    return Logged.during(() -> peers.vertx().undeploy(peer.deploymentID()).await());
  }

  private void awaitReceived(int count) throws Exception {
    Waiting.until(peers.vertx(), 30, () -> Future.succeededFuture(received.get()), n -> n == count);
  }
}
