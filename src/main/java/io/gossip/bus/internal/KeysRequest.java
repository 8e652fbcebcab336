package io.gossip.bus.internal;

import io.gossip.member.Bytes;

/**
 * What shall be done with the group's keys, as {@code gossip.keys} takes it.
 *
 * @param key 16, 24 or 32 bytes; none for a listing
 * @param force whether to proceed although members could be locked out
 */
public record KeysRequest(Operation operation, Bytes key, boolean force) {
  /** A rotation is install, use, remove. */
  public enum Operation {
    INSTALL,
    USE,
    REMOVE,
    LIST
  }
}
