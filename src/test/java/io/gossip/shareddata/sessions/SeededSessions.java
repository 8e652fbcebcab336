package io.gossip.shareddata.sessions;

import io.vertx.core.Future;
import io.vertx.ext.auth.prng.VertxContextPRNG;
import io.vertx.ext.web.Session;
import io.vertx.ext.web.sstore.SessionStore;
import java.lang.reflect.Proxy;
import java.util.Collection;
import java.util.OptionalInt;
import java.util.Random;
import java.util.function.LongFunction;

/** The production session store for a simulation, which has no Vert.x. */
public final class SeededSessions {
  private final SharedSessionStore store;

  public SeededSessions(SessionHost host, LongFunction<Future<?>> timer, Random ids) {
    Object random =
        Proxy.newProxyInstance(
            VertxContextPRNG.class.getClassLoader(),
            new Class<?>[] {VertxContextPRNG.class},
            (_, method, arguments) ->
                Random.class
                    .getMethod(method.getName(), method.getParameterTypes())
                    .invoke(ids, arguments));
    SessionLoop loop =
        new SessionLoop() {
          @Override
          public Future<?> timer(long millis) {
            return timer.apply(millis);
          }

          @Override
          public <T> Future<T> resume(Future<T> result) {
            return result;
          }
        };
    store = new SharedSessionStore(host, loop, (VertxContextPRNG) random);
  }

  public SessionStore store() {
    return store;
  }

  /** What our handler does for the second cookies of a request. */
  public Future<?> awaitSaves(String cookie, Collection<Integer> tags) {
    return store.awaitSaves(cookie, tags);
  }

  /** The second cookie that our handler adds to a response. */
  public OptionalInt savingTag(Session session) {
    return ((SharedSession) session).hasPendingChange()
        ? OptionalInt.of(store.tag())
        : OptionalInt.empty();
  }
}
