package io.gossip.web;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Session;
import io.vertx.ext.web.sstore.LocalSessionStore;
import io.vertx.ext.web.sstore.SessionStore;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Shares an application's sessions among all Vert.x instances of this JVM, as a database would. */
final class SharedSessionStore implements SessionStore {
  private static final Map<String, Session> SESSIONS = new ConcurrentHashMap<>();

  private final SessionStore factory;

  SharedSessionStore(Vertx vertx) {
    factory = LocalSessionStore.create(vertx);
  }

  @Override
  public SessionStore init(Vertx vertx, JsonObject options) {
    return this;
  }

  @Override
  public long retryTimeout() {
    return 0;
  }

  @Override
  public Session createSession(long timeout) {
    return factory.createSession(timeout);
  }

  @Override
  public Session createSession(long timeout, int length) {
    return factory.createSession(timeout, length);
  }

  @Override
  public Future<Session> get(String id) {
    return Future.succeededFuture(SESSIONS.get(id));
  }

  @Override
  public Future<Void> delete(String id) {
    SESSIONS.remove(id);
    return Future.succeededFuture();
  }

  @Override
  public Future<Void> put(Session session) {
    SESSIONS.put(session.id(), session);
    return Future.succeededFuture();
  }

  @Override
  public Future<Void> clear() {
    SESSIONS.clear();
    return Future.succeededFuture();
  }

  @Override
  public Future<Integer> size() {
    return Future.succeededFuture(SESSIONS.size());
  }

  @Override
  public void close() {
    factory.close();
  }
}
