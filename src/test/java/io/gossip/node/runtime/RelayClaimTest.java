package io.gossip.node.runtime;

import static io.gossip.Futures.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Slow;
import io.gossip.node.GossipOptions;
import io.gossip.node.LoopbackPeers;
import io.vertx.core.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Slow
@Timeout(90)
class RelayClaimTest {
  private final LoopbackPeers peers = new LoopbackPeers();
  private final AtomicInteger releases = new AtomicInteger();

  @AfterEach
  void close() throws Exception {
    peers.close();
  }

  @ParameterizedTest
  @CsvSource({"127.0.0.1, 127.0.0.1", "0.0.0.0, 127.0.0.1", "127.0.0.1, ::"})
  void theClaimedPortIsRefused(String claimed, String host) {
    claim(claimed);
    Future<?> result = takeOver(host, 7000);
    String message =
        String.valueOf(assertThrows(IllegalStateException.class, () -> await(result)).getMessage());
    assertTrue(message.contains("port 7000 and publishes a.members"), message);
    assertEquals(0, releases.get());
  }

  @ParameterizedTest
  @CsvSource({"127.0.0.1, 7001", "127.0.0.2, 7000"})
  void anotherHostOrPortReleasesTheClaimOnce(String host, int port) throws Exception {
    claim("127.0.0.1");
    await(takeOver(host, port));
    await(takeOver(host, port));
    assertEquals(1, releases.get());
  }

  private void claim(String host) {
    RelayClaim.register(
        peers.vertx(), "a", host, 7000, () -> Future.succeededFuture(releases.incrementAndGet()));
  }

  /** Only compares the options; no socket is opened. */
  private Future<?> takeOver(String host, int port) {
    return RelayClaim.takeOver(
        peers.vertx().getOrCreateContext(),
        new GossipOptions().setAddress("a").setHost(host).setPort(port));
  }
}
