package io.gossip.shareddata.raft.store;

import static io.gossip.shareddata.raft.message.RaftCodec.MODEL;

import io.gossip.member.Bytes;
import io.gossip.shareddata.raft.message.BootstrapPaxos;
import io.gossip.shareddata.raft.message.RaftCodec;
import io.gossip.shareddata.raft.message.RetainedLog;
import io.gossip.shareddata.raft.model.ByteReader;
import io.gossip.shareddata.raft.model.ByteWriter;
import io.gossip.shareddata.raft.model.Endpoint;
import io.gossip.shareddata.raft.model.Group;
import io.gossip.shareddata.raft.model.GroupView;
import io.gossip.shareddata.raft.model.Operation;
import io.gossip.shareddata.raft.store.Disk.Change;
import io.gossip.shareddata.raft.store.Disk.Delete;
import io.gossip.shareddata.raft.store.Disk.Put;
import io.gossip.shareddata.raft.store.Disk.Table;
import io.microraft.model.log.LogEntry;
import io.microraft.model.log.SnapshotChunk;
import io.microraft.model.persistence.RaftTermPersistentState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** What a node found on its {@link Disk} at startup, and the encoding of all rows. */
public final class StoredState {
  // Keys of the metadata table
  private static final long ID = 1;
  private static final long VIEW = 2;
  private static final long BOOTSTRAP_VOTE = 3;
  private static final long REPLICA = 4;
  private static final long VOTING = 5;
  private static final long TERM = 6;
  private static final long SNAPSHOT = 7;
  private static final long RETIRED = 8;
  private static final long FORMER_REPLICAS = 9;

  /** The latest replica of a node. The row outlives the data, so that no number is used twice. */
  record ReplicaId(Group group, long number) {
    void write(ByteWriter out) {
      group.write(out);
      out.number(number);
    }

    static ReplicaId read(ByteReader in) {
      return new ReplicaId(Group.read(in), in.number());
    }
  }

  /** The rows of one snapshot. Each snapshot has a higher generation than those before it. */
  record Chunks(long generation, int count) {
    static final Chunks NONE = new Chunks(0, 0);

    long key(int chunk) {
      return (generation << 32) + chunk;
    }
  }

  private final Map<Long, Bytes> metadata = new HashMap<>();
  private final @Nullable String id;
  private final @Nullable GroupView view;
  private final BootstrapPaxos.@Nullable Vote vote;
  private final @Nullable ReplicaId replica;
  private final List<ReplicaId> former;
  private final Chunks chunks;
  private @Nullable StoredReplica contents;

  /**
   * Reads everything, and builds the data. Blocks.
   *
   * @throws IllegalArgumentException if rows are missing or malformed
   */
  public StoredState(Disk disk) {
    disk.read(Table.METADATA, 0, Long.MAX_VALUE, metadata::put);
    id = read(ID, ByteReader::text);
    view = read(VIEW, GroupView::read);
    vote = read(BOOTSTRAP_VOTE, BootstrapPaxos.Vote::read);
    replica = read(REPLICA, ReplicaId::read);
    former =
        Objects.requireNonNullElse(read(FORMER_REPLICAS, in -> in.all(ReplicaId::read)), List.of());
    chunks =
        Objects.requireNonNullElse(
            read(SNAPSHOT, in -> new Chunks(in.number(), in.small())), Chunks.NONE);
    Boolean voting = read(VOTING, ByteReader::flag);
    if (id == null ? !metadata.isEmpty() : voting != null && replica == null) {
      throw new IllegalArgumentException("the metadata is incomplete");
    }
    if (id != null && replica != null && voting != null) {
      contents = readReplica(disk, replica.group, new Endpoint(id, replica.number), voting);
    }
  }

  private <T> @Nullable T read(long key, Function<ByteReader, T> decoder) {
    Bytes value = metadata.get(key);
    return value == null ? null : decoder.apply(new ByteReader(value));
  }

  private StoredReplica readReplica(Disk disk, Group group, Endpoint self, boolean voting) {
    List<SnapshotChunk> snapshot = new ArrayList<>();
    long[] bytes = new long[2];
    disk.read(
        Table.SNAPSHOT,
        chunks.key(0),
        chunks.key(chunks.count) - 1,
        (key, value) -> {
          snapshot.add(RaftCodec.readChunk(new ByteReader(value)));
          bytes[0] += value.length();
        });
    if (snapshot.size() != chunks.count) {
      throw new IllegalArgumentException(
          "the snapshot has " + snapshot.size() + " of " + chunks.count + " chunks");
    }
    long first = snapshot.isEmpty() ? 1 : snapshot.get(0).getIndex() + 1;
    List<LogEntry> entries = new ArrayList<>();
    long[] committed = {first - 1};
    disk.read(
        Table.LOG,
        first,
        Long.MAX_VALUE,
        (index, value) -> {
          if (index != first + entries.size()) {
            throw new IllegalArgumentException(
                "log entry " + (first + entries.size()) + " is missing");
          }
          ByteReader in = new ByteReader(value);
          entries.add(RaftCodec.readEntry(in));
          if (in.more()) {
            committed[0] = Math.max(committed[0], index - in.number());
          }
          bytes[1] += value.length();
        });
    var term = MODEL.createRaftTermPersistentStateBuilder();
    Bytes stored = metadata.get(TERM);
    if (stored != null) {
      ByteReader in = new ByteReader(stored);
      term.setTerm(in.small()).setVotedFor(in.flag() ? Endpoint.read(in) : null);
    }
    RestoredLog log =
        new RestoredLog(
            group,
            self,
            voting,
            term.build(),
            snapshot,
            entries,
            bytes[0],
            bytes[1],
            raisedFenceBase(entries));
    return StoredReplica.build(log, committed[0], view, metadata.containsKey(RETIRED));
  }

  private static long raisedFenceBase(List<LogEntry> entries) {
    long highest = 0;
    for (LogEntry entry : entries) {
      if (entry.getOperation() instanceof RetainedLog.Payload payload
          && payload.operation().kind() == Operation.Kind.TIME) {
        highest = Math.max(highest, payload.operation().fenceBase());
      }
    }
    return highest;
  }

  /** The ID under which this node holds its replica; {@code null} on a new disk. */
  public @Nullable String id() {
    return id;
  }

  /** Whether the node has known a Raft group. */
  public boolean hasGroup() {
    return view != null;
  }

  public @Nullable GroupView view() {
    return view;
  }

  public BootstrapPaxos.@Nullable Vote vote() {
    return vote;
  }

  @Nullable ReplicaId replica() {
    return replica;
  }

  /** The latest replicas in other groups, oldest first. */
  List<ReplicaId> former() {
    return former;
  }

  Chunks chunks() {
    return chunks;
  }

  /** Hands over the replica's data, so that this object does not keep it in memory. */
  public @Nullable StoredReplica takeReplica() {
    StoredReplica taken = contents;
    contents = null;
    return taken;
  }

  static Change idRow(String id) {
    return row(Table.METADATA, ID, out -> out.text(id));
  }

  /** A stored view has no leader or term, so that any announcement supersedes it. */
  static Change viewRow(GroupView view) {
    return row(
        Table.METADATA,
        VIEW,
        new GroupView(view.group(), 0, view.index(), "", view.voters(), view.learners())::write);
  }

  static Change voteRow(BootstrapPaxos.Vote vote) {
    return row(Table.METADATA, BOOTSTRAP_VOTE, vote::write);
  }

  static Change retiredRow() {
    return row(Table.METADATA, RETIRED, out -> out.flag(true));
  }

  static Change formerRow(List<ReplicaId> replicas) {
    return row(
        Table.METADATA,
        FORMER_REPLICAS,
        out -> out.all(replicas, (bytes, each) -> each.write(bytes)));
  }

  static Change votingRow(boolean voting) {
    return row(Table.METADATA, VOTING, out -> out.flag(voting));
  }

  static Change termRow(RaftTermPersistentState term) {
    return row(
        Table.METADATA,
        TERM,
        out -> {
          out.number(term.getTerm()).flag(term.getVotedFor() != null);
          if (term.getVotedFor() instanceof Endpoint candidate) {
            candidate.write(out);
          }
        });
  }

  /**
   * The row ends with the distance to an entry that is known to be committed. Earlier releases
   * ignore it. No release replaces an entry without deleting all later rows, so the number cannot
   * outlive the log that it describes.
   */
  static Put entryRow(LogEntry entry, long committedIndex) {
    return row(
        Table.LOG,
        entry.getIndex(),
        out -> {
          RaftCodec.writeEntry(out, entry);
          out.number(entry.getIndex() - committedIndex);
        });
  }

  static Change chunkRow(Chunks chunks, SnapshotChunk chunk) {
    return row(
        Table.SNAPSHOT,
        chunks.key(chunk.getSnapshotChunkIndex()),
        out -> RaftCodec.writeChunk(chunk, out));
  }

  /** Switches to a completely written snapshot, and deletes the log up to the given index. */
  static List<Change> activate(Chunks chunks, long logIndex) {
    return List.of(
        row(Table.METADATA, SNAPSHOT, out -> out.number(chunks.generation).number(chunks.count)),
        new Delete(Table.SNAPSHOT, 0, chunks.key(0) - 1),
        new Delete(Table.LOG, 0, logIndex));
  }

  /** Replaces the previous replica with one that starts from the given snapshot. */
  static List<Change> newReplica(ReplicaId replica, Chunks chunks) {
    List<Change> changes = new ArrayList<>(activate(chunks, Long.MAX_VALUE));
    changes.add(new Delete(Table.METADATA, TERM, TERM));
    changes.add(votingRow(replica.number == 0));
    changes.add(new Delete(Table.METADATA, RETIRED, RETIRED));
    changes.add(row(Table.METADATA, REPLICA, replica::write));
    return changes;
  }

  /** Deletes the data of the latest replica. */
  static List<Change> eraseReplica() {
    return List.of(
        new Delete(Table.METADATA, VOTING, RETIRED),
        Delete.all(Table.LOG),
        Delete.all(Table.SNAPSHOT));
  }

  private static Put row(Table table, long key, Consumer<ByteWriter> encoder) {
    ByteWriter out = new ByteWriter();
    encoder.accept(out);
    return new Put(table, key, out.done());
  }
}
