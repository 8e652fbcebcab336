package io.gossip.storage.sqlite;

import io.gossip.isolation.Contexts;
import io.gossip.isolation.PrivateVertx;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.jdbcclient.JDBCPool;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.PoolOptions;
import io.vertx.sqlclient.SqlConnection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The connection through which a store writes. Make one call at a time; each completes on the
 * caller's context.
 *
 * <p>vertx-jdbc-client runs every statement on the default worker pool of its Vert.x instance, and
 * has no option for another. It therefore gets a small instance of its own.
 */
@NullMarked
final class SqliteWriter {
  private static final long BLOCKED_CHECK_MILLIS = 30_000;

  private final Vertx application;
  private final DataSource source;

  /** A context of the writer's own instance, which starts with the first transaction. */
  private volatile @Nullable Context own;

  /** Used only on that context. */
  private @Nullable Pool pool;

  private volatile boolean closed;

  SqliteWriter(Vertx application, DataSource source) {
    this.application = application;
    this.source = source;
  }

  /** Runs the work on the writer's own event loop. */
  Future<Void> transaction(Function<SqlConnection, Future<Void>> work) {
    if (closed) {
      return Future.failedFuture("the store is closed");
    }
    Future<?> started = own == null ? start() : Future.succeededFuture();
    return started.compose(ready -> ifStarted(vertx -> pool(vertx).withTransaction(work)));
  }

  /** Closes the connection. The next transaction opens another. */
  Future<Void> disconnect() {
    return ifStarted(
        vertx -> {
          Pool spent = pool;
          pool = null;
          return spent == null ? Future.succeededFuture() : spent.close();
        });
  }

  Future<Void> close() {
    closed = true;
    return disconnect().eventually(() -> ifStarted(Vertx::close)).andThen(ended -> own = null);
  }

  /** Uses a plain thread, because Vert.x warns if an instance is created on a context. */
  private Future<Void> start() {
    Executor plainThread = task -> new Thread(task, "gossip-store-start").start();
    return onCallersContext(CompletableFuture.runAsync(this::createInstance, plainThread));
  }

  private void createInstance() {
    VertxOptions options =
        new VertxOptions()
            .setEventLoopPoolSize(1)
            .setWorkerPoolSize(1)
            .setInternalBlockingPoolSize(1)
            .setUseDaemonThread(true)
            .setBlockedThreadCheckInterval(BLOCKED_CHECK_MILLIS);
    own = Contexts.detached(PrivateVertx.create("sqlite", options, null));
  }

  /** A pool of one connection, because SQLite allows only one writer at a time. */
  private Pool pool(Vertx vertx) {
    if (pool == null) {
      pool = JDBCPool.pool(vertx, source, new PoolOptions().setMaxSize(1));
    }
    return pool;
  }

  private Future<Void> ifStarted(Function<Vertx, Future<Void>> action) {
    Context context = own;
    if (context == null) {
      return Future.succeededFuture();
    }
    Promise<Vertx> entered = Promise.promise();
    Future<Void> done = entered.future().compose(action);
    context.runOnContext(now -> entered.complete(context.owner()));
    return onCallersContext(done.toCompletionStage());
  }

  private Future<Void> onCallersContext(CompletionStage<Void> stage) {
    return Future.fromCompletionStage(stage, application.getOrCreateContext());
  }
}
