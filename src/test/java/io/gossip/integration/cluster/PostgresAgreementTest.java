package io.gossip.integration.cluster;

import static org.junit.Assert.assertThrows;

import io.gossip.Slow;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.Lock;
import io.vertx.core.shareddata.SharedData;
import io.vertx.pgclient.PgBuilder;
import io.vertx.sqlclient.Pool;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.ClassRule;
import org.junit.Test;
import org.junit.experimental.categories.Category;

/** What Vert.x's own tests do not cover. */
@Category(Slow.class)
public class PostgresAgreementTest {
  @ClassRule public static final PostgresServer POSTGRES = new PostgresServer();

  /** The row still names a holder, because the release was lost. */
  @Test
  public void aLockWhoseReleaseWasLostExpires() throws Exception {
    Vertx vertx =
        Vertx.builder()
            .withClusterManager(new Managers().next(POSTGRES.agreement()))
            .buildClustered()
            .await(30, TimeUnit.SECONDS);
    Pool pool = PgBuilder.pool().connectingTo(POSTGRES.database()).build();
    try {
      Lock other = vertx.sharedData().getLock("other").await(10, TimeUnit.SECONDS);
      vertx.sharedData().getLock("lost").await(10, TimeUnit.SECONDS).release();
      pool.query(
              "UPDATE gossip_lock SET holder = gen_random_uuid(),"
                  + " until = clock_timestamp() + interval '5 s' WHERE name = 'lost'")
          .execute()
          .await(10, TimeUnit.SECONDS);
      vertx.sharedData().getLockWithTimeout("lost", 12_000).await(20, TimeUnit.SECONDS).release();
      other.release();
    } finally {
      pool.close().await(10, TimeUnit.SECONDS);
      vertx.close().await(20, TimeUnit.SECONDS);
    }
  }

  @Test
  public void anUnlimitedWaitDoesNotTimeOutAtOnce() throws Exception {
    Vertx vertx =
        Vertx.builder()
            .withClusterManager(new Managers().next(POSTGRES.agreement()))
            .buildClustered()
            .await(30, TimeUnit.SECONDS);
    try {
      SharedData data = vertx.sharedData();
      Lock first = data.getLock("busy").await(10, TimeUnit.SECONDS);
      Future<Lock> second = data.getLockWithTimeout("busy", Long.MAX_VALUE);
      // The first waiter has made an attempt by the time this later one has given up.
      Future<Lock> third = data.getLockWithTimeout("busy", 200);
      assertThrows(TimeoutException.class, () -> third.await(10, TimeUnit.SECONDS));
      first.release();
      second.await(10, TimeUnit.SECONDS).release();
    } finally {
      vertx.close().await(20, TimeUnit.SECONDS);
    }
  }
}
