package io.gossip.integration.cluster;

import static io.gossip.Futures.await;
import static io.gossip.Futures.within;
import static io.gossip.integration.cluster.PostgresNodes.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.Slow;
import io.gossip.bus.internal.DataProblems;
import io.gossip.config.Logged;
import io.gossip.integration.cluster.DataMembers.Member;
import io.gossip.member.internal.Problem;
import io.gossip.shareddata.postgres.PostgresSchema;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.ClientSSLOptions;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Counter;
import io.vertx.pgclient.PgBuilder;
import io.vertx.pgclient.PgConnectOptions;
import io.vertx.pgclient.SslMode;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Wrong passwords, privileges and search paths: how they show, and that their remedies work. */
@Slow
@Timeout(120)
class PostgresMistakesTest {
  private static final PostgresServer POSTGRES = new PostgresServer();
  private static final String TABLES =
      """
      SELECT coalesce(string_agg(DISTINCT schemaname, ' '), '') FROM pg_tables
      WHERE tablename LIKE 'gossip%'""";

  private final DataMembers members = new DataMembers();
  private final AtomicInteger singletons = new AtomicInteger();

  @BeforeAll
  static void startDatabase() throws Exception {
    POSTGRES.open();
    POSTGRES.sql(
        """
        CREATE ROLE app LOGIN;
        DO $$ BEGIN EXECUTE format('COPY (VALUES (%L), (%L)) TO %L',
          'host all app samenet scram-sha-256', 'host all all samenet trust',
          current_setting('hba_file')); END $$;
        SELECT pg_reload_conf()""");
  }

  @AfterAll
  static void stopDatabase() {
    POSTGRES.close();
  }

  @BeforeEach
  void reset() throws Exception {
    POSTGRES.sql(
        """
        SET client_min_messages = warning;
        DROP SCHEMA IF EXISTS public, blue, "Blue, too", app CASCADE;
        CREATE SCHEMA public; GRANT USAGE ON SCHEMA public TO app;
        ALTER ROLE app PASSWORD 'right'""");
  }

  @AfterEach
  void close() {
    members.close();
  }

  private static PostgresAgreement agreement(Vertx vertx, PgConnectOptions database, boolean pool) {
    return pool
        ? new PostgresAgreement(PgBuilder.pool().connectingTo(database).using(vertx).build())
        : new PostgresAgreement(database);
  }

  private Member start(PgConnectOptions database, boolean pool) throws Exception {
    Vertx vertx = members.vertx();
    return members.start(
        vertx, new Managers().withoutRaft(), () -> agreement(vertx, database, pool));
  }

  private Member startWithPath(String searchPath) throws Exception {
    return start(POSTGRES.database().addProperty("search_path", searchPath), false);
  }

  private Member offerSingleton(Member member) throws Exception {
    await(
        member
            .vertx()
            .deployVerticle(
                () ->
                    _ ->
                        member
                            .gossip()
                            .client()
                            .singleton(
                                "job",
                                () -> _ -> Future.succeededFuture(singletons.incrementAndGet())),
                new DeploymentOptions().setInstances(4)));
    return member;
  }

  private static PgConnectOptions app(String password) {
    return POSTGRES.database().setUser("app").setPassword(password);
  }

  private static void createTablesForApp() throws Exception {
    POSTGRES.sql(
        PostgresSchema.ddl()
            + "GRANT SELECT, INSERT, UPDATE, DELETE ON ALL TABLES IN SCHEMA public TO app");
  }

  private static String text(String sql) throws Exception {
    return POSTGRES.sql(sql).iterator().next().getString(0);
  }

  private static long inServerLog(String words) throws Exception {
    return text("SELECT pg_read_file('log')").lines().filter(line -> line.contains(words)).count();
  }

  private static List<Problem> problems(Member member) throws Exception {
    return DataProblems.in(member.stats());
  }

  private static Problem awaitProblem(Member member) throws Exception {
    eventually("health reports a problem", () -> !problems(member).isEmpty());
    return problems(member).getFirst();
  }

  private static String logged(Callable<?> action) {
    return Logged.during(
        () -> {
          try {
            action.call();
          } catch (Exception e) {
            throw new AssertionError(e);
          }
        });
  }

  private void awaitRecovery(Member member) throws Exception {
    eventually("the singleton runs", () -> singletons.get() == 1);
    eventually("health is good", () -> problems(member).isEmpty());
    assertThat(member.stats().containsKey("notReady")).isFalse();
  }

  @ParameterizedTest(name = "pool: {0}")
  @ValueSource(booleans = {false, true})
  void aWrongPasswordShowsAtTheStartAndIsTriedRarely(boolean pool) throws Exception {
    createTablesForApp();
    String cause = "password authentication failed for user \"app\"";
    long before = inServerLog(cause);
    var started = new AtomicReference<Member>();

    String log = logged(() -> started.getAndSet(start(app("s3cret"), pool)));

    assertThat(log).contains("ERROR", cause, "28P01").doesNotContain("s3cret");
    Member member = offerSingleton(started.get());
    Problem problem = awaitProblem(member);
    assertThat(problem.critical()).isTrue();
    assertThat(problem.text()).contains(cause, "28P01");
    assertThat(member.stats().getString("notReady")).contains("PostgreSQL");
    Counter counter = await(member.data().getCounter("c"));
    long start = System.nanoTime();
    while (System.nanoTime() - start < 10_000_000_000L) {
      assertThatThrownBy(() -> await(Future.join(counter.get(), counter.incrementAndGet())))
          .isInstanceOf(IllegalStateException.class)
          .hasMessageContaining(cause);
    }
    assertThat(inServerLog(cause) - before).isBetween(2L, 12L);

    POSTGRES.sql("ALTER ROLE app PASSWORD 's3cret'");

    assertThat(member.increment()).isEqualTo(await(counter.get()));
    awaitRecovery(member);
  }

  @Test
  void aMissingCertificateIsNamed() throws Exception {
    var trust = new PemTrustOptions().addCertPath("absent.pem");
    PgConnectOptions database =
        POSTGRES
            .database()
            .setSslMode(SslMode.VERIFY_CA)
            .setSslOptions(new ClientSSLOptions().setTrustOptions(trust));

    assertThat(awaitProblem(start(database, false)).text()).contains("TLS", "absent.pem");
  }

  @Test
  void aClusterManagerIsNotReadyUntilItsDatabaseExists() throws Exception {
    var agreement = new PostgresAgreement(POSTGRES.database().setDatabase("later"));
    GossipClusterManager manager = members.managers.next(agreement);
    members.startManager(manager);
    assertThat(await(manager.ready())).isFalse();

    POSTGRES.sql("CREATE DATABASE later");

    eventually("the node is ready", () -> await(manager.ready()));
  }

  @Test
  void aMissingPrivilegeShowsAtOnceAndStopsOnlyTheCallsThatNeedIt() throws Exception {
    createTablesForApp();
    POSTGRES.sql("REVOKE ALL ON gossip_lock FROM app");
    String cause = "permission denied for table gossip_lock";
    Member member = start(app("right"), false);

    String log = logged(() -> awaitProblem(offerSingleton(member)));

    assertThat(log).contains(cause, "gossip.leader.singleton.job");
    long start = System.nanoTime();
    for (long count = 1; System.nanoTime() - start < 10_000_000_000L; count++) {
      assertThat(member.increment()).isEqualTo(count);
    }
    Problem problem = problems(member).getFirst();
    assertThat(problem.text()).contains(cause, "42501");
    assertThat(problem.advice()).contains("SELECT, INSERT, UPDATE and DELETE");
    assertThat(inServerLog(cause)).isBetween(2L, 12L);

    POSTGRES.sql("GRANT SELECT, INSERT, UPDATE, DELETE ON gossip_lock TO app");

    awaitRecovery(member);
  }

  @ParameterizedTest(name = "pool: {0}")
  @ValueSource(booleans = {false, true})
  void aMemberStartsWhileTheDatabaseIsDown(boolean pool) throws Exception {
    POSTGRES.stop();
    Member member;
    Future<Long> waiting;
    try {
      member = offerSingleton(start(POSTGRES.database(), pool));
      waiting = member.data().getCounter("c").compose(Counter::incrementAndGet);
      assertThat(awaitProblem(member).text()).contains("Connection refused");
      assertThat(member.stats().containsKey("notReady")).isFalse();
    } finally {
      POSTGRES.start();
    }

    assertThat(await(waiting)).isEqualTo(1);
    awaitRecovery(member);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"blue,public", " BLUE , public", "\"$user\", blue, public", "typo,public"})
  void tablesFurtherAlongThePathFailTheStart(String path) throws Exception {
    POSTGRES.sql("CREATE SCHEMA blue");
    start(POSTGRES.database(), false);
    String first = path.startsWith("typo") ? "typo" : "blue";

    assertThatThrownBy(() -> startWithPath(path))
        .hasMessageContainingAll("put public first", "set search_path to " + first + " alone");

    assertThat(text(TABLES)).isEqualTo("public");
  }

  @Test
  void tablesFurtherAlongThePathFailTheStartOfAClusterManager() throws Exception {
    POSTGRES.sql("CREATE SCHEMA blue;" + PostgresSchema.ddl());
    var database = POSTGRES.database().addProperty("search_path", "blue,public");

    assertThatThrownBy(
            () -> members.startManager(members.managers.next(new PostgresAgreement(database))))
        .hasMessageContaining("put public first");

    eventually(
        "the backend has closed its connection",
        () ->
            text("SELECT count(*)::text FROM pg_stat_activity WHERE backend_type = 'client backend'")
                .equals("1"));
  }

  @Test
  void bothRemediesForForeignTablesWork() throws Exception {
    POSTGRES.sql("CREATE SCHEMA blue");
    start(POSTGRES.database(), false).increment();

    assertThat(startWithPath("public,blue").increment()).isEqualTo(2);
    assertThat(startWithPath("blue").increment()).isEqualTo(1);
    assertThat(startWithPath("blue,public").increment()).isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"\"Blue, too\", public", "pg_catalog, \"$user\", \"Blue, too\""})
  void createsTheTablesInTheFirstSchema(String path) throws Exception {
    POSTGRES.sql("CREATE SCHEMA \"Blue, too\"");

    assertThat(startWithPath(path).increment()).isEqualTo(1);

    assertThat(text(TABLES)).isEqualTo("Blue, too");
  }

  @Test
  void theDefaultPathLeadsToTheSchemaOfTheRole() throws Exception {
    POSTGRES.sql("CREATE SCHEMA app AUTHORIZATION app");

    start(app("right"), false);

    assertThat(text(TABLES)).isEqualTo("app");
  }

  @Test
  void waitsForAFirstSchemaThatAMigrationCreatesAfterTheStart() throws Exception {
    Member member = startWithPath("blue,public");
    assertThat(awaitProblem(member).text()).contains("blue", "missing");
    assertThat(text(TABLES)).isEmpty();

    POSTGRES.sql("CREATE SCHEMA blue");

    assertThat(member.increment()).isEqualTo(1);
    assertThat(text(TABLES)).isEqualTo("blue");
  }

  @Test
  void aClusterWhoseSchemaIsDroppedDoesNotMoveToTheNextOne() throws Exception {
    POSTGRES.sql("CREATE SCHEMA blue");
    Member blue = startWithPath("blue,public");
    AsyncMap<String, String> map = await(blue.data().getAsyncMap("m"));
    start(POSTGRES.database(), false);

    POSTGRES.sql("SET client_min_messages = warning; DROP SCHEMA blue CASCADE");

    assertThatThrownBy(() -> within(30, map.put("k", "v")))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("42P01");
    assertThat(text("SELECT count(*)::text FROM public.gossip_map")).isEqualTo("0");
  }
}
