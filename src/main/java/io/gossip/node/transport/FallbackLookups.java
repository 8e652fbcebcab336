package io.gossip.node.transport;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;

/**
 * Asks the system resolver, and a fallback if that fails or hangs. The JVM caches a failure for 10
 * seconds, and queues all lookups of a name behind one that hangs, so asking it again would not
 * show that DNS has recovered. A reported failure is always that of the system resolver.
 */
@NullMarked
final class FallbackLookups {
  /** The longest time by which the fallback delays a failure. */
  private static final long GRACE_MILLIS = 1_000;

  private final Vertx vertx;
  private final SharedLookups<List<InetAddress>> system;
  private final SharedLookups<List<InetAddress>> fallback;

  /** One result for all callers, so that an old failure never follows a newer success. */
  private final Map<String, Promise<List<InetAddress>>> results = new ConcurrentHashMap<>();

  FallbackLookups(
      Vertx vertx,
      SharedLookups<List<InetAddress>> system,
      SharedLookups<List<InetAddress>> fallback) {
    this.vertx = vertx;
    this.system = system;
    this.fallback = fallback;
  }

  Future<List<InetAddress>> lookUp(String host) {
    Promise<List<InetAddress>> pending = results.get(host);
    Promise<List<InetAddress>> result = pending == null ? start(host) : pending;
    if (system.overdue(host)) {
      fallback.shareOrRepeat(host).onSuccess(result::tryComplete);
    }
    return result.future();
  }

  private Promise<List<InetAddress>> start(String host) {
    Promise<List<InetAddress>> result = Promise.promise();
    results.put(host, result);
    result.future().onComplete(done -> results.remove(host, result));
    system
        .share(host)
        .recover(cause -> result.future().isComplete() ? result.future() : recover(host, cause))
        .onComplete(result::tryComplete, result::tryFail);
    return result;
  }

  private Future<List<InetAddress>> recover(String host, Throwable cause) {
    Promise<List<InetAddress>> result = Promise.promise();
    long timer = vertx.setTimer(GRACE_MILLIS, due -> result.tryFail(cause));
    fallback.shareOrRepeat(host).onComplete(result::tryComplete, also -> result.tryFail(cause));
    return result.future().andThen(done -> vertx.cancelTimer(timer));
  }
}
