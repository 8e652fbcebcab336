package io.gossip.shareddata.raft.store;

import io.gossip.shareddata.raft.data.BuiltData;
import io.gossip.shareddata.raft.data.DataCopy;
import io.gossip.shareddata.raft.data.DataStateMachine;
import io.gossip.shareddata.raft.data.LogClock;
import io.gossip.shareddata.raft.model.GroupView;
import io.gossip.shareddata.raft.model.Host;
import io.gossip.shareddata.raft.model.Operation;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The replica that a node found on its disk, with its data. Building the data takes seconds, so the
 * thread that reads the disk does it: on the event loop, it could get the node declared failed.
 *
 * @param data contains the committed entries if the replica can resume, and otherwise all entries
 * @param seated whether the stored view still has a place for this replica
 * @param parts a snapshot of the data if this node was the only voter; otherwise {@code null}
 */
public record StoredReplica(
    RestoredLog log, BuiltData data, boolean seated, @Nullable List<List<Operation>> parts) {

  /** Builds the data. Blocks. */
  static StoredReplica build(
      RestoredLog log, long committedIndex, @Nullable GroupView view, boolean retired) {
    boolean seated =
        view != null && log.group().equals(view.group()) && !view.removed(log.self()) && !retired;
    boolean sole =
        seated
            ? log.soleVoter()
            : view != null && view.voterNodes().equals(List.of(log.self().node()));
    // A leader may replace any later entry of a replica that resumes.
    long index = seated && !sole ? committedIndex : log.lastIndex();
    DataStateMachine state = log.build(index);
    return new StoredReplica(log, new BuiltData(state, index), seated, sole ? state.parts() : null);
  }

  public boolean soleVoter() {
    return parts != null;
  }

  /**
   * Applies the rest of the log, for a replica that does not resume. No leader can then say which
   * entries are committed, and any of them may have been acknowledged. Call it once.
   *
   * @return {@code null} if the log is empty
   */
  public @Nullable DataCopy finish(Host host) {
    if (log.lastIndex() == 0) {
      return null;
    }
    DataStateMachine state = data.state();
    log.apply(state, data.index(), log.lastIndex());
    LogClock clock = new LogClock(host);
    clock.observe(state.time(), false);
    return new DataCopy(
        new DataCopy.Position(log.group().succession(), state.fenceBase() + log.lastIndex()),
        state,
        clock);
  }
}
