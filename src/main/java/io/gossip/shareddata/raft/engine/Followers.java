package io.gossip.shareddata.raft.engine;

import io.gossip.shareddata.raft.message.Outbox;
import io.gossip.shareddata.raft.message.RaftCodec;
import io.gossip.shareddata.raft.message.RetainedLog;
import io.gossip.shareddata.raft.model.Endpoint;
import io.gossip.shareddata.raft.model.Host;
import io.gossip.shareddata.raft.model.LogCategory;
import io.microraft.RaftEndpoint;
import io.microraft.model.log.LogEntry;
import io.microraft.model.log.SnapshotChunk;
import io.microraft.model.message.AppendEntriesFailureResponse;
import io.microraft.model.message.AppendEntriesRequest;
import io.microraft.model.message.AppendEntriesSuccessResponse;
import io.microraft.model.message.InstallSnapshotRequest;
import io.microraft.model.message.InstallSnapshotResponse;
import io.microraft.model.message.RaftMessage;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the other replicas during one term of a leader, and adapts MicroRaft's appends to them.
 *
 * <p>MicroRaft limits batches only by count, repeats them while they are still in transit, and
 * searches a follower's position one entry per round trip. Every substitute made here is a message
 * that a Raft leader may send at any time: a shorter batch, a heartbeat or its snapshot.
 */
public final class Followers {
  private static final Logger LOG = LoggerFactory.getLogger(LogCategory.RAFT);
  private static final int BATCH_BYTES = 384 * 1024;
  private static final int MAX_LAG_ENTRIES = 100;
  private static final long IGNORED_FLOW_NUMBER = Long.MAX_VALUE;
  private static final long SILENT_MILLIS = 1_000;

  /** A replica that makes no progress for this long no longer delays snapshots. */
  private static final long STALLED_MILLIS = 3_000;

  private static final class Follower {
    long matchIndex;
    long flowNumber;
    long sentCommitIndex;
    long sentAfterIndex = -1;
    long respondedAt;
    long progressedAt = Long.MIN_VALUE;
    boolean caughtUp;
    boolean rejected;
    boolean empty;
    boolean ahead;

    Follower(long now) {
      respondedAt = now;
    }
  }

  private final Host host;
  private final Outbox outbox;
  private final LongSupplier diskMillis;
  private final Map<RaftEndpoint, Follower> followers = new HashMap<>();

  private @Nullable Endpoint added;

  /** Creates the tracker, with the time that disks add to a response. */
  public Followers(Host host, Outbox outbox, LongSupplier diskMillis) {
    this.diskMillis = diskMillis;
    this.outbox = outbox;
    this.host = host;
  }

  private Follower of(RaftEndpoint endpoint) {
    return followers.computeIfAbsent(endpoint, first -> new Follower(host.now()));
  }

  /** A new learner is offered the snapshot without a search for its position. */
  void adding(Endpoint learner) {
    added = learner;
  }

  void retain(Collection<RaftEndpoint> members) {
    followers.keySet().retainAll(members);
  }

  /** Whether the replica is up to date and has responded recently, and since the given time. */
  public boolean healthySince(Endpoint member, long time) {
    return of(member).caughtUp && of(member).respondedAt > time && !silent(member);
  }

  public boolean silent(Endpoint member) {
    return host.now() - of(member).respondedAt > SILENT_MILLIS + diskMillis.getAsLong();
  }

  /** How far the replica is behind the index; empty while its position is unknown. */
  public OptionalLong lag(Endpoint member, long index) {
    Follower follower = of(member);
    return follower.matchIndex == 0 && !follower.empty
        ? OptionalLong.empty()
        : OptionalLong.of(Math.max(0, index - follower.matchIndex));
  }

  /** Whether the replica has acknowledged the entries up to the index in this term. */
  boolean has(Endpoint member, long index) {
    return of(member).matchIndex >= index;
  }

  /** Whether the replica is making progress but has not reached the index yet. */
  boolean approaching(RaftEndpoint member, long index) {
    return of(member).matchIndex < index && of(member).progressedAt > host.now() - STALLED_MILLIS;
  }

  /**
   * Whether MicroRaft may see this message. After a majority was rolled back, the remaining replica
   * acknowledges entries that the leader does not have. MicroRaft would count it for writes that it
   * never received, so it is ignored for the rest of the term, and is reported as silent.
   */
  boolean admits(RaftMessage message, long lastIndex) {
    Follower follower = of(message.getSender());
    if (message instanceof AppendEntriesSuccessResponse success
        && success.getLastLogIndex() > lastIndex
        && !follower.ahead) {
      follower.ahead = true;
      LOG.error(
          "{} has committed entries that this leader lacks, so most voters must have started from older copies of their data directories. It does not count until it has copied the data again",
          ((Endpoint) message.getSender()).node());
    }
    return !follower.ahead;
  }

  boolean ahead(Endpoint member) {
    return of(member).ahead;
  }

  /** A heartbeat from which a replica that is ahead can tell that the logs have diverged. */
  static RaftMessage showing(CommittedEntry committed, AppendEntriesRequest append) {
    return heartbeat(append)
        .setPreviousLogIndex(committed.index())
        .setPreviousLogTerm(committed.term())
        .build();
  }

  /**
   * Returns the response to pass on. MicroRaft continues a transfer only on a response to its
   * latest message, which a slow replica never manages. Responses that show progress are therefore
   * given the latest flow control number.
   */
  public RaftMessage received(RaftMessage message) {
    Follower follower = of(message.getSender());
    long matched = follower.matchIndex;
    track(message);
    if (message instanceof AppendEntriesSuccessResponse success && follower.matchIndex > matched) {
      return RaftCodec.MODEL
          .createAppendEntriesSuccessResponseBuilder()
          .setGroupId(success.getGroupId())
          .setSender(success.getSender())
          .setTerm(success.getTerm())
          .setLastLogIndex(success.getLastLogIndex())
          .setQuerySequenceNumber(success.getQuerySequenceNumber())
          .setFlowControlSequenceNumber(follower.flowNumber)
          .build();
    }
    if (message instanceof InstallSnapshotResponse wanted) {
      boolean room =
          outbox.backlog(((Endpoint) wanted.getSender()).node()) < Outbox.MAX_BACKLOG_BYTES;
      return RaftCodec.MODEL
          .createInstallSnapshotResponseBuilder()
          .setGroupId(wanted.getGroupId())
          .setSender(wanted.getSender())
          .setTerm(wanted.getTerm())
          .setSnapshotIndex(wanted.getSnapshotIndex())
          .setRequestedSnapshotChunkIndex(wanted.getRequestedSnapshotChunkIndex())
          .setQuerySequenceNumber(wanted.getQuerySequenceNumber())
          .setFlowControlSequenceNumber(room ? follower.flowNumber : IGNORED_FLOW_NUMBER)
          .build();
    }
    return message;
  }

  private void track(RaftMessage message) {
    Follower follower = of(message.getSender());
    switch (message) {
      case AppendEntriesSuccessResponse success -> {
        long index = success.getLastLogIndex();
        if (index > follower.matchIndex || index >= follower.sentCommitIndex) {
          follower.progressedAt = host.now();
        }
        follower.matchIndex = Math.max(follower.matchIndex, index);
        follower.empty = follower.matchIndex == 0;
        follower.caughtUp =
            !follower.empty && follower.matchIndex >= follower.sentCommitIndex - MAX_LAG_ENTRIES;
      }
      case AppendEntriesFailureResponse _ -> follower.rejected = true;
      case InstallSnapshotResponse _ -> {
        // A replica whose TCP port is blocked requests one chunk after the other in datagrams, and
        // never gets any. It would delay the next snapshot, and with it all writes.
        if (host.connected(((Endpoint) message.getSender()).node())) {
          follower.progressedAt = host.now();
        }
        follower.caughtUp = false;
      }
      default -> {
        return;
      }
    }
    follower.respondedAt = host.now();
  }

  /**
   * Returns the message to send in place of MicroRaft's.
   *
   * @param snapshot any chunk of the leader's latest snapshot
   */
  public RaftMessage sending(Endpoint to, RaftMessage message, @Nullable SnapshotChunk snapshot) {
    if (message instanceof InstallSnapshotRequest request) {
      of(to).flowNumber = request.getFlowControlSequenceNumber();
    }
    return message instanceof AppendEntriesRequest append ? adapt(to, append, snapshot) : message;
  }

  private RaftMessage adapt(
      Endpoint to, AppendEntriesRequest append, @Nullable SnapshotChunk snapshot) {
    Follower follower = of(to);
    follower.flowNumber = Math.max(follower.flowNumber, append.getFlowControlSequenceNumber());
    if (to.equals(added)) {
      added = null;
      follower.rejected = true;
      follower.empty = true;
    }
    follower.sentCommitIndex = append.getCommitIndex();
    if (snapshot != null && follower.rejected && follower.matchIndex == 0) {
      // A follower answers a heartbeat for index 0 with its commit index.
      return follower.empty && !silent(to) ? offer(append, snapshot) : heartbeat(append).build();
    }
    List<LogEntry> entries = append.getLogEntries();
    int count = 0;
    long bytes = 0;
    while (count < entries.size() && bytes < BATCH_BYTES) {
      if (entries.get(count++).getOperation() instanceof RetainedLog.Payload payload) {
        if (payload.released()) {
          return offer(append, Objects.requireNonNull(snapshot));
        }
        bytes += payload.operation().size();
      }
    }
    if (bytes >= Outbox.LARGE_BYTES) {
      boolean repeated = follower.sentAfterIndex == append.getPreviousLogIndex();
      follower.sentAfterIndex = append.getPreviousLogIndex();
      if (repeated && outbox.backlog(to.node()) >= Outbox.LARGE_BYTES) {
        count = 0;
      }
    }
    return count == entries.size()
        ? append
        : heartbeat(append)
            .setPreviousLogTerm(append.getPreviousLogTerm())
            .setPreviousLogIndex(append.getPreviousLogIndex())
            .setCommitIndex(append.getCommitIndex())
            .setLogEntries(entries.subList(0, count))
            .build();
  }

  private static AppendEntriesRequest.AppendEntriesRequestBuilder heartbeat(
      AppendEntriesRequest append) {
    return RaftCodec.MODEL
        .createAppendEntriesRequestBuilder()
        .setGroupId(append.getGroupId())
        .setSender(append.getSender())
        .setTerm(append.getTerm())
        .setQuerySequenceNumber(append.getQuerySequenceNumber())
        .setFlowControlSequenceNumber(append.getFlowControlSequenceNumber())
        .setLogEntries(List.of());
  }

  private static RaftMessage offer(AppendEntriesRequest append, SnapshotChunk snapshot) {
    return RaftCodec.MODEL
        .createInstallSnapshotRequestBuilder()
        .setGroupId(append.getGroupId())
        .setSender(append.getSender())
        .setTerm(append.getTerm())
        .setSenderLeader(true)
        .setSnapshotTerm(snapshot.getTerm())
        .setSnapshotIndex(snapshot.getIndex())
        .setTotalSnapshotChunkCount(snapshot.getSnapshotChunkCount())
        .setSnapshottedMembers(List.of(append.getSender()))
        .setGroupMembersView(snapshot.getGroupMembersView())
        .setQuerySequenceNumber(append.getQuerySequenceNumber())
        .setFlowControlSequenceNumber(append.getFlowControlSequenceNumber())
        .build();
  }
}
