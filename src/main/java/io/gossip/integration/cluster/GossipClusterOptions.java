package io.gossip.integration.cluster;

import io.gossip.config.MisplacedOptions;
import io.gossip.config.SettingText;
import io.gossip.config.UsedBy;
import io.gossip.config.UsedBy.Part;
import io.gossip.config.input.ConfigReader;
import io.gossip.config.input.JsonText;
import io.gossip.config.input.OptionRule;
import io.gossip.node.GossipOptions;
import io.gossip.storage.StorageOptions;
import io.gossip.web.WebOptions;
import io.vertx.codegen.annotations.DataObject;
import io.vertx.codegen.json.annotations.JsonGen;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Options of the {@link GossipClusterManager}, and the fields of the file that {@code Gossip.start}
 * reads. Setters throw an {@link IllegalArgumentException} for invalid values.
 */
@DataObject
@JsonGen(publicConverter = false)
public final class GossipClusterOptions {
  public static final int DEFAULT_JOIN_MILLIS = 5_000;
  public static final boolean DEFAULT_START_ALONE = true;
  public static final int DEFAULT_CONFIRM_MILLIS = 10_000;
  public static final int DEFAULT_DRAIN_MILLIS = 2_000;
  public static final int DEFAULT_MAX_AVOIDED_PERCENT = 50;
  public static final int DEFAULT_TAKEOVER_DELAY_MILLIS =
      (int) io.gossip.services.keyed.Settings.DEFAULT_TAKEOVER_DELAY_MILLIS;
  public static final int DEFAULT_VOTERS = 3;
  public static final int DEFAULT_REPLACE_MILLIS = 10_000;
  public static final int DEFAULT_RESTART_MILLIS = 0;
  public static final int DEFAULT_HANDOVER_MILLIS = 20_000;
  public static final int DEFAULT_MAX_VALUE_BYTES = 0;
  public static final long DEFAULT_MAX_DATA_BYTES = 0;
  public static final int DEFAULT_MAX_QUEUED_CALLS = 50_000;
  public static final long DEFAULT_MAX_QUEUED_BYTES = 0;

  private GossipOptions gossip = new GossipOptions();
  private int handoverMillis = DEFAULT_HANDOVER_MILLIS;
  private int maxValueBytes = DEFAULT_MAX_VALUE_BYTES;
  private long maxDataBytes = DEFAULT_MAX_DATA_BYTES;
  private int maxQueuedCalls = DEFAULT_MAX_QUEUED_CALLS;
  private long maxQueuedBytes = DEFAULT_MAX_QUEUED_BYTES;
  private @Nullable StorageOptions storage;
  private @Nullable WebOptions web;

  @UsedBy(Part.EVENT_BUS)
  private @Nullable ClusteredBusOptions eventBus;

  private @Nullable String sharedData;
  private @Nullable String dataDirectory;
  private boolean client;
  private long dataId;

  @UsedBy(Part.ANY_BACKEND)
  private int joinMillis = DEFAULT_JOIN_MILLIS;

  @UsedBy(Part.ANY_BACKEND)
  private boolean startAlone = DEFAULT_START_ALONE;

  @UsedBy(Part.ANY_BACKEND)
  private int confirmMillis = DEFAULT_CONFIRM_MILLIS;

  @UsedBy(Part.EVENT_BUS)
  private int drainMillis = DEFAULT_DRAIN_MILLIS;

  @UsedBy(Part.EVENT_BUS)
  private int maxAvoidedPercent = DEFAULT_MAX_AVOIDED_PERCENT;

  private @Nullable Integer expectNodes;
  private int takeoverDelayMillis = DEFAULT_TAKEOVER_DELAY_MILLIS;
  private int voters = DEFAULT_VOTERS;
  private int replaceMillis = DEFAULT_REPLACE_MILLIS;
  private int restartMillis = DEFAULT_RESTART_MILLIS;

  /** Creates the default options. */
  public GossipClusterOptions() {}

  /** Creates a copy. */
  public GossipClusterOptions(GossipClusterOptions other) {
    gossip = new GossipOptions(other.gossip);
    handoverMillis = other.handoverMillis;
    maxValueBytes = other.maxValueBytes;
    maxDataBytes = other.maxDataBytes;
    maxQueuedCalls = other.maxQueuedCalls;
    maxQueuedBytes = other.maxQueuedBytes;
    setStorage(other.storage);
    setWeb(other.web);
    setEventBus(other.eventBus);
    sharedData = other.sharedData;
    dataDirectory = other.dataDirectory;
    client = other.client;
    dataId = other.dataId;
    joinMillis = other.joinMillis;
    startAlone = other.startAlone;
    confirmMillis = other.confirmMillis;
    drainMillis = other.drainMillis;
    maxAvoidedPercent = other.maxAvoidedPercent;
    expectNodes = other.expectNodes;
    takeoverDelayMillis = other.takeoverDelayMillis;
    voters = other.voters;
    replaceMillis = other.replaceMillis;
    restartMillis = other.restartMillis;
  }

  /**
   * Creates options from JSON. Missing fields keep their defaults.
   *
   * @throws IllegalArgumentException if a field is unknown or has an invalid value
   */
  public GossipClusterOptions(JsonObject json) {
    for (String name : List.of("gossip", "storage", "web", "eventBus")) {
      Object section = json.getValue(name);
      if (section != null && !(section instanceof JsonObject)) {
        throw OptionRule.broken(name, "be an object", JsonText.described(section));
      }
    }
    MisplacedOptions.check(json, ConfigReader.fieldTypes(GossipClusterOptions.class));
    // Other YAML readers turn an unquoted off into false.
    boolean off = Boolean.FALSE.equals(json.getValue("sharedData"));
    GossipClusterOptionsConverter.fromJson(
        OptionRule.typed(
            off ? json.copy().put("sharedData", "off") : json, GossipClusterOptions.class),
        this);
  }

  /**
   * Omits {@code expectNodes} unless it is set, because {@code sharedData} has no default for it.
   */
  public JsonObject toJson() {
    JsonObject json = new JsonObject();
    GossipClusterOptionsConverter.toJson(this, json);
    if (expectNodes == null) {
      json.remove("expectNodes");
    }
    return json;
  }

  /** The options of this node's gossip peer, such as its name, port, seeds and keys. */
  public GossipClusterOptions setGossip(GossipOptions value) {
    gossip = new GossipOptions(value);
    return this;
  }

  public GossipOptions getGossip() {
    return gossip;
  }

  /**
   * The options of a {@code StorageVerticle} that the manager starts before its peer, at the peer's
   * event bus address. By default, the manager starts no store.
   */
  public GossipClusterOptions setStorage(@Nullable StorageOptions value) {
    storage = value == null ? null : new StorageOptions(value);
    return this;
  }

  public @Nullable StorageOptions getStorage() {
    return storage;
  }

  /**
   * The options of a {@code WebVerticle} that the manager deploys once the node has joined, at the
   * peer's event bus address. If the dashboard cannot start, the node logs an error and keeps
   * running. By default, the manager starts no dashboard.
   */
  public GossipClusterOptions setWeb(@Nullable WebOptions value) {
    web = value == null ? null : new WebOptions(value);
    return this;
  }

  public @Nullable WebOptions getWeb() {
    return web;
  }

  /**
   * Mutual TLS for the clustered event bus, or the choice of a plain bus. If the bus listens or is
   * advertised beyond loopback, the manager starts only with this option, with mutual TLS in the
   * application's {@code EventBusOptions}, or with {@code encrypt: none}.
   *
   * @since 0.9.0
   */
  public GossipClusterOptions setEventBus(@Nullable ClusteredBusOptions value) {
    eventBus = value == null ? null : new ClusteredBusOptions(value);
    return this;
  }

  /**
   * Returns the section {@code eventBus}, or {@code null} if it is unset.
   *
   * @since 0.9.0
   */
  public @Nullable ClusteredBusOptions getEventBus() {
    return eventBus;
  }

  /**
   * How long startup waits for a seed to respond, 1 to 600,000 ms. A node without seeds does not
   * wait. A longer time lets nodes that start together find each other before they serve requests.
   */
  public GossipClusterOptions setJoinMillis(int value) {
    joinMillis = OptionRule.range("joinMillis", value, 1, 600_000);
    return this;
  }

  public int getJoinMillis() {
    return joinMillis;
  }

  /**
   * Whether the node starts if no seed responds within {@code joinMillis}, and keeps retrying. If
   * false, {@code buildClustered} fails. Disable this if an isolated node could cause harm.
   */
  public GossipClusterOptions setStartAlone(boolean value) {
    startAlone = value;
    return this;
  }

  public boolean isStartAlone() {
    return startAlone;
  }

  /**
   * How long registering or unregistering a consumer waits for all other nodes to confirm, 1 to
   * 60,000 ms. This usually takes a few milliseconds. An unresponsive node delays it until that
   * node is declared failed. With a shorter limit, a slow node may miss a new consumer or send to a
   * removed one.
   */
  public GossipClusterOptions setConfirmMillis(int value) {
    confirmMillis = OptionRule.range("confirmMillis", value, 1, 60_000);
    return this;
  }

  public int getConfirmMillis() {
    return confirmMillis;
  }

  /**
   * Maximum time that a shutdown waits for event bus messages in flight and for replies, 0 to
   * 600,000 ms. The node first withdraws its registrations for addresses that another node also
   * consumes, and undeploys its verticles afterwards. It also limits the wait before a singleton
   * stops. 0 disables draining.
   */
  public GossipClusterOptions setDrainMillis(int value) {
    drainMillis = OptionRule.range("drainMillis", value, 0, 600_000);
    return this;
  }

  public int getDrainMillis() {
    return drainMillis;
  }

  /**
   * Largest share of an address's nodes that {@code send} and {@code request} avoid because they do
   * not respond, 0 to 100 percent. One node always remains. 0 disables avoidance and its probes.
   */
  public GossipClusterOptions setMaxAvoidedPercent(int value) {
    maxAvoidedPercent = OptionRule.range("maxAvoidedPercent", value, 0, 100);
    return this;
  }

  public int getMaxAvoidedPercent() {
    return maxAvoidedPercent;
  }

  /**
   * Gives the member maps, locks and counters, which it keeps on {@code disk} or only in {@code
   * memory}. Both require MicroRaft and {@code expectNodes}, and {@code disk} requires {@code
   * dataDirectory}. With {@code off}, the member does not use Raft. That is the default of {@code
   * Gossip.start}, but a cluster manager with MicroRaft and no {@code Agreement} requires a value.
   *
   * @since 0.8.0
   */
  public GossipClusterOptions setSharedData(@Nullable String value) {
    String mode = value != null && SettingText.off(value.strip()) ? "off" : value;
    sharedData =
        mode == null
            ? null
            : OptionRule.oneOf("sharedData", mode, List.of("disk", "memory", "off"));
    return this;
  }

  /**
   * Returns {@code disk}, {@code memory} or {@code off}, or {@code null} if the option is unset.
   *
   * @since 0.8.0
   */
  public @Nullable String getSharedData() {
    return sharedData;
  }

  /**
   * The directory in which this node stores maps, locks and counters, so that they survive a
   * restart of the whole cluster. It is created if necessary, and each node needs its own. If any
   * node has one, only such nodes become voters. It is required if {@code sharedData} is {@code
   * disk}.
   */
  public GossipClusterOptions setDataDirectory(@Nullable String value) {
    dataDirectory = value == null ? null : OptionRule.text("dataDirectory", value);
    return this;
  }

  public @Nullable String getDataDirectory() {
    return dataDirectory;
  }

  /**
   * Whether this node only uses the maps, locks and counters of other nodes. A client never votes,
   * holds no copy and never creates a Raft group. Enable this on short-lived nodes, such as batch
   * jobs. It must be false with a {@code dataDirectory}.
   */
  public GossipClusterOptions setClient(boolean value) {
    client = value;
    return this;
  }

  public boolean isClient() {
    return client;
  }

  /**
   * The ID of the only maps, locks and counters that this node uses; 0 for any. With an ID, the
   * node never starts with empty data, and is not ready until it has found this data. The ID is
   * {@code voting.dataId} in the statistics, and appears on the dashboard's Shared data page.
   */
  public GossipClusterOptions setDataId(long value) {
    dataId = notNegative("dataId", value);
    return this;
  }

  public long getDataId() {
    return dataId;
  }

  /**
   * The number of nodes required to bootstrap the Raft group for maps, locks and counters, and for
   * a node to become ready before that, 1 to 1,000. Clients do not count. Set it to the smallest
   * usual number of replicas. With a mere majority, in-memory nodes that restart while another is
   * cut off create a second group, and repeat counter values.
   */
  public GossipClusterOptions setExpectNodes(int value) {
    expectNodes = OptionRule.range("expectNodes", value, 1, 1_000);
    return this;
  }

  /** Returns 1 if the option is unset, which is possible only without Raft. */
  public int getExpectNodes() {
    return Objects.requireNonNullElse(expectNodes, 1);
  }

  /**
   * Returns whether {@code expectNodes} is set.
   *
   * @since 0.9.0
   */
  public boolean hasExpectNodes() {
    return expectNodes != null;
  }

  /**
   * How long a node that is cut off, or whose seeds are silent, waits before it creates the first
   * Raft group, up to 3,600,000. It is not ready while it waits for its seeds. 0 disables the wait.
   */
  public GossipClusterOptions setTakeoverDelayMillis(int value) {
    takeoverDelayMillis = OptionRule.range("takeoverDelayMillis", value, 0, 3_600_000);
    return this;
  }

  public int getTakeoverDelayMillis() {
    return takeoverDelayMillis;
  }

  /**
   * The number of Raft voters that replicate maps, locks and counters: 1, 3 or 5, if the cluster
   * has enough nodes. Three voters tolerate one failure at a time, and five tolerate two. Each
   * write waits for a majority. The value of the current leader applies.
   */
  public GossipClusterOptions setVoters(int value) {
    if (value != 1 && value != 3 && value != 5) {
      throw OptionRule.broken("voters", "be 1, 3 or 5", value);
    }
    voters = value;
    return this;
  }

  public int getVoters() {
    return voters;
  }

  /**
   * How long a failed in-memory voter keeps its seat if no node can replace it, 100 to 3,600,000
   * ms. The group then shrinks: three voters become one. A voter that has left or has been replaced
   * is removed at once. With a {@code dataDirectory}, it is how long a stopped voter keeps its seat
   * if another node could take it.
   */
  public GossipClusterOptions setReplaceMillis(int value) {
    replaceMillis = OptionRule.range("replaceMillis", value, 100, 3_600_000);
    return this;
  }

  public int getReplaceMillis() {
    return replaceMillis;
  }

  /**
   * How long the quorum may be missing before the remaining nodes recover automatically, 1,000 to
   * 86,400,000 ms; 0 for never. They continue from their most advanced copy of the data, or start
   * empty if they have none. If the missing voters are running behind a network partition, both
   * sides accept writes until it heals. If the original group has kept its quorum, it then stays,
   * and the writes of the side that recovered are lost. It must be 0 with a {@code dataDirectory}.
   */
  public GossipClusterOptions setRestartMillis(int value) {
    restartMillis = value == 0 ? 0 : OptionRule.range("restartMillis", value, 1_000, 86_400_000);
    return this;
  }

  public int getRestartMillis() {
    return restartMillis;
  }

  /**
   * How long closing a node waits for other nodes to take over its copy of the maps, locks and
   * counters, 100 to 3,600,000 ms. Keep it below the grace period of the process, which is 30 s by
   * default on Kubernetes. With {@code Gossip.start}, it counts from the moment when Vert.x begins
   * to close.
   */
  public GossipClusterOptions setHandoverMillis(int value) {
    handoverMillis = OptionRule.range("handoverMillis", value, 100, 3_600_000);
    return this;
  }

  public int getHandoverMillis() {
    return handoverMillis;
  }

  /**
   * The largest encoded key or value that this node writes to a map or compares with, 1,024 to
   * 67,108,864 bytes; 0 for 8 MiB, or a 32nd of the maximum heap if that is less. Larger writes
   * fail at once. Keys are also limited to 65,536 bytes.
   */
  public GossipClusterOptions setMaxValueBytes(int value) {
    maxValueBytes =
        value == 0 ? 0 : OptionRule.range("maxValueBytes", value, 1_024, 64 * 1024 * 1024);
    return this;
  }

  public int getMaxValueBytes() {
    return maxValueBytes;
  }

  /**
   * The heap that all maps, counters and locks may take, including their names and overhead; 0 for
   * half of the maximum heap. Beyond the limit of the current leader, writes that add data fail.
   */
  public GossipClusterOptions setMaxDataBytes(long value) {
    maxDataBytes = notNegative("maxDataBytes", value);
    return this;
  }

  public long getMaxDataBytes() {
    return maxDataBytes;
  }

  /**
   * How many map and counter calls of this node may await a response, 1 to 10,000,000. Further
   * calls fail at once. Lock requests are counted separately.
   */
  public GossipClusterOptions setMaxQueuedCalls(int value) {
    maxQueuedCalls = OptionRule.range("maxQueuedCalls", value, 1, 10_000_000);
    return this;
  }

  public int getMaxQueuedCalls() {
    return maxQueuedCalls;
  }

  /**
   * The heap that the calls of this node may take while they await a response; 0 for a quarter of
   * the maximum heap. Once it is reached, further calls fail at once. Lock requests are counted
   * separately.
   */
  public GossipClusterOptions setMaxQueuedBytes(long value) {
    maxQueuedBytes = notNegative("maxQueuedBytes", value);
    return this;
  }

  public long getMaxQueuedBytes() {
    return maxQueuedBytes;
  }

  private static long notNegative(String field, long value) {
    if (value < 0) {
      throw OptionRule.broken(field, "be 0 or more", value);
    }
    return value;
  }
}
