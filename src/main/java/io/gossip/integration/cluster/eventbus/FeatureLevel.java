package io.gossip.integration.cluster.eventbus;

import io.gossip.bus.VertxNode;
import io.gossip.isolation.JsonFormat;
import io.gossip.member.Bytes;
import io.gossip.raft.Consensus;

/** Advertises the feature level inside a node's description, so that both arrive together. */
public final class FeatureLevel {
  private static final String FIELD = VertxNode.FEATURE_LEVEL;

  private FeatureLevel() {}

  public static Bytes addTo(Bytes description) {
    return Bytes.ofText(
        JsonFormat.text(JsonFormat.object(description.text()).put(FIELD, Consensus.FEATURE_LEVEL)));
  }

  static int of(Bytes description) {
    return JsonFormat.object(description.text()).getInteger(FIELD, 0);
  }
}
