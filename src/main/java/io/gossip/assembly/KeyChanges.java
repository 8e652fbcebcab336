package io.gossip.assembly;

import io.gossip.isolation.Contexts;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * Runs a member's changes to each set or register one at a time. A change reads the member's key
 * and then replaces it, so concurrent verticle instances would overwrite each other. Thread-safe.
 */
@NullMarked
public final class KeyChanges {
  /** The last unfinished change of each key. */
  private final Map<String, Future<Void>> last = new ConcurrentHashMap<>();

  private final Map<Promise<Void>, Vertx> unfinished = new ConcurrentHashMap<>();

  /** Runs a change after the earlier ones. The result completes on any thread. */
  public Future<Void> add(Vertx vertx, String key, Supplier<Future<Void>> change) {
    Promise<Void> done = Promise.promise();
    unfinished.put(done, vertx);
    Future<Void> previous =
        Objects.requireNonNullElse(last.put(key, done.future()), Future.succeededFuture());
    // An undeployed verticle receives no replies, so its change would block all later ones.
    Context context = Contexts.detached(vertx);
    Contexts.after(context, previous)
        .compose(turn -> change.get())
        .onComplete(done::tryComplete, done::tryFail);
    return done.future()
        .onComplete(
            ended -> {
              unfinished.remove(done);
              last.remove(key, done.future());
            });
  }

  /** Fails the changes of a Vert.x instance that may close before they end. */
  void abandon(Vertx vertx) {
    unfinished.forEach(
        (done, owner) -> {
          if (owner.equals(vertx)) {
            done.tryFail(new IllegalStateException("This Vert.x instance has left the member"));
          }
        });
  }
}
