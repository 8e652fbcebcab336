package io.gossip.client;

import io.gossip.assembly.LocalMember;
import io.gossip.isolation.Contexts;
import io.gossip.monitoring.Monitoring;
import io.gossip.services.Arrival;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * Orders a client's calls to sets and registers with its member's join and other changes.
 * Thread-safe.
 */
@NullMarked
final class SharedKeyWrites {
  private static final long POLL_MILLIS = 10;

  private final Vertx vertx;
  private final String address;

  SharedKeyWrites(Vertx vertx, String address) {
    this.vertx = vertx;
    this.address = address;
  }

  /**
   * Waits until a peer that has just started has its cluster's state, or knows that there is none.
   * A new member would otherwise read every value as unset. Unreachable seeds delay only the calls
   * of the first seconds.
   */
  Future<Void> afterJoin() {
    Monitoring member = LocalMember.of(vertx, address).monitoring();
    return afterJoin(member, member.now() + Arrival.CATCH_UP_MILLIS);
  }

  private Future<Void> afterJoin(Monitoring member, long deadline) {
    long now = member.now();
    return now >= deadline || member.seedSearch().remainingMillis(now, Arrival.CATCH_UP_MILLIS) == 0
        ? Future.succeededFuture()
        : vertx.timer(POLL_MILLIS).compose(due -> afterJoin(member, deadline));
  }

  /** Runs a change after the earlier ones, and returns its result on the caller's context. */
  Future<Void> run(String key, Supplier<Future<Void>> change) {
    Future<Void> done = LocalMember.of(vertx, address).keyChanges().add(vertx, key, change);
    return Contexts.after(vertx.getOrCreateContext(), done).compose(ended -> done);
  }
}
