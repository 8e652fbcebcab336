package io.gossip.member;

import java.util.OptionalLong;

/**
 * A snapshot of one entry in a peer's shared state.
 *
 * @param peer the owner, which is the only writer
 * @param value UTF-8 encoded JSON; empty if the entry was removed
 * @param since the time at which this peer received the entry, in epoch milliseconds
 * @param expiresAt the expiry time, in epoch milliseconds on this peer's clock; empty for no expiry
 * @param channel the channel whose members can see the entry; empty for all members
 * @param stale whether the entry was restored from an earlier run and has not been confirmed since
 */
public record StateEntry(
    String peer,
    String key,
    Bytes value,
    StateVersion version,
    long since,
    OptionalLong expiresAt,
    String channel,
    boolean stale) {
  /** The prefix of keys reserved for the peer itself. Applications cannot write them. */
  public static final String RESERVED = "gossip.";

  /**
   * The prefix of keys reserved for the cluster manager. They have a separate size limit and do not
   * count against the application's. Applications cannot write them, and they are neither published
   * on the event bus nor persisted.
   */
  public static final String CLUSTER = "vertx.";

  /** Returns whether a key is reserved for the cluster manager. */
  public static boolean ofCluster(String key) {
    return key.startsWith(CLUSTER);
  }

  /** Returns whether the entry was deleted, expired, or was removed with its owner. */
  public boolean gone() {
    return value.isEmpty();
  }

  /** Returns a copy of this entry without its value. */
  public StateEntry deleted() {
    return new StateEntry(
        peer, key, Bytes.EMPTY, version, since, OptionalLong.empty(), channel, false);
  }
}
