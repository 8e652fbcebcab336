package io.gossip.shareddata.raft.rules;

import io.gossip.shareddata.raft.message.ControlMessage;
import io.gossip.shareddata.raft.model.Group;

/** The occasions on which {@link GroupRules} decides. */
public sealed interface Event {
  /**
   * Time has passed, or the facts have changed.
   *
   * @param groupWanted whether a call, a copy or another node waits for a working group
   */
  record Tick(boolean groupWanted) implements Event {}

  /** A node without a group has heard of one. */
  record Heard(Group group) implements Event {}

  /**
   * The process has read its disk.
   *
   * @param soleVoter whether the disk makes it the only voter
   * @param seated whether the disk has a replica that may still belong to the group
   */
  record Restarted(Group group, boolean soleVoter, boolean seated) implements Event {}

  /** A member of this node's group has addressed the replica with this number. */
  record Invited(long replica) implements Event {}

  /**
   * Another node proposes a group.
   *
   * @param lostHasQuorum whether this node sees a quorum of the view that is said to be lost
   */
  record Proposed(ControlMessage.Propose proposal, boolean commanded, boolean lostHasQuorum)
      implements Event {}

  /**
   * This node wants to close or give up its seat.
   *
   * @param lastNode whether all nodes that could take the data are closing too
   * @param stranded whether the quorum is missing, and too few nodes remain or no recovery is due
   */
  record Closing(boolean lastNode, boolean stranded) implements Event {}
}
