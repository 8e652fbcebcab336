package io.gossip.integration.cluster.raft;

/**
 * How groups of replicas are founded and kept.
 *
 * @param expectNodes present before a group is founded
 * @param voters to have where there are as many nodes: 1, 3 or 5
 * @param replaceMillis a voter may be away before it is removed without a replacement
 * @param restartMillis a majority may be away before a new group is founded; {@link Long#MAX_VALUE}
 *     for never
 */
public record Settings(
    int expectNodes, int voters, long replaceMillis, long restartMillis, Limits limits) {}
