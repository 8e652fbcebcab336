package io.gossip.node;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gossip.Slow;
import io.gossip.member.MemberState;
import io.gossip.node.runtime.GossipNode;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A peer with {@code transport: tcp} ignores datagrams, as a host behind a firewall does. */
@Timeout(90)
class TcpTransportTest {
  private static final String KEY = "MDEyMzQ1Njc4OWFiY2RlZg==";

  private final LoopbackPeers peers = new LoopbackPeers();

  @AfterEach
  void close() throws Exception {
    peers.close();
  }

  @Test
  @Slow
  void gossipsWithoutADatagramAndWithPeersThatPreferUdp() throws Exception {
    GossipNode a = start("a", "tcp", null);
    GossipNode b = start("b", "tcp", a);
    GossipNode c = start("c", "auto", a);
    MemberState alive = MemberState.ALIVE;
    peers.awaitView("b", 30, Map.of("a", alive, "b", alive, "c", alive));

    for (GossipNode node : List.of(a, c)) {
      node.setTags(Map.of("role", "web")).await(30, SECONDS);
      assertEquals(List.of(), node.everywhere(30_000).await(40, SECONDS));
    }

    JsonObject stats =
        Waiting.until(
            peers.vertx(),
            30,
            c::stats,
            each -> JsonArray.of("a", "b").equals(each.getValue("overTcp")));
    assertEquals(2, stats.getJsonObject("gauges").getInteger("packets.tcp-members"));
    assertEquals(new JsonArray(), stats.getJsonArray("problems", new JsonArray()));
    for (GossipNode node : List.of(a, b)) {
      JsonObject counters = node.stats().await(30, SECONDS).getJsonObject("counters");
      assertEquals(0, counters.getLong("packets.out", 0L));
    }

    b.leave().await(30, SECONDS);

    peers.awaitState("c", 30, "b", MemberState.LEFT);
  }

  @Test
  void rejectsAnUnknownTransport() {
    Exception problem =
        assertThrows(
            IllegalArgumentException.class, () -> new GossipOptions().setTransport("quic"));

    assertEquals("transport must be one of auto, tcp, was quic", problem.getMessage());
  }

  private GossipNode start(String name, String transport, GossipNode seed) throws Exception {
    GossipOptions options =
        LoopbackPeers.options(name).setAddress(name).setEncrypt(KEY).setTransport(transport);
    if (seed != null) {
      options.setSeeds(List.of(seed.address().toString()));
    }
    return peers.start(options).node();
  }
}
