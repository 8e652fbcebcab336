package io.gossip.node;

import io.gossip.core.protocol.Setting;
import io.gossip.node.internal.Rule;

/**
 * Options for spreading updates between gossip intervals. All features are enabled by default and
 * can be disabled individually to measure their effect.
 *
 * @param <T> the options type returned by the setters
 */
public class RumourOptions<T extends RumourOptions<T>> {
  private Boolean gossipAtOnce;
  private Boolean gossipTree;
  private Boolean gossipFeedback;
  private Integer gossipPacketsPerSecond;

  RumourOptions() {}

  RumourOptions(RumourOptions<?> other) {
    gossipAtOnce = other.gossipAtOnce;
    gossipTree = other.gossipTree;
    gossipFeedback = other.gossipFeedback;
    gossipPacketsPerSecond = other.gossipPacketsPerSecond;
  }

  @SuppressWarnings("unchecked")
  private T self() {
    return (T) this;
  }

  /**
   * Whether new updates are sent immediately, so that they reach all members within milliseconds.
   * If disabled, each hop waits for the next gossip interval, as in memberlist, and {@code
   * gossipTree} and {@code gossipFeedback} have no effect.
   */
  public T setGossipAtOnce(Boolean value) {
    gossipAtOnce = value;
    return self();
  }

  public Boolean getGossipAtOnce() {
    return gossipAtOnce;
  }

  /**
   * Whether vertx-gossip peers forward new updates along a tree built from the member names, so
   * that each peer receives about one packet. If disabled, each peer forwards to a few random
   * members. Requires {@code gossipAtOnce}.
   */
  public T setGossipTree(Boolean value) {
    gossipTree = value;
    return self();
  }

  public Boolean getGossipTree() {
    return gossipTree;
  }

  /**
   * Whether an update is retransmitted less often once it has been received back from other
   * members, and vertx-gossip peers are sent its ID instead of its content. This eliminates most
   * gossip traffic. If disabled, updates are retransmitted as in memberlist. Requires {@code
   * gossipAtOnce}.
   */
  public T setGossipFeedback(Boolean value) {
    gossipFeedback = value;
    return self();
  }

  public Boolean getGossipFeedback() {
    return gossipFeedback;
  }

  /**
   * Maximum number of packets per second sent between gossip intervals, 1 to 1,000,000. Updates
   * over the limit wait for the next interval, except user events: those are always forwarded, and
   * a second budget of this size paces the ones that this peer sends. A higher limit keeps latency
   * low during bursts; a lower one caps their traffic.
   */
  public T setGossipPacketsPerSecond(Integer value) {
    gossipPacketsPerSecond = Rule.checked(Setting.GOSSIP_PACKETS_PER_SECOND, value);
    return self();
  }

  public Integer getGossipPacketsPerSecond() {
    return gossipPacketsPerSecond;
  }
}
