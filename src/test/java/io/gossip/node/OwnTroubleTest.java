package io.gossip.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Slow;
import io.gossip.bus.Schemas;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The problems that a peer on real sockets reports about itself. */
@Timeout(120)
@Slow
class OwnTroubleTest {
  private final LoopbackPeers peers = new LoopbackPeers();

  @AfterEach
  void close() throws Exception {
    peers.close();
  }

  private JsonObject stats(GossipVerticle peer, Predicate<JsonObject> fits) throws Exception {
    JsonObject stats = Waiting.until(peers.vertx(), 60, () -> peer.node().stats(), fits);
    Schemas.assertValid("stats", stats);
    return stats;
  }

  private static boolean agreed(JsonObject stats) {
    return stats.getJsonObject("agreement").getBoolean("agreed");
  }

  private static String firstProblem(JsonObject stats) {
    JsonArray problems = stats.getJsonArray("problems", new JsonArray());
    return problems.isEmpty() ? "" : problems.getString(0);
  }

  @Test
  void anIsolatedPeerReportsItAndAgreesWithNobody() throws Exception {
    List<GossipVerticle> group = peers.group("a", "b");
    assertFalse(stats(group.get(0), OwnTroubleTest::agreed).containsKey("problems"));
    group.get(1).node().close().await();
    JsonObject alone =
        stats(group.get(0), all -> firstProblem(all).startsWith("this peer is isolated"));
    assertFalse(agreed(alone));
    assertEquals(firstProblem(alone), alone.getJsonObject("agreement").getString("why"));
  }

  @Test
  void anUnresolvableSeedIsNamed() throws Exception {
    GossipOptions options =
        LoopbackPeers.quick("lost")
            .setSeeds(List.of("nowhere.invalid:7946"))
            .setEncrypt(GossipOptions.NO_ENCRYPTION);
    GossipVerticle peer = peers.start(options);
    JsonObject stats = stats(peer, all -> all.getJsonArray("problems", new JsonArray()).size() > 1);
    assertTrue(firstProblem(stats).startsWith("this peer cannot join the cluster through seed"));
    assertTrue(
        stats
            .getJsonArray("problems")
            .getString(1)
            .startsWith("cannot resolve seed nowhere.invalid:7946"));
  }
}
