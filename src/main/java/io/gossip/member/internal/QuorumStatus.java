package io.gossip.member.internal;

/** What a member knows about the Raft quorum of the nodes with shared data. */
public enum QuorumStatus {
  /** No reachable node is known to use Raft. */
  UNKNOWN,
  /** Raft is in use, and no reachable node reports a lost quorum. */
  AVAILABLE,
  /** A reachable node reports a lost quorum. */
  LOST,
  /** A reachable node reports conflicting data, with or without a quorum. */
  CONFLICT
}
