package io.gossip.integration.cluster.data;

import io.gossip.bus.OptionRule;
import io.gossip.integration.cluster.GossipClusterOptions;
import io.gossip.integration.cluster.replicated.EngineVersion;
import io.gossip.raft.model.Limits;
import io.gossip.raft.model.Settings;

/** Checks the options of shared data against each other, and derives Raft's settings. */
public final class DataOptions {
  private DataOptions() {}

  /**
   * Checks what the option {@code sharedData} requires, if it is set. Each requirement replaces a
   * default of the cluster manager with which data could be lost or a lock be held twice.
   *
   * @param ownAgreement whether the application has passed a backend
   * @throws RuntimeException with the remedy
   */
  public static void check(GossipClusterOptions options, boolean ownAgreement) {
    String mode = options.getSharedData();
    if (mode == null) {
      return;
    }
    if (ownAgreement) {
      throw OptionRule.broken("sharedData", "be unset if the application has an Agreement", mode);
    }
    if (EngineVersion.remedy() != null) {
      throw new IllegalStateException("Cannot use sharedData: " + EngineVersion.remedy());
    }
    if (!options.toJson().containsKey("expectNodes")) {
      throw OptionRule.broken(
          "expectNodes", "be the smallest usual number of replicas if sharedData is set", "unset");
    }
    String directory = options.getDataDirectory();
    if (mode.equals("disk") && directory == null) {
      throw OptionRule.broken(
          "dataDirectory", "be a directory of this member if sharedData is disk", "unset");
    }
    if (mode.equals("memory") && directory != null) {
      throw OptionRule.broken("dataDirectory", "be unset if sharedData is memory", directory);
    }
  }

  /** Returns the options that also apply to a member with the application's own backend. */
  static GossipClusterOptions withoutRaft(GossipClusterOptions options) {
    return new GossipClusterOptions()
        .setGossip(options.getGossip())
        .setJoinMillis(options.getJoinMillis())
        .setStartAlone(options.isStartAlone())
        .setConfirmMillis(options.getConfirmMillis());
  }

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
