package io.gossip.node;

import io.gossip.core.protocol.Setting;
import io.gossip.node.internal.Rule;

/**
 * Protocol timing options. Unset options take their values from the profile. Each setter validates
 * its own value; constraints between options are validated when the peer is created.
 *
 * @param <T> the options type returned by the setters
 */
public class ProtocolOptions<T extends ProtocolOptions<T>> extends OperationsOptions<T> {
  private Long probeIntervalMillis;
  private Long probeTimeoutMillis;
  private Integer indirectChecks;
  private Boolean tcpPings;
  private Integer awarenessMaxMultiplier;
  private Integer suspicionMult;
  private Integer suspicionMaxTimeoutMult;
  private Integer gossipNodes;
  private Long gossipIntervalMillis;
  private Integer retransmitMult;
  private Long gossipToTheDeadMillis;
  private Long pushPullIntervalMillis;
  private Long rejoinMinMillis;
  private Long rejoinMaxMillis;
  private Long deadNodeReclaimMillis;
  private Long reapAfterMillis;
  private Long tombstoneAfterMillis;
  private Long leaveTimeoutMillis;
  private Integer maxMembers;
  private Boolean digests;
  private Long fullExchangeIntervalMillis;
  private Boolean selfDoubt;
  private Boolean adaptiveTimeouts;
  private Boolean evidence;
  private Integer watchers;

  ProtocolOptions() {}

  ProtocolOptions(ProtocolOptions<?> other) {
    super(other);
    probeIntervalMillis = other.probeIntervalMillis;
    probeTimeoutMillis = other.probeTimeoutMillis;
    indirectChecks = other.indirectChecks;
    tcpPings = other.tcpPings;
    awarenessMaxMultiplier = other.awarenessMaxMultiplier;
    suspicionMult = other.suspicionMult;
    suspicionMaxTimeoutMult = other.suspicionMaxTimeoutMult;
    gossipNodes = other.gossipNodes;
    gossipIntervalMillis = other.gossipIntervalMillis;
    retransmitMult = other.retransmitMult;
    gossipToTheDeadMillis = other.gossipToTheDeadMillis;
    pushPullIntervalMillis = other.pushPullIntervalMillis;
    rejoinMinMillis = other.rejoinMinMillis;
    rejoinMaxMillis = other.rejoinMaxMillis;
    deadNodeReclaimMillis = other.deadNodeReclaimMillis;
    reapAfterMillis = other.reapAfterMillis;
    tombstoneAfterMillis = other.tombstoneAfterMillis;
    leaveTimeoutMillis = other.leaveTimeoutMillis;
    maxMembers = other.maxMembers;
    digests = other.digests;
    fullExchangeIntervalMillis = other.fullExchangeIntervalMillis;
    selfDoubt = other.selfDoubt;
    adaptiveTimeouts = other.adaptiveTimeouts;
    evidence = other.evidence;
    watchers = other.watchers;
  }

  @SuppressWarnings("unchecked")
  private T self() {
    return (T) this;
  }

  /**
   * Interval between probes, from 1 ms to one day. A shorter interval detects failures sooner but
   * sends more packets. Must be greater than {@code probeTimeoutMillis}.
   */
  public T setProbeIntervalMillis(Long value) {
    probeIntervalMillis = Rule.checked(Setting.PROBE_INTERVAL, value);
    return self();
  }

  public Long getProbeIntervalMillis() {
    return probeIntervalMillis;
  }

  /**
   * Timeout of a direct ping, from 1 ms to one day. A longer timeout tolerates slow hosts; a
   * shorter one starts indirect probes sooner. Must be less than {@code probeIntervalMillis}.
   */
  public T setProbeTimeoutMillis(Long value) {
    probeTimeoutMillis = Rule.checked(Setting.PROBE_TIMEOUT, value);
    return self();
  }

  public Long getProbeTimeoutMillis() {
    return probeTimeoutMillis;
  }

  /**
   * Number of members asked to probe a target after a direct ping times out, 0 to 16. Higher values
   * distinguish packet loss from failure more reliably but send more packets.
   */
  public T setIndirectChecks(Integer value) {
    indirectChecks = Rule.checked(Setting.INDIRECT_CHECKS, value);
    return self();
  }

  public Integer getIndirectChecks() {
    return indirectChecks;
  }

  /**
   * Whether an unresponsive member is also pinged over TCP. This keeps members with broken UDP
   * connectivity in the cluster, at the cost of one connection per lost ping. If disabled, packets
   * do not fall back to TCP either.
   */
  public T setTcpPings(Boolean value) {
    tcpPings = value;
    return self();
  }

  public Boolean getTcpPings() {
    return tcpPings;
  }

  /**
   * Exclusive upper bound of Lifeguard's local health score, 1 to 64. Higher values let an
   * overloaded host slow its own probing further. 1 disables the slowdown.
   */
  public T setAwarenessMaxMultiplier(Integer value) {
    awarenessMaxMultiplier = Rule.checked(Setting.AWARENESS_MAX, value);
    return self();
  }

  public Integer getAwarenessMaxMultiplier() {
    return awarenessMaxMultiplier;
  }

  /**
   * Multiplier for the suspicion timeout, 1 to 100. Higher values reduce false positives; lower
   * values detect failures sooner.
   */
  public T setSuspicionMult(Integer value) {
    suspicionMult = Rule.checked(Setting.SUSPICION_MULT, value);
    return self();
  }

  public Integer getSuspicionMult() {
    return suspicionMult;
  }

  /**
   * Ratio of the maximum to the minimum suspicion timeout, 1 to 100. Higher values give less weight
   * to an unconfirmed suspicion, which may come from an unhealthy member.
   */
  public T setSuspicionMaxTimeoutMult(Integer value) {
    suspicionMaxTimeoutMult = Rule.checked(Setting.SUSPICION_MAX_MULT, value);
    return self();
  }

  public Integer getSuspicionMaxTimeoutMult() {
    return suspicionMaxTimeoutMult;
  }

  /**
   * Number of members to gossip to in each gossip interval, 1 to 64. Higher values spread updates
   * faster but send more packets.
   */
  public T setGossipNodes(Integer value) {
    gossipNodes = Rule.checked(Setting.GOSSIP_NODES, value);
    return self();
  }

  public Integer getGossipNodes() {
    return gossipNodes;
  }

  /**
   * Interval between gossip rounds while updates are queued, 1 to 60,000 ms. A shorter interval
   * spreads updates faster; a longer one packs more updates into each packet.
   */
  public T setGossipIntervalMillis(Long value) {
    gossipIntervalMillis = Rule.checked(Setting.GOSSIP_INTERVAL, value);
    return self();
  }

  public Long getGossipIntervalMillis() {
    return gossipIntervalMillis;
  }

  /**
   * Retransmission multiplier, 1 to 100. Each update is sent this many times, multiplied by log10(n
   * + 1) for n members. Higher values tolerate more packet loss but send more packets.
   */
  public T setRetransmitMult(Integer value) {
    retransmitMult = Rule.checked(Setting.RETRANSMIT_MULT, value);
    return self();
  }

  public Integer getRetransmitMult() {
    return retransmitMult;
  }

  /**
   * How long failed members continue to receive gossip so that they can refute the failure, in
   * milliseconds, at least 0. A longer period helps wrongly failed members recover; a shorter one
   * wastes fewer packets.
   */
  public T setGossipToTheDeadMillis(Long value) {
    gossipToTheDeadMillis = Rule.checked(Setting.GOSSIP_TO_THE_DEAD, value);
    return self();
  }

  public Long getGossipToTheDeadMillis() {
    return gossipToTheDeadMillis;
  }

  /**
   * Interval between full state exchanges (push/pull) in a cluster of up to 32 members, in
   * milliseconds. 0 disables them. A shorter interval repairs missed updates sooner, at a cost in
   * traffic proportional to the cluster size.
   */
  public T setPushPullIntervalMillis(Long value) {
    pushPullIntervalMillis = Rule.checked(Setting.PUSH_PULL_INTERVAL, value);
    return self();
  }

  public Long getPushPullIntervalMillis() {
    return pushPullIntervalMillis;
  }

  /**
   * Initial delay before retrying seeds and failed members, from 1 ms to one day. A shorter delay
   * finds the cluster sooner. Must not exceed {@code rejoinMaxMillis}. The cluster manager lowers
   * the default to 100.
   */
  public T setRejoinMinMillis(Long value) {
    rejoinMinMillis = Rule.checked(Setting.REJOIN_MIN, value);
    return self();
  }

  public Long getRejoinMinMillis() {
    return rejoinMinMillis;
  }

  /**
   * Maximum delay between retries of seeds and failed members, from 1 ms to one day. Each delay has
   * 50% jitter. A shorter delay heals partitions sooner; a longer one sends less traffic to
   * unreachable members.
   */
  public T setRejoinMaxMillis(Long value) {
    rejoinMaxMillis = Rule.checked(Setting.REJOIN_MAX, value);
    return self();
  }

  public Long getRejoinMaxMillis() {
    return rejoinMaxMillis;
  }

  /**
   * Time after which a failed member's name can be reused at another address, in milliseconds. 0
   * means never. A shorter time lets a restarted host rejoin with a new address sooner; a longer
   * one gives more protection against name takeover.
   */
  public T setDeadNodeReclaimMillis(Long value) {
    deadNodeReclaimMillis = Rule.checked(Setting.DEAD_NODE_RECLAIM, value);
    return self();
  }

  public Long getDeadNodeReclaimMillis() {
    return deadNodeReclaimMillis;
  }

  /**
   * How long failed and left members remain in the member list, in milliseconds, at least 1. A
   * longer time increases memory use and the size of each push/pull.
   */
  public T setReapAfterMillis(Long value) {
    reapAfterMillis = Rule.checked(Setting.REAP_AFTER, value);
    return self();
  }

  public Long getReapAfterMillis() {
    return reapAfterMillis;
  }

  /**
   * How long a tombstone is kept after a member is removed from the list, in milliseconds, at least
   * 0. Tombstones prevent stale updates from reviving the member. A shorter time frees memory
   * sooner.
   */
  public T setTombstoneAfterMillis(Long value) {
    tombstoneAfterMillis = Rule.checked(Setting.TOMBSTONE_AFTER, value);
    return self();
  }

  public Long getTombstoneAfterMillis() {
    return tombstoneAfterMillis;
  }

  /**
   * Maximum duration of a graceful leave, 1 to 60,000 ms. A longer timeout notifies more members
   * and sends more of the queued user events and broadcast messages; a shorter one speeds up
   * shutdown.
   */
  public T setLeaveTimeoutMillis(Long value) {
    leaveTimeoutMillis = Rule.checked(Setting.LEAVE_TIMEOUT, value);
    return self();
  }

  public Long getLeaveTimeoutMillis() {
    return leaveTimeoutMillis;
  }

  /**
   * Maximum size of the member table, 1 to 1,000,000. Additional members are rejected and counted.
   * The limit bounds the memory that an attacker can consume.
   */
  public T setMaxMembers(Integer value) {
    maxMembers = Rule.checked(Setting.MAX_MEMBERS, value);
    return self();
  }

  public Integer getMaxMembers() {
    return maxMembers;
  }

  /**
   * Whether acks between vertx-gossip peers carry a digest of the view, so that peers exchange only
   * their differences. This avoids almost all full state exchanges. If disabled, peers exchange
   * full state as in memberlist.
   */
  public T setDigests(Boolean value) {
    digests = value;
    return self();
  }

  public Boolean getDigests() {
    return digests;
  }

  /**
   * Approximate interval between full state exchanges across the whole cluster while {@code
   * digests} is enabled, from 1,000 ms to 30 days. These exchanges are a fallback for digest
   * synchronization. Longer intervals reduce traffic.
   */
  public T setFullExchangeIntervalMillis(Long value) {
    fullExchangeIntervalMillis = Rule.checked(Setting.FULL_EXCHANGE_INTERVAL, value);
    return self();
  }

  public Long getFullExchangeIntervalMillis() {
    return fullExchangeIntervalMillis;
  }

  /**
   * Whether a peer temporarily distrusts its own timeouts, and notifies other members, after its
   * timers fire late or it stops receiving traffic. This prevents a stalled host from suspecting
   * healthy members.
   */
  public T setSelfDoubt(Boolean value) {
    selfDoubt = value;
    return self();
  }

  public Boolean getSelfDoubt() {
    return selfDoubt;
  }

  /**
   * Whether the direct ping timeout adapts to each member's round-trip time, between 20 ms and
   * {@code probeTimeoutMillis}. On a fast network, indirect probes then start within tens of
   * milliseconds. If disabled, the full timeout always applies.
   */
  public T setAdaptiveTimeouts(Boolean value) {
    adaptiveTimeouts = value;
    return self();
  }

  public Boolean getAdaptiveTimeouts() {
    return adaptiveTimeouts;
  }

  /**
   * Whether a member is declared failed immediately if it does not respond to pings, its port
   * refuses two connections, and another vertx-gossip peer confirms this. A crashed process is then
   * detected without waiting for the suspicion timeout, which still applies to unresponsive hosts.
   */
  public T setEvidence(Boolean value) {
    evidence = value;
    return self();
  }

  public Boolean getEvidence() {
    return evidence;
  }

  /**
   * Number of members to which this peer keeps an idle TCP connection to detect crashes
   * immediately, 0 to 8. 0 disables these monitoring connections. Higher values tolerate more
   * broken connections but keep more sockets open.
   */
  public T setWatchers(Integer value) {
    watchers = Rule.checked(Setting.WATCHERS, value);
    return self();
  }

  public Integer getWatchers() {
    return watchers;
  }
}
