package io.gossip.shareddata.raft.rules;

import io.gossip.shareddata.raft.message.NodeReport.Verdict;

/** What {@link GroupRules} tells a node to do. */
public sealed interface Action {
  /** The actions that need no further detail. */
  enum Simple implements Action {
    NONE,
    /** Take the group that the event names. */
    ADOPT,
    /** Ask all nodes to agree on the first group, or on the successor of a lost one. */
    PROPOSE,
    /** Take part in the proposal of the event. */
    PROMISE,
    /** Do not start: the stored data is not the expected one. */
    REFUSE_TO_START,
    /** Run the stored replica. */
    RESUME,
    /** Create a group that continues this node's copy, with this node as its only voter. */
    CONTINUE_ALONE,
    /** Stop the replica, and keep its data as a spare copy. */
    STOP_REPLICA,
    /** Ask the leader to commit an entry, which shows that the group outlives the spare copy. */
    REQUEST_COMMIT,
    /** Drop the spare copy. */
    DROP_SPARE,
    /** Remove the stored copy. */
    ERASE,
    /** Leave the copy with a node that stays, and then close. */
    PASS_COPY,
    CLOSE
  }

  /** Start the replica with this number, in place of any other. */
  record StartReplica(long number) implements Action {}

  /** Leave this node's group for another one. */
  record Follow(DataSet dataSet, Reason reason) implements Action {}

  /** Tell all nodes which of several in-memory groups stays. */
  record Choose(Verdict verdict) implements Action {}

  /** Why a node may leave its group. */
  enum Reason {
    /** The other group has all its writes, or it holds none. */
    NOTHING_LOST,
    /** The other group is the recovery that it has agreed to. */
    RECOVERY,
    /** An operator or the merge of in-memory groups has chosen the other data. */
    VERDICT
  }
}
