package io.gossip.shareddata;

import io.gossip.config.UsedBy.Part;
import io.gossip.config.input.OptionRule;
import io.gossip.integration.cluster.GossipClusterOptions;
import io.gossip.shareddata.raft.model.Limits;
import io.gossip.shareddata.raft.model.Settings;
import io.gossip.shareddata.replicated.EngineVersion;
import io.vertx.core.json.JsonObject;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks the options of shared data against each other, and derives Raft's settings. */
public final class DataOptions {
  private static final int MAX_VALUE_BYTES = 8 << 20;

  /** A write needs several copies of its value, beside data that can fill half of the heap. */
  private static final int HEAP_PER_VALUE = 32;

  private static final Logger LOG =
      LoggerFactory.getLogger("io.gossip.integration.cluster.GossipClusterManager");

  private DataOptions() {}

  /**
   * Like {@link #check}, but requires a choice if Raft could run. No default is safe: nodes that
   * start apart would each create their own data, and an upgraded node without Raft would not take
   * over the data of the nodes that it replaces.
   */
  public static void checkForManager(GossipClusterOptions options, boolean ownAgreement) {
    if (options.getSharedData() == null && !ownAgreement && EngineVersion.remedy() == null) {
      throw new IllegalArgumentException(
          "sharedData must be set for a cluster manager that has MicroRaft and no Agreement, was"
              + " unset. For cluster-wide maps, locks and counters, set sharedData to disk (with"
              + " dataDirectory) or memory, and expectNodes to the smallest usual number of nodes."
              + " For only the event bus, set sharedData to off");
    }
    check(options, ownAgreement);
    if (options.getDataDirectory() == null) {
      return;
    }
    if (ownAgreement || off(options)) {
      LOG.warn(
          "Ignoring dataDirectory, because {}",
          ownAgreement ? "the application has an Agreement" : "sharedData is off");
    } else if (EngineVersion.remedy() != null) {
      throw new IllegalStateException("Cannot use dataDirectory: " + EngineVersion.remedy());
    }
  }

  /**
   * Checks what the option {@code sharedData} requires, if it is {@code disk} or {@code memory}.
   * Without these requirements, data could be lost or a lock be held twice.
   *
   * @param ownAgreement whether the application has passed a backend
   * @throws RuntimeException with the remedy
   */
  public static void check(GossipClusterOptions options, boolean ownAgreement) {
    String mode = options.getSharedData();
    if (mode == null || off(options)) {
      return;
    }
    if (ownAgreement) {
      throw OptionRule.broken("sharedData", "be unset if the application has an Agreement", mode);
    }
    if (EngineVersion.remedy() != null) {
      throw new IllegalStateException("Cannot use sharedData: " + EngineVersion.remedy());
    }
    if (!options.hasExpectNodes()) {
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

  private static boolean off(GossipClusterOptions options) {
    return "off".equals(options.getSharedData());
  }

  /** What the application must do before Raft runs on this node; {@code null} if it does. */
  static @Nullable String remedy(GossipClusterOptions options) {
    String engine = EngineVersion.remedy();
    String option = "set the options sharedData (disk or memory) and expectNodes";
    if (!off(options)) {
      return engine;
    }
    return engine == null ? option : engine + ", and " + option;
  }

  /** Returns the options that also apply to a member with the application's own backend. */
  static GossipClusterOptions withoutRaft(GossipClusterOptions options) {
    JsonObject json = options.toJson();
    json.fieldNames().retainAll(Part.ANY_BACKEND.optionsIn(GossipClusterOptions.class));
    return new GossipClusterOptions(json).setGossip(options.getGossip());
  }

  /**
   * Returns Raft's settings.
   *
   * @throws IllegalArgumentException if the options contradict each other
   */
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
            options.getMaxValueBytes() == 0
                ? (int) Math.min(MAX_VALUE_BYTES, heap / HEAP_PER_VALUE)
                : options.getMaxValueBytes(),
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
