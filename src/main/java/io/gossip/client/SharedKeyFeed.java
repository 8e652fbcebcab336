package io.gossip.client;

import io.gossip.client.internal.SafeHandlers;
import io.gossip.isolation.Contexts;
import io.gossip.member.MemberEvent;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Reads a shared value again whenever its key changes or the peer restarts, and calls the handler
 * if the value differs. Runs on the context that follows the members.
 */
final class SharedKeyFeed<T> implements MemberFollower {
  /** The pause before a failed read is retried. */
  private static final long AGAIN_MILLIS = 500;

  private final GossipClient client;
  private final String key;
  private final Supplier<Future<T>> read;
  private final Handler<T> handler;
  private Optional<Registration> changes = Optional.empty();
  private Optional<T> told = Optional.empty();
  private boolean reading;
  private boolean changedMeanwhile;
  private boolean lost;
  private volatile boolean closed;

  SharedKeyFeed(GossipClient client, String key, Supplier<Future<T>> read, Handler<T> handler) {
    this.client = client;
    this.key = key;
    this.read = read;
    this.handler = handler;
  }

  Registration start() {
    Registration members = client.follow(this);
    return () -> {
      closed = true;
      return members
          .close()
          .compose(
              done -> changes.map(Registration::close).orElseGet(() -> Future.succeededFuture()));
    };
  }

  @Override
  public void listed(MemberView view) {
    lost = false;
    if (changes.isEmpty()) {
      changes =
          Optional.of(
              client
                  .state()
                  .onChange(
                      entry -> {
                        if (entry.key().equals(key)) {
                          read();
                        }
                      }));
    }
    read();
  }

  @Override
  public void changed(MemberEvent event, MemberView view) {
    // The keys of a removed member arrive as state changes.
  }

  @Override
  public void lost(Throwable why) {
    lost = true; // the peer's next member list triggers another read
  }

  private void read() {
    if (reading) {
      changedMeanwhile = true;
      return;
    }
    reading = true;
    read.get().onSuccess(this::tell).onComplete(done -> again(), problem -> failed());
  }

  private void tell(T value) {
    if (!closed && !told.equals(Optional.of(value))) {
      told = Optional.of(value);
      SafeHandlers.on(value, handler);
    }
  }

  /**
   * The read counts as in progress until the retry, so that changes meanwhile cause no further
   * reads.
   */
  private void failed() {
    Vertx.currentContext()
        .owner()
        .setTimer(
            AGAIN_MILLIS,
            due -> {
              reading = false;
              changedMeanwhile = false;
              if (!closed && !lost && !Contexts.ended(Vertx.currentContext())) {
                read();
              }
            });
  }

  private void again() {
    reading = false;
    if (changedMeanwhile) {
      changedMeanwhile = false;
      read();
    }
  }
}
