package io.gossip.node.runtime;

import static io.gossip.Futures.await;
import static io.gossip.node.Replies.request;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.Slow;
import io.gossip.bus.internal.VertxNode;
import io.gossip.member.Bytes;
import io.gossip.member.MemberState;
import io.gossip.member.StateVersion;
import io.gossip.node.GossipVerticle;
import io.gossip.node.LoopbackPeers;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Slow
@Timeout(90)
class ClusterRequestsTest {
  private final LoopbackPeers peers = new LoopbackPeers();
  private final List<String> asked = new CopyOnWriteArrayList<>();
  private GossipVerticle a;
  private GossipVerticle b;
  private GossipVerticle c;

  @BeforeEach
  void start() throws Exception {
    List<GossipVerticle> group = peers.group("a", "b", "c");
    a = group.get(0);
    b = group.get(1);
    c = group.get(2);
    for (GossipVerticle peer : group) {
      peers.awaitView(
          peer.name(),
          20,
          Map.of("a", MemberState.ALIVE, "b", MemberState.ALIVE, "c", MemberState.ALIVE));
    }
  }

  @AfterEach
  void close() throws Exception {
    peers.close();
  }

  @Test
  void aNodeWithoutRaftReportsItsOwnStatus() throws Exception {
    serve(a, named("a"));
    serve(b, named("b"));
    assertEquals(named("a"), sharedData());
    assertEquals(List.of("a orders"), asked);
  }

  @Test
  void theLeaderAsksNoOtherNode() throws Exception {
    serve(a, withData("a", "a"));
    serve(b, withData("b", "a"));
    assertEquals(withData("a", "a"), sharedData());
    assertEquals(List.of("a orders"), asked);
  }

  @Test
  void aFollowerAsksTheLeaderWhichDoesNotForwardAgain() throws Exception {
    serve(a, withData("a", "b"));
    serve(b, withData("b", "c"));
    serve(c, withData("c", "c"));
    assertEquals(withData("b", "c"), sharedData());
    assertEquals(List.of("a orders", "b orders"), asked);
  }

  @Test
  void aPlainMemberReachesTheLeaderThroughAFollower() throws Exception {
    serve(b, withData("b", "c"));
    serve(c, withData("c", "c"));
    assertEquals(withData("c", "c"), sharedData());
    assertEquals(List.of("b orders", "c orders"), asked);
  }

  @Test
  void aPlainMemberPrefersAFormerLeaderUntilItLeaves() throws Exception {
    serve(b, named("b"));
    serve(c, named("c"));
    publish(c, VertxNode.VOTERS_KEY, "{}");
    assertEquals(named("c"), sharedData());

    LoopbackPeers.nodeOf(c).leaveGroup();
    peers.awaitState("a", 20, "c", MemberState.LEFT);
    assertEquals(named("b"), sharedData());
  }

  @Test
  void aReplicaSuppliesStaleDataIfTheLeaderDoesNotRespond() throws Exception {
    serve(a, withoutData("a", "b"));
    announce(b);
    serve(c, withData("c", "b"));
    assertEquals(withoutData("a", "b").put("data", named("c").put("stale", true)), sharedData());
  }

  @Test
  void theStatusHasNoDataIfNoReplicaSuppliesAny() throws Exception {
    serve(a, withoutData("a", ""));
    assertEquals(withoutData("a", ""), sharedData());
    serve(c, withoutData("c", ""));
    assertEquals(withoutData("a", ""), sharedData());
    assertEquals(List.of("a orders", "a orders", "c orders"), asked);
  }

  private JsonObject sharedData() throws Exception {
    return await(request(peers, "a.cluster", JsonObject.of("filter", "orders")))
        .getJsonObject("sharedData");
  }

  private void serve(GossipVerticle peer, JsonObject status) throws Exception {
    LoopbackPeers.peerOf(peer)
        .sharedDataHandler(
            filter -> {
              asked.add(peer.name() + " " + filter);
              return Future.succeededFuture(status.copy());
            });
    announce(peer);
  }

  private static void announce(GossipVerticle peer) throws Exception {
    publish(peer, VertxNode.KEY, description().encode());
  }

  private static void publish(GossipVerticle peer, String key, String value) throws Exception {
    NodeState state = LoopbackPeers.nodeOf(peer).state();
    StateVersion version = await(state.setAll(Map.of(key, Bytes.ofText(value))));
    assertEquals(List.of(), await(state.confirmed(version, 15_000)));
  }

  private static JsonObject description() {
    return JsonObject.of("run", "1", "host", "127.0.0.1", "port", 1);
  }

  private static JsonObject named(String name) {
    return new JsonObject().put("name", name);
  }

  private static JsonObject withoutData(String name, String leader) {
    JsonArray replicas = JsonArray.of(named("a"), named("b"), named("c"));
    return named(name).put("raft", JsonObject.of("leader", leader, "replicas", replicas));
  }

  private static JsonObject withData(String name, String leader) {
    return withoutData(name, leader).put("data", named(name));
  }
}
