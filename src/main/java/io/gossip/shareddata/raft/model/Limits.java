package io.gossip.shareddata.raft.model;

/**
 * Bounds on the memory that shared data uses. The names are those of the cluster options.
 *
 * @param maxValueBytes size of one encoded key or value
 * @param maxDataBytes heap that maps, counters and locks take
 * @param maxQueuedCalls unanswered calls of one node
 * @param maxQueuedBytes size of those calls
 */
public record Limits(
    int maxValueBytes, long maxDataBytes, int maxQueuedCalls, long maxQueuedBytes) {
  private static final long MIB = 1024 * 1024;

  /** How much the log may grow before a snapshot is due. */
  public long logBytes() {
    return Math.max(MIB, Math.min(16 * MIB, maxDataBytes / 16));
  }
}
