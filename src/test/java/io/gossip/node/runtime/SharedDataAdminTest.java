package io.gossip.node.runtime;

import static io.gossip.node.Replies.assertFails;
import static io.gossip.node.Replies.request;

import io.gossip.Slow;
import io.gossip.node.LoopbackPeers;
import io.vertx.core.json.JsonObject;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Slow
@Timeout(90)
class SharedDataAdminTest {
  private final LoopbackPeers peers = new LoopbackPeers();

  @AfterEach
  void close() throws Exception {
    peers.close();
  }

  @Test
  void aRefusalNamesTheOperationAndTheCause() throws Exception {
    LoopbackPeers.peerOf(peers.start("a"))
        .sharedDataAdmin(SharedDataAdmin.refusing("it is starting"));
    assertFails(
        409,
        "Cannot save a snapshot: it is starting",
        request(peers, "a.snapshot", new JsonObject()));
    assertFails(
        409,
        "Cannot decommission this node: it is starting",
        request(peers, "a.decommission", new JsonObject()));
    assertFails(
        409,
        "Cannot decommission b: this node does not use Raft",
        request(peers, "a.decommission", JsonObject.of("name", "b")));
  }
}
