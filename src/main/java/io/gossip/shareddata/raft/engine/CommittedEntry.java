package io.gossip.shareddata.raft.engine;

import io.microraft.model.message.AppendEntriesRequest;
import io.microraft.model.message.InstallSnapshotRequest;
import io.microraft.model.message.RaftMessage;
import org.jspecify.annotations.NullMarked;

/**
 * The latest entry that a replica knows to be committed. Every later leader has it, unless a
 * majority of the voters has started from older copies of their directories.
 */
@NullMarked
record CommittedEntry(long index, int term) {
  static final CommittedEntry NONE = new CommittedEntry(0, 0);

  /**
   * Whether the message proves that its sender's log lacks this entry. That is normal for the
   * leader of an earlier term than the receiver's.
   */
  boolean missingAtSenderOf(RaftMessage message) {
    if (message instanceof AppendEntriesRequest append) {
      return excludedBy(append.getPreviousLogIndex(), append.getPreviousLogTerm())
          || append.getLogEntries().stream()
              .anyMatch(entry -> excludedBy(entry.getIndex(), entry.getTerm()));
    }
    return message instanceof InstallSnapshotRequest snapshot
        && excludedBy(snapshot.getSnapshotIndex(), snapshot.getSnapshotTerm());
  }

  /** Terms never fall along a log, so no log has both entries. */
  private boolean excludedBy(long otherIndex, int otherTerm) {
    return otherIndex > 0
        && ((otherIndex <= index && otherTerm > term) || (otherIndex >= index && otherTerm < term));
  }
}
