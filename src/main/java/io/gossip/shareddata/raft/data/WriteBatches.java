package io.gossip.shareddata.raft.data;

import static io.gossip.shareddata.raft.model.Later.then;

import io.gossip.member.Bytes;
import io.gossip.shareddata.raft.model.ByteReader;
import io.gossip.shareddata.raft.model.ByteWriter;
import io.gossip.shareddata.raft.model.Group;
import io.gossip.shareddata.raft.model.Host;
import io.gossip.shareddata.raft.model.Operation;
import io.gossip.shareddata.raft.model.Operation.Kind;
import io.gossip.shareddata.raft.model.Outcome;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Combines the writes that reach the leader in one turn of its event loop into one log entry.
 * MicroRaft has one append in flight per follower, so all but the first of them would otherwise
 * wait for an extra round trip and flush.
 */
public final class WriteBatches {
  private static final int MAX_BYTES = 128 * 1024;

  private final Host host;
  private final boolean enabled;
  private final Function<Operation, CompletableFuture<Object>> log;
  private final Set<String> locks = new HashSet<>();
  private List<Operation> operations = new ArrayList<>();
  private List<CompletableFuture<Outcome>> results = new ArrayList<>();
  private int bytes;

  /**
   * Creates an empty batch.
   *
   * @param log appends an entry, and completes with its outcome, or a list of them for a batch
   */
  public WriteBatches(Host host, Group group, Function<Operation, CompletableFuture<Object>> log) {
    this.host = host;
    this.enabled = group.fenceBase() > 0;
    this.log = log;
  }

  /** The operations of a {@link Kind#BATCH}. */
  static List<Operation> unpack(Operation batch) {
    return Operation.readAll(new ByteReader(batch.value()));
  }

  public CompletableFuture<Outcome> write(Operation operation) {
    if (!enabled || operation.kind() == Kind.TIME || operation.kind() == Kind.GONE) {
      return log.apply(operation).thenApply(Outcome.class::cast);
    }
    // A fencing token derives from the log index, so an entry must grant a lock at most once. That
    // holds if only its first operation on the lock can release it.
    boolean lock = operation.kind().concernsLock();
    boolean releases = lock && operation.kind() != Kind.LOCK;
    while (!operations.isEmpty()
        && (bytes + operation.size() > MAX_BYTES
            || (releases && locks.contains(operation.name())))) {
      flush();
    }
    if (operations.isEmpty()) {
      host.soon(this::flush);
    }
    if (lock) {
      locks.add(operation.name());
    }
    CompletableFuture<Outcome> result = new CompletableFuture<>();
    operations.add(operation);
    results.add(result);
    bytes += operation.size();
    return result;
  }

  /** Appends the collected writes now. */
  public void flush() {
    if (operations.isEmpty()) {
      return;
    }
    Operation entry = operations.size() == 1 ? operations.get(0) : pack();
    List<CompletableFuture<Outcome>> waiting = results;
    operations = new ArrayList<>();
    results = new ArrayList<>();
    locks.clear();
    bytes = 0;
    then(
        log.apply(entry),
        (applied, problem) -> {
          for (int i = 0; i < waiting.size(); i++) {
            if ((applied instanceof List<?> all ? all.get(i) : applied) instanceof Outcome done) {
              waiting.get(i).complete(done);
            } else {
              // MicroRaft returns an exception of the state machine as the result.
              waiting.get(i).completeExceptionally(problem == null ? (Throwable) applied : problem);
            }
          }
        });
  }

  private Operation pack() {
    ByteWriter out = new ByteWriter().all(operations, (writer, each) -> each.write(writer));
    return Operation.of(Kind.BATCH, "", Bytes.EMPTY).with(out.done());
  }
}
