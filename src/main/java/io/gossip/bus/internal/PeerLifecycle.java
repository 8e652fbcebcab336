package io.gossip.bus.internal;

import io.gossip.keyed.Arrival;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.Shareable;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Lets work that must not run on two members start after the peer has joined, and end before it
 * leaves. There is one per Vert.x instance and address prefix, and it outlasts redeployments of the
 * peer. Thread-safe.
 */
@NullMarked
public final class PeerLifecycle implements Shareable {
  /** Work that has to end before the peer leaves. */
  @FunctionalInterface
  public interface LeaveHook {
    /**
     * Ends the work within a bounded time. Called on the peer's event loop.
     *
     * @param left completes when the peer has left, or has failed to
     */
    Future<?> beforeLeave(Future<?> left);
  }

  private final List<LeaveHook> hooks = new CopyOnWriteArrayList<>();
  private final List<LeaveHook> lastHooks = new CopyOnWriteArrayList<>();
  private final AtomicReference<@Nullable Supplier<Future<Void>>> join = new AtomicReference<>();

  private volatile boolean nameFixed;

  private PeerLifecycle() {}

  /** Returns the lifecycle of the peer with this address prefix, whether or not it is deployed. */
  public static PeerLifecycle of(Vertx vertx, String prefix) {
    return vertx
        .sharedData()
        .<String, PeerLifecycle>getLocalMap(PeerLifecycle.class.getName())
        .computeIfAbsent(prefix, any -> new PeerLifecycle());
  }

  /** Keeps the peer from replacing a generated name, because a Vert.x node ID now contains it. */
  public void fixName() {
    nameFixed = true;
  }

  public boolean nameFixed() {
    return nameFixed;
  }

  /** Adds a hook for every later leave, and returns an action that removes it. */
  public Runnable beforeLeave(LeaveHook hook) {
    hooks.add(hook);
    return () -> hooks.remove(hook);
  }

  /** Adds a hook that runs after those of {@link #beforeLeave} have ended. */
  public void lastBeforeLeave(LeaveHook hook) {
    lastHooks.add(hook);
  }

  /** Runs the hooks concurrently, and then the leave, even if a hook has failed. */
  public <T> Future<T> leave(Supplier<Future<T>> leave) {
    Promise<T> left = Promise.promise();
    runHooks(left.future()).transform(ended -> leave.get()).onComplete(left);
    return left.future();
  }

  /** Runs the hooks for a peer that is in another Vert.x instance and about to leave. */
  public Future<?> runHooks(Future<?> left) {
    return run(hooks, left).eventually(() -> run(lastHooks, left));
  }

  private static Future<?> run(List<LeaveHook> hooks, Future<?> left) {
    return Future.join(hooks.stream().map(hook -> hook.beforeLeave(left)).toList());
  }

  /** Sets what {@link #joined} waits for, until the peer's verticle ends. */
  public void joinsWith(Context peer, Supplier<Future<Void>> joined) {
    join.set(joined);
    Contexts.onUndeploy(peer, () -> Future.succeededFuture(join.compareAndSet(joined, null)));
  }

  /**
   * Waits until the peer has joined its seeds, and holds the state that another member had after
   * this call. Succeeds immediately if the peer has no seeds or is not deployed here; the cluster
   * manager has already waited.
   *
   * @return fails if no seed responds in time or the peer stops. May complete on any thread
   */
  public Future<Void> joined() {
    Supplier<Future<Void>> joined = join.get();
    return joined == null
        ? Future.succeededFuture()
        : joined.get().timeout(Arrival.CATCH_UP_MILLIS, TimeUnit.MILLISECONDS);
  }
}
