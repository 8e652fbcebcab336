package io.gossip.integration.cluster.raft.model;

/**
 * How groups of replicas are founded and kept.
 *
 * @param expectNodes present before a group is founded
 * @param voters to have where there are as many nodes: 1, 3 or 5
 * @param replaceMillis a voter may be away before it is removed without a replacement
 * @param restartMillis a majority may be away before a new group is founded; {@link Long#MAX_VALUE}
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

  /** The settings of a node that may vote and accepts any data. */
  public Settings(
      int expectNodes, int voters, long replaceMillis, long restartMillis, Limits limits) {
    this(expectNodes, voters, replaceMillis, restartMillis, limits, false, 0);
  }
}
