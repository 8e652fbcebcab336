package io.gossip.shareddata.raft.engine;

import static io.gossip.shareddata.raft.model.Later.then;

import io.gossip.member.Bytes;
import io.gossip.shareddata.raft.data.Capacity;
import io.gossip.shareddata.raft.data.DataStateMachine;
import io.gossip.shareddata.raft.message.TermWitness;
import io.gossip.shareddata.raft.model.Host;
import io.gossip.shareddata.raft.model.Limits;
import io.gossip.shareddata.raft.model.LogCategory;
import io.gossip.shareddata.raft.model.Operation;
import io.gossip.shareddata.raft.model.Operation.Caller;
import io.gossip.shareddata.raft.model.Operation.Kind;
import io.gossip.shareddata.raft.model.Outcome;
import io.gossip.shareddata.sessions.format.StoredSession;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides what the leader logs for a request: the request itself, the result of its merge, or its
 * refusal. It also removes the unconfirmed sessions for which the writes have left no room.
 */
final class Admission {
  private static final Logger LOG = LoggerFactory.getLogger(LogCategory.RAFT);
  private static final long LOG_MILLIS = 600_000;

  /** Keeps one turn of the event loop short. */
  private static final int MAX_EVICTIONS = 10_000;

  private final Replica leader;
  private final Host host;
  private final Writes writes;
  private final long maxDataBytes;
  private final SessionWrites sessions;
  private boolean evicting;
  private long silentUntil = Long.MIN_VALUE;

  Admission(Replica leader, Host host, Writes writes, Limits limits) {
    this.leader = leader;
    this.host = host;
    this.writes = writes;
    this.maxDataBytes = limits.maxDataBytes();
    this.sessions = new SessionWrites(limits.maxValueBytes());
  }

  CompletableFuture<Outcome> serve(Operation request, @Nullable TermWitness witness) {
    CompletableFuture<Outcome> obstacle =
        SessionWrites.concerns(request) ? sessions.obstacle(request) : null;
    if (obstacle != null) {
      // A later turn, because the other listeners of that write must learn of its end first.
      return obstacle.thenComposeAsync(
          _ -> request.kind().reads() ? leader.read(request, witness) : serve(request, witness),
          host::soon);
    }
    if (request.kind().reads()) {
      return leader.read(request, witness);
    }
    CompletableFuture<Outcome> written = write(request);
    then(written, (_, _) -> evict());
    return written;
  }

  private CompletableFuture<Outcome> write(Operation request) {
    DataStateMachine state = leader.state();
    boolean changesSession =
        SessionWrites.concerns(request)
            && !writes.isPending(request)
            && state.isNew(request.caller());
    // An entry of an earlier leader may still change the session.
    boolean merges = changesSession && request.mergesSession() && leader.appliedEarlierTerms();
    Operation logged =
        Capacity.admit(
            merges ? sessions.merge(request, state, leader.time()) : request,
            state,
            maxDataBytes,
            writes.growth());
    CompletableFuture<Outcome> written = writes.write(logged, state);
    if (changesSession && SessionWrites.concerns(logged) && !logged.mergesSession()) {
      sessions.add(logged, merges, written);
    }
    return written;
  }

  /** Runs one round at a time, so that each starts from the applied state. */
  private void evict() {
    if (evicting || !leader.appliedEarlierTerms()) {
      return;
    }
    List<Bytes> keys = Capacity.evictable(leader.state(), maxDataBytes, MAX_EVICTIONS);
    if (keys.isEmpty()) {
      return;
    }
    evicting = true;
    long life = leader.state().nextLifeOfLeader();
    CompletableFuture<Outcome> last = null;
    long number = 0;
    for (Bytes key : keys) {
      if (!sessions.isPending(key)) {
        number++;
        Caller caller = new Caller(Caller.NONE.node(), life, number, number);
        last = write(Operation.of(Kind.REMOVE, StoredSession.MAP, key).from(caller));
      }
    }
    evicting = last != null;
    if (last != null) {
      then(last, (_, failure) -> roundEnded(failure == null));
    }
  }

  private void roundEnded(boolean committed) {
    evicting = false;
    if (!committed) {
      return;
    }
    if (host.now() >= silentUntil) {
      silentUntil = host.now() + LOG_MILLIS;
      LOG.info(
          "Sessions have filled their room in maxDataBytes. The oldest of those whose cookie has not come back are being removed");
    }
    host.soon(this::evict);
  }
}
