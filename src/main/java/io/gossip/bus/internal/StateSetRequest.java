package io.gossip.bus.internal;

import io.gossip.member.Bytes;

/**
 * A key to be written, as {@code gossip.state.set} takes it.
 *
 * @param value JSON
 * @param ttlMillis it lives; 0 for ever
 * @param channel empty for all
 * @param isTransient whether the key ends with the peer's run; the value is then a JSON object
 */
public record StateSetRequest(
    String key, Bytes value, long ttlMillis, String channel, boolean isTransient) {
  /** Creates a request for a key that is not transient. */
  public StateSetRequest(String key, Bytes value, long ttlMillis, String channel) {
    this(key, value, ttlMillis, channel, false);
  }
}
