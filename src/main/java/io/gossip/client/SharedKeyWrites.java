package io.gossip.client;

import io.gossip.bus.internal.Contexts;
import io.gossip.bus.internal.LocalMember;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** Queues a client's changes to sets and registers with those of its member. Thread-safe. */
@NullMarked
final class SharedKeyWrites {
  private final Vertx vertx;
  private final String address;

  SharedKeyWrites(Vertx vertx, String address) {
    this.vertx = vertx;
    this.address = address;
  }

  /** Runs a change after the earlier ones, and returns its result on the caller's context. */
  Future<Void> run(String key, Supplier<Future<Void>> change) {
    Future<Void> done = LocalMember.of(vertx, address).keyChanges().add(vertx, key, change);
    return Contexts.after(vertx.getOrCreateContext(), done).compose(ended -> done);
  }
}
