package io.gossip.shareddata.raft.engine;

import static io.gossip.shareddata.raft.message.RaftCodec.MODEL;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.shareddata.raft.model.Endpoint;
import io.microraft.RaftEndpoint;
import io.microraft.impl.log.RaftLog;
import io.microraft.model.log.LogEntry;
import io.microraft.model.log.SnapshotEntry;
import java.util.List;
import org.junit.jupiter.api.Test;

class LogHeadTest {
  @Test
  void aSnapshotAfterARestartDoesNotExposeDroppedEntries() {
    RaftLog log = RaftLog.restore(100, snapshot(10), List.of(entry(11), entry(12)));
    log.setSnapshot(snapshot(12), 1);
    assertTrue(log.containsLogEntry(10), "MicroRaft no longer has the defect: remove LogHead");

    LogHead.repair(log);

    assertFalse(log.containsLogEntry(10));
    assertEquals(11, log.getLogEntry(11).getIndex());
  }

  private static LogEntry entry(long index) {
    return MODEL.createLogEntryBuilder().setTerm(1).setIndex(index).setOperation("x").build();
  }

  private static SnapshotEntry snapshot(long index) {
    List<RaftEndpoint> members = List.of(new Endpoint("a", 0));
    return MODEL
        .createSnapshotEntryBuilder()
        .setTerm(1)
        .setIndex(index)
        .setSnapshotChunks(List.of())
        .setGroupMembersView(
            MODEL
                .createRaftGroupMembersViewBuilder()
                .setMembers(members)
                .setVotingMembers(members)
                .build())
        .build();
  }
}
