package io.gossip.shareddata.sessions;

import io.gossip.assembly.MemberData;
import io.gossip.member.Bytes;
import io.gossip.shareddata.sessions.SharedSession.Origin;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.auth.prng.VertxContextPRNG;
import io.vertx.ext.web.Session;
import io.vertx.ext.web.sstore.SessionStore;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Decides what a save of a session writes. A change is a compare-and-set on the entry that the
 * request has read, so it can neither undo another change nor bring back a deleted session.
 */
public final class SharedSessionStore implements SessionStore {
  private final MemberData data;
  private final SessionEntries entries;
  private final VertxContextPRNG random;

  /** The timer completes after the given milliseconds. */
  SharedSessionStore(MemberData data, LongFunction<Future<?>> timer, VertxContextPRNG random) {
    this.data = data;
    this.entries = new SessionEntries(data, timer);
    this.random = random;
  }

  /** Returns the interface, so that the JVM can verify a caller without loading vertx-web. */
  public static SessionStore create(Vertx vertx, MemberData data) {
    return new SharedSessionStore(data, vertx::timer, VertxContextPRNG.current(vertx));
  }

  @Override
  public SessionStore init(Vertx vertx, JsonObject options) {
    return this;
  }

  /** {@link #get} waits itself, and only if a write is under way. */
  @Override
  public long retryTimeout() {
    return 0;
  }

  @Override
  public Session createSession(long timeout) {
    return createSession(timeout, DEFAULT_SESSIONID_LENGTH);
  }

  @Override
  public Session createSession(long timeout, int length) {
    return new SharedSession(random, data::now, timeout, length);
  }

  @Override
  public Future<@Nullable Session> get(String cookieValue) {
    SessionCookie cookie = SessionCookie.parse(cookieValue);
    return entries
        .await(cookie)
        .map(
            entry -> {
              if (entry == null) {
                return null;
              }
              StoredSession stored = StoredSession.decode(entry);
              Origin read = new Origin(cookie.id(), entry, stored, stored.values());
              return new SharedSession(random, data::now, read);
            });
  }

  /** Receives {@code null} before each save of a changed session that has kept its ID. */
  @Override
  public Future<Void> delete(@Nullable String id) {
    return id == null ? Future.succeededFuture() : entries.delete(SessionCookie.parse(id).id());
  }

  @Override
  public Future<Void> put(Session session) {
    if (!(session instanceof SharedSession own)) {
      return Future.failedFuture(
          new IllegalArgumentException(
              "session must come from this store, was a " + session.getClass().getName()));
    }
    try {
      return own.inTurn(new Save(own, own.id(), own.values())::run);
    } catch (RuntimeException unencodable) {
      return Future.failedFuture(unencodable);
    }
  }

  @Override
  public Future<Void> clear() {
    return entries.clear();
  }

  @Override
  public Future<Integer> size() {
    return entries.size();
  }

  /** The sessions belong to the cluster, and the store holds nothing else. */
  @Override
  public void close() {}

  private final class Save {
    private final SharedSession session;
    private final String id;
    private final Map<String, Bytes> values;

    Save(SharedSession session, String id, Map<String, Bytes> values) {
      this.session = session;
      this.id = id;
      this.values = values;
    }

    Future<Void> run() {
      if (session.wasDestroyed(id)) {
        return Future.succeededFuture();
      }
      Origin from = session.origin();
      if (from == null) {
        return create(values);
      }
      SessionChange change = new SessionChange(from.own(), values);
      if (!from.id().equals(id)) {
        return move(from, change);
      }
      return change.isEmpty() ? renew(from) : update(from.entry(), from.stored(), change);
    }

    private Origin next(int version, long issuedAt, Map<String, Bytes> stored) {
      StoredSession written =
          new StoredSession(version, issuedAt, session.timeout(), data.now(), stored);
      return new Origin(id, written.encode(), written, values);
    }

    private Future<Void> create(Map<String, Bytes> stored) {
      Origin next = next(1, session.nextIssuedAt(), stored);
      return entries
          .put(id, next.entry(), next.stored().ttlMillis())
          .onSuccess(_ -> session.saved(next));
    }

    private Future<Boolean> replace(byte[] expected, Origin next) {
      return entries
          .replace(id, expected, next.entry(), next.stored().ttlMillis())
          .onSuccess(
              replaced -> {
                if (replaced) {
                  session.saved(next);
                }
              });
    }

    /** If the entry has changed, the other write has renewed it, or the session has ended. */
    private Future<Void> renew(Origin from) {
      StoredSession stored = from.stored();
      return stored.needsRenewal(data.now())
          ? replace(from.entry(), next(stored.version(), stored.issuedAt(), stored.values()))
              .mapEmpty()
          : Future.succeededFuture();
    }

    private Future<Void> update(byte[] entry, StoredSession stored, SessionChange change) {
      Map<String, Bytes> merged = change.mergedInto(stored.values());
      return replace(entry, next(stored.version() + 1, session.nextIssuedAt(), merged))
          .compose(
              replaced -> replaced ? report(change.conflicts(stored.values())) : retry(change));
    }

    private Future<Void> retry(SessionChange change) {
      return entries
          .get(id)
          .compose(
              entry ->
                  entry == null
                      ? Future.failedFuture(
                          new IllegalStateException(
                              "Cannot change the session: during this request, it has expired, or another request has destroyed it or regenerated its ID"))
                      : update(entry, StoredSession.decode(entry), change));
    }

    /**
     * Stores a session whose ID was regenerated. It inherits the values under its old ID, unless
     * that session has ended meanwhile.
     */
    private Future<Void> move(Origin from, SessionChange change) {
      return entries
          .take(from.id())
          .compose(
              entry -> {
                if (entry == null) {
                  // As after a double click on a login button, another request may have moved it.
                  return entries
                      .hasSuccessor(from.id())
                      .compose(moved -> create(moved ? values : change.forcedInto(Map.of())));
                }
                Map<String, Bytes> stored = StoredSession.decode(entry).values();
                return create(change.mergedInto(stored))
                    .onSuccess(_ -> entries.moved(from.id(), id))
                    .compose(_ -> report(change.conflicts(stored)));
              });
    }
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
