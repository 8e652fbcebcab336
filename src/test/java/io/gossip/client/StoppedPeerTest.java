package io.gossip.client;

import static io.gossip.Futures.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.Slow;
import io.gossip.node.LoopbackPeers;
import io.vertx.core.Future;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

@Slow
class StoppedPeerTest {
  private static final int KEYS = 40;

  private final LoopbackPeers peers = new LoopbackPeers();
  private final AtomicInteger releases = new AtomicInteger();

  @Test
  void aDrainDoesNotWaitForAnswersThatAStoppedPeerCannotReceive() throws Exception {
    // Closing stops the peers without a leave, and then gives Vert.x less time than a minority
    // waits.
    try (peers) {
      int port = peers.start(LoopbackPeers.options("a").setAddress("a")).actualPort();
      peers.start(
          LoopbackPeers.options("b").setAddress("b").setSeeds(List.of("127.0.0.1:" + port)));
      serve("a");
      KeyedService service = serve("b");
      for (int key = 0; key < KEYS; key++) {
        await(service.request("k" + key, ""));
      }
      await(peers.vertx().timer(3_500)); // The last acknowledgements expire.
    }
    assertEquals(KEYS, releases.get());
  }

  private KeyedService serve(String member) throws Exception {
    KeyedService service = peers.client(member).keyed("s");
    await(
        service.serve(
            NotExclusive.keyed(),
            key -> Future.succeededFuture(""),
            (state, request) -> Future.succeededFuture(state),
            (key, state) -> Future.succeededFuture(releases.incrementAndGet())));
    return service;
  }
}
