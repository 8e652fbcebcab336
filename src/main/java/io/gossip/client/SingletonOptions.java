package io.gossip.client;

import io.gossip.config.input.OptionRule;
import io.vertx.core.DeploymentOptions;
import java.util.Objects;

/** Options of a singleton verticle. */
public final class SingletonOptions {
  /** The default time for the verticle to start: one minute. */
  public static final long DEFAULT_START_TIMEOUT_MILLIS = 60_000;

  /** The default time for the verticle to stop: 20 seconds. */
  public static final long DEFAULT_STOP_TIMEOUT_MILLIS = 20_000;

  /** The default pause after a first failure: one second. */
  public static final long DEFAULT_RETRY_MILLIS = 1_000;

  /** The default time for which a minority waits before it starts the verticle: 30 seconds. */
  public static final long DEFAULT_TAKEOVER_DELAY_MILLIS = 30_000;

  private static final long MAX_MILLIS = 86_400_000;

  private boolean exclusive = true;
  private DeploymentOptions deploymentOptions = new DeploymentOptions();
  private long startTimeoutMillis = DEFAULT_START_TIMEOUT_MILLIS;
  private long stopTimeoutMillis = DEFAULT_STOP_TIMEOUT_MILLIS;
  private long retryMillis = DEFAULT_RETRY_MILLIS;
  private long takeoverDelayMillis = DEFAULT_TAKEOVER_DELAY_MILLIS;

  /** Creates the default options. */
  public SingletonOptions() {}

  /** Copies the given options. */
  public SingletonOptions(SingletonOptions other) {
    exclusive = other.exclusive;
    deploymentOptions = new DeploymentOptions(other.deploymentOptions);
    startTimeoutMillis = other.startTimeoutMillis;
    stopTimeoutMillis = other.stopTimeoutMillis;
    retryMillis = other.retryMillis;
    takeoverDelayMillis = other.takeoverDelayMillis;
  }

  /**
   * Sets whether an instance runs only while shared data confirms it. The default is true, which
   * requires shared data. With false, the singleton does not use shared data, and each side of a
   * network partition can run an instance. Use the same value on all members.
   *
   * @since 0.9.0
   */
  public SingletonOptions setExclusive(boolean value) {
    exclusive = value;
    return this;
  }

  /**
   * Returns whether an instance runs only while shared data confirms it.
   *
   * @since 0.9.0
   */
  public boolean isExclusive() {
    return exclusive;
  }

  /** Sets the verticle's configuration, threading model and number of instances on its member. */
  public SingletonOptions setDeploymentOptions(DeploymentOptions value) {
    Objects.requireNonNull(value, "deploymentOptions must not be null");
    if (value.getInstances() < 1) {
      throw OptionRule.broken("deploymentOptions.instances", "be at least 1", value.getInstances());
    }
    deploymentOptions = value;
    return this;
  }

  /** Returns the options with which the verticle is deployed. */
  public DeploymentOptions getDeploymentOptions() {
    return deploymentOptions;
  }

  /** Sets the time after which a start counts as failed, from 1 ms to one day. */
  public SingletonOptions setStartTimeoutMillis(long value) {
    startTimeoutMillis = millis("startTimeoutMillis", value);
    return this;
  }

  /** Returns the time after which a start counts as failed. */
  public long getStartTimeoutMillis() {
    return startTimeoutMillis;
  }

  /**
   * Sets how long other members wait for the verticle to stop, from 1 ms to one day. Its timers,
   * consumers, servers and clients are then closed, and another member takes over. Without the
   * cluster manager, the verticle first gets half of this time to answer its requests.
   */
  public SingletonOptions setStopTimeoutMillis(long value) {
    stopTimeoutMillis = millis("stopTimeoutMillis", value);
    return this;
  }

  /** Returns how long other members wait for the verticle to stop. */
  public long getStopTimeoutMillis() {
    return stopTimeoutMillis;
  }

  /**
   * Sets how long a member stays out of the election after a failure, from 1 ms to one day. The
   * pause doubles with each consecutive failure, up to 64 times this value.
   */
  public SingletonOptions setRetryMillis(long value) {
    retryMillis = millis("retryMillis", value);
    return this;
  }

  /** Returns the pause after a first failure. */
  public long getRetryMillis() {
    return retryMillis;
  }

  /**
   * Sets how long a member that has lost most of the cluster to silence waits before it starts the
   * verticle, from 0 (not at all) to one day, counted from the start of the silence. A member whose
   * seeds are silent or unresolved waits this long after the start of its peer. It has no effect on
   * an {@linkplain #setExclusive exclusive} singleton.
   */
  public SingletonOptions setTakeoverDelayMillis(long value) {
    if (value < 0 || value > MAX_MILLIS) {
      throw OptionRule.broken("takeoverDelayMillis", "be between 0 and " + MAX_MILLIS, value);
    }
    takeoverDelayMillis = value;
    return this;
  }

  /** Returns how long a member in the minority waits before it starts the verticle. */
  public long getTakeoverDelayMillis() {
    return takeoverDelayMillis;
  }

  private static long millis(String option, long value) {
    if (value < 1 || value > MAX_MILLIS) {
      throw OptionRule.broken(option, "be between 1 and " + MAX_MILLIS, value);
    }
    return value;
  }
}
