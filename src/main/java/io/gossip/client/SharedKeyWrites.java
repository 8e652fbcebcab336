package io.gossip.client;

import io.gossip.bus.internal.Contexts;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.LocalMap;
import io.vertx.core.shareddata.Shareable;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * Runs a member's changes to each set or register one at a time. A change reads the member's key
 * and then replaces it, so concurrent verticle instances would overwrite each other. Thread-safe.
 */
@NullMarked
final class SharedKeyWrites {
  /**
   * The last unfinished change of each key, used on a context that belongs to no verticle. An
   * undeployed verticle receives no replies, so its change would block all later ones.
   */
  private record Queues(Context context, Map<String, Future<Void>> last) implements Shareable {
    void add(String key, Supplier<Future<Void>> change, Promise<Void> done) {
      Future<Void> previous = last.getOrDefault(key, Future.succeededFuture());
      last.put(key, done.future());
      done.future().onComplete(ended -> last.remove(key, done.future()));
      Contexts.after(context, previous).compose(turn -> change.get()).onComplete(done);
    }
  }

  private final Vertx vertx;
  private final String address;

  SharedKeyWrites(Vertx vertx, String address) {
    this.vertx = vertx;
    this.address = address;
  }

  /** Runs a change after the earlier ones, and returns its result on the caller's context. */
  Future<Void> run(String key, Supplier<Future<Void>> change) {
    LocalMap<String, Queues> registry =
        vertx.sharedData().getLocalMap(SharedKeyWrites.class.getName());
    Queues queues =
        registry.computeIfAbsent(
            address, first -> new Queues(Contexts.detached(vertx), new HashMap<>()));
    Promise<Void> done = Promise.promise();
    queues.context.runOnContext(now -> queues.add(key, change, done));
    return Contexts.after(vertx.getOrCreateContext(), done.future())
        .compose(ended -> done.future());
  }
}
