package io.gossip.integration.cluster;

import static org.junit.Assume.assumeTrue;

import io.gossip.harness.Processes;
import io.gossip.interop.LoopbackPorts;
import io.vertx.core.Vertx;
import io.vertx.pgclient.PgBuilder;
import io.vertx.pgclient.PgConnectOptions;
import io.vertx.pgclient.PgConnection;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.RowSet;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.rules.ExternalResource;

/**
 * A PostgreSQL server from Debian's packages for the tests of one class. It uses a free loopback
 * port and a temporary directory, and never runs as root, which PostgreSQL refuses.
 */
public final class PostgresServer extends ExternalResource implements AutoCloseable {
  private static final Path INSTALLED = Path.of("/usr/lib/postgresql");

  private final boolean root = System.getProperty("user.name").equals("root");
  private final int port;
  private final String host;
  private final UnaryOperator<ProcessBuilder> onHost;
  private Vertx vertx;
  private Path programs;
  private Path folder;
  private Pool pool;

  public PostgresServer() {
    this("127.0.0.1", command -> command);
  }

  /** Creates a server on another host of a test network, whose clients it trusts. */
  public PostgresServer(String host, UnaryOperator<ProcessBuilder> onHost) {
    this(host, LoopbackPorts.next(), onHost);
  }

  PostgresServer(String host, int port, UnaryOperator<ProcessBuilder> onHost) {
    this.host = host;
    this.port = port;
    this.onHost = onHost;
  }

  public static boolean installed() throws IOException {
    return newest().isPresent();
  }

  @Override
  protected void before() throws Exception {
    open();
  }

  /** Creates a database and starts the server. A test class that inherits it opens it again. */
  public void open() throws Exception {
    prepare();
    run("initdb", "-A", "trust", "-U", "postgres", "-E", "UTF8", "--locale=C", "--no-sync");
    Files.writeString(
        folder.resolve("pg_hba.conf"), "host all all samenet trust\n", StandardOpenOption.APPEND);
    start();
    pool = PgBuilder.pool().connectingTo(database()).using(vertx).build();
  }

  /** Copies the database of a running server, and starts as its streaming standby. */
  void openAsStandbyOf(PostgresServer primary) throws Exception {
    prepare();
    run("pg_basebackup", "-d", primary.connectionString(), "-c", "fast", "--no-sync");
    // The copy includes the lock file of the primary's Unix socket.
    Files.delete(folder.resolve(".s.PGSQL." + primary.port + ".lock"));
    startAsStandbyOf(primary);
  }

  private void prepare() throws IOException {
    Optional<Path> newest = newest();
    assumeTrue("PostgreSQL is not installed", newest.isPresent());
    programs = newest.orElseThrow();
    vertx = Vertx.vertx();
    folder = Files.createTempDirectory("postgres");
    if (root) {
      Files.setOwner(
          folder,
          folder.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("postgres"));
    }
  }

  public void start() throws Exception {
    run("pg_ctl", "-w", "-l", folder + "/log", "-o", options(), "start");
  }

  /** Stops the server as a crash would. */
  public void stop() throws Exception {
    run("pg_ctl", "-w", "-m", "immediate", "stop");
  }

  /** Ends all sessions, and stops once the standbys have received everything. */
  void stopCleanly() throws Exception {
    run("pg_ctl", "-w", "-m", "fast", "stop");
  }

  void startAsStandbyOf(PostgresServer primary) throws Exception {
    Files.createFile(folder.resolve("standby.signal"));
    Files.writeString(
        folder.resolve("postgresql.auto.conf"),
        "primary_conninfo = '" + primary.connectionString() + "'\n",
        StandardOpenOption.APPEND);
    start();
  }

  void promote() throws Exception {
    run("pg_ctl", "-w", "promote");
  }

  private String connectionString() {
    return "host=" + host + " port=" + port + " user=postgres";
  }

  private static Optional<Path> newest() throws IOException {
    if (!Files.isDirectory(INSTALLED)) {
      return Optional.empty();
    }
    try (Stream<Path> versions = Files.list(INSTALLED)) {
      return versions
          .map(version -> version.resolve("bin"))
          .filter(bin -> Files.exists(bin.resolve("initdb")))
          .max(Comparator.naturalOrder());
    }
  }

  private String options() {
    return "-F -h " + host + " -p " + port + " -k " + folder;
  }

  private void run(String program, String... arguments) throws Exception {
    List<String> command = new ArrayList<>();
    if (root) {
      command.addAll(List.of("runuser", "-u", "postgres", "--"));
    }
    command.addAll(List.of(programs.resolve(program).toString(), "-D", folder.toString()));
    command.addAll(List.of(arguments));
    Processes.runChecked(onHost.apply(new ProcessBuilder(command)).directory(folder.toFile()), 60);
  }

  public PgConnectOptions database() {
    return new PgConnectOptions()
        .setHost(host)
        .setPort(port)
        .setDatabase("postgres")
        .setUser("postgres");
  }

  /** Runs a statement on a new connection, which no earlier stop has broken. */
  public RowSet<Row> sql(String statement) throws TimeoutException {
    return PgConnection.connect(vertx, database())
        .compose(connection -> connection.query(statement).execute().eventually(connection::close))
        .await(60, TimeUnit.SECONDS);
  }

  /** Creates the agreement of one more node. */
  PostgresAgreement agreement() {
    return new PostgresAgreement(database());
  }

  /** Deletes the data of earlier tests. */
  ExternalResource empty() {
    return new ExternalResource() {
      @Override
      protected void before() throws Throwable {
        pool.query("DROP TABLE IF EXISTS gossip_map, gossip_counter, gossip_lock")
            .execute()
            .await(10, TimeUnit.SECONDS);
      }
    };
  }

  @Override
  protected void after() {
    close();
  }

  @Override
  public void close() {
    try {
      if (pool != null) {
        pool.close().await(10, TimeUnit.SECONDS);
      }
      if (folder != null && Files.exists(folder.resolve("postmaster.pid"))) {
        stop();
      }
      if (vertx != null) {
        vertx.close().await(10, TimeUnit.SECONDS);
      }
      if (folder != null) {
        try (Stream<Path> files = Files.walk(folder)) {
          for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
            Files.delete(file);
          }
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }
}
