package io.gossip.web.metrics;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.web.FakePeer;
import io.vertx.core.json.JsonObject;
import org.junit.jupiter.api.Test;

class SamplerTest {
  private static JsonObject packets(int count) {
    return FakePeer.stats().put("counters", JsonObject.of("packets", count));
  }

  @Test
  void theCountersOfTwoPeersGiveNoRate() {
    Sampler sampler = new Sampler(null);
    sampler.sampled(packets(10));
    sampler.peerReplaced();
    sampler.sampled(packets(5_000));
    assertFalse(sampler.toJson(0).containsKey("rates"));
    sampler.sampled(packets(5_010));
    assertTrue(sampler.toJson(0).getJsonObject("rates").containsKey("packets"));
  }
}
