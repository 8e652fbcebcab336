package io.gossip.shareddata.nodes;

import io.gossip.bus.internal.VertxNode;
import io.gossip.isolation.JsonFormat;
import io.gossip.member.Bytes;

/** Advertises the feature level inside a node's description, so that both arrive together. */
public final class FeatureLevel {
  /** The lowest level that this release works with, which is that of 0.8.0. */
  public static final int SUPPORTED = 2;

  /** The level of this release, which adds the increment that expires. */
  public static final int CURRENT = 3;

  private static final String FIELD = VertxNode.FEATURE_LEVEL;

  private FeatureLevel() {}

  public static Bytes addTo(Bytes description) {
    return Bytes.ofText(JsonFormat.text(JsonFormat.object(description.text()).put(FIELD, CURRENT)));
  }

  static int of(Bytes description) {
    return JsonFormat.object(description.text()).getInteger(FIELD, 0);
  }
}
