package io.gossip.shareddata.sessions;

import io.gossip.member.Bytes;
import io.gossip.shareddata.sessions.format.SessionChange;
import io.gossip.shareddata.sessions.format.StoredSession;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;

/**
 * One save of a request's copy of a session. A change is merged into the entry if that still
 * exists, so it can neither undo another change nor bring back a deleted session.
 */
final class SessionSave {
  private final SessionHost host;
  private final SessionEntries entries;
  private final SharedSession session;
  private final SessionCookie cookie;
  private final String key;

  SessionSave(SessionHost host, SessionEntries entries, SharedSession session) {
    this.host = host;
    this.entries = entries;
    this.session = session;
    this.cookie = session.cookie();
    SessionOrigin from = session.origin();
    this.key =
        from != null && from.id().equals(cookie.id())
            ? from.key()
            : SessionEntries.key(cookie.id());
  }

  /** Encodes the values now, and writes them after the earlier saves of the same copy. */
  Future<Void> start() {
    Future<Map<String, Bytes>> values = Future.succeededFuture().map(_ -> session.values());
    SessionOrigin from = session.origin();
    boolean newId = from == null || !from.id().equals(cookie.id());
    boolean changes = from == null || newId || !from.values().equals(values.result());
    Future<Void> saved =
        session.inTurn(
            changes,
            () ->
                deleteDestroyed().compose(_ -> values).compose(this::write).recover(this::failed));
    if (changes) {
      host.saves().add(key, saved, newId);
    }
    return saved;
  }

  /** The browser has the new ID in any case, so it must lead back to the session. */
  private Future<Void> failed(Throwable cause) {
    SessionOrigin from = session.origin();
    if (from != null && !from.id().equals(cookie.id())) {
      host.saves().regenerationFailed(key, from.id());
    }
    return Future.failedFuture(cause);
  }

  private Future<Void> write(Map<String, Bytes> values) {
    if (session.wasDestroyed(cookie.id())) {
      return Future.succeededFuture();
    }
    SessionOrigin from = session.origin();
    if (from == null) {
      return create(values, values, !host.evicts());
    }
    SessionChange change = SessionChange.between(from.values(), values, host.data().now());
    return from.id().equals(cookie.id()) ? update(from, change) : move(from, change, values);
  }

  /** A request can use a session again that it has destroyed, which then gets a new ID. */
  private Future<Void> deleteDestroyed() {
    String destroyed = session.takeDestroyedKey();
    return destroyed == null ? Future.succeededFuture() : entries.delete(destroyed);
  }

  private StoredSession stored(int version, Map<String, Bytes> values, boolean confirmed) {
    long now = host.data().now();
    return new StoredSession(
        version, cookie.issuedAt(), session.timeout(), confirmed ? now : -now, values);
  }

  private Future<Void> create(
      Map<String, Bytes> values, Map<String, Bytes> own, boolean confirmed) {
    SessionOrigin next = SessionOrigin.of(cookie.id(), key, stored(1, values, confirmed));
    return entries
        .put(key, next.entry(), next.seen().ttlMillis())
        .andThen(
            put -> {
              if (put.succeeded()) {
                session.saved(next.seeing(stored(1, own, true)));
              }
            });
  }

  private Future<Void> update(SessionOrigin from, SessionChange change) {
    if (change.isEmpty() && !from.seen().needsRenewal(change.time())) {
      return Future.succeededFuture();
    }
    return entries
        .merge(key, from.entry(), change)
        .compose(
            conflicts -> {
              if (conflicts.isPresent()) {
                session.saved(from.seeing(change.mergedInto(from.seen())));
                return report(conflicts.get());
              }
              return change.isEmpty()
                  ? Future.succeededFuture()
                  : Future.failedFuture(
                      new IllegalStateException(
                          "Cannot change the session: it has expired, or another request has destroyed it or regenerated its ID"));
            });
  }

  /**
   * Stores a session whose ID was regenerated. It inherits the values under its old ID, unless that
   * session has ended meanwhile.
   */
  private Future<Void> move(SessionOrigin from, SessionChange change, Map<String, Bytes> values) {
    return entries
        .beginMove(from.key(), key, stored(StoredSession.RESERVATION, values, true))
        .compose(
            removed -> {
              if (removed.isEmpty()) {
                // As after a double click on a login button, another request may have moved it.
                return entries
                    .hasSuccessor(from.key())
                    .compose(moved -> create(moved ? values : change.after(), values, true));
              }
              return create(change.mergedInto(removed.get()).values(), values, true)
                  .onSuccess(_ -> entries.moved(from.key(), key))
                  .compose(_ -> report(change.conflicts(removed.get())));
            });
  }

  private static Future<Void> report(List<String> conflicts) {
    return conflicts.isEmpty()
        ? Future.succeededFuture()
        : Future.failedFuture(
            new IllegalStateException(
                "Cannot change the session's keys "
                    + conflicts
                    + ": a concurrent request has changed them first. The other keys are stored"));
  }
}
