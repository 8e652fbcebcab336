package io.gossip.isolation;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.internal.CloseFuture;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.shareddata.LocalMap;
import io.vertx.core.shareddata.Shareable;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The worker pools for the library's blocking work, so that it never waits behind the
 * application's. Each resource that can hang has its own pool. A pool starts with its first task
 * and ends with its Vert.x instance.
 *
 * <p>Tasks are not ordered: Vert.x has one ordered queue per context, which the application may
 * share.
 */
public enum Workers {
  /** Short work for readiness, health and metrics. It never waits for a disk or the network. */
  HEALTH(2),

  /** Work that only needs the CPU, such as large responses. */
  COMPUTE(2),

  /** Keys, certificates, the users file and the resources of the jar. */
  FILES(2),

  /** The peer store and the Raft directory. */
  STORE(4),

  /** Host name lookups. */
  DNS(8);

  /** Keeps the owner, because an executor of Vert.x 5.2 stops working once that is collected. */
  private record Pool(WorkerExecutor executor, Context owner) implements Shareable {}

  private final int threads;

  Workers(int threads) {
    this.threads = threads;
  }

  /** Runs a task, and completes on the current context. */
  public <T extends @Nullable Object> Future<T> run(Vertx vertx, Callable<T> task) {
    LocalMap<String, Pool> pools = vertx.sharedData().getLocalMap(Workers.class.getName());
    Pool pool = pools.get(name());
    if (pool == null) {
      // Not computeIfAbsent: creating a pool locks the Vert.x instance, which a caller may hold.
      pool = create(vertx);
      pools.putIfAbsent(name(), pool);
    }
    return pool.executor().executeBlocking(task, false);
  }

  /** Runs a task, and completes on this context. */
  public <T extends @Nullable Object> Future<T> run(Context context, Callable<T> task) {
    return within(context, () -> run(context.owner(), task));
  }

  /**
   * An executor normally closes with the current deployment or, outside of one, before Vert.x stops
   * the verticles, whose last writes need it. Its owner here never closes, so Vert.x ends it last.
   */
  private Pool create(Vertx vertx) {
    Context owner =
        ((VertxInternal) vertx)
            .contextBuilder()
            .withEventLoop(((ContextInternal) vertx.getOrCreateContext()).nettyEventLoop())
            .withCloseFuture(new CloseFuture())
            .build();
    String name = "gossip-" + name().toLowerCase(Locale.ROOT);
    WorkerExecutor executor = within(owner, () -> vertx.createSharedWorkerExecutor(name, threads));
    if (((VertxInternal) vertx).workerPool().executor().isShutdown()) {
      // Nothing would close this pool, and its threads would keep the JVM running.
      executor.close();
      throw new RejectedExecutionException("Vert.x is closed");
    }
    return new Pool(executor, owner);
  }

  private static <T> T within(Context context, Supplier<T> action) {
    ContextInternal current = (ContextInternal) context;
    ContextInternal previous = current.beginDispatch();
    try {
      return action.get();
    } finally {
      current.endDispatch(previous);
    }
  }
}
