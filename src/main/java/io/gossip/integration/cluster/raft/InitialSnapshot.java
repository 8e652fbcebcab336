package io.gossip.integration.cluster.raft;

import static io.gossip.integration.cluster.raft.RaftCodec.MODEL;

import io.gossip.integration.cluster.raft.RaftCodec.Saved;
import io.microraft.RaftEndpoint;
import io.microraft.model.log.RaftGroupMembersView;
import io.microraft.model.log.SnapshotChunk;
import io.microraft.persistence.RestoredRaftState;
import java.util.ArrayList;
import java.util.List;

/** The snapshot from which the only first voter of a recovered group starts. */
record InitialSnapshot(List<SnapshotChunk> chunks) {
  static InitialSnapshot of(Group group, DataCopy copy) {
    // Without a fence base, only the log index keeps fencing tokens rising.
    long index = group.fenceBase() > 0 ? 1 : copy.position().index() + Bootstrap.FENCE_MARGIN;
    List<RaftEndpoint> voters = List.copyOf(group.voters());
    RaftGroupMembersView members =
        MODEL
            .createRaftGroupMembersViewBuilder()
            .setLogIndex(0)
            .setMembers(voters)
            .setVotingMembers(voters)
            .build();
    List<Saved> parts = new ArrayList<>();
    copy.state().save(part -> parts.add(new Saved(part)));
    List<SnapshotChunk> chunks = new ArrayList<>();
    for (Saved part : parts) {
      chunks.add(
          MODEL
              .createSnapshotChunkBuilder()
              .setIndex(index)
              .setTerm(0)
              .setSnapshotChunkIndex(chunks.size())
              .setSnapshotChunkCount(parts.size())
              .setGroupMembersView(members)
              .setOperation(part)
              .build());
    }
    return new InitialSnapshot(chunks);
  }

  RestoredRaftState restoredBy(Endpoint voter) {
    SnapshotChunk first = chunks.get(0);
    return new RestoredRaftState(
        MODEL
            .createRaftEndpointPersistentStateBuilder()
            .setLocalEndpoint(voter)
            .setVoting(true)
            .build(),
        first.getGroupMembersView(),
        MODEL.createRaftTermPersistentStateBuilder().setTerm(0).build(),
        MODEL
            .createSnapshotEntryBuilder()
            .setIndex(first.getIndex())
            .setTerm(0)
            .setSnapshotChunks(chunks)
            .setGroupMembersView(first.getGroupMembersView())
            .build(),
        List.of());
  }
}
