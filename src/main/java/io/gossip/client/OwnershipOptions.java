package io.gossip.client;

import io.gossip.config.input.OptionRule;
import org.jspecify.annotations.Nullable;

/**
 * Names the tags that affect key ownership. All members must use the same options, or they compute
 * different owners.
 */
public final class OwnershipOptions {
  /** The default name of the zone tag. */
  public static final String DEFAULT_ZONE_TAG = "zone";

  private String zoneTag = DEFAULT_ZONE_TAG;
  private @Nullable String weightTag;

  /** Creates options with the default zone tag and equal weights. */
  public OwnershipOptions() {}

  /** Copies the given options. */
  public OwnershipOptions(OwnershipOptions other) {
    zoneTag = other.zoneTag;
    weightTag = other.weightTag;
  }

  /** Sets the tag that names a member's zone. Members without the tag form one zone. */
  public OwnershipOptions setZoneTag(String value) {
    zoneTag = OptionRule.text("zoneTag", value);
    return this;
  }

  /** Returns the name of the zone tag. */
  public String getZoneTag() {
    return zoneTag;
  }

  /**
   * Sets the tag that holds a member's weight, such as {@code 2} or {@code 0.5}. A member's share
   * of the keys is proportional to its weight, so a member with weight 0 owns none. A missing or
   * {@linkplain KeyAssignment#invalidWeights invalid} weight counts as 1.
   *
   * @param value the tag name, or {@code null} (the default) for equal weights
   */
  public OwnershipOptions setWeightTag(@Nullable String value) {
    weightTag = value == null ? null : OptionRule.text("weightTag", value);
    return this;
  }

  /** Returns the name of the weight tag, or {@code null} if weights are equal. */
  public @Nullable String getWeightTag() {
    return weightTag;
  }
}
