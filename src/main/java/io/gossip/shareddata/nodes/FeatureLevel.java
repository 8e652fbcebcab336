package io.gossip.shareddata.nodes;

import io.gossip.bus.internal.VertxNode;
import io.gossip.isolation.JsonFormat;
import io.gossip.member.Bytes;

/** Advertises the feature level inside a node's description, so that both arrive together. */
public final class FeatureLevel {
  /** The level of 0.9.0, the oldest release that can share data with this one. */
  public static final int SUPPORTED = 3;

  /** A node of this level tells others when it has saved a session. */
  static final int CURRENT = 4;

  private static final String FIELD = VertxNode.FEATURE_LEVEL;

  private FeatureLevel() {}

  public static Bytes addTo(Bytes description) {
    return Bytes.ofText(JsonFormat.text(JsonFormat.object(description.text()).put(FIELD, CURRENT)));
  }

  static int of(Bytes description) {
    return JsonFormat.object(description.text()).getInteger(FIELD, 0);
  }
}
