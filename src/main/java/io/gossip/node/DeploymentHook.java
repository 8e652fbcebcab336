package io.gossip.node;

import io.vertx.core.Closeable;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.internal.CloseFuture;
import io.vertx.core.internal.ContextInternal;
import java.util.function.Supplier;

/**
 * Ends something with the deployment that it belongs to. Vert.x calls no {@code stop} of a verticle
 * that has not started yet, whether Vert.x itself is closed or the verticle's parent undeployed.
 */
final class DeploymentHook {
  private final CloseFuture deployment;
  private final Closeable hook;

  private DeploymentHook(CloseFuture deployment, Closeable hook) {
    this.deployment = deployment;
    this.hook = hook;
  }

  /**
   * Has the deployment's end wait for this.
   *
   * @throws IllegalStateException if it has ended already: nothing may be opened any more
   */
  static DeploymentHook of(Context context, Supplier<Future<Void>> ending) {
    // Vert.x has no public way to hear of the end of a context.
    CloseFuture deployment = ((ContextInternal) context).closeFuture();
    Closeable hook = ended -> ending.get().onComplete(ended);
    if (!deployment.add(hook)) {
      throw new IllegalStateException("the peer was closed before it started");
    }
    return new DeploymentHook(deployment, hook);
  }

  /**
   * What a verticle's start may give back: Vert.x logs an error if a start that it has broken off
   * ends after all, so then this never does.
   */
  static <T> Future<T> unlessReached(Context context, Future<T> start) {
    Promise<T> promise = Promise.promise();
    start.onComplete(
        ended -> {
          if (!((ContextInternal) context).closeFuture().isClosed()) {
            promise.handle(ended);
          }
        });
    return promise.future();
  }

  /** It has ended by itself. */
  void forget() {
    deployment.remove(hook);
  }
}
