package io.gossip.shareddata.raft.engine;

import static io.gossip.shareddata.raft.model.Later.then;

import io.gossip.member.Bytes;
import io.gossip.shareddata.raft.data.DataStateMachine;
import io.gossip.shareddata.raft.model.Operation;
import io.gossip.shareddata.raft.model.Operation.Kind;
import io.gossip.shareddata.raft.model.Outcome;
import io.gossip.shareddata.sessions.format.SessionChange;
import io.gossip.shareddata.sessions.format.StoredSession;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedSet;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The leader's uncommitted writes to sessions. Knowing them, it can merge a change into the entry
 * that a session is about to have, and log the result as an ordinary write, which the replicas of
 * every release can apply.
 */
final class SessionWrites {
  private static final class Pending {
    final CompletableFuture<Outcome> done;

    /** What the write stores; {@code null} if only its outcome will show that. */
    final @Nullable Bytes entry;

    Pending(CompletableFuture<Outcome> done, @Nullable Bytes entry) {
      this.done = done;
      this.entry = entry;
    }
  }

  private final int maxValueBytes;
  private final Map<Bytes, SequencedSet<Pending>> pending = new HashMap<>();
  private int clears;

  SessionWrites(int maxValueBytes) {
    this.maxValueBytes = maxValueBytes;
  }

  static boolean concerns(Operation operation) {
    return operation.name().equals(StoredSession.MAP)
        && (operation.kind() == Kind.GET || operation.kind().changesMap());
  }

  /**
   * Adds a write that has been passed to the log.
   *
   * @param merged whether it is a result of {@link #merge}
   */
  void add(Operation write, boolean merged, CompletableFuture<Outcome> done) {
    if (write.kind() == Kind.CLEAR) {
      clears++;
      then(done, (_, _) -> clears--);
      return;
    }
    Pending added = new Pending(done, merged ? write.value() : null);
    SequencedSet<Pending> writes = pending.computeIfAbsent(write.key(), _ -> new LinkedHashSet<>());
    writes.add(added);
    then(
        done,
        (_, _) -> {
          writes.remove(added);
          if (writes.isEmpty()) {
            pending.remove(write.key());
          }
        });
  }

  private @Nullable Pending last(Bytes key) {
    SequencedSet<Pending> writes = pending.get(key);
    return writes == null ? null : writes.getLast();
  }

  boolean isPending(Bytes key) {
    return pending.containsKey(key);
  }

  /**
   * The write that a request must wait for; {@code null} if there is none. A read waits for any,
   * because a response may have overtaken it. A merge waits for one whose result is unknown.
   */
  @Nullable CompletableFuture<Outcome> obstacle(Operation request) {
    Pending last = last(request.key());
    if (last == null) {
      return null;
    }
    boolean waits = request.kind() == Kind.GET || (request.mergesSession() && last.entry == null);
    return waits ? last.done : null;
  }

  /**
   * Returns the write that carries out a merge, or the request itself if the caller must do without
   * one. After a conflict it is a {@code REPLACE}, whose outcome gives the caller the previous
   * entry.
   */
  Operation merge(Operation request, DataStateMachine state, long time) {
    Operation get = Operation.of(Kind.GET, request.name(), request.key());
    Pending last = last(request.key());
    Bytes entry = last == null ? state.look(get).value() : last.entry;
    if (entry == null || clears > 0 || (last == null && state.seesExpired(get, time))) {
      return request;
    }
    StoredSession stored;
    SessionChange change;
    try {
      stored = StoredSession.decode(entry);
      change = request.sessionChange();
    } catch (IllegalStateException | IndexOutOfBoundsException reportedByTheCaller) {
      return request;
    }
    Bytes merged = change.mergedInto(stored).encode();
    Kind kind = change.conflicts(stored).isEmpty() ? Kind.PUT : Kind.REPLACE;
    return merged.length() > maxValueBytes
        ? request
        : Operation.of(kind, request.name(), request.key())
            .with(merged)
            .withTtl(stored.ttlMillis())
            .from(request.caller());
  }
}
