package io.gossip.node;

import io.gossip.config.input.OptionRule;
import io.gossip.core.protocol.Setting;
import io.gossip.member.HostAndPort;
import io.gossip.node.internal.Rule;

/**
 * Options for handling and observing outages. Unset options use their defaults.
 *
 * @param <T> the options type returned by the setters
 */
public class OperationsOptions<T extends OperationsOptions<T>> extends StateOptions<T> {
  private Long flapHalfLifeMillis;
  private Integer leaveAcks;
  private Integer partitionPercent;
  private Long canaryIntervalMillis;
  private String dnsServer;

  OperationsOptions() {}

  OperationsOptions(OperationsOptions<?> other) {
    super(other);
    flapHalfLifeMillis = other.flapHalfLifeMillis;
    leaveAcks = other.leaveAcks;
    partitionPercent = other.partitionPercent;
    canaryIntervalMillis = other.canaryIntervalMillis;
    dnsServer = other.dnsServer;
  }

  @SuppressWarnings("unchecked")
  private T self() {
    return (T) this;
  }

  /**
   * Half-life of the penalty that extends the suspicion timeout of a flapping member, in
   * milliseconds, from 0 to 30 days. 0 disables the penalty.
   */
  public T setFlapHalfLifeMillis(Long value) {
    flapHalfLifeMillis = Rule.checked(Setting.FLAP_HALF_LIFE, value);
    return self();
  }

  public Long getFlapHalfLifeMillis() {
    return flapHalfLifeMillis;
  }

  /**
   * Number of members that are notified of a leave directly and must acknowledge it, 0 to 16.
   * Higher values make it less likely that a leave is mistaken for a failure. {@code
   * leaveTimeoutMillis} still applies.
   */
  public T setLeaveAcks(Integer value) {
    leaveAcks = Rule.checked(Setting.LEAVE_ACKS, value);
    return self();
  }

  public Integer getLeaveAcks() {
    return leaveAcks;
  }

  /**
   * Percentage of the cluster that must be lost at once for a network partition to be suspected, 0
   * to 100. 0 disables partition detection. Lower values detect smaller partitions but mistake more
   * host outages for one.
   */
  public T setPartitionPercent(Integer value) {
    partitionPercent = Rule.checked(Setting.PARTITION_PERCENT, value);
    return self();
  }

  public Integer getPartitionPercent() {
    return partitionPercent;
  }

  /**
   * Approximate interval at which one peer in the cluster sends a canary broadcast to measure
   * dissemination time for {@code gossip.stats} and {@code /metrics}, from 1,000 ms to 30 days.
   * Defaults to 180,000; 0 disables canaries. Each canary costs one small message per peer.
   */
  public T setCanaryIntervalMillis(Long value) {
    if (value != null && value > 0 && value < 1_000) {
      throw OptionRule.broken(Setting.CANARY_INTERVAL.option(), "be 0 or at least 1000", value);
    }
    canaryIntervalMillis = Rule.checked(Setting.CANARY_INTERVAL, value);
    return self();
  }

  public Long getCanaryIntervalMillis() {
    return canaryIntervalMillis;
  }

  /**
   * DNS server used to resolve seeds, as {@code HOST} or {@code HOST:PORT}. The host must be an IP
   * address, and the port defaults to 53. If not set, the system resolver is used.
   */
  public T setDnsServer(String value) {
    if (value != null && !HostAndPort.parse(Rule.hostAndPort("dnsServer", value), 53).literal()) {
      throw OptionRule.broken("dnsServer", "be an IP address with an optional port", value);
    }
    dnsServer = value;
    return self();
  }

  public String getDnsServer() {
    return dnsServer;
  }
}
