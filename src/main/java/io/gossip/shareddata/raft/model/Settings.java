package io.gossip.shareddata.raft.model;

/**
 * The settings for creating and maintaining Raft groups.
 *
 * @param expectNodes the number of nodes required to create a group
 * @param voters the number of voters if there are enough nodes: 1, 3 or 5
 * @param replaceMillis how long a voter may be absent before it is removed without a replacement
 * @param restartMillis how long the quorum may be missing before a recovery; {@link Long#MAX_VALUE}
 *     for never
 * @param client whether this node never votes, holds a copy or creates a group
 * @param dataId the only data that this node uses; 0 for any
 */
public record Settings(
    int expectNodes,
    int voters,
    long replaceMillis,
    long restartMillis,
    Limits limits,
    boolean client,
    long dataId) {
  /** Whether {@code expectNodes} nodes are present, not counting clients. */
  public boolean enoughToCreate(Host host) {
    return host.nodes().stream().filter(node -> !host.client(node)).count() >= expectNodes;
  }
}
