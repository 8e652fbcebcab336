package io.gossip.shareddata.raft.client;

import io.gossip.shareddata.raft.message.TermWitness;
import io.gossip.shareddata.raft.model.GroupView;
import org.jspecify.annotations.Nullable;

/** What a node knows that helps to route its calls. */
public interface CallerContext {
  /** The group that this node follows; {@code null} if there is none yet. */
  @Nullable GroupView group();

  /** Whether this node's replica is the leader. */
  boolean leads();

  /** The term of this node's replica; {@code null} without one. */
  @Nullable TermWitness witness();
}
