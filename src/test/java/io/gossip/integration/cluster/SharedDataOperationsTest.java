package io.gossip.integration.cluster;

import static io.gossip.Futures.within;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Slow;
import io.gossip.client.GossipClient;
import io.gossip.node.Waiting;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Lock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Recovery, limits and listings through the public API, on real nodes. */
@Timeout(180)
class SharedDataOperationsTest {
  private final Managers managers = new Managers();
  private final List<Vertx> started = new ArrayList<>();

  @AfterEach
  void close() throws Exception {
    within(60, Future.join(started.stream().map(Vertx::close).toList()));
  }

  private Vertx start(GossipClusterManager manager) throws Exception {
    Vertx vertx = within(60, Managers.start(manager, new VertxOptions()));
    started.add(vertx);
    return vertx;
  }

  private static AsyncMap<String, String> map(Vertx vertx) throws Exception {
    return within(60, vertx.sharedData().getAsyncMap("m"));
  }

  @Test
  @Slow
  void lostQuorumIsReportedAndForceLeaveRecoversTheData() throws Exception {
    GossipClusterManager voter = managers.next();
    Vertx first = start(voter);
    within(60, map(first).put("k", "v"));
    long fence = ((FencedLock) within(60, first.sharedData().getLock("l"))).fence();
    GossipClusterManager learner = managers.next();
    assertFalse(within(60, learner.ready()));
    Vertx second = start(learner);
    GossipClient client = GossipClient.create(second);
    Waiting.until(second, 30, client::stats, stats -> stats.containsKey("voting"));
    Waiting.until(second, 30, learner::ready, ready -> ready);

    within(60, Managers.nodeOf(voter).close());
    JsonObject down =
        Waiting.until(
            second,
            60,
            client::stats,
            stats -> stats.getJsonObject("gauges").getInteger("voting.quorum") == 0);
    assertTrue(down.getJsonArray("problems").encode().contains("gossip recover"), down::encode);
    assertTrue(within(60, learner.ready()));

    within(60, client.forceLeave("node-1", false));
    assertEquals("v", within(60, map(second).get("k")));
    assertTrue(((FencedLock) within(60, second.sharedData().getLock("l"))).fence() > fence);
    JsonObject gauges = within(60, client.stats()).getJsonObject("gauges");
    assertEquals(1, gauges.getInteger("voting.quorum"));
    assertEquals(1, gauges.getInteger("voting.recoveries"));
  }

  @Test
  void limitsApplyAndListingsSpanPages() throws Exception {
    GossipClusterOptions options =
        managers.options().setMaxValueBytes(110_000).setMaxDataBytes(1_100_000);
    AsyncMap<String, String> map = map(start(new GossipClusterManager(options)));
    String large = "x".repeat(100_000);
    Map<String, String> expected = new HashMap<>();
    for (int i = 0; i < 20; i++) {
      String key = "x".repeat(50_000) + i;
      expected.put(key, "v" + i);
      within(60, map.put(key, "v" + i));
    }
    assertThrows(RejectedExecutionException.class, () -> within(60, map.put("k", large)));
    assertThrows(IllegalArgumentException.class, () -> within(60, map.put("k", large + large)));
    assertThrows(
        IllegalArgumentException.class, () -> within(60, map.removeIfPresent("k", large + large)));
    assertEquals(expected, within(60, map.entries()));
    assertEquals(expected.keySet(), within(60, map.keys()));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "handoverMillis",
        "maxValueBytes",
        "maxDataBytes",
        "maxQueuedCalls",
        "maxQueuedBytes"
      })
  void optionsAreCopiedAndChecked(String name) {
    GossipClusterOptions copy =
        new GossipClusterOptions(new GossipClusterOptions(JsonObject.of(name, 2_000)));
    assertEquals(2_000, copy.toJson().getInteger(name));
    Exception refused =
        assertThrows(
            IllegalArgumentException.class,
            () -> new GossipClusterOptions(JsonObject.of(name, -1)));
    assertTrue(refused.getMessage().contains(name), refused::getMessage);
  }

  @Test
  void releaseAfterCloseDoesNothing() throws Exception {
    Vertx vertx = start(managers.next());
    Lock lock = within(60, vertx.sharedData().getLock("l"));
    within(60, started.remove(0).close());
    assertDoesNotThrow(lock::release);
  }
}
