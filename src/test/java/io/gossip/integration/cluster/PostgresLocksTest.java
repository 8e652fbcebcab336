package io.gossip.integration.cluster;

import static io.gossip.Futures.within;
import static io.gossip.integration.cluster.PostgresNodes.eventually;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertNull;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import io.gossip.Slow;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.Counter;
import io.vertx.core.shareddata.Lock;
import io.vertx.core.shareddata.SharedData;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.SqlConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;
import org.junit.ClassRule;
import org.junit.Rule;
import org.junit.Test;
import org.junit.experimental.categories.Category;

/** Locks under a busy pool, a blocked application and a failing database. */
@Category(Slow.class)
public class PostgresLocksTest {
  @ClassRule public static final PostgresServer POSTGRES = new PostgresServer();
  private static final String HELD = "SELECT count(*) FROM gossip_lock WHERE until > now()";

  @Rule public final PostgresNodes nodes = new PostgresNodes(POSTGRES);

  private static FencedLock lock(SharedData data, String name) throws TimeoutException {
    return (FencedLock) within(40, data.getLock(name));
  }

  @Test
  public void keepsALockWhileThePoolIsExhaustedAndTheEventLoopIsBlocked() throws Exception {
    SharedData rival = nodes.start(nodes.pool(2));
    Pool pool = nodes.pool(2);
    Vertx node = nodes.start(new PostgresAgreement(pool).leaseMillis(3_000));
    FencedLock lock = lock(node.sharedData(), "a");
    within(40, pool.getConnection());
    Future<SqlConnection> last = pool.getConnection();
    var unblock = new CompletableFuture<Void>();
    node.runOnContext(ignored -> unblock.join());
    try {
      assertThrows(TimeoutException.class, () -> within(40, rival.getLockWithTimeout("a", 4_000)));
    } finally {
      unblock.complete(null);
    }
    assertEquals(1, nodes.number(HELD));
    lock.release();
    within(40, last);
    assertEquals(0, nodes.number(HELD));
  }

  @Test
  public void sharesAPoolOfOneConnectionWithTheApplication() throws Exception {
    Pool pool = nodes.pool(1);
    SharedData data = nodes.start(new PostgresAgreement(pool).leaseMillis(4_000)).sharedData();
    FencedLock lock = lock(data, "a");
    String until = "SELECT (extract(epoch FROM until) * 1000)::bigint FROM gossip_lock";
    long first = nodes.number(until);
    within(40, pool.query("SELECT 1").execute());
    eventually("the lease is renewed", () -> nodes.number(until) > first);
    assertEquals(1L, (long) within(40, data.getCounter("c").compose(Counter::incrementAndGet)));
    assertTrue(within(40, lock.held()));
  }

  @Test
  public void reportsALeaseThatEndedInTheDatabase() throws Exception {
    List<String> lost = new CopyOnWriteArrayList<>();
    SharedData data =
        nodes.start(new PostgresAgreement(nodes.pool(2)).onLockLost(lost::add)).sharedData();
    lock(data, "released").release();
    FencedLock kept = lock(data, "kept");
    FencedLock stale = lock(data, "a");
    nodes.sql("UPDATE gossip_lock SET until = now() WHERE name = 'a'");
    FencedLock successor = lock(nodes.start(nodes.pool(2)), "a");
    assertFalse(within(40, stale.held()));
    stale.release();
    assertTrue(within(40, kept.held()));
    assertTrue(within(40, successor.held()));
    assertEquals(List.of("a"), lost);
  }

  @Test
  public void anOutageEndsOnlyTheLeasesThatItOutlasts() throws Exception {
    Promise<String> lost = Promise.promise();
    SharedData patient =
        nodes.start(new PostgresAgreement(nodes.pool(2)).leaseMillis(120_000)).sharedData();
    SharedData hasty =
        nodes
            .start(
                new PostgresAgreement(nodes.pool(2)).leaseMillis(2_000).onLockLost(lost::complete))
            .sharedData();
    FencedLock kept = lock(patient, "kept");
    FencedLock released = lock(patient, "released");
    FencedLock expired = lock(hasty, "expired");
    Future<Lock> waiter = patient.getLockWithTimeout("expired", 60_000);
    POSTGRES.stop();
    try {
      released.release();
      assertEquals("expired", within(40, lost.future()));
      assertFalse(within(40, expired.held()));
    } finally {
      POSTGRES.start();
    }
    assertTrue(((FencedLock) within(40, waiter)).fence() > expired.fence());
    assertTrue(within(40, kept.held()));
    assertTrue(lock(hasty, "released").fence() > released.fence());
  }

  @Test
  public void timesOutWhileThePoolIsExhausted() throws Exception {
    Pool pool = nodes.pool(1);
    SharedData data = nodes.start(pool);
    within(40, data.getCounter("c").compose(Counter::get));
    SqlConnection only = within(40, pool.getConnection());
    var timeout =
        assertThrows(TimeoutException.class, () -> within(40, data.getLockWithTimeout("a", 100)));
    assertEquals("Timed out waiting to get lock a", timeout.getMessage());
    assertNull("The lock's timeout fires before the pool's", timeout.getCause());
    within(40, only.close());
    assertEquals(1, lock(data, "a").fence());
  }

  @Test
  public void releasesAGrantThatArrivesAfterTheTimeout() throws Exception {
    SharedData data =
        nodes.start(new PostgresAgreement(nodes.pool(2)).leaseMillis(120_000)).sharedData();
    within(40, data.getCounter("c").compose(Counter::get));
    SqlConnection blocker = nodes.begin("LOCK gossip_lock");
    assertThrows(TimeoutException.class, () -> within(40, data.getLockWithTimeout("a", 100)));
    within(40, blocker.close());
    eventually(
        "the grant is released",
        () -> nodes.number("SELECT count(*) FROM gossip_lock WHERE until = '-infinity'") == 1);
  }

  @Test
  public void aSlowGrantIsReplacedByAFreshLease() throws Exception {
    Vertx node = nodes.start(new PostgresAgreement(nodes.pool(2)).leaseMillis(3_000));
    within(40, node.sharedData().getCounter("c").compose(Counter::get));
    SqlConnection blocker = nodes.begin("LOCK gossip_lock");
    Future<Lock> waiter = node.sharedData().getLockWithTimeout("a", 30_000);
    String slow =
        "SELECT count(*) FROM pg_stat_activity WHERE wait_event_type = 'Lock' AND xact_start < now() - interval '1.6 s'";
    eventually("half the lease has elapsed", () -> nodes.number(slow) == 1);
    within(40, blocker.close());
    assertEquals(2, ((FencedLock) within(40, waiter)).fence());
  }

  @Test
  public void neverDeliversALockThatIsKnownToBeLost() throws Exception {
    List<String> lost = new CopyOnWriteArrayList<>();
    Vertx node =
        nodes.start(new PostgresAgreement(nodes.pool(2)).leaseMillis(4_000).onLockLost(lost::add));
    SharedData data = node.sharedData();
    within(40, data.getCounter("c").compose(Counter::get));
    var unblock = new CompletableFuture<Void>();
    node.runOnContext(ignored -> unblock.join());
    Future<Lock> first = data.getLockWithTimeout("a", 60_000);
    data.getLockWithTimeout("a", 60_000).onSuccess(Lock::release);
    try {
      eventually("the first caller is granted the lock", () -> nodes.number(HELD) == 1);
      nodes.sql("UPDATE gossip_lock SET until = now()");
      eventually("the second is", () -> nodes.number("SELECT fence FROM gossip_lock") == 2);
    } finally {
      unblock.complete(null);
    }
    assertEquals(3, ((FencedLock) within(40, first)).fence());
    assertEquals(List.of(), lost);
  }

  @Test
  public void aLongLocalQueueDoesNotStarveOtherNodes() throws Exception {
    Vertx busy = nodes.start(new PostgresAgreement(nodes.pool(2)));
    SharedData other = nodes.start(nodes.pool(2));
    FencedLock first = lock(busy.sharedData(), "a");
    for (int i = 0; i < 100; i++) {
      busy.sharedData().withLock("a", 60_000, () -> busy.timer(600));
    }
    first.release();
    eventually("the queue advances", () -> nodes.number("SELECT fence FROM gossip_lock") > 1);
    assertTrue(within(40, lock(other, "a").held()));
  }

  @Test
  public void closingReleasesLocksAndTheReservedConnection() throws Exception {
    Pool pool = nodes.pool(2);
    Vertx node = nodes.start(new PostgresAgreement(pool));
    FencedLock lock = lock(node.sharedData(), "a");
    Future<Lock> waiter = node.sharedData().getLockWithTimeout("a", Long.MAX_VALUE);
    within(40, node.close());
    lock.release();
    assertTrue(waiter.failed());
    assertEquals(0, nodes.number(HELD));
    within(40, Future.all(pool.getConnection(), pool.getConnection()));
  }

  @Test
  public void purgesFreeLocksAndExpiredEntries() throws Exception {
    PostgresAgreement agreement = new PostgresAgreement(nodes.pool(2)).purgeLocks(true);
    FencedLock held = lock(nodes.start(agreement).sharedData(), "held");
    nodes.sql(
        """
        INSERT INTO gossip_lock SELECT 'order-' || i, '', gen_random_uuid(), 2501 - i, '-infinity'
          FROM generate_series(1, 2500) i;
        INSERT INTO gossip_map SELECT 'm', int4send(i), '', now() FROM generate_series(1, 2500) i;
        INSERT INTO gossip_map VALUES ('m', 'a', '', NULL), ('m', 'b', '', now() + '1 h')""");
    within(40, agreement.purge());
    assertEquals(1, nodes.number("SELECT count(*) FROM gossip_lock"));
    assertEquals(2, nodes.number("SELECT count(*) FROM gossip_map"));
    assertTrue(within(40, held.held()));
    assertEquals(2501, lock(nodes.start(nodes.pool(2)), "order-1").fence());
  }

  @Test
  public void purgesCountersAtZero() throws Exception {
    PostgresAgreement agreement = new PostgresAgreement(nodes.pool(2));
    Counter counter = within(40, nodes.start(agreement).sharedData().getCounter("c"));
    within(40, counter.incrementAndGet().compose(one -> counter.decrementAndGet()));
    nodes.sql(
        """
        INSERT INTO gossip_counter SELECT 'zero-' || i, 0 FROM generate_series(1, 2500) i;
        INSERT INTO gossip_counter VALUES ('up', 1), ('down', -1)""");
    within(40, agreement.purge());
    assertEquals(2, nodes.number("SELECT count(*) FROM gossip_counter"));
    assertEquals(0L, (long) within(40, counter.get()));
    assertTrue(within(40, counter.compareAndSet(0, 5)));
  }

  @Test
  public void aPurgeLosesNoUpdateOfACounterThatPassesZero() throws Exception {
    PostgresAgreement agreement = new PostgresAgreement(nodes.pool(4));
    Counter counter = within(40, nodes.start(agreement).sharedData().getCounter("c"));
    for (int round = 0; round < 100; round++) {
      Future<Void> purge = agreement.purge();
      if (round % 2 == 0) {
        assertEquals(1L, (long) within(40, counter.incrementAndGet()));
      } else {
        assertTrue(within(40, counter.compareAndSet(0, 1)));
      }
      within(40, purge);
      assertEquals(0L, (long) within(40, counter.decrementAndGet()));
    }
  }

  @Test
  public void tokensIncreaseWhenAnAcquisitionOverlapsAPurge() throws Exception {
    PostgresAgreement agreement = new PostgresAgreement(nodes.pool(2)).purgeLocks(true);
    SharedData purging = nodes.start(agreement).sharedData();
    List<Long> tokens = new CopyOnWriteArrayList<>();
    List<Future<?>> turns = new ArrayList<>();
    for (SharedData data : List.of(nodes.start(nodes.pool(2)), nodes.start(nodes.pool(2)))) {
      for (int i = 0; i < 50; i++) {
        turns.add(
            data.getLockWithTimeout("a", 30_000)
                .andThen(
                    granted -> {
                      tokens.add(((FencedLock) granted.result()).fence());
                      granted.result().release();
                    }));
      }
    }
    Future<?> all = Future.all(turns);
    while (!all.isComplete()) {
      // A purge gives way to slow acquisitions by failing.
      within(40, agreement.purge().otherwiseEmpty());
    }
    within(40, all);
    eventually("the last holder has released the lock", () -> nodes.number(HELD) == 0);
    within(40, agreement.purge());
    tokens.add(lock(purging, "a").fence());
    assertEquals(tokens.stream().distinct().sorted().toList(), tokens);
    assertEquals("Rows were purged", 1, nodes.number("SELECT count(*) FROM gossip_counter"));
  }
}
