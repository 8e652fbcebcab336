package io.gossip.isolation;

import io.vertx.core.Closeable;
import io.vertx.core.Context;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.CloseFuture;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.internal.deployment.DeploymentContext;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * Ties work to the lifetime of a deployment or a Vert.x instance. Thread-safe.
 *
 * <p>When a deployment ends, Vert.x cancels its timers and drops the replies that it awaits, so
 * their futures never complete. A hook must not wait for one of them.
 */
@NullMarked
public final class Contexts {
  private Contexts() {}

  /** Creates an event loop context that belongs to no deployment. */
  public static Context detached(Vertx vertx) {
    return ((VertxInternal) vertx).createEventLoopContext();
  }

  /** Runs an action on the calling thread, with this context as the current one. */
  public static void runWith(Context context, Runnable action) {
    ((ContextInternal) context).dispatch(action);
  }

  /**
   * Runs a hook after the context's verticle has stopped or failed to start, or immediately if it
   * already has. The undeployment waits for the hook. Does nothing outside a deployment.
   *
   * @return an action that removes the hook
   */
  public static Runnable onUndeploy(Context context, Supplier<Future<?>> hook) {
    return context.deploymentID() == null ? () -> {} : add(resources(context), hook);
  }

  /** Like {@link #onUndeploy}, and outside a deployment like {@link #onClose}. */
  public static Runnable onEnd(Context context, Supplier<Future<?>> hook) {
    return add(resources(context), hook);
  }

  /**
   * Runs a hook when Vert.x is closed, or immediately if it already is. Vert.x waits for the hook
   * before it undeploys any verticle.
   *
   * @return an action that removes the hook
   */
  public static Runnable onClose(Vertx vertx, Supplier<Future<?>> hook) {
    return add(((VertxInternal) vertx).closeFuture(), hook);
  }

  /** Whether the context belongs to a verticle that has stopped or failed to start. */
  public static boolean ended(Context context) {
    return context.deploymentID() != null && resources(context).isClosed();
  }

  /**
   * Returns a start future that never completes once the verticle has ended. Vert.x logs an error
   * if a start that it has aborted completes later.
   */
  public static <T> Future<T> unlessEnded(Context verticle, Future<T> start) {
    return start.transform(result -> ended(verticle) ? Promise.<T>promise().future() : start);
  }

  /** Succeeds on a context after a future has ended, behind the messages already queued there. */
  public static Future<Void> after(Context context, Future<?> awaited) {
    Promise<Void> done = ((ContextInternal) context).promise();
    awaited.onComplete(ended -> context.runOnContext(done::complete));
    return done.future();
  }

  /** Returns a future with the same result that completes on the caller's context. */
  public static <T> Future<T> onCurrent(Vertx vertx, Future<T> result) {
    Promise<T> done = ((VertxInternal) vertx).promise();
    result.onComplete(done);
    return done.future();
  }

  /** Returns a promise whose listeners run on this context. */
  public static <T> Promise<T> promise(Context context) {
    return ((ContextInternal) context).promise();
  }

  /** Whether the Vert.x instance has a tracer. */
  public static boolean traced(Vertx vertx) {
    return ((VertxInternal) vertx).tracer() != null;
  }

  /** Returns the context of which this one is a duplicate, or else this one. */
  public static Context root(Context context) {
    return ((ContextInternal) context).unwrap();
  }

  /** Whether the context may belong to a child verticle. Vert.x 5.2 forgets ended deployments. */
  public static boolean mayBeChild(Context context) {
    var deployment = ((ContextInternal) context).deployment();
    return deployment == null ? context.deploymentID() != null : deployment.isChild();
  }

  /** Throws once the hooks of {@link #onEnd} have run, because nothing may be opened then. */
  public static void requireOpen(Context context, String part) {
    if (resources(context).isClosed()) {
      throw new IllegalStateException("the " + part + " was closed before it started");
    }
  }

  /** Whether Vert.x has begun to close. */
  public static boolean closing(Vertx vertx) {
    return ((VertxInternal) vertx).closeFuture().isClosed();
  }

  /** Completes once a verticle's timers, consumers, servers and clients have been closed. */
  public static Future<Void> undeployed(Context verticle) {
    return resources(verticle).future();
  }

  /** Returns the contexts of the deployed verticle instances, including children. */
  public static List<Context> ofVerticles(Vertx vertx, Predicate<Deployable> wanted) {
    return ((VertxInternal) vertx)
        .deploymentManager().deployments().stream()
            .map(DeploymentContext::deployment)
            .filter(deployment -> deployment.instances().stream().anyMatch(wanted))
            .flatMap(deployment -> deployment.contexts().stream())
            .toList();
  }

  /** Closes a verticle's timers, consumers, servers and clients without waiting for its stop. */
  public static void abandon(Context verticle) {
    resources(verticle).close();
  }

  private static CloseFuture resources(Context context) {
    return ((ContextInternal) context).closeFuture();
  }

  private static Runnable add(CloseFuture owner, Supplier<Future<?>> hook) {
    Closeable closeable = done -> hook.get().<Void>mapEmpty().onComplete(done);
    if (!owner.add(closeable)) {
      closeable.close(Promise.promise());
    }
    return () -> owner.remove(closeable);
  }
}
