package io.gossip.client;

import io.gossip.config.input.OptionRule;
import io.gossip.services.keyed.Settings;
import org.jspecify.annotations.NullMarked;

/** Options for serving a {@link KeyedService}. Use the same ones on all members. */
@NullMarked
public final class KeyedOptions {
  public static final int DEFAULT_MAX_ACTIVE_KEYS = 100_000;
  public static final long DEFAULT_IDLE_MILLIS = 120_000;
  public static final long DEFAULT_TIMEOUT_MILLIS = 10_000;
  public static final long DEFAULT_TAKEOVER_DELAY_MILLIS = Settings.DEFAULT_TAKEOVER_DELAY_MILLIS;

  private static final long MAX_MILLIS = 366L * 24 * 60 * 60 * 1_000;

  private boolean exclusive = true;
  private int maxActiveKeys = DEFAULT_MAX_ACTIVE_KEYS;
  private long idleMillis = DEFAULT_IDLE_MILLIS;
  private long timeoutMillis = DEFAULT_TIMEOUT_MILLIS;
  private long takeoverDelayMillis = DEFAULT_TAKEOVER_DELAY_MILLIS;

  /** Creates the default options. */
  public KeyedOptions() {}

  /** Copies the given options. */
  public KeyedOptions(KeyedOptions other) {
    exclusive = other.exclusive;
    maxActiveKeys = other.maxActiveKeys;
    idleMillis = other.idleMillis;
    timeoutMillis = other.timeoutMillis;
    takeoverDelayMillis = other.takeoverDelayMillis;
  }

  /**
   * Sets whether a member serves only while shared data confirms it, and gives each instance a
   * {@linkplain ActiveKey#token fencing token}. An instance can still overlap with its successor,
   * so the store must check the token. The default is true, which requires shared data. With false,
   * each side of a network partition can serve all keys.
   */
  public KeyedOptions setExclusive(boolean value) {
    exclusive = value;
    return this;
  }

  public boolean isExclusive() {
    return exclusive;
  }

  /**
   * Sets the maximum number of instances on this member, at least 1. At the limit, a new key waits
   * for the release of the least recently used one.
   */
  public KeyedOptions setMaxActiveKeys(int value) {
    maxActiveKeys = OptionRule.range("maxActiveKeys", value, 1, Integer.MAX_VALUE);
    return this;
  }

  public int getMaxActiveKeys() {
    return maxActiveKeys;
  }

  /** Sets the time without a request after which a key is released, from 1 ms to 366 days. */
  public KeyedOptions setIdleMillis(long value) {
    idleMillis = duration("idleMillis", value, 1);
    return this;
  }

  public long getIdleMillis() {
    return idleMillis;
  }

  /**
   * Sets the time limit for each call of load, handle and release, from 1 ms to 366 days. It starts
   * when the function is called, and again whenever an earlier call completes, behind which it may
   * have waited in the store. After it, the instance is given up, and the key can be loaded again.
   * A release that fails is repeated for this long.
   */
  public KeyedOptions setTimeoutMillis(long value) {
    timeoutMillis = duration("timeoutMillis", value, 1);
    return this;
  }

  public long getTimeoutMillis() {
    return timeoutMillis;
  }

  /**
   * Sets how long a member that has lost most of the cluster to silence waits before it loads the
   * keys of the lost members, from 0 to 366 days, counted from the start of the silence. Confirmed
   * crashes cause no wait. A member whose seeds are silent or unresolved serves no key for this
   * long after the start of its peer.
   */
  public KeyedOptions setTakeoverDelayMillis(long value) {
    takeoverDelayMillis = duration("takeoverDelayMillis", value, 0);
    return this;
  }

  public long getTakeoverDelayMillis() {
    return takeoverDelayMillis;
  }

  Settings toSettings() {
    return new Settings(exclusive, maxActiveKeys, idleMillis, timeoutMillis, takeoverDelayMillis);
  }

  static long duration(String field, long value, long least) {
    if (value < least || value > MAX_MILLIS) {
      throw OptionRule.broken(field, "be between " + least + " and " + MAX_MILLIS, value);
    }
    return value;
  }
}
