package io.gossip.shareddata.raft.engine;

import static io.gossip.shareddata.raft.model.Later.then;

import io.gossip.shareddata.raft.data.BuiltData;
import io.gossip.shareddata.raft.data.DataStateMachine;
import io.gossip.shareddata.raft.message.RaftCodec.Saved;
import io.gossip.shareddata.raft.model.Group;
import io.gossip.shareddata.raft.model.Host;
import io.gossip.shareddata.raft.model.Operation;
import io.microraft.model.log.SnapshotChunk;
import io.microraft.model.message.InstallSnapshotRequest;
import io.microraft.model.message.RaftMessage;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Builds the data of a snapshot from the leader on a worker.
 *
 * <p>MicroRaft installs a snapshot in the turn in which its last chunk arrives. That message
 * therefore waits until the data is built. Raft tolerates late and lost messages, and the replica
 * keeps its log and data in the meantime, so it may vote, stop or turn to another snapshot.
 */
final class IncomingSnapshot {
  /** The chunks that have arrived. The leader of another term may divide the data differently. */
  private static final class Transfer {
    final int term;
    final long index;
    final Map<Integer, List<Operation>> parts = new TreeMap<>();

    /** The number of the chunk that waits for the worker; -1 while chunks are missing. */
    int held = -1;

    Transfer(InstallSnapshotRequest request) {
      term = request.getTerm();
      index = request.getSnapshotIndex();
    }

    int compareTo(InstallSnapshotRequest request) {
      return term == request.getTerm()
          ? Long.compare(index, request.getSnapshotIndex())
          : Integer.compare(term, request.getTerm());
    }
  }

  private final Host host;
  private final Group group;
  private final ReplicaData data;
  private final Consumer<RaftMessage> raft;
  private @Nullable Transfer transfer;

  IncomingSnapshot(Host host, Group group, ReplicaData data, Consumer<RaftMessage> raft) {
    this.host = host;
    this.group = group;
    this.data = data;
    this.raft = raft;
  }

  /** Returns whether MicroRaft should handle the message now. */
  boolean received(RaftMessage message) {
    if (transfer != null && transfer.index <= data.committedIndex()) {
      // The replica has caught up from the log instead.
      transfer = null;
    }
    if (!(message instanceof InstallSnapshotRequest request)
        || request.getSnapshotIndex() <= data.committedIndex()) {
      return true;
    }
    if (transfer == null || transfer.compareTo(request) < 0) {
      transfer = new Transfer(request);
    }
    SnapshotChunk chunk = request.getSnapshotChunk();
    if (chunk == null || transfer.compareTo(request) > 0) {
      return true;
    }
    int number = chunk.getSnapshotChunkIndex();
    transfer.parts.putIfAbsent(number, ((Saved) chunk.getOperation()).part());
    if (transfer.held < 0 && transfer.parts.size() == chunk.getSnapshotChunkCount()) {
      transfer.held = number;
      build(transfer, request);
      return false;
    }
    // MicroRaft keeps asking for the chunk that waits, and a repetition would complete it too.
    return number != transfer.held;
  }

  private void build(Transfer complete, InstallSnapshotRequest last) {
    List<List<Operation>> parts = List.copyOf(complete.parts.values());
    then(
        host.compute(() -> DataStateMachine.of(group, parts, complete.index)),
        (state, problem) -> {
          if (!complete.equals(transfer) || data.stopped()) {
            return;
          }
          transfer = null;
          if (problem == null) {
            data.offer(new BuiltData(state, complete.index), () -> raft.accept(last));
          } else {
            data.fail(problem);
          }
        });
  }
}
