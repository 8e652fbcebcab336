package io.gossip.integration.cluster;

import static io.gossip.Futures.await;
import static io.gossip.Futures.within;
import static io.gossip.integration.cluster.PostgresNodes.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.OnOldestVertx;
import io.gossip.Slow;
import io.gossip.bus.internal.DataProblems;
import io.gossip.harness.Processes;
import io.gossip.integration.cluster.DataMembers.Member;
import io.gossip.shareddata.postgres.PostgresSchema;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Counter;
import io.vertx.core.shareddata.SharedData;
import io.vertx.pgclient.PgBuilder;
import io.vertx.pgclient.PgConnectOptions;
import io.vertx.pgclient.PgConnection;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.PoolOptions;
import io.vertx.sqlclient.SqlConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The backend's own connections to a single server, and the exceptions of failed calls. */
@Slow
@OnOldestVertx
@Timeout(120)
class PostgresConnectionsTest {
  private static final PostgresServer POSTGRES = new PostgresServer();
  private static final String OF_APP = " FROM pg_stat_activity WHERE usename = 'app'";

  private final DataMembers members = new DataMembers();
  private final Vertx admin = members.vertx();

  @BeforeAll
  static void startDatabase() throws Exception {
    POSTGRES.open();
    POSTGRES.sql(
        PostgresSchema.ddl() + "CREATE ROLE app; GRANT ALL ON ALL TABLES IN SCHEMA public TO app");
  }

  @AfterAll
  static void stopDatabase() {
    POSTGRES.close();
  }

  @BeforeEach
  void reset() throws Exception {
    POSTGRES.sql(
        """
        TRUNCATE gossip_map, gossip_counter, gossip_lock;
        ALTER ROLE app LOGIN CONNECTION LIMIT -1; ALTER ROLE app RESET ALL""");
    eventually("the last test's connections are closed", () -> connections() == 0);
  }

  @AfterEach
  void close() {
    members.close();
  }

  private static PgConnectOptions database() {
    return POSTGRES.database().setUser("app");
  }

  private Pool pool(PoolOptions options) {
    return PgBuilder.pool().with(options).connectingTo(database()).using(admin).build();
  }

  private PostgresAgreement agreement(boolean pool) {
    return pool
        ? new PostgresAgreement(pool(new PoolOptions()))
        : new PostgresAgreement(database());
  }

  private Member start(PostgresAgreement agreement) throws Exception {
    return members.start(members.vertx(), members.managers.withoutRaft(), () -> agreement);
  }

  private static long number(String sql) throws Exception {
    return POSTGRES.sql(sql).iterator().next().getLong(0);
  }

  private static long connections() throws Exception {
    return number("SELECT count(*)" + OF_APP);
  }

  private SqlConnection lockTable(String table) throws Exception {
    SqlConnection blocker = await(PgConnection.connect(admin, POSTGRES.database()));
    await(blocker.query("BEGIN; LOCK " + table).execute());
    return blocker;
  }

  private static Future<?> increments(Counter counter, int count) {
    return Future.all(Stream.generate(counter::incrementAndGet).limit(count).toList());
  }

  private static void signal(String name, long process) throws Exception {
    Processes.runChecked(new ProcessBuilder("kill", "-" + name, Long.toString(process)), 10);
  }

  @Test
  void slowStatementsSucceedAndNeedTwoMoreConnectionsAtMost() throws Exception {
    Member member = start(new PostgresAgreement(database()).maxConnections(3));
    Counter counter = await(member.data().getCounter("c"));
    FencedLock lock = (FencedLock) await(member.data().getLock("job"));
    SqlConnection blocker = lockTable("gossip_counter");

    Future<?> slow = increments(counter, 20);
    String waited = "SELECT count(*)" + OF_APP + " AND xact_start < now() - interval '11 s'";
    eventually(
        "statements have waited longer than a lease",
        () -> {
          assertThat(connections()).isLessThanOrEqualTo(5);
          return number(waited) > 0;
        });
    await(blocker.close());

    await(slow);
    assertThat(await(counter.get())).isEqualTo(20);
    assertThat(await(lock.held())).isTrue();
    eventually("the spare connections are closed", () -> connections() <= 3);
  }

  @Test
  void otherCallsContinueWhileConnectionsToTheSameServerAreSilent() throws Exception {
    Member member = start(new PostgresAgreement(database()).maxConnections(2).timeoutMillis(8_000));
    Counter counter = await(member.data().getCounter("c"));
    eventually(
        "both connections are open",
        () -> await(increments(counter, 10).map(true)) && connections() == 2);
    List<Long> processes = new ArrayList<>();
    POSTGRES.sql("SELECT pid" + OF_APP).forEach(row -> processes.add(row.getLong(0)));
    try {
      for (long process : processes) {
        signal("STOP", process);
      }
      AsyncMap<String, String> map = await(member.data().getAsyncMap("m"));
      Future<?> stuck = Future.join(map.put("a", "v"), map.put("b", "v"));

      await(map.put("c", "v"));

      assertThat(stuck.isComplete()).isFalse();
      assertThatThrownBy(() -> await(stuck))
          .isInstanceOf(TimeoutException.class)
          .hasMessageEndingWith("the outcome of the operation is unknown");
      eventually(
          "both connections are replaced",
          () -> await(increments(counter, 10).map(true)) && connections() == 4);
    } finally {
      for (long process : processes) {
        signal("CONT", process);
      }
    }
    eventually("the server finds the silent connections closed", () -> connections() == 2);
  }

  @Test
  void healthReportsAServerThatAcceptsNoLoginWhileTheCallsWaitForIt() throws Exception {
    long postmaster =
        number("SELECT split_part(pg_read_file('postmaster.pid'), E'\\n', 1)::bigint");
    Future<Long> waiting;
    signal("STOP", postmaster);
    try {
      Member member = start(new PostgresAgreement(database()));
      waiting = member.data().getCounter("c").compose(Counter::incrementAndGet);

      eventually(
          "health reports the outage",
          () -> DataProblems.in(member.stats()).toString().contains("does not respond"));
    } finally {
      signal("CONT", postmaster);
    }

    assertThat(await(waiting)).isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"CONNECTION LIMIT 1", "NOLOGIN"})
  void callsShareTheOpenConnectionsIfNoFurtherOneIsAccepted(String limit) throws Exception {
    Counter counter = await(start(new PostgresAgreement(database())).data().getCounter("c"));
    POSTGRES.sql("ALTER ROLE app " + limit);

    within(30, increments(counter, 2_000));

    assertThat(await(counter.get())).isEqualTo(2_000);
    assertThat(connections()).isEqualTo(1);
  }

  @Test
  void keepsALockWhileAllEventLoopsOfTheApplicationAreBlocked() throws Exception {
    Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
    var unblock = new CompletableFuture<Void>();
    try {
      var agreement = new PostgresAgreement(database()).leaseMillis(3_000);
      SharedData data = members.start(vertx, new Managers().withoutRaft(), () -> agreement).data();
      SharedData rival = start(new PostgresAgreement(database())).data();
      FencedLock lock = (FencedLock) await(data.getLock("job"));

      vertx.runOnContext(_ -> unblock.join());

      assertThatThrownBy(() -> await(rival.getLockWithTimeout("job", 4_500)))
          .isInstanceOf(TimeoutException.class);
      unblock.complete(null);
      assertThat(await(lock.held())).isTrue();
    } finally {
      unblock.complete(null);
      await(vertx.close());
    }
  }

  @ParameterizedTest(name = "pool: {0}")
  @ValueSource(booleans = {false, true})
  void aReadOnlyServerGivesNoResultUntilItIsWritable(boolean pool) throws Exception {
    Member member = start(agreement(pool).timeoutMillis(3_000));
    member.increment();
    Counter counter = await(member.data().getCounter("c"));
    POSTGRES.sql("ALTER ROLE app SET default_transaction_read_only = on");
    POSTGRES.sql("SELECT pg_terminate_backend(pid, 10000)" + OF_APP);

    for (Future<Long> call : List.of(counter.get(), counter.incrementAndGet())) {
      assertThatThrownBy(() -> await(call))
          .isInstanceOf(TimeoutException.class)
          .hasMessageEndingWith("standby or read-only; the operation was not applied");
    }

    Future<Long> waiting = counter.incrementAndGet();
    POSTGRES.sql("ALTER ROLE app RESET ALL");
    assertThat(await(waiting)).isEqualTo(2);
  }

  @ParameterizedTest(name = "pool: {0}")
  @ValueSource(booleans = {false, true})
  void aBrokenConnectionRepeatsAReadButNotAWrite(boolean pool) throws Exception {
    Member member = start(agreement(pool));
    member.increment();
    Counter counter = await(member.data().getCounter("c"));
    SqlConnection blocker = lockTable("gossip_counter");
    Future<Long> read = counter.get();
    Future<Long> write = counter.incrementAndGet();
    String blocked = OF_APP + " AND wait_event_type = 'Lock'";
    eventually("both calls wait", () -> number("SELECT count(*)" + blocked) == 2);

    POSTGRES.sql("SELECT pg_terminate_backend(pid, 10000)" + blocked);
    await(blocker.close());

    assertThatThrownBy(() -> await(write))
        .isInstanceOf(TimeoutException.class)
        .hasMessageEndingWith("the outcome of the operation is unknown");
    assertThat(await(read)).isEqualTo(1);
  }

  @Test
  void thePoolsOwnLimitsGiveTheExceptionsOfRaft() throws Exception {
    Pool pool =
        pool(new PoolOptions().setMaxSize(1).setMaxWaitQueueSize(1).setConnectionTimeout(1));
    Member member = start(new PostgresAgreement(pool).timeoutMillis(1_500));
    Counter counter = await(member.data().getCounter("c"));
    SqlConnection only = await(pool.getConnection());

    Future<Long> queued = counter.incrementAndGet();
    Future<Long> excess = counter.incrementAndGet();

    assertThatThrownBy(() -> await(excess)).isInstanceOf(RejectedExecutionException.class);
    assertThatThrownBy(() -> await(queued))
        .isInstanceOf(TimeoutException.class)
        .hasMessageEndingWith("the operation was not applied");
    await(only.close());
    await(pool.close());
    assertThatThrownBy(() -> await(counter.get())).isInstanceOf(IllegalStateException.class);
    assertThat(number("SELECT count(*) FROM gossip_counter")).isZero();
  }

  @ParameterizedTest(name = "pool: {0}")
  @ValueSource(booleans = {false, true})
  void closingCompletesTheCallsInProgressAndRefusesLaterOnes(boolean pool) throws Exception {
    Member member = start(agreement(pool));
    SharedData data = member.data();
    AsyncMap<String, String> map = await(data.getAsyncMap("m"));
    Counter counter = await(data.getCounter("c"));
    FencedLock lock = (FencedLock) await(data.getLock("job"));
    Future<?> inProgress = increments(counter, 200);

    await(member.gossip().close());

    await(inProgress);
    for (Future<?> late :
        List.of(map.get("k"), map.put("k", "v"), counter.get(), data.getLock("other"))) {
      assertThatThrownBy(() -> await(late)).isInstanceOf(IllegalStateException.class);
    }
    assertThat(await(lock.held())).isFalse();
    assertThat(number("SELECT value FROM gossip_counter")).isEqualTo(200);
  }

  @Test
  void closingDuringAnOutageFailsTheWaitingCallsAndLeavesNoThread() throws Exception {
    Member member = start(new PostgresAgreement(database()));
    Counter counter = await(member.data().getCounter("c"));
    POSTGRES.stop();
    try {
      Future<Long> waiting = counter.get();
      assertThatThrownBy(() -> await(member.data().getLockWithTimeout("job", 1_000)))
          .isInstanceOf(TimeoutException.class)
          .cause()
          .hasMessageContaining("Connection refused");

      await(member.gossip().close());

      assertThatThrownBy(() -> await(waiting))
          .isInstanceOf(IllegalStateException.class)
          .hasMessageEndingWith("the operation was not applied");
      eventually(
          "the backend's threads have ended",
          () ->
              Thread.getAllStackTraces().keySet().stream()
                  .noneMatch(thread -> thread.getName().startsWith("gossip-postgres")));
    } finally {
      POSTGRES.start();
    }
  }

  @Test
  void limitsTheCallsThatWaitInAnOutage() throws Exception {
    Member member = start(new PostgresAgreement(database()));
    Counter counter = await(member.data().getCounter("c"));
    POSTGRES.stop();
    try {
      assertThatThrownBy(() -> await(member.data().getLockWithTimeout("job", 1_000)))
          .hasStackTraceContaining("Connection refused");

      List<Future<Long>> calls = Stream.generate(counter::get).limit(50_001).toList();

      assertThatThrownBy(() -> await(calls.getLast()))
          .isInstanceOf(RejectedExecutionException.class);
      assertThat(calls.subList(0, 49_000)).noneMatch(Future::isComplete);
      member.close();
    } finally {
      POSTGRES.start();
    }
  }

  @Test
  void rejectsAnInvalidNumberOfConnections() {
    assertThatThrownBy(() -> new PostgresAgreement(database()).maxConnections(1))
        .hasMessage("maxConnections must be at least 2, was 1");
    assertThatThrownBy(() -> agreement(true).maxConnections(5)).hasMessageContaining("maxSize");
  }
}
