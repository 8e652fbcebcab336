package io.gossip.shareddata.sessions;

import io.gossip.assembly.MemberData;
import io.vertx.core.Future;
import io.vertx.ext.auth.prng.VertxContextPRNG;
import io.vertx.ext.web.sstore.SessionStore;
import java.lang.reflect.Proxy;
import java.util.Random;
import java.util.function.LongFunction;

/** Creates the production session store for a simulation, which has no Vert.x. */
public final class SeededSessions {
  private SeededSessions() {}

  public static SessionStore store(MemberData data, LongFunction<Future<?>> timer, Random ids) {
    Object random =
        Proxy.newProxyInstance(
            VertxContextPRNG.class.getClassLoader(),
            new Class<?>[] {VertxContextPRNG.class},
            (_, method, arguments) ->
                Random.class
                    .getMethod(method.getName(), method.getParameterTypes())
                    .invoke(ids, arguments));
    return new SharedSessionStore(data, timer, (VertxContextPRNG) random);
  }
}
