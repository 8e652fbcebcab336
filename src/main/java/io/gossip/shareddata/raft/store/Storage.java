package io.gossip.shareddata.raft.store;

/** The disk of a durable node, and what it contained at startup. */
public record Storage(Disk disk, StoredState contents) {
  /**
   * Reads the disk. Blocks.
   *
   * @throws IllegalArgumentException if rows are missing or malformed
   */
  public static Storage read(Disk disk) {
    return new Storage(disk, new StoredState(disk));
  }
}
