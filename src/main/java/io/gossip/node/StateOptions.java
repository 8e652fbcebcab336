package io.gossip.node;

import io.gossip.config.input.OptionRule;

/**
 * Options for shared state. Unset options use their defaults.
 *
 * @param <T> the options type returned by the setters
 */
public class StateOptions<T extends StateOptions<T>> extends RumourOptions<T> {
  private static final long DAY = 24 * 3_600_000L;

  private Boolean state;
  private Long stateRepairIntervalMillis;
  private Long stateKeepAbsentMillis;
  private Long stateTombstoneMillis;
  private Long stateMaxBytes;
  private Long stateViewIntervalMillis;

  StateOptions() {}

  StateOptions(StateOptions<?> other) {
    super(other);
    state = other.state;
    stateRepairIntervalMillis = other.stateRepairIntervalMillis;
    stateKeepAbsentMillis = other.stateKeepAbsentMillis;
    stateTombstoneMillis = other.stateTombstoneMillis;
    stateMaxBytes = other.stateMaxBytes;
    stateViewIntervalMillis = other.stateViewIntervalMillis;
  }

  @SuppressWarnings("unchecked")
  private T self() {
    return (T) this;
  }

  /**
   * Whether shared state is enabled. Defaults to true. If disabled, writes are rejected and the
   * entries of other members are not stored.
   */
  public T setState(Boolean value) {
    state = value;
    return self();
  }

  public Boolean getState() {
    return state;
  }

  /**
   * Interval between shared state comparisons with another peer, from 100 ms to one day. Defaults
   * to 5,000; 0 disables them. A shorter interval repairs missed updates sooner. Each comparison
   * sends a packet of about 20 bytes.
   */
  public T setStateRepairIntervalMillis(Long value) {
    if (value != null && value != 0) {
      OptionRule.range("stateRepairIntervalMillis", value, 100, DAY);
    }
    stateRepairIntervalMillis = value;
    return self();
  }

  public Long getStateRepairIntervalMillis() {
    return stateRepairIntervalMillis;
  }

  /**
   * How long the state of a failed or left member is kept, from 1,000 ms to 365 days. Defaults to
   * one day. Use the same value on all members.
   */
  public T setStateKeepAbsentMillis(Long value) {
    stateKeepAbsentMillis = OptionRule.range("stateKeepAbsentMillis", value, 1_000, 365 * DAY);
    return self();
  }

  public Long getStateKeepAbsentMillis() {
    return stateKeepAbsentMillis;
  }

  /**
   * How long the tombstone of a deleted key is kept, from 1,000 ms to 365 days. Defaults to 10
   * minutes. A peer that is absent for longer must fetch the owner's complete state. A shorter time
   * saves memory.
   */
  public T setStateTombstoneMillis(Long value) {
    stateTombstoneMillis = OptionRule.range("stateTombstoneMillis", value, 1_000, 365 * DAY);
    return self();
  }

  public Long getStateTombstoneMillis() {
    return stateTombstoneMillis;
  }

  /**
   * Maximum total size of the keys and values stored for all peers, at least 65,536 bytes. Defaults
   * to 64 MiB. At the limit, the state of the longest-absent member is evicted. If the state of the
   * live members does not fit, health is critical.
   */
  public T setStateMaxBytes(Long value) {
    stateMaxBytes = OptionRule.range("stateMaxBytes", value, 65_536, Long.MAX_VALUE);
    return self();
  }

  public Long getStateMaxBytes() {
    return stateMaxBytes;
  }

  /**
   * Minimum interval between updates of this peer's {@code gossip.view} key, from 100 ms to one
   * day. The key holds the peer's view digest and the members that it does not consider alive;
   * dashboards use it to compare views. Defaults to 10,000, or one second per member if that is
   * longer. 0 disables the key.
   */
  public T setStateViewIntervalMillis(Long value) {
    if (value != null && value != 0) {
      OptionRule.range("stateViewIntervalMillis", value, 100, DAY);
    }
    stateViewIntervalMillis = value;
    return self();
  }

  public Long getStateViewIntervalMillis() {
    return stateViewIntervalMillis;
  }
}
