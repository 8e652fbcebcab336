package io.gossip.services.keyed;

import io.gossip.services.MinorityWait;

/**
 * How an endpoint serves its keys.
 *
 * @param idleMillis the time without a request after which a key is released
 * @param timeoutMillis the limit for each load, request and release
 * @param takeoverDelayMillis how long a minority waits; see {@link MinorityWait}
 */
public record Settings(
    boolean exclusive,
    int maxActiveKeys,
    long idleMillis,
    long timeoutMillis,
    long takeoverDelayMillis) {
  public static final long DEFAULT_TAKEOVER_DELAY_MILLIS = 30_000;

  /** The most requests that one endpoint has unanswered, and the most that wait for its keys. */
  public static final int MAX_REQUESTS = 100_000;

  /** The same limits in bytes, and the limit of the queue to each other endpoint. */
  public static final int MAX_BYTES = 64 * 1024 * 1024;

  /** Ends the message about either limit. */
  static final String SHARE = ", of which one key may use half of what the others leave";

  /** The size limit of an encoded request or response, including its headers. */
  public static final int MAX_PAYLOAD_BYTES = 512 * 1024;

  /** The size limit of a key in UTF-8. */
  public static final int MAX_KEY_BYTES = 1_024;

  public Settings(boolean exclusive, int maxActiveKeys, long idleMillis, long timeoutMillis) {
    this(exclusive, maxActiveKeys, idleMillis, timeoutMillis, DEFAULT_TAKEOVER_DELAY_MILLIS);
  }
}
