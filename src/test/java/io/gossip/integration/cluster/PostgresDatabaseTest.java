package io.gossip.integration.cluster;

import static io.gossip.Futures.within;
import static io.gossip.integration.cluster.PostgresNodes.eventually;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.junit.Assume.assumeTrue;

import io.gossip.Slow;
import io.gossip.harness.Processes;
import io.gossip.interop.LoopbackPorts;
import io.gossip.shareddata.postgres.PostgresSchema;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Counter;
import io.vertx.core.shareddata.Lock;
import io.vertx.core.shareddata.SharedData;
import io.vertx.pgclient.PgConnectOptions;
import io.vertx.sqlclient.DatabaseException;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.SqlConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import org.junit.ClassRule;
import org.junit.Rule;
import org.junit.Test;
import org.junit.experimental.categories.Category;
import org.junit.rules.TemporaryFolder;

/** Restricted roles, isolation levels, PgBouncer, deadlines and settings. */
@Category(Slow.class)
public class PostgresDatabaseTest {
  @ClassRule public static final PostgresServer POSTGRES = new PostgresServer();
  private static final Path PGBOUNCER = Path.of("/usr/sbin/pgbouncer");

  @Rule public final PostgresNodes nodes = new PostgresNodes(POSTGRES);
  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  /** Runs conflicting operations of every kind from a node with a pool and one without. */
  private void contend(PgConnectOptions database) throws Exception {
    List<SharedData> both =
        List.of(
            nodes.start(nodes.pool(4, database)),
            nodes.start(new PostgresAgreement(database)).sharedData());
    List<Future<?>> calls = new ArrayList<>();
    List<Future<Object>> inserts = new ArrayList<>();
    for (int i = 0; i < 40; i++) {
      SharedData data = both.get(i % 2);
      AsyncMap<String, Object> map = within(40, data.getAsyncMap("m"));
      calls.add(data.getCounter("c").compose(Counter::incrementAndGet));
      calls.add(map.put("hot", i));
      calls.add(map.replace("hot", i));
      inserts.add(map.putIfAbsent("once", i));
      calls.add(
          data.withLock(
              "l",
              30_000,
              () ->
                  map.get("sum").compose(sum -> map.put("sum", sum == null ? 1 : (int) sum + 1))));
    }
    within(40, Future.all(calls));
    assertEquals(1, Collections.frequency(within(40, Future.all(inserts)).list(), null));
    assertEquals(40L, (long) within(40, both.get(0).getCounter("c").compose(Counter::get)));
    assertEquals(
        (Object) 40, within(40, both.get(0).getAsyncMap("m").compose(map -> map.get("sum"))));
  }

  @Test
  public void worksUnderRepeatableRead() throws Exception {
    contend(POSTGRES.database().addProperty("default_transaction_isolation", "repeatable read"));
  }

  @Test
  public void worksUnderSerializableWithCachedStatements() throws Exception {
    contend(
        POSTGRES
            .database()
            .addProperty("default_transaction_isolation", "serializable")
            .setCachePreparedStatements(true));
  }

  @Test
  public void worksThroughPgBouncerInTransactionMode() throws Exception {
    assumeTrue("PgBouncer is not installed at " + PGBOUNCER, Files.isExecutable(PGBOUNCER));
    int port = LoopbackPorts.next();
    Path config = folder.newFile("pgbouncer.ini").toPath();
    Files.writeString(
        config,
        """
        [databases]
        postgres = host=127.0.0.1 port=%s user=postgres
        [pgbouncer]
        listen_addr = 127.0.0.1
        listen_port = %s
        unix_socket_dir =
        auth_type = any
        pool_mode = transaction
        default_pool_size = 3
        server_round_robin = 1
        ignore_startup_parameters = extra_float_digits
        """
            .formatted(POSTGRES.database().getPort(), port));
    List<String> command = new ArrayList<>(List.of(PGBOUNCER.toString(), "-q", config.toString()));
    if (System.getProperty("user.name").equals("root")) {
      command.addAll(1, List.of("-u", "postgres")); // PgBouncer refuses to run as root.
    }
    Process bouncer =
        Processes.start(new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT));
    try {
      Pool probe = nodes.pool(1, POSTGRES.database().setPort(port));
      eventually(
          "PgBouncer accepts connections",
          () -> within(40, probe.query("SELECT 1").execute().map(true).otherwise(false)));
      for (boolean proxyOption : List.of(false, true)) {
        contend(POSTGRES.database().setPort(port).setUseLayer7Proxy(proxyOption));
        nodes.sql("DELETE FROM gossip_map; DELETE FROM gossip_counter");
      }
    } finally {
      Processes.kill(bouncer);
    }
  }

  @Test
  public void worksWithoutDdlRightsOnceTheTablesExist() throws Exception {
    nodes.sql("CREATE ROLE app LOGIN; REVOKE CREATE ON SCHEMA public FROM PUBLIC");
    PgConnectOptions app = POSTGRES.database().setUser("app");
    PostgresAgreement agreement = new PostgresAgreement(nodes.pool(2, app)).purgeLocks(true);
    SharedData data = nodes.start(agreement).sharedData();
    String message =
        assertThrows(IllegalStateException.class, () -> within(40, data.getLock("l"))).getMessage();
    for (String part :
        List.of("gossip_map, gossip_counter, gossip_lock", "permission denied", "postgres.sql")) {
      assertTrue(message, message.contains(part));
    }
    nodes.sql(PostgresSchema.ddl());
    nodes.sql(
        "GRANT SELECT, INSERT, UPDATE, DELETE ON gossip_map, gossip_counter, gossip_lock TO app");
    within(40, data.getLock("l")).release();
    contend(app);
    within(40, agreement.purge());
  }

  @Test
  public void startsWhileATableIsBeingVacuumed() throws Exception {
    nodes.sql(PostgresSchema.ddl());
    SqlConnection vacuum = nodes.begin("LOCK gossip_map IN SHARE UPDATE EXCLUSIVE MODE");
    within(40, nodes.start(nodes.pool(2)).getAsyncMap("m").compose(map -> map.put("k", "v")));
    within(40, vacuum.close());
    assertEquals(1, nodes.number("SELECT count(*) FROM gossip_map"));
  }

  @Test
  public void aTimeoutSaysWhetherTheWriteMayHaveBeenApplied() throws Exception {
    nodes.sql(PostgresSchema.ddl());
    Pool pool = nodes.pool(1);
    Vertx node = nodes.start(new PostgresAgreement(pool).timeoutMillis(3_000));
    AsyncMap<String, String> map = within(40, node.sharedData().getAsyncMap("m"));
    eventually("the node is connected", () -> within(40, map.size().map(true).otherwise(false)));
    SqlConnection blocker = nodes.begin("LOCK gossip_map");
    SqlConnection only = within(40, pool.getConnection());
    Future<Void> queued = map.put("queued", "v");
    // Starts halfway through the first call's deadline and gets the connection when that expires.
    Future<Void> sent = node.timer(1_500).compose(due -> map.put("sent", "v"));
    String message = assertThrows(TimeoutException.class, () -> within(40, queued)).getMessage();
    assertTrue(message, message.endsWith("timeoutMillis (3000 ms); the operation was not applied"));
    within(40, only.close());
    message = assertThrows(TimeoutException.class, () -> within(40, sent)).getMessage();
    assertTrue(message, message.endsWith("the outcome of the operation is unknown"));
    within(40, pool.query("SELECT 1").execute()); // The server cancels the blocked statement.
    within(40, blocker.close());
    assertEquals(Set.of(), within(40, map.keys()));
  }

  @Test
  public void returnsConnectionsUnchangedEvenAfterAnError() throws Exception {
    Pool pool =
        nodes.pool(
            1, POSTGRES.database().addProperty("default_transaction_isolation", "serializable"));
    AsyncMap<Object, String> map = within(40, nodes.start(pool).getAsyncMap("m"));
    byte[] tooLong = new byte[4_000];
    new Random(1).nextBytes(tooLong);
    within(40, map.put(Arrays.copyOf(tooLong, 2_600), "v"));
    Future<Void> put = map.put(tooLong, "v");
    var refusal = assertThrows(IllegalArgumentException.class, () -> within(40, put));
    assertEquals("54000", ((DatabaseException) refusal.getCause()).getSqlState());
    String settings =
        "SELECT current_setting('transaction_isolation') || ' ' || current_setting('statement_timeout')";
    assertEquals(
        "serializable 0",
        within(40, pool.query(settings).execute()).iterator().next().getString(0));
  }

  @Test
  public void rejectsInvalidSettingsAndNames() throws Exception {
    PostgresAgreement agreement = new PostgresAgreement(nodes.pool(2));
    assertEquals(
        "leaseMillis must be between 1000 and 2147483647, was 10",
        assertThrows(IllegalArgumentException.class, () -> agreement.leaseMillis(10)).getMessage());
    assertThrows(IllegalArgumentException.class, () -> agreement.timeoutMillis(0));
    assertThrows(IllegalArgumentException.class, () -> agreement.timeoutMillis(Long.MAX_VALUE));
    SharedData data = nodes.start(agreement).sharedData();
    assertThrows(IllegalStateException.class, () -> agreement.leaseMillis(5_000));
    assertThrows(IllegalStateException.class, () -> agreement.purgeLocks(true));
    Future<Lock> withNul = data.getLock("a\0b");
    assertThrows(IllegalArgumentException.class, () -> within(40, withNul));
    Future<Counter> reserved = data.getCounter("io.gossip.lock.fence");
    assertThrows(IllegalArgumentException.class, () -> within(40, reserved));
  }
}
