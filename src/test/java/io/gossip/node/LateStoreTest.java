package io.gossip.node;

import static io.gossip.Futures.within;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.config.Logged;
import io.gossip.storage.StorageOptions;
import io.gossip.storage.StorageVerticle;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class LateStoreTest {
  private static final String WARNING = "StorageVerticle was deployed after the peer";

  private final LoopbackPeers peers = new LoopbackPeers();

  @AfterEach
  void close() throws Exception {
    peers.close();
  }

  @Test
  void aStoreThatStartsAfterItsPeerWarnsUntilThePeerRestarts() throws Exception {
    GossipVerticle peer = peers.start(StoredPeers.options("a"));
    StorageVerticle store =
        new StorageVerticle(new StorageOptions().setAddress("a").setKind("memory"));
    String log = Logged.during(() -> peers.vertx().deployVerticle(store).await());
    assertTrue(log.contains(WARNING), log);
    String problem = within(30, peers.client("a").stats()).getJsonArray("problems").getString(0);
    assertTrue(problem.startsWith("store: " + WARNING), problem);

    within(30, peers.vertx().undeploy(peer.deploymentID()));
    peers.start(StoredPeers.options("a"));
    assertNull(within(30, peers.client("a").stats()).getValue("problems"));
  }
}
