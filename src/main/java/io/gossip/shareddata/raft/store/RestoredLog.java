package io.gossip.shareddata.raft.store;

import static io.gossip.shareddata.raft.message.RaftCodec.MODEL;

import io.gossip.shareddata.raft.data.DataStateMachine;
import io.gossip.shareddata.raft.message.RaftCodec.Saved;
import io.gossip.shareddata.raft.message.RetainedLog;
import io.gossip.shareddata.raft.model.Endpoint;
import io.gossip.shareddata.raft.model.Group;
import io.gossip.shareddata.raft.model.Operation;
import io.microraft.RaftEndpoint;
import io.microraft.model.groupop.UpdateRaftGroupMembersOp;
import io.microraft.model.log.LogEntry;
import io.microraft.model.log.RaftGroupMembersView;
import io.microraft.model.log.SnapshotChunk;
import io.microraft.model.log.SnapshotEntry;
import io.microraft.model.persistence.RaftTermPersistentState;
import io.microraft.persistence.RestoredRaftState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The snapshot and log from which a replica starts.
 *
 * @param snapshotBytes the stored size of the snapshot
 * @param logBytes the stored size of the entries
 * @param raisedFenceBase the highest fence base that an entry sets; 0 if there is none
 */
public record RestoredLog(
    Group group,
    Endpoint self,
    boolean voting,
    RaftTermPersistentState term,
    List<SnapshotChunk> snapshot,
    List<LogEntry> entries,
    long snapshotBytes,
    long logBytes,
    long raisedFenceBase) {

  /** The start of the only first voter of a group that continues from existing data. */
  public static RestoredLog seeded(Group group, List<List<Operation>> parts, long highestToken) {
    // Without a fence base, only the log index keeps fencing tokens rising.
    long index = group.fenceBase() > 0 ? 1 : highestToken + Group.FENCE_MARGIN;
    List<SnapshotChunk> chunks = new ArrayList<>();
    for (List<Operation> part : parts) {
      chunks.add(
          MODEL
              .createSnapshotChunkBuilder()
              .setIndex(index)
              .setTerm(0)
              .setSnapshotChunkIndex(chunks.size())
              .setSnapshotChunkCount(parts.size())
              .setGroupMembersView(firstMembers(group))
              .setOperation(new Saved(part))
              .build());
    }
    RaftTermPersistentState term = MODEL.createRaftTermPersistentStateBuilder().setTerm(0).build();
    return new RestoredLog(group, group.voters().get(0), true, term, chunks, List.of(), 0, 0, 0);
  }

  private static RaftGroupMembersView firstMembers(Group group) {
    List<RaftEndpoint> voters = List.copyOf(group.voters());
    return MODEL
        .createRaftGroupMembersViewBuilder()
        .setLogIndex(0)
        .setMembers(voters)
        .setVotingMembers(voters)
        .build();
  }

  public RestoredRaftState toRaftState() {
    return new RestoredRaftState(
        MODEL
            .createRaftEndpointPersistentStateBuilder()
            .setLocalEndpoint(self)
            .setVoting(voting)
            .build(),
        firstMembers(group),
        term,
        snapshotEntry(),
        entries);
  }

  private @Nullable SnapshotEntry snapshotEntry() {
    if (snapshot.isEmpty()) {
      return null;
    }
    SnapshotChunk first = snapshot.get(0);
    return MODEL
        .createSnapshotEntryBuilder()
        .setIndex(first.getIndex())
        .setTerm(first.getTerm())
        .setSnapshotChunks(snapshot)
        .setGroupMembersView(first.getGroupMembersView())
        .build();
  }

  /** Whether the latest membership in the log has this replica as its only voter. */
  public boolean soleVoter() {
    Collection<? extends RaftEndpoint> voters =
        snapshot.isEmpty()
            ? group.voters()
            : snapshot.get(0).getGroupMembersView().getVotingMembers();
    for (LogEntry entry : entries) {
      if (entry.getOperation() instanceof UpdateRaftGroupMembersOp change) {
        voters = change.getVotingMembers();
      }
    }
    return voters.size() == 1 && voters.contains(self);
  }

  public long snapshotIndex() {
    return snapshot.isEmpty() ? 0 : snapshot.get(0).getIndex();
  }

  public long lastIndex() {
    return snapshotIndex() + entries.size();
  }

  /** Builds the data from the snapshot and the entries up to the index. Blocks. */
  public DataStateMachine build(long index) {
    DataStateMachine state =
        DataStateMachine.of(
            group,
            snapshot.stream().map(chunk -> ((Saved) chunk.getOperation()).part()).toList(),
            snapshotIndex());
    apply(state, snapshotIndex(), index);
    return state;
  }

  /** Applies the entries after one index, up to and including another. */
  void apply(DataStateMachine state, long after, long last) {
    long offset = snapshotIndex();
    for (LogEntry entry : entries.subList((int) (after - offset), (int) (last - offset))) {
      if (entry.getOperation() instanceof RetainedLog.Payload payload) {
        state.apply(entry.getIndex(), payload.operation());
      }
    }
    state.reached(last);
  }
}
