package io.gossip.shareddata.sessions;

import io.gossip.assembly.MemberData;
import io.gossip.isolation.Contexts;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.auth.prng.VertxContextPRNG;
import io.vertx.ext.web.Session;
import io.vertx.ext.web.handler.SessionHandler;
import io.vertx.ext.web.sstore.SessionStore;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Connects {@code SessionHandler} to the reads and saves of a member's sessions. */
public final class SharedSessionStore implements SessionStore {
  private final SessionHost host;
  private final SessionLoop loop;
  private final SessionEntries entries;
  private final SessionReads reads;
  private final VertxContextPRNG random;

  /** The cookie for which the running listener has just been told that it has no session. */
  private final ScopedValue<String> missed = ScopedValue.newInstance();

  private record VertxLoop(Vertx vertx) implements SessionLoop {
    @Override
    public Future<?> timer(long millis) {
      return vertx.timer(millis);
    }

    @Override
    public <T> Future<T> resume(Future<T> result) {
      return Contexts.after(vertx.getOrCreateContext(), result).compose(_ -> result);
    }
  }

  SharedSessionStore(SessionHost host, SessionLoop loop, VertxContextPRNG random) {
    this.host = host;
    this.loop = loop;
    this.entries = new SessionEntries(host, loop);
    this.reads = new SessionReads(host, entries, loop);
    this.random = random;
  }

  /** Returns the interface, so that the JVM can verify a caller without loading vertx-web. */
  public static SessionStore create(Vertx vertx, MemberData data) {
    return of(vertx, data);
  }

  /** Returns the handler of a new store. */
  public static SessionHandler createHandler(Vertx vertx, MemberData data) {
    return new SharedSessionHandler(of(vertx, data));
  }

  private static SharedSessionStore of(Vertx vertx, MemberData data) {
    SessionHost host = ((SessionHost.Source) data).sessions();
    return new SharedSessionStore(host, new VertxLoop(vertx), VertxContextPRNG.current(vertx));
  }

  @Override
  public SessionStore init(Vertx vertx, JsonObject options) {
    return this;
  }

  /** {@link #get} waits itself, and only if a save is under way. */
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
    return new SharedSession(random, host, timeout, length);
  }

  /**
   * {@code SessionHandler} asks again at once for a missing session, which needs no second read.
   */
  @Override
  public Future<@Nullable Session> get(String cookieValue) {
    if (missed.isBound() && missed.get().equals(cookieValue)) {
      return Future.succeededFuture();
    }
    SessionCookie cookie = SessionCookie.parse(cookieValue);
    Promise<@Nullable Session> result = Promise.promise();
    reads
        .find(cookie)
        .map(
            origin ->
                origin == null
                    ? null
                    : new SharedSession(random, host, origin, !origin.id().equals(cookie.id())))
        .onComplete(
            (session, failure) -> {
              if (session == null && failure == null) {
                // In a later turn, the caller has added its listener.
                loop.resume(Future.succeededFuture())
                    .onComplete(_ -> ScopedValue.where(missed, cookieValue).run(result::complete));
              } else {
                result.complete(session, failure);
              }
            });
    return result.future();
  }

  /**
   * Waits for the saves of a session on the members with these tags.
   *
   * @param cookieValue may have a signature after it
   */
  Future<?> awaitSaves(String cookieValue, Collection<Integer> tags) {
    return reads.awaitSaves(SessionEntries.key(cookieValue.split("-", 2)[0]), tags);
  }

  int tag() {
    return host.tag();
  }

  /**
   * Follows this member's saves of the session, of which the first could otherwise create it again.
   *
   * @param id {@code null} before the save of a regenerated session
   */
  @Override
  public Future<Void> delete(@Nullable String id) {
    if (id == null) {
      return Future.succeededFuture();
    }
    String key = SessionEntries.key(SessionCookie.parse(id).id());
    return reads.awaitSaves(key, List.of()).compose(_ -> entries.delete(key));
  }

  @Override
  public Future<Void> put(Session session) {
    return session instanceof SharedSession own
        ? new SessionSave(host, entries, own).start()
        : Future.failedFuture(
            new IllegalArgumentException(
                "session must come from this store, was a " + session.getClass().getName()));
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
}
