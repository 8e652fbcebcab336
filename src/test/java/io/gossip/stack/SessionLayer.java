package io.gossip.stack;

import io.gossip.assembly.MemberData;
import io.gossip.member.Bytes;
import io.gossip.shareddata.encoding.EncodedMap.Attempt;
import io.gossip.shareddata.sessions.PendingSaves;
import io.gossip.shareddata.sessions.SeededSessions;
import io.gossip.shareddata.sessions.SessionHost;
import io.gossip.shareddata.sessions.format.SessionChange;
import io.gossip.stack.WebRequest.Response;
import io.gossip.stack.WebRequest.Save;
import io.gossip.stack.WebRequest.Status;
import io.vertx.core.Future;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Counter;
import io.vertx.core.shareddata.Lock;
import io.vertx.ext.web.Session;
import io.vertx.ext.web.handler.SessionHandler;
import io.vertx.ext.web.sstore.SessionStore;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;

/**
 * Runs the real session store on the shared data of a process, and calls it as {@link
 * SessionHandler} and our handler around it do with their default settings.
 */
final class SessionLayer {
  /** The name under which {@link Copies} counts the copies of the store's writes. */
  private static final String WRITE = "a session";

  private static final Set<String> READS = Set.of("get", "size");

  private final AppProcess process;
  private final SeededSessions sessions;
  private final SessionStore store;

  SessionLayer(AppProcess process, Random ids) {
    this.process = process;
    this.sessions = new SeededSessions(new Host(process.node.sessions()), process::timer, ids);
    this.store = sessions.store();
  }

  static boolean wrote(Copies.Write write) {
    return write.key.equals(WRITE);
  }

  /** Call it on the event loop of the process. Only the application's own code can fail it. */
  Future<Response> handle(WebRequest request) {
    Future<?> saved =
        request.cookie == null || request.savingTags.isEmpty()
            ? Future.succeededFuture()
            : sessions.awaitSaves(request.cookie, request.savingTags);
    return saved
        .compose(_ -> load(request.cookie))
        .compose(
            found -> run(request, found),
            cause -> Future.succeededFuture(Response.failed(cause.toString())));
  }

  /** The handler asks twice for a missing session, even if the store's retry timeout is 0. */
  private Future<Session> load(String cookie) {
    return cookie == null
        ? Future.succeededFuture()
        : store
            .get(cookie)
            .compose(found -> found == null ? store.get(cookie) : Future.succeededFuture(found));
  }

  private Future<Response> run(WebRequest request, Session found) {
    Session session =
        found != null ? found : store.createSession(SessionHandler.DEFAULT_SESSION_TIMEOUT);
    String foundId = found == null ? null : found.id();
    Map<String, Object> values = new TreeMap<>(session.data());
    request.running.complete();
    Future<?> work = request.work == null ? Future.succeededFuture() : request.work;
    return work.compose(_ -> process.timer(0))
        .compose(
            _ -> {
              if (!process.active()) {
                return Future.succeededFuture(Response.failed("the server has closed"));
              }
              if (request.save == Save.NEVER) {
                return Future.succeededFuture(new Response(Status.OK, "", foundId, values));
              }
              request.handler.accept(session);
              return respond(request, session, foundId, values);
            });
  }

  /** The cookie is set before the save begins, so the response to a failed one has it too. */
  private Future<Response> respond(
      WebRequest request, Session session, String foundId, Map<String, Object> values) {
    String cookie;
    Future<Void> saved;
    if (session.isDestroyed()) {
      cookie = Response.EXPIRED;
      saved = store.delete(session.id());
    } else if (session.isRegenerated()) {
      session.setAccessed();
      cookie = session.value();
      saved = store.delete(session.oldId()).compose(_ -> store.put(session));
    } else {
      cookie = foundId == null ? session.value() : null;
      session.setAccessed();
      saved = store.put(session);
    }
    Future<Void> awaited = request.save == Save.FLUSH ? saved : Future.succeededFuture();
    return awaited.transform(
        save -> {
          String failure = save.failed() ? save.cause().toString() : "";
          Status status =
              save.succeeded()
                  ? Status.OK
                  : failure.contains(Browser.COUNT) ? Status.CONFLICT : Status.FAILED;
          OptionalInt saving = sessions.savingTag(session);
          return Future.succeededFuture(
              new Response(status, failure, foundId, values, session.id(), cookie, saving));
        });
  }

  /**
   * The other oracles learn of each write, because health counts it like one of {@link Writers}.
   */
  private <T> Future<T> noted(Future<T> result) {
    Cluster cluster = process.cluster;
    Calls.Call call = cluster.calls.begin(process, Calls.Kind.SHARED_DATA);
    return result.andThen(
        write -> {
          call.ended(write.succeeded() ? null : write.cause().toString());
          if (write.succeeded()) {
            cluster.writers.succeeded(process);
            cluster.copies.acknowledged(WRITE, call);
          }
        });
  }

  /** The production host, with {@link Data}. */
  private final class Host implements SessionHost {
    private final SessionHost real;
    private final MemberData data = new Data();

    Host(SessionHost real) {
      this.real = real;
    }

    @Override
    public MemberData data() {
      return data;
    }

    @Override
    public PendingSaves saves() {
      return real.saves();
    }

    @Override
    public int tag() {
      return real.tag();
    }

    @Override
    public List<Future<Bytes>> ask(int tag, Bytes request) {
      return real.ask(tag, request);
    }

    @Override
    public boolean hasEarlierRelease() {
      return real.hasEarlierRelease();
    }

    @Override
    public boolean evicts() {
      return real.evicts();
    }

    @Override
    public int maxValueBytes() {
      return real.maxValueBytes();
    }

    @Override
    public Future<Bytes> find(String key) {
      return real.find(key);
    }

    @Override
    public Future<Attempt> merge(String key, Bytes read, SessionChange change) {
      Future<Attempt> attempt = real.merge(key, read, change);
      return process.cluster.setup.raft() ? noted(attempt) : attempt;
    }
  }

  /** The member's maps and wall clock. */
  private final class Data implements MemberData {
    @Override
    public long now() {
      return process.node.time();
    }

    @Override
    @SuppressWarnings("unchecked")
    public <K, V> Future<AsyncMap<K, V>> map(String name) {
      return process
          .node
          .map(name)
          .map(
              map ->
                  (AsyncMap<K, V>)
                      Proxy.newProxyInstance(
                          AsyncMap.class.getClassLoader(),
                          new Class<?>[] {AsyncMap.class},
                          (_, method, arguments) -> invoke(map, method, arguments)));
    }

    private Future<?> invoke(Object map, Method method, Object[] arguments)
        throws ReflectiveOperationException {
      Future<?> result = (Future<?>) method.invoke(map, arguments);
      return READS.contains(method.getName()) ? result : noted(result);
    }

    @Override
    public Future<Lock> lock(String name, long timeoutMillis) {
      throw new AssertionError("Sessions need no lock");
    }

    @Override
    public Future<Counter> counter(String name) {
      throw new AssertionError("Sessions need no counter");
    }

    @Override
    public Future<Long> increment(String name, long ttlMillis) {
      throw new AssertionError("Sessions need no increment");
    }
  }
}
