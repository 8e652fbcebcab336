package io.gossip.integration.cluster;

import static io.gossip.Futures.within;

import io.gossip.harness.Poll;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.shareddata.SharedData;
import io.vertx.pgclient.PgBuilder;
import io.vertx.pgclient.PgConnectOptions;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.PoolOptions;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.RowSet;
import io.vertx.sqlclient.SqlConnection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeoutException;
import org.junit.rules.ExternalResource;

/** Starts nodes and pools on an empty database for one test, and closes them afterwards. */
final class PostgresNodes extends ExternalResource {
  private final PostgresServer server;
  private final List<Vertx> nodes = new ArrayList<>();
  private Vertx pools;
  private Pool admin;

  PostgresNodes(PostgresServer server) {
    this.server = server;
  }

  @Override
  protected void before() throws Exception {
    pools = Vertx.vertx();
    admin = pool(4);
    sql(
        "SET client_min_messages = warning; DROP TABLE IF EXISTS gossip_map, gossip_counter, gossip_lock");
  }

  @Override
  protected void after() {
    try {
      within(40, Future.join(nodes.stream().map(Vertx::close).toList()));
      within(40, pools.close());
    } catch (TimeoutException e) {
      throw new AssertionError(e);
    }
  }

  Pool pool(int size) {
    return pool(size, server.database());
  }

  Pool pool(int size, PgConnectOptions database) {
    return PgBuilder.pool()
        .with(new PoolOptions().setMaxSize(size))
        .connectingTo(database)
        .using(pools)
        .build();
  }

  /** Starts a node with a single event loop. Nodes share nothing but the database. */
  Vertx start(PostgresAgreement agreement) throws TimeoutException {
    GossipClusterManager manager = new Managers().next(agreement);
    Vertx node = within(40, Managers.start(manager, new VertxOptions().setEventLoopPoolSize(1)));
    nodes.add(node);
    return node;
  }

  SharedData start(Pool pool) throws TimeoutException {
    return start(new PostgresAgreement(pool)).sharedData();
  }

  RowSet<Row> sql(String sql) throws TimeoutException {
    return within(40, admin.query(sql).execute());
  }

  long number(String sql) throws TimeoutException {
    return sql(sql).iterator().next().getLong(0);
  }

  /** Runs a statement in a transaction that keeps its locks until the connection is closed. */
  SqlConnection begin(String sql) throws TimeoutException {
    SqlConnection connection = within(40, admin.getConnection());
    within(40, connection.begin());
    within(40, connection.query(sql).execute());
    return connection;
  }

  static void eventually(String what, Callable<Boolean> condition) throws Exception {
    new Poll(Duration.ofSeconds(30), 20).untilEqual(what, true, condition);
  }
}
