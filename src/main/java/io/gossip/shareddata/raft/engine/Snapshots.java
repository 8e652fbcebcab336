package io.gossip.shareddata.raft.engine;

import io.gossip.shareddata.raft.message.RetainedLog;
import io.microraft.RaftNode;
import io.microraft.model.log.SnapshotChunk;
import io.microraft.report.RaftGroupMembers;
import io.microraft.report.RaftNodeReport;
import org.jspecify.annotations.Nullable;

/** Decides when a replica takes a snapshot, and releases the log entries that one covers. */
final class Snapshots {
  /** A fallback: snapshots are triggered by bytes, at moments that disturb no transfer. */
  static final int FALLBACK_ENTRIES = 200_000;

  private final RaftNode raft;
  private final RetainedLog log;
  private final LogTail tail;
  private final ReplicaData data;
  private @Nullable SnapshotChunk latest;

  Snapshots(RaftNode raft, RetainedLog log, LogTail tail, ReplicaData data) {
    this.raft = raft;
    this.log = log;
    this.tail = tail;
    this.data = data;
  }

  /**
   * The interval of MicroRaft's own snapshots for a restored log, whose capacity derives from it.
   * No multiple of it falls into that log: the data may be ahead of such an index, and would have
   * to be built again.
   */
  static int fallbackEntries(long snapshotIndex, long lastIndex) {
    int interval = Math.max(FALLBACK_ENTRIES, Math.toIntExact(2 * (lastIndex - snapshotIndex)));
    while (snapshotIndex / interval != lastIndex / interval) {
      interval++;
    }
    return interval;
  }

  /** One chunk, which describes the latest complete snapshot; {@code null} without one. */
  @Nullable SnapshotChunk latest() {
    return latest;
  }

  void reported(RaftNodeReport.RaftNodeReportReason reason) {
    boolean taken = reason == RaftNodeReport.RaftNodeReportReason.TAKE_SNAPSHOT;
    // Only now is the snapshot complete. Releasing entries earlier would leave a follower that
    // needs them with neither the entries nor a snapshot.
    if (taken || reason == RaftNodeReport.RaftNodeReportReason.INSTALL_SNAPSHOT) {
      latest = tail.latestChunk();
      log.snapshotted(data.state().bytes());
    }
    if (taken) {
      LogHead.repair(raft);
    }
  }

  /** The first snapshot is due at once, so that a new learner never has to replay the whole log. */
  boolean due() {
    return data.appliedIndex() > 0
        && !data.replaying()
        && (latest == null || log.snapshotDue(data.state().bytes()));
  }

  /**
   * Whether a snapshot on the leader would make a replica that is catching up start over. Under a
   * steady load, that replica would never finish.
   */
  boolean wouldDisturb(Followers followers) {
    // MicroRaft keeps entries behind a snapshot for voters, but not for learners.
    RaftGroupMembers members = raft.getEffectiveMembers();
    return members.getMembers().stream()
        .anyMatch(
            each ->
                followers.approaching(
                    each,
                    members.getVotingMembers().contains(each)
                        ? log.releasableIndex()
                        : data.appliedIndex()));
  }
}
