package io.gossip.shareddata.raft;

import static io.gossip.shareddata.raft.message.RaftCodec.MODEL;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.gossip.shareddata.raft.SimulatedNodes.Node;
import io.gossip.shareddata.raft.data.DataStateMachine;
import io.gossip.shareddata.raft.engine.Followers;
import io.gossip.shareddata.raft.message.ControlMessage;
import io.gossip.shareddata.raft.message.Outbox;
import io.gossip.shareddata.raft.message.RetainedLog;
import io.gossip.shareddata.raft.model.Endpoint;
import io.gossip.shareddata.raft.model.Group;
import io.gossip.shareddata.raft.store.RestoredLog;
import io.microraft.model.log.LogEntry;
import io.microraft.model.log.SnapshotChunk;
import io.microraft.model.message.AppendEntriesRequest;
import io.microraft.model.message.AppendEntriesSuccessResponse;
import io.microraft.model.message.InstallSnapshotRequest;
import io.microraft.model.message.RaftMessage;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Each substitution that the leader makes for a MicroRaft message. */
class FollowersTest {
  private static final Endpoint LEADER = new Endpoint("a", 0);
  private static final Endpoint FOLLOWER = new Endpoint("b", 0);
  private static final Group GROUP = new Group(1, 2, 0, "a", List.of("a", "b"));

  private final Node host = new SimulatedCluster(1).start(1).get(0);
  private final Outbox outbox =
      new Outbox(host, host::send, Runnable::run, () -> false, message -> {});
  private final Followers followers = new Followers(host, outbox, () -> 0);
  private final SnapshotChunk snapshot =
      RestoredLog.seeded(GROUP, new DataStateMachine(0, lock -> {}).parts(), 0).snapshot().get(0);
  private final List<LogEntry> entries =
      LongStream.rangeClosed(11, 15)
          .mapToObj(
              index ->
                  MODEL
                      .createLogEntryBuilder()
                      .setIndex(index)
                      .setTerm(2)
                      .setOperation(new RetainedLog.Payload(SimulatedCluster.put("k", 200_000)))
                      .build())
          .toList();

  private RaftMessage send() {
    return followers.sending(
        FOLLOWER,
        MODEL
            .createAppendEntriesRequestBuilder()
            .setGroupId(GROUP)
            .setSender(LEADER)
            .setTerm(2)
            .setPreviousLogIndex(10)
            .setPreviousLogTerm(1)
            .setCommitIndex(15)
            .setFlowControlSequenceNumber(7)
            .setLogEntries(entries)
            .build(),
        snapshot);
  }

  private AppendEntriesSuccessResponse acknowledge(long index) {
    return (AppendEntriesSuccessResponse)
        followers.received(
            MODEL
                .createAppendEntriesSuccessResponseBuilder()
                .setGroupId(GROUP)
                .setSender(FOLLOWER)
                .setTerm(2)
                .setLastLogIndex(index)
                .setQuerySequenceNumber(4)
                .setFlowControlSequenceNumber(3)
                .build());
  }

  @Test
  void batchIsCutToAPrefixAndNotRepeatedInTransit() {
    var batch = (AppendEntriesRequest) send();
    assertEquals(entries.subList(0, 2), batch.getLogEntries());
    assertEquals(10, batch.getPreviousLogIndex());
    assertEquals(1, batch.getPreviousLogTerm());
    outbox.send("b", new ControlMessage.Raft(GROUP, 0, batch));
    assertEquals(List.of(), ((AppendEntriesRequest) send()).getLogEntries());
  }

  @Test
  void probeAfterARejectionCommitsNothing() {
    followers.received(
        MODEL
            .createAppendEntriesFailureResponseBuilder()
            .setGroupId(GROUP)
            .setSender(FOLLOWER)
            .setTerm(2)
            .setExpectedNextIndex(11)
            .build());
    var probe = (AppendEntriesRequest) send();
    assertEquals(0, probe.getPreviousLogIndex());
    assertEquals(0, probe.getCommitIndex());
    assertEquals(List.of(), probe.getLogEntries());
    acknowledge(0);
    assertInstanceOf(InstallSnapshotRequest.class, send());
    acknowledge(10);
    assertEquals(10, ((AppendEntriesRequest) send()).getPreviousLogIndex());
  }

  @Test
  void releasedEntriesAreReplacedByTheSnapshot() {
    RetainedLog log = new RetainedLog(1_000);
    entries.forEach(
        entry -> log.applied(entry.getIndex(), (RetainedLog.Payload) entry.getOperation()));
    log.snapshotted(0);
    assertEquals(snapshot.getIndex(), ((InstallSnapshotRequest) send()).getSnapshotIndex());
  }

  @Test
  void onlyProgressRenewsTheFlowNumber() {
    send();
    AppendEntriesSuccessResponse renewed = acknowledge(12);
    assertEquals(7, renewed.getFlowControlSequenceNumber());
    assertEquals(4, renewed.getQuerySequenceNumber());
    assertEquals(12, renewed.getLastLogIndex());
    assertEquals(3, acknowledge(12).getFlowControlSequenceNumber());
  }
}
