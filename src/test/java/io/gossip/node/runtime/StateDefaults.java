package io.gossip.node.runtime;

import io.gossip.core.state.StateConfig;
import io.gossip.node.GossipOptions;
import java.util.Map;

/** The values that a peer uses for unset state options, for the Options page. */
public final class StateDefaults {
  private StateDefaults() {}

  public static Map<String, Object> byOption() {
    GossipOptions unset = new GossipOptions();
    StateConfig config = OptionValues.state(unset);
    return Map.of(
        "state",
        config.enabled(),
        "stateRepairIntervalMillis",
        config.repairMillis(),
        "stateKeepAbsentMillis",
        config.keepAbsentMillis(),
        "stateTombstoneMillis",
        config.tombstoneMillis(),
        "stateMaxBytes",
        config.maxBytes(),
        "stateViewIntervalMillis",
        OptionValues.viewInterval(unset));
  }
}
