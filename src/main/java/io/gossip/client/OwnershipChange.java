package io.gossip.client;

/**
 * A change of key ownership. The library does not know which keys exist, so the application tests
 * the keys that it holds.
 *
 * @param previous the assignment in the handler's previous call; it has no members in the first
 * @param current the new assignment
 */
public record OwnershipChange(KeyAssignment previous, KeyAssignment current) {
  /** Returns whether this peer has become the owner of the key. */
  public boolean gained(String key) {
    return !previous.isSelfOwner(key) && current.isSelfOwner(key);
  }

  /** Returns whether this peer was the owner of the key and no longer is. */
  public boolean lost(String key) {
    return previous.isSelfOwner(key) && !current.isSelfOwner(key);
  }
}
