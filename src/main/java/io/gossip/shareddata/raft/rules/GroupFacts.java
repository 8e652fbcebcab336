package io.gossip.shareddata.raft.rules;

import io.gossip.shareddata.raft.data.WriteHistory;
import io.gossip.shareddata.raft.message.NodeReport.Verdict;
import io.gossip.shareddata.raft.model.Group;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Everything that {@link GroupRules} may consider.
 *
 * @param own the group that this node follows; {@code null} if there is none yet
 * @param others the groups that other present nodes follow
 * @param verdicts the choices between groups that are in force
 */
public record GroupFacts(
    Self self,
    Seat seat,
    Voters voters,
    @Nullable DataSet own,
    List<DataSet> others,
    List<Verdict> verdicts) {
  /**
   * This node.
   *
   * @param dataId the only data that it may use; 0 for any
   * @param canHost whether it may start a replica
   * @param attached whether it has ever seen its group with a quorum
   * @param promised the succession of a recovery that it has agreed to; 0 for none
   */
  public record Self(String id, long dataId, boolean canHost, boolean attached, long promised) {
    boolean accepts(Group group) {
      return dataId == 0 || dataId == group.dataId();
    }
  }

  /** The state of the local replica. */
  public enum Running {
    NONE,
    CATCHING_UP,
    CAUGHT_UP,
    /** It has ended, has thrown, has less than it acknowledged, or has diverged from its leader. */
    UNUSABLE
  }

  /** The data that a node holds in memory apart from a running replica. */
  public enum Spare {
    NONE,
    /** It may be the most advanced copy that is left. */
    UNCONFIRMED,
    /** The leader has committed an entry since, or the running replica has got as far. */
    SUPERSEDED
  }

  /**
   * This node's replica and data.
   *
   * @param latest the number of its latest replica in its group; -1 for none
   * @param history the writes that it holds; computed only if other groups exist
   * @param erasable whether its disk holds data, and all voters have disks
   * @param headStartOver whether the first voter has had time to ask for votes
   */
  public record Seat(
      Running running,
      long latest,
      WriteHistory history,
      boolean holdsCopy,
      Spare spare,
      boolean erasable,
      boolean headStartOver) {}

  /**
   * The voters of this node's group.
   *
   * @param present whether a majority of them is
   * @param ended whether none of the missing ones can return, or the group has no witness
   * @param handedOver whether a missing one of a group with a witness has closed in order, or a
   *     live member is unknown yet
   * @param overdue whether the quorum has been missing for {@code restartMillis}
   * @param declaredLost whether an operator has asked this node to recover
   */
  public record Voters(
      boolean present, boolean ended, boolean handedOver, boolean overdue, boolean declaredLost) {
    /** The voters of a group that has its quorum. */
    public static final Voters PRESENT = new Voters(true, false, false, false, false);
  }
}
