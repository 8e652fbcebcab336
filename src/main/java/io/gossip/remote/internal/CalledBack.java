package io.gossip.remote.internal;

import io.gossip.member.internal.QuorumStatus;

/**
 * What a peer said when it was asked to connect to this host.
 *
 * @param answered whether it understood the question; strangers do not, and the rest says nothing
 * @param reached whether it could connect
 * @param clockAheadMillis of its clock before this host's, less than a round trip wrong
 * @param quorum what the peer knows about the Raft quorum
 */
public record CalledBack(
    boolean answered, boolean reached, long clockAheadMillis, QuorumStatus quorum) {
  /** A reply without a quorum status. */
  public CalledBack(boolean answered, boolean reached, long clockAheadMillis) {
    this(answered, reached, clockAheadMillis, QuorumStatus.UNKNOWN);
  }
}
