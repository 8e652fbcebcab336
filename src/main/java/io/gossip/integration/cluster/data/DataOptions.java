package io.gossip.integration.cluster.data;

import io.gossip.bus.OptionRule;
import io.gossip.integration.cluster.GossipClusterOptions;
import io.gossip.raft.model.Limits;
import io.gossip.raft.model.Settings;

/** Checks the options of shared data against each other, and derives Raft's settings. */
final class DataOptions {
  private DataOptions() {}

  /** Throws an {@link IllegalArgumentException} if the options contradict each other. */
  static Settings settings(GossipClusterOptions options) {
    int restartMillis = options.getRestartMillis();
    if (options.getDataDirectory() != null && restartMillis != 0) {
      throw OptionRule.broken("restartMillis", "be 0 if dataDirectory is set", restartMillis);
    }
    if (options.getDataDirectory() != null && options.isClient()) {
      throw OptionRule.broken("client", "be false if dataDirectory is set", true);
    }
    long heap = Runtime.getRuntime().maxMemory();
    Limits limits =
        new Limits(
            options.getMaxValueBytes(),
            options.getMaxDataBytes() == 0 ? heap / 2 : options.getMaxDataBytes(),
            options.getMaxQueuedCalls(),
            options.getMaxQueuedBytes() == 0 ? heap / 4 : options.getMaxQueuedBytes());
    return new Settings(
        options.getExpectNodes(),
        options.getVoters(),
        options.getReplaceMillis(),
        restartMillis == 0 ? Long.MAX_VALUE : restartMillis,
        limits,
        options.isClient(),
        options.getDataId());
  }
}
