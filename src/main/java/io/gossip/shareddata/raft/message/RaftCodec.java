package io.gossip.shareddata.raft.message;

import io.gossip.member.Bytes;
import io.gossip.shareddata.raft.model.ByteReader;
import io.gossip.shareddata.raft.model.ByteWriter;
import io.gossip.shareddata.raft.model.Endpoint;
import io.gossip.shareddata.raft.model.Group;
import io.gossip.shareddata.raft.model.Operation;
import io.gossip.shareddata.raft.model.Operation.Kind;
import io.microraft.MembershipChangeMode;
import io.microraft.RaftEndpoint;
import io.microraft.model.RaftModelFactory;
import io.microraft.model.groupop.UpdateRaftGroupMembersOp;
import io.microraft.model.impl.DefaultRaftModelFactory;
import io.microraft.model.log.LogEntry;
import io.microraft.model.log.RaftGroupMembersView;
import io.microraft.model.log.SnapshotChunk;
import io.microraft.model.message.AppendEntriesFailureResponse;
import io.microraft.model.message.AppendEntriesRequest;
import io.microraft.model.message.AppendEntriesSuccessResponse;
import io.microraft.model.message.InstallSnapshotRequest;
import io.microraft.model.message.InstallSnapshotResponse;
import io.microraft.model.message.PreVoteRequest;
import io.microraft.model.message.PreVoteResponse;
import io.microraft.model.message.RaftMessage;
import io.microraft.model.message.TriggerLeaderElectionRequest;
import io.microraft.model.message.VoteRequest;
import io.microraft.model.message.VoteResponse;
import java.util.Collection;
import java.util.List;

/** Encodes MicroRaft messages. The format contains no class names. */
public final class RaftCodec {
  public static final RaftModelFactory MODEL = new DefaultRaftModelFactory();

  private static final int APPEND = 1;
  private static final int APPENDED = 2;
  private static final int NOT_APPENDED = 3;
  private static final int SNAPSHOT = 4;
  private static final int SNAPSHOT_WANTED = 5;
  private static final int PRE_VOTE = 6;
  private static final int PRE_VOTED = 7;
  private static final int VOTE = 8;
  private static final int VOTED = 9;
  private static final int ELECT = 10;

  private RaftCodec() {}

  /** Encodes a message without its group, which both sides know. */
  static void write(RaftMessage message, ByteWriter out) {
    switch (message) {
      case AppendEntriesRequest m ->
          head(APPEND, m, out)
              .number(m.getPreviousLogTerm())
              .number(m.getPreviousLogIndex())
              .number(m.getCommitIndex())
              .number(m.getQuerySequenceNumber())
              .number(m.getFlowControlSequenceNumber())
              .all(m.getLogEntries(), RaftCodec::writeEntry);
      case AppendEntriesSuccessResponse m ->
          head(APPENDED, m, out)
              .number(m.getLastLogIndex())
              .number(m.getQuerySequenceNumber())
              .number(m.getFlowControlSequenceNumber());
      case AppendEntriesFailureResponse m ->
          head(NOT_APPENDED, m, out)
              .number(m.getExpectedNextIndex())
              .number(m.getQuerySequenceNumber())
              .number(m.getFlowControlSequenceNumber());
      case InstallSnapshotRequest m -> {
        head(SNAPSHOT, m, out)
            .flag(m.isSenderLeader())
            .number(m.getSnapshotTerm())
            .number(m.getSnapshotIndex())
            .number(m.getTotalSnapshotChunkCount())
            .number(m.getQuerySequenceNumber())
            .number(m.getFlowControlSequenceNumber());
        endpoints(m.getSnapshottedMembers(), out);
        members(m.getGroupMembersView(), out);
        SnapshotChunk chunk = m.getSnapshotChunk();
        out.flag(chunk != null);
        if (chunk != null) {
          writeChunk(chunk, out);
        }
      }
      case InstallSnapshotResponse m ->
          head(SNAPSHOT_WANTED, m, out)
              .number(m.getSnapshotIndex())
              .number(m.getRequestedSnapshotChunkIndex())
              .number(m.getQuerySequenceNumber())
              .number(m.getFlowControlSequenceNumber());
      case PreVoteRequest m ->
          head(PRE_VOTE, m, out).number(m.getLastLogTerm()).number(m.getLastLogIndex());
      case PreVoteResponse m -> head(PRE_VOTED, m, out).flag(m.isGranted());
      case VoteRequest m ->
          head(VOTE, m, out)
              .number(m.getLastLogTerm())
              .number(m.getLastLogIndex())
              .flag(m.isSticky());
      case VoteResponse m -> head(VOTED, m, out).flag(m.isGranted());
      case TriggerLeaderElectionRequest m ->
          head(ELECT, m, out).number(m.getLastLogTerm()).number(m.getLastLogIndex());
      default -> throw new IllegalArgumentException("cannot encode the Raft message " + message);
    }
  }

  private static ByteWriter head(int type, RaftMessage message, ByteWriter out) {
    out.number(type);
    ((Endpoint) message.getSender()).write(out);
    return out.number(message.getTerm());
  }

  /**
   * Reads a message of a group.
   *
   * @throws IllegalArgumentException if it is malformed
   */
  static RaftMessage read(Group group, ByteReader in) {
    int type = in.small();
    Endpoint sender = Endpoint.read(in);
    int term = in.small();
    return switch (type) {
      case APPEND ->
          MODEL
              .createAppendEntriesRequestBuilder()
              .setGroupId(group)
              .setSender(sender)
              .setTerm(term)
              .setPreviousLogTerm(in.small())
              .setPreviousLogIndex(in.number())
              .setCommitIndex(in.number())
              .setQuerySequenceNumber(in.number())
              .setFlowControlSequenceNumber(in.number())
              .setLogEntries(in.all(RaftCodec::readEntry))
              .build();
      case APPENDED ->
          MODEL
              .createAppendEntriesSuccessResponseBuilder()
              .setGroupId(group)
              .setSender(sender)
              .setTerm(term)
              .setLastLogIndex(in.number())
              .setQuerySequenceNumber(in.number())
              .setFlowControlSequenceNumber(in.number())
              .build();
      case NOT_APPENDED ->
          MODEL
              .createAppendEntriesFailureResponseBuilder()
              .setGroupId(group)
              .setSender(sender)
              .setTerm(term)
              .setExpectedNextIndex(in.number())
              .setQuerySequenceNumber(in.number())
              .setFlowControlSequenceNumber(in.number())
              .build();
      case SNAPSHOT ->
          MODEL
              .createInstallSnapshotRequestBuilder()
              .setGroupId(group)
              .setSender(sender)
              .setTerm(term)
              .setSenderLeader(in.flag())
              .setSnapshotTerm(in.small())
              .setSnapshotIndex(in.number())
              .setTotalSnapshotChunkCount(in.small())
              .setQuerySequenceNumber(in.number())
              .setFlowControlSequenceNumber(in.number())
              .setSnapshottedMembers(endpoints(in))
              .setGroupMembersView(members(in))
              .setSnapshotChunk(in.flag() ? readChunk(in) : null)
              .build();
      case SNAPSHOT_WANTED ->
          MODEL
              .createInstallSnapshotResponseBuilder()
              .setGroupId(group)
              .setSender(sender)
              .setTerm(term)
              .setSnapshotIndex(in.number())
              .setRequestedSnapshotChunkIndex(in.small())
              .setQuerySequenceNumber(in.number())
              .setFlowControlSequenceNumber(in.number())
              .build();
      case PRE_VOTE ->
          MODEL
              .createPreVoteRequestBuilder()
              .setGroupId(group)
              .setSender(sender)
              .setTerm(term)
              .setLastLogTerm(in.small())
              .setLastLogIndex(in.number())
              .build();
      case PRE_VOTED ->
          MODEL
              .createPreVoteResponseBuilder()
              .setGroupId(group)
              .setSender(sender)
              .setTerm(term)
              .setGranted(in.flag())
              .build();
      case VOTE ->
          MODEL
              .createVoteRequestBuilder()
              .setGroupId(group)
              .setSender(sender)
              .setTerm(term)
              .setLastLogTerm(in.small())
              .setLastLogIndex(in.number())
              .setSticky(in.flag())
              .build();
      case VOTED ->
          MODEL
              .createVoteResponseBuilder()
              .setGroupId(group)
              .setSender(sender)
              .setTerm(term)
              .setGranted(in.flag())
              .build();
      case ELECT ->
          MODEL
              .createTriggerLeaderElectionRequestBuilder()
              .setGroupId(group)
              .setSender(sender)
              .setTerm(term)
              .setLastLogTerm(in.small())
              .setLastLogIndex(in.number())
              .build();
      default -> throw new IllegalArgumentException("unknown Raft message type " + type);
    };
  }

  public static void writeEntry(ByteWriter out, LogEntry entry) {
    out.number(entry.getIndex()).number(entry.getTerm());
    if (entry.getOperation() instanceof UpdateRaftGroupMembersOp change) {
      out.flag(true);
      endpoints(change.getMembers(), out);
      endpoints(change.getVotingMembers(), out);
      ((Endpoint) change.getEndpoint()).write(out);
      out.text(change.getMode().name());
    } else {
      out.flag(false);
      ((RetainedLog.Payload) entry.getOperation()).operation().write(out);
    }
  }

  public static LogEntry readEntry(ByteReader in) {
    return MODEL
        .createLogEntryBuilder()
        .setIndex(in.number())
        .setTerm(in.small())
        .setOperation(in.flag() ? change(in) : new RetainedLog.Payload(Operation.read(in)))
        .build();
  }

  private static UpdateRaftGroupMembersOp change(ByteReader in) {
    return MODEL
        .createUpdateRaftGroupMembersOpBuilder()
        .setMembers(endpoints(in))
        .setVotingMembers(endpoints(in))
        .setEndpoint(Endpoint.read(in))
        .setMode(MembershipChangeMode.valueOf(in.text()))
        .build();
  }

  public static void writeChunk(SnapshotChunk chunk, ByteWriter out) {
    out.number(chunk.getIndex())
        .number(chunk.getTerm())
        .number(chunk.getSnapshotChunkIndex())
        .number(chunk.getSnapshotChunkCount());
    members(chunk.getGroupMembersView(), out);
    out.all(((Saved) chunk.getOperation()).part(), (bytes, each) -> each.write(bytes));
  }

  public static SnapshotChunk readChunk(ByteReader in) {
    return MODEL
        .createSnapshotChunkBuilder()
        .setIndex(in.number())
        .setTerm(in.small())
        .setSnapshotChunkIndex(in.small())
        .setSnapshotChunkCount(in.small())
        .setGroupMembersView(members(in))
        .setOperation(new Saved(Operation.readAll(in)))
        .build();
  }

  private static void members(RaftGroupMembersView view, ByteWriter out) {
    out.number(view.getLogIndex());
    endpoints(view.getMembers(), out);
    endpoints(view.getVotingMembers(), out);
  }

  private static RaftGroupMembersView members(ByteReader in) {
    return MODEL
        .createRaftGroupMembersViewBuilder()
        .setLogIndex(in.number())
        .setMembers(endpoints(in))
        .setVotingMembers(endpoints(in))
        .build();
  }

  private static void endpoints(Collection<RaftEndpoint> endpoints, ByteWriter out) {
    out.all(endpoints, (bytes, each) -> ((Endpoint) each).write(bytes));
  }

  private static List<RaftEndpoint> endpoints(ByteReader in) {
    return in.all(Endpoint::read);
  }

  /**
   * A chunk of a snapshot. It shares its entries with the state, and is encoded only when it is
   * sent.
   */
  public record Saved(List<Operation> part) {}

  /** The first entry of a new leader's term. */
  public static Operation newTerm() {
    return Operation.of(Kind.TIME, "", Bytes.EMPTY);
  }
}
