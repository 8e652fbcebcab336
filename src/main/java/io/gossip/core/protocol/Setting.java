package io.gossip.core.protocol;

import io.gossip.core.protocol.ProtocolConfig.Gossiping;
import io.gossip.core.protocol.ProtocolConfig.Memory;
import io.gossip.core.protocol.ProtocolConfig.Probing;
import io.gossip.core.protocol.ProtocolConfig.Repair;
import io.gossip.core.protocol.ProtocolConfig.Suspicions;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * The configurable values of a {@link ProtocolConfig}, each with its option name and range.
 * Options, scenario files and the manual take both from here. Booleans are 0 or 1.
 */
public enum Setting {
  PROBE_INTERVAL("probeIntervalMillis", 1, Range.DAY, set -> set.probing().intervalMillis()),
  PROBE_TIMEOUT("probeTimeoutMillis", 1, Range.DAY, set -> set.probing().timeoutMillis()),
  INDIRECT_CHECKS("indirectChecks", 0, 16, set -> set.probing().indirectChecks()),
  TCP_PINGS("tcpPings", set -> set.probing().tcpPings()),
  AWARENESS_MAX("awarenessMaxMultiplier", 1, 64, set -> set.probing().awarenessMax()),
  SUSPICION_MULT("suspicionMult", 1, 100, set -> set.suspicions().mult()),
  SUSPICION_MAX_MULT("suspicionMaxTimeoutMult", 1, 100, set -> set.suspicions().maxTimeoutMult()),
  GOSSIP_NODES("gossipNodes", 1, 64, set -> set.gossip().nodes()),
  GOSSIP_INTERVAL("gossipIntervalMillis", 1, 60_000, set -> set.gossip().intervalMillis()),
  RETRANSMIT_MULT("retransmitMult", 1, 100, set -> set.gossip().retransmitMult()),
  GOSSIP_TO_THE_DEAD("gossipToTheDeadMillis", 0, Range.ANY, set -> set.gossip().toTheDeadMillis()),
  PUSH_PULL_INTERVAL("pushPullIntervalMillis", 0, Range.ANY, set -> set.repair().pushPullMillis()),
  REJOIN_MIN("rejoinMinMillis", 1, Range.DAY, set -> set.repair().rejoinMinMillis()),
  REJOIN_MAX("rejoinMaxMillis", 1, Range.DAY, set -> set.repair().rejoinMaxMillis()),
  DEAD_NODE_RECLAIM("deadNodeReclaimMillis", 0, Range.ANY, set -> set.memory().reclaimMillis()),
  REAP_AFTER("reapAfterMillis", 1, Range.ANY, set -> set.memory().reapMillis()),
  TOMBSTONE_AFTER("tombstoneAfterMillis", 0, Range.ANY, set -> set.memory().tombstoneMillis()),
  LEAVE_TIMEOUT("leaveTimeoutMillis", 1, 60_000, set -> set.memory().leaveMillis()),
  MAX_MEMBERS("maxMembers", 1, 1_000_000, set -> set.memory().maxMembers()),
  DIGESTS("digests", set -> set.detection().digests()),
  FULL_EXCHANGE_INTERVAL(
      "fullExchangeIntervalMillis",
      1_000,
      30 * Range.DAY,
      set -> set.detection().fullExchangeMillis()),
  SELF_DOUBT("selfDoubt", set -> set.detection().selfDoubt()),
  ADAPTIVE_TIMEOUTS("adaptiveTimeouts", set -> set.detection().adaptiveTimeouts()),
  EVIDENCE("evidence", set -> set.detection().evidence()),
  WATCHERS("watchers", 0, 8, set -> set.detection().watchers()),
  GOSSIP_AT_ONCE("gossipAtOnce", set -> set.spreading().atOnce()),
  GOSSIP_TREE("gossipTree", set -> set.spreading().tree()),
  GOSSIP_FEEDBACK("gossipFeedback", set -> set.spreading().feedback()),
  GOSSIP_PACKETS_PER_SECOND(
      "gossipPacketsPerSecond", 1, 1_000_000, set -> set.spreading().packetsPerSecond()),
  FLAP_HALF_LIFE(
      "flapHalfLifeMillis", 0, 30 * Range.DAY, set -> set.operations().flapHalfLifeMillis()),
  LEAVE_ACKS("leaveAcks", 0, 16, set -> set.operations().leaveAcks()),
  PARTITION_PERCENT("partitionPercent", 0, 100, set -> set.operations().partitionPercent()),
  CANARY_INTERVAL(
      "canaryIntervalMillis", 0, 30 * Range.DAY, set -> set.operations().canaryMillis());

  /** An enum's constants cannot refer to its static fields. */
  private static final class Range {
    static final long DAY = 24 * 3_600_000L;
    static final long ANY = Long.MAX_VALUE;

    private Range() {}
  }

  private final String option;
  private final long min;
  private final long max;

  @SuppressWarnings("ImmutableEnumChecker") // The functions are stateless.
  private final ToLongFunction<ProtocolConfig> value;

  private final boolean toggle;

  Setting(String option, long min, long max, ToLongFunction<ProtocolConfig> value) {
    this(option, min, max, false, value);
  }

  Setting(String option, Predicate<ProtocolConfig> on) {
    this(option, 0, 1, true, config -> on.test(config) ? 1 : 0);
  }

  Setting(String option, long min, long max, boolean toggle, ToLongFunction<ProtocolConfig> value) {
    this.option = option;
    this.min = min;
    this.max = max;
    this.toggle = toggle;
    this.value = value;
  }

  /** Returns the setting for an option name. */
  public static Optional<Setting> of(String option) {
    return Stream.of(values()).filter(setting -> setting.option.equals(option)).findAny();
  }

  /** The name of its option. */
  public String option() {
    return option;
  }

  /** Whether it is a boolean, represented as 1 or 0. */
  public boolean isSwitch() {
    return toggle;
  }

  /** Returns its value in a configuration. */
  public long in(ProtocolConfig config) {
    return value.applyAsLong(config);
  }

  /**
   * The value, if it is within the range.
   *
   * @throws IllegalArgumentException naming the option, its range and the value
   */
  public long checked(long given) {
    if (given < min || given > max) {
      String range = max == Range.ANY ? "be at least " + min : "be between " + min + " and " + max;
      String rule = toggle ? "be 0 or 1" : range;
      throw new IllegalArgumentException(option + " must " + rule + ", was " + given);
    }
    return given;
  }

  /**
   * Returns a copy of a profile with the given values.
   *
   * @throws IllegalArgumentException if a value is out of range, or two values conflict
   */
  public static ProtocolConfig change(ProtocolConfig profile, Map<Setting, Long> changed) {
    Map<Setting, Long> all = new EnumMap<>(Setting.class);
    for (Setting setting : values()) {
      Long other = changed.get(setting);
      all.put(setting, other == null ? setting.in(profile) : setting.checked(other));
    }
    // Tree broadcasts and feedback depend on immediate gossip, so disabling it disables them too,
    // unless they are set explicitly.
    if (all.getOrDefault(GOSSIP_AT_ONCE, 1L) == 0) {
      all.put(GOSSIP_TREE, changed.getOrDefault(GOSSIP_TREE, 0L));
      all.put(GOSSIP_FEEDBACK, changed.getOrDefault(GOSSIP_FEEDBACK, 0L));
    }
    return new Values(all).over(profile);
  }

  private record Values(Map<Setting, Long> all) {
    private long millis(Setting setting) {
      return all.getOrDefault(setting, 0L);
    }

    private int count(Setting setting) {
      return (int) millis(setting); // The range of every count fits into an int.
    }

    private boolean on(Setting setting) {
      return millis(setting) == 1;
    }

    private ProtocolConfig over(ProtocolConfig profile) {
      return new ProtocolConfig(
              new Probing(
                  millis(PROBE_INTERVAL),
                  millis(PROBE_TIMEOUT),
                  count(INDIRECT_CHECKS),
                  on(TCP_PINGS),
                  count(AWARENESS_MAX)),
              new Suspicions(count(SUSPICION_MULT), count(SUSPICION_MAX_MULT)),
              new Gossiping(
                  count(GOSSIP_NODES),
                  millis(GOSSIP_INTERVAL),
                  count(RETRANSMIT_MULT),
                  millis(GOSSIP_TO_THE_DEAD),
                  profile.gossip().packetBytes()),
              new Repair(millis(PUSH_PULL_INTERVAL), millis(REJOIN_MIN), millis(REJOIN_MAX)),
              new Memory(
                  millis(DEAD_NODE_RECLAIM),
                  millis(REAP_AFTER),
                  millis(TOMBSTONE_AFTER),
                  millis(LEAVE_TIMEOUT),
                  count(MAX_MEMBERS)),
              profile.lifeguard(),
              profile.departures(),
              new Detection(
                  on(DIGESTS),
                  millis(FULL_EXCHANGE_INTERVAL),
                  on(SELF_DOUBT),
                  on(ADAPTIVE_TIMEOUTS),
                  on(EVIDENCE),
                  count(WATCHERS)),
              new Operations(
                  millis(FLAP_HALF_LIFE),
                  count(LEAVE_ACKS),
                  count(PARTITION_PERCENT),
                  millis(CANARY_INTERVAL)))
          .with(
              new Spreading(
                  on(GOSSIP_AT_ONCE),
                  on(GOSSIP_TREE),
                  on(GOSSIP_FEEDBACK),
                  count(GOSSIP_PACKETS_PER_SECOND)));
    }
  }
}
