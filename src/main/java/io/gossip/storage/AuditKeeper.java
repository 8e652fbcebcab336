package io.gossip.storage;

import io.gossip.bus.internal.AuditEntry;
import io.gossip.bus.internal.FilmRequest;
import io.gossip.storage.store.PeerStore;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * Stores audit entries. Entries that arrive during a write share the next one, and so do the
 * entries of a write that has failed.
 */
final class AuditKeeper {
  /** The limit on entries in one response. */
  static final int MAX_LISTED = 1_000;

  private static final int MAX_WAITING = 1_000;

  private final PeerStore store;
  private final Deque<AuditEntry> waiting = new ArrayDeque<>();
  private final SharedFlush flushes = new SharedFlush(this::write);

  AuditKeeper(PeerStore store) {
    this.store = store;
  }

  /** Serves {@code audit}, and replies once the entry is stored. */
  Future<JsonObject> keep(Object body) {
    waiting.addLast(AuditEntry.of(body));
    trim();
    return flush().map(stored -> new JsonObject());
  }

  /** Serves {@code audit.list}. */
  Future<JsonObject> list(Object body) {
    FilmRequest span = FilmRequest.of(body);
    return flush()
        .transform((stored, refused) -> store.audit(span.from(), span.until(), MAX_LISTED))
        .map(
            entries -> {
              JsonArray array = new JsonArray();
              entries.forEach(entry -> array.add(entry.toJson()));
              return new JsonObject().put("entries", array);
            });
  }

  /** Tries to store all waiting entries. */
  Future<Void> flush() {
    return flushes.request();
  }

  private Future<Void> write() {
    if (waiting.isEmpty()) {
      return Future.succeededFuture();
    }
    List<AuditEntry> batch = List.copyOf(waiting);
    waiting.clear();
    return store.keep(batch).onFailure(refused -> putBack(batch));
  }

  private void putBack(List<AuditEntry> batch) {
    for (int i = batch.size() - 1; i >= 0; i--) {
      waiting.addFirst(batch.get(i));
    }
    trim();
  }

  /**
   * Drops the oldest entries, refused requests first: unauthenticated clients can cause any number
   * of those.
   */
  private void trim() {
    while (waiting.size() > MAX_WAITING) {
      AuditEntry oldest =
          waiting.stream()
              .filter(entry -> entry.outcome().equals(AuditEntry.REFUSED))
              .findFirst()
              .orElseGet(waiting::getFirst);
      waiting.removeFirstOccurrence(oldest);
    }
  }
}
