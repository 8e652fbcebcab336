package examples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Slow;
import io.gossip.integration.cluster.FencedLock;
import io.gossip.integration.cluster.Managers;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.jdbcclient.JDBCConnectOptions;
import io.vertx.jdbcclient.JDBCPool;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.PoolOptions;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the examples of the guide to maps, locks and counters on a clustered node. */
@Slow
@Timeout(120)
class BookingsTest {
  private Vertx vertx;

  @BeforeEach
  void start() {
    vertx = Vertx.builder().withClusterManager(new Managers().next()).buildClustered().await();
  }

  @AfterEach
  void close() {
    vertx.close().await();
  }

  @Test
  void theDatabaseRejectsAnEarlierHolderOfTheLock(@TempDir Path folder) {
    var file = new JDBCConnectOptions().setJdbcUrl("jdbc:sqlite:" + folder.resolve("reports.db"));
    Pool database = JDBCPool.pool(vertx, file, new PoolOptions().setMaxSize(1));
    database.query("CREATE TABLE report (id INTEGER, text TEXT, fence BIGINT)").execute().await();
    database.query("INSERT INTO report VALUES (1, '', 0)").execute().await();
    FencedLock earlier = (FencedLock) vertx.sharedData().getLock("report").await();
    earlier.release();

    Bookings.publishReport(vertx.sharedData(), database, "first").await();
    Bookings.publishReport(vertx.sharedData(), database, "second").await();
    Throwable stale = failure(Bookings.writeReport(database, "stale", earlier.fence()));

    assertEquals("A later holder of the lock has written", stale.getMessage());
    var rows = database.query("SELECT text FROM report").execute().await();
    assertEquals("second", rows.iterator().next().getString(0));
    database.close().await();
  }

  @Test
  void aRetryRecognizesAWriteThatTookEffectBeforeItTimedOut() {
    assertTrue(Bookings.reserve(seatsThatTimeOut(1), "12A", "order-1", 2).await());
    assertFalse(Bookings.reserve(seatsThatTimeOut(1), "12A", "order-2", 2).await());
  }

  @Test
  void theLastTimeoutIsNotReportedAsARefusal() {
    assertInstanceOf(
        TimeoutException.class,
        failure(Bookings.reserve(seatsThatTimeOut(2), "12A", "order-1", 2)));
  }

  /** Applies every call, but loses the first responses. */
  @SuppressWarnings("unchecked")
  private AsyncMap<String, String> seatsThatTimeOut(int times) {
    AsyncMap<String, String> seats =
        vertx.sharedData().<String, String>getAsyncMap("seats").await();
    AtomicInteger calls = new AtomicInteger();
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          Future<?> result = (Future<?>) method.invoke(seats, arguments);
          return calls.incrementAndGet() > times
              ? result
              : result.compose(applied -> Future.failedFuture(new TimeoutException()));
        };
    return (AsyncMap<String, String>)
        Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {AsyncMap.class}, handler);
  }

  private static Throwable failure(Future<?> call) {
    return call.transform(result -> Future.succeededFuture(result.cause())).await();
  }
}
