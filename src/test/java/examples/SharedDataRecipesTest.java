package examples;

import static examples.ThreeMembers.ALL_INSTANCES;
import static io.gossip.Futures.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.Slow;
import io.gossip.harness.Poll;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.Message;
import io.vertx.jdbcclient.JDBCConnectOptions;
import io.vertx.jdbcclient.JDBCPool;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.PoolOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the recipes that need the cluster manager on three nodes with four verticle instances each.
 */
@NullMarked
@Slow
@Timeout(180)
class SharedDataRecipesTest {
  private static final Poll POLL = new Poll(Duration.ofSeconds(30), 20);

  private final ThreeMembers members = new ThreeMembers();

  @BeforeEach
  void start() throws Exception {
    members.startClustered();
  }

  @AfterEach
  void close() throws Exception {
    members.close();
  }

  @Test
  void oneInstanceChargesTheInvoices() throws Exception {
    List<Long> tokens = new CopyOnWriteArrayList<>();
    members.run(
        (vertx, client) ->
            Billing.offer(vertx, (_, token) -> Future.succeededFuture(tokens.add(token)).mapEmpty())
                .mapEmpty());

    POLL.untilEqual(
        "a charge",
        true,
        () ->
            await(
                members.vertx(0).eventBus().request("invoices", "42").map(true).otherwise(false)));
    members.awaitReplication();
    for (Vertx vertx : members.all()) {
      await(vertx.eventBus().request("invoices", "43"));
    }
    assertThat(tokens).hasSize(4).containsOnly(tokens.getFirst());
  }

  @Test
  void oneInstanceLeads() throws Exception {
    AtomicInteger starts = new AtomicInteger();
    members.register(vertx -> Clustering.cron(vertx, fence -> starts.incrementAndGet(), () -> {}));

    POLL.until("a leader", () -> starts.get() > 0, () -> "");
    members.awaitReplication();
    assertThat(starts).hasValue(1);
  }

  @Test
  void everyOrderHasItsOwnNumber() throws Exception {
    assertThat(
            members.run(
                (vertx, client) ->
                    vertx
                        .deployVerticle(new Orders())
                        .compose(
                            id ->
                                vertx
                                    .eventBus()
                                    .<Long>request(
                                        "orders", "ada", new DeliveryOptions().setLocalOnly(true)))
                        .map(Message::body)))
        .doesNotHaveDuplicates()
        .contains(12L);
  }

  @Test
  void oneInstanceReservesTheSeat() throws Exception {
    AtomicInteger orders = new AtomicInteger();
    List<Boolean> reserved =
        members.run(
            (vertx, client) ->
                vertx
                    .sharedData()
                    .<String, String>getAsyncMap("seats")
                    .compose(
                        seats ->
                            Bookings.reserve(
                                seats, "12A", "order-" + orders.incrementAndGet(), 3)));

    assertThat(reserved).containsOnlyOnce(true);
  }

  @Test
  void everyInstanceWritesTheReportWithItsOwnToken(@TempDir Path folder) throws Exception {
    var file = new JDBCConnectOptions().setJdbcUrl("jdbc:sqlite:" + folder.resolve("reports.db"));
    Pool database = JDBCPool.pool(members.vertx(0), file, new PoolOptions().setMaxSize(1));
    for (String sql :
        List.of(
            "CREATE TABLE report AS SELECT 1 AS id, '' AS text, 0 AS fence",
            "CREATE TABLE writes (fence BIGINT)",
            "CREATE TRIGGER log UPDATE ON report BEGIN INSERT INTO writes VALUES (NEW.fence); END")) {
      await(database.query(sql).execute());
    }

    members.run((vertx, client) -> Bookings.publishReport(vertx.sharedData(), database, "text"));

    assertThat(await(database.query("SELECT DISTINCT fence FROM writes").execute()))
        .hasSize(ALL_INSTANCES);
    await(database.close());
  }
}
