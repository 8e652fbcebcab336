package examples;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;

import io.gossip.Slow;
import io.gossip.integration.cluster.FencedLock;
import io.gossip.integration.cluster.Managers;
import io.gossip.integration.cluster.PostgresServer;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.core.shareddata.Counter;
import io.vertx.core.shareddata.SharedData;
import java.io.File;
import java.nio.file.Files;
import java.util.concurrent.TimeUnit;
import org.junit.ClassRule;
import org.junit.Rule;
import org.junit.Test;
import org.junit.experimental.categories.Category;
import org.junit.rules.TemporaryFolder;

/** Data in PostgreSQL survives a restart of all nodes. */
@Category(Slow.class)
public class PostgresExampleTest {
  @ClassRule public static final PostgresServer POSTGRES = new PostgresServer();

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  @Test
  public void aCounterContinuesAfterARestart() throws Exception {
    for (long run = 1; run <= 2; run++) {
      Managers managers = new Managers(); // no node of the previous run is left to join
      EventBusOptions bus = new EventBusOptions().setHost("127.0.0.1");
      Vertx vertx =
          Clustering.withPostgres(
                  managers.withoutRaft(),
                  new VertxOptions().setEventBusOptions(bus),
                  POSTGRES.database())
              .await(20, TimeUnit.SECONDS);
      try {
        Counter counter = vertx.sharedData().getCounter("c").await(10, TimeUnit.SECONDS);
        assertEquals(run, (long) counter.incrementAndGet().await(10, TimeUnit.SECONDS));
      } finally {
        vertx.close().await(20, TimeUnit.SECONDS);
      }
    }
  }

  @Test
  public void aMemberReleasesItsLockBeforeItsConnectionsClose() throws Exception {
    File file = folder.newFile("vertx-gossip.yaml");
    Files.writeString(file.toPath(), "gossip: {host: 127.0.0.1, port: 0}");
    System.setProperty("vertx.gossip.config", file.getPath());
    try {
      for (long run = 1; run <= 3; run++) {
        Vertx vertx = Vertx.vertx();
        try {
          SharedData shared =
              (run == 2
                      ? Clustering.memberWithPool(vertx, POSTGRES.database())
                      : Clustering.memberWithPostgres(vertx, POSTGRES.database()))
                  .await(20, TimeUnit.SECONDS);
          Counter counter = shared.getCounter("member").await(10, TimeUnit.SECONDS);
          assertEquals(run, (long) counter.incrementAndGet().await(10, TimeUnit.SECONDS));
          // Less than the lease, which would free a lock that the previous run had not released.
          shared.getLockWithTimeout("member", 3_000).await(10, TimeUnit.SECONDS);
        } finally {
          vertx.close().await(30, TimeUnit.SECONDS);
        }
      }
    } finally {
      System.clearProperty("vertx.gossip.config");
    }
  }

  @Test
  public void aLostLockStopsTheWork() throws Exception {
    Promise<String> stopped = Promise.promise();
    Vertx vertx =
        Vertx.builder()
            .with(new VertxOptions().setEventBusOptions(new EventBusOptions().setHost("127.0.0.1")))
            .withClusterManager(
                new Managers()
                    .next(PostgresSettings.configure(POSTGRES.database(), stopped::complete)))
            .buildClustered()
            .await(20, TimeUnit.SECONDS);
    try {
      FencedLock lock = (FencedLock) vertx.sharedData().getLock("job").await(20, TimeUnit.SECONDS);
      POSTGRES.sql("UPDATE gossip_lock SET until = '-infinity'");
      assertFalse(lock.held().await(20, TimeUnit.SECONDS));
      assertEquals("job", stopped.future().await(10, TimeUnit.SECONDS));
    } finally {
      vertx.close().await(20, TimeUnit.SECONDS);
    }
  }
}
