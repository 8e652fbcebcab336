package io.gossip.app;

import io.gossip.config.member.Configuration;
import io.gossip.isolation.Contexts;
import io.gossip.web.GossipDashboard;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One caller's use of a member. It can end at any time, even before it has a member. Thread-safe.
 */
final class Share {
  private final SharedMembers members;
  private @Nullable Future<Void> closed;
  private volatile Runnable removeHook = () -> {};
  private volatile Runnable releaseDeliveries = () -> {};

  /** The member then still serves the verticles that are stopping, which may use this share. */
  private boolean endedWithVertx;

  /** Written only on the context of {@link #members}. */
  private volatile @Nullable SharedMember member;

  Share(SharedMembers members) {
    this.members = members;
  }

  /**
   * Returns the event bus address of the member once it runs. The member holds its user events and
   * messages until {@link #releaseDeliveries}.
   */
  Future<String> open(Context owner, Supplier<Future<Configuration>> settings) {
    removeHook = Contexts.onEnd(owner, this::close);
    return members.call(
        () ->
            settings
                .get()
                .compose(this::acquire)
                .recover(cause -> close().transform(ended -> Future.failedFuture(cause))));
  }

  void releaseDeliveries() {
    releaseDeliveries.run();
  }

  Future<GossipDashboard> dashboard() {
    return members.call(
        () -> {
          requireOpen();
          return Objects.requireNonNull(member).dashboard();
        });
  }

  /** Returns the member for a call of its shared data. */
  synchronized SharedMember member() {
    if (!endedWithVertx) {
      requireOpen();
    }
    return Objects.requireNonNull(member);
  }

  synchronized Future<Void> close() {
    if (closed == null) {
      endedWithVertx = members.closing();
      removeHook.run();
      closed =
          members.call(
              () -> {
                releaseDeliveries(); // The continuation of an ended verticle may never run.
                return members.release(member);
              });
    }
    return closed;
  }

  private Future<String> acquire(Configuration configuration) {
    requireOpen();
    member = members.acquire(configuration);
    releaseDeliveries = member.holdDeliveries();
    return member.started().map(configuration.address());
  }

  private synchronized void requireOpen() {
    if (closed != null) {
      throw new IllegalStateException(
          "This share of the member is closed; call Gossip.start again");
    }
  }
}
