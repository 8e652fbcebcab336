package io.gossip.integration.cluster.eventbus;

import io.vertx.core.Completable;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs application code in order and away from the peer's event loop, where a blocking call would
 * get the node declared failed. The thread ends when it is idle, so it needs no shutdown.
 */
public final class CallbackThread implements Executor {
  private static final Logger LOG =
      LoggerFactory.getLogger("io.gossip.integration.cluster.GossipClusterManager");

  private static final long IDLE_SECONDS = 5;

  private final Executor thread;
  private volatile @Nullable Thread running;

  /** Callbacks get the context class loader of the calling thread. */
  public CallbackThread(String name) {
    ClassLoader loader = Thread.currentThread().getContextClassLoader();
    ThreadPoolExecutor pool =
        new ThreadPoolExecutor(
            1,
            1,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            work -> create(name, loader, work));
    pool.allowCoreThreadTimeOut(true);
    thread = pool;
  }

  private static Thread create(String name, @Nullable ClassLoader loader, Runnable work) {
    Thread created = new Thread(work, name);
    created.setDaemon(true);
    created.setContextClassLoader(loader);
    return created;
  }

  @Override
  public void execute(Runnable callback) {
    thread.execute(
        () -> {
          running = Thread.currentThread();
          try {
            callback.run();
          } catch (RuntimeException e) {
            LOG.error("A callback failed on {}", Thread.currentThread().getName(), e);
          }
        });
  }

  /** Whether the caller is one of the callbacks. */
  public boolean isCurrent() {
    return Thread.currentThread().equals(running);
  }

  /** Passes a result to {@code done} on this thread. */
  public <T> Completable<T> to(Completable<T> done) {
    return (result, failure) -> execute(() -> done.complete(result, failure));
  }

  /** Returns a future without a context that this thread completes. */
  public <T> Future<T> after(Future<T> future) {
    Promise<T> done = Promise.promise();
    future.onComplete(to(done));
    return done.future();
  }
}
