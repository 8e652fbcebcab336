package io.gossip.shareddata.raft;

import static io.gossip.shareddata.raft.model.Later.ignore;

import io.gossip.shareddata.raft.client.LockClient;
import io.gossip.shareddata.raft.data.Backup;
import io.gossip.shareddata.raft.data.DataCopy;
import io.gossip.shareddata.raft.engine.Replica;
import io.gossip.shareddata.raft.message.RaftCodec;
import io.gossip.shareddata.raft.model.Host;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Takes a {@link Backup} once the local replica contains every write that was acknowledged before
 * the start. It requests a {@code TIME} entry, which follows those writes in the log, and waits
 * until the replica has applied it.
 */
final class BackupBarrier {
  private static final long POLL_MILLIS = 10;

  /** The request is repeated, because an installed snapshot may have covered its entry. */
  private static final long REPEAT_MILLIS = 1_000;

  private final Host host;
  private final LockClient.Calls calls;
  private final ConsensusStatus status;
  private final Supplier<@Nullable Replica> replica;
  private final long firstRequest;
  private final CompletableFuture<Backup> done = new CompletableFuture<>();
  private long requestAt = Long.MIN_VALUE;

  /** {@code firstRequest} is the number that this node's next call gets. */
  BackupBarrier(
      Host host,
      LockClient.Calls calls,
      ConsensusStatus status,
      Supplier<@Nullable Replica> replica,
      long firstRequest) {
    this.host = host;
    this.calls = calls;
    this.status = status;
    this.replica = replica;
    this.firstRequest = firstRequest;
  }

  CompletableFuture<Backup> start(long timeoutMillis) {
    poll(host.now() + timeoutMillis);
    return done;
  }

  private void poll(long deadline) {
    Replica local = replica.get();
    if (local == null) {
      done.completeExceptionally(new IllegalStateException("this node has no replica"));
      return;
    }
    DataCopy copy = local.appliedTimeRequest() >= firstRequest ? local.copy() : null;
    if (copy != null) {
      done.complete(new Backup(copy, host.run(host.self()), host.time()));
    } else if (host.now() >= deadline) {
      done.completeExceptionally(
          new TimeoutException(
              Objects.requireNonNullElse(
                  status.problem(), "this node has not caught up with the leader")));
    } else {
      if (host.now() >= requestAt) {
        requestAt = host.now() + REPEAT_MILLIS;
        ignore(calls.ask(RaftCodec.newTerm(), deadline - host.now()));
      }
      host.after(POLL_MILLIS, () -> poll(deadline));
    }
  }
}
