package io.gossip.node.runtime;

import static io.gossip.Futures.await;
import static io.gossip.node.Replies.request;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Slow;
import io.gossip.bus.internal.RoutingRequest;
import io.gossip.bus.internal.VertxNode;
import io.gossip.member.MemberState;
import io.gossip.node.LoopbackPeers;
import io.gossip.node.Waiting;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Slow
@Timeout(90)
class ClusterManagerSupportTest {
  private final LoopbackPeers peers = new LoopbackPeers();

  @AfterEach
  void close() throws Exception {
    peers.close();
  }

  @Test
  void onlyKnownMembersAreListedAsAvoided() throws Exception {
    GossipNode a = LoopbackPeers.nodeOf(peers.group("a", "b").get(0));
    peers.awaitState("a", 20, "b", MemberState.ALIVE);
    assertFalse(await(a.stats()).containsKey("avoided"));
    JsonObject body = new RoutingRequest(Set.of(), Set.of("b", "unknown")).toJson();
    assertEquals(List.of(), RoutingRequest.unresponsive(await(request(peers, "a.routing", body))));

    // A report expires quickly, so each attempt repeats it.
    JsonObject stats =
        Waiting.until(
            peers.vertx(),
            20,
            () -> request(peers, "a.routing", body).compose(reply -> a.stats()),
            current -> current.containsKey("avoided"));

    assertEquals(JsonArray.of("b"), stats.getJsonArray("avoided"));
  }

  @Test
  void anAnnouncedNodeIsListedWithItsEventBusPort() throws Exception {
    GossipNode a = LoopbackPeers.nodeOf(peers.start("a"));
    await(
        a.state()
            .setAll(Map.of(VertxNode.KEY, new VertxNode("1", "127.0.0.1", 7000, null).toBytes())));
    assertEquals(
        JsonArray.of(JsonObject.of("name", "a", "host", "127.0.0.1", "port", 7000, "addresses", 0)),
        await(request(peers, "a.consumers", new JsonObject())).getJsonArray("nodes"));
  }

  @Test
  void theCallbackExecutorCompletesOnlyCallsFromOtherThreads() throws Exception {
    BlockingQueue<Runnable> callbacks = new LinkedBlockingQueue<>();
    GossipNode a = LoopbackPeers.nodeOf(peers.start("a")).callbackExecutor(callbacks::add);
    try {
      Future<MemberList> members = a.call(running -> a.members());
      Runnable callback = callbacks.take();
      assertFalse(members.isComplete());
      callback.run();
      assertTrue(members.succeeded());
    } finally {
      a.callbackExecutor(Runnable::run);
    }
  }
}
