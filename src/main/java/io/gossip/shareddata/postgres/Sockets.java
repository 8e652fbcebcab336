package io.gossip.shareddata.postgres;

import io.gossip.isolation.PrivateVertx;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.dns.AddressResolverOptions;
import io.vertx.core.net.ClientSSLOptions;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.TrustOptions;
import io.vertx.pgclient.PgConnectOptions;
import io.vertx.pgclient.PgConnection;
import io.vertx.sqlclient.SqlConnection;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Opens connections on a private Vert.x instance, which the application can neither block nor
 * close. Confined to the {@link PostgresThread}.
 *
 * <p>Each connection has a deployment of its own, because {@code SqlConnection.close} waits for the
 * outstanding responses, whereas undeploying closes the socket.
 */
final class Sockets {
  private final PgConnectOptions database;
  private final Vertx application;
  private final Set<Future<Void>> closing = ConcurrentHashMap.newKeySet();
  private @Nullable Vertx instance;

  /** A connection from its first packet on. */
  record Socket(Future<String> deployment, Future<SqlConnection> connection) {}

  Sockets(PgConnectOptions database, Vertx application) {
    this.application = application;
    this.database = database;
  }

  /** Not created by the constructor, because Vert.x warns of that on an event loop. */
  private Vertx vertx() {
    if (instance == null) {
      instance = PrivateVertx.create("postgres", options(), null);
    }
    return instance;
  }

  private static VertxOptions options() {
    // A failover moves the name, however long its record may be cached.
    AddressResolverOptions resolver =
        new AddressResolverOptions()
            .setCacheMaxTimeToLive(1)
            .setHostsRefreshPeriod((int) TimeUnit.SECONDS.toNanos(1));
    return new VertxOptions()
        .setEventLoopPoolSize(1)
        .setUseDaemonThread(true)
        .setAddressResolverOptions(resolver);
  }

  Socket open() {
    Vertx vertx = vertx();
    Future<PgConnectOptions> options = withTlsFiles();
    Promise<SqlConnection> connected = Promise.promise();
    Future<String> deployment =
        vertx.deployVerticle(
            _ -> {
              // A failure also reaches the statements. Without a handler, the client prints it.
              options
                  .compose(read -> PgConnection.connect(vertx, read))
                  .<SqlConnection>map(connection -> connection.exceptionHandler(_ -> {}))
                  .onComplete(connected);
              return Future.succeededFuture();
            });
    return new Socket(deployment.onFailure(connected::tryFail), connected.future());
  }

  /**
   * Reads the current certificates. Only the application's instance finds them on the class path,
   * and the client would wait forever instead of reporting a missing file.
   */
  private Future<PgConnectOptions> withTlsFiles() {
    PgConnectOptions options = new PgConnectOptions(database);
    ClientSSLOptions tls = options.getSslOptions();
    try {
      if (tls != null && tls.getTrustOptions() != null) {
        tls.setTrustOptions(
            TrustOptions.wrap(tls.getTrustOptions().getTrustManagerFactory(application)));
      }
      if (tls != null && tls.getKeyCertOptions() != null) {
        tls.setKeyCertOptions(
            KeyCertOptions.wrap(tls.getKeyCertOptions().getKeyManagerFactory(application)));
      }
      return Future.succeededFuture(options);
    } catch (Exception e) {
      return Future.failedFuture(
          new IllegalArgumentException("cannot read its TLS files: " + e.getMessage(), e));
    }
  }

  void close(Socket socket) {
    Future<Void> closed = socket.deployment().compose(vertx()::undeploy);
    closing.add(closed);
    closed.onComplete(_ -> closing.remove(closed));
    if (!socket.connection().isComplete()) {
      // Undeploying does not end a TCP handshake, which may still succeed.
      socket.connection().onSuccess(SqlConnection::close);
    }
  }

  /** Ends the threads once all sockets, which the caller must have closed, are gone. */
  Future<Void> close() {
    Vertx vertx = vertx();
    return Future.join(closing.stream().toList()).transform(_ -> vertx.close());
  }
}
