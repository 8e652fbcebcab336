package io.gossip.integration.cluster;

import static io.gossip.Futures.within;
import static org.junit.Assert.assertArrayEquals;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;

import io.gossip.Slow;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Counter;
import io.vertx.core.shareddata.SharedData;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.Tuple;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeoutException;
import org.junit.Before;
import org.junit.ClassRule;
import org.junit.Rule;
import org.junit.Test;
import org.junit.experimental.categories.Category;

/** Opens the tables of release 17c25d2 and shares them with that release's SQL statements. */
@Category(Slow.class)
public class PostgresUpgradeTest {
  @ClassRule public static final PostgresServer POSTGRES = new PostgresServer();

  private static final String OLD_LOCK =
      """
      INSERT INTO gossip_lock VALUES ($1, $2, $3, 1, clock_timestamp() + interval '10 s')
      ON CONFLICT (name) DO UPDATE SET node = excluded.node, holder = excluded.holder,
        fence = gossip_lock.fence + 1, until = clock_timestamp() + interval '10 s'
      WHERE gossip_lock.until <= clock_timestamp() RETURNING fence""";

  private static final String OLD_RELEASE =
      "UPDATE gossip_lock SET until = '-infinity' WHERE name = $1 AND holder = $2";

  private static final Map<Object, Object> ENTRIES =
      Map.of(
          "text",
          "grüß",
          1,
          2L,
          true,
          false,
          "json",
          JsonObject.of("a", 1),
          "set",
          new HashSet<>(Set.of("a")),
          "expiring",
          "v",
          "zero",
          "v");

  @Rule public final PostgresNodes nodes = new PostgresNodes(POSTGRES);

  @Before
  public void restore() throws Exception {
    nodes.sql(Files.readString(Path.of("src/test/resources/released/postgres-17c25d2.sql")));
  }

  @Test
  public void readsAllReleasedDataAndWritesTheSameFormat() throws Exception {
    SharedData data = nodes.start(nodes.pool(2));
    Map<Object, Object> entries = within(40, data.getAsyncMap("m").compose(AsyncMap::entries));
    byte[] bytes = (byte[]) entries.remove("bytes");
    assertArrayEquals(new byte[] {1, 2}, bytes);
    assertEquals(ENTRIES, entries);
    assertEquals(43L, (long) within(40, data.getCounter("c").compose(Counter::incrementAndGet)));

    AsyncMap<Object, Object> copy = within(40, data.getAsyncMap("copy"));
    within(40, copy.put("bytes", bytes));
    for (var entry : ENTRIES.entrySet()) {
      within(40, copy.put(entry.getKey(), entry.getValue()));
    }
    assertEquals(
        8,
        nodes.number(
            "SELECT count(*) FROM gossip_map a JOIN gossip_map b USING (key, value) WHERE a.map = 'm' AND b.map = 'copy'"));
  }

  @Test
  public void oldAndNewNodesExcludeEachOtherAndTokensIncrease() throws Exception {
    Pool old = nodes.pool(1);
    long token = 5;
    for (int restart = 0; restart < 2; restart++) {
      PostgresAgreement agreement = new PostgresAgreement(nodes.pool(2));
      Vertx node = nodes.start(agreement);
      SharedData data = node.sharedData();
      UUID holder = UUID.randomUUID();
      Tuple request = Tuple.of("l", "old", holder);

      within(40, agreement.purge()); // By default it keeps the row that the old node counts on.
      assertEquals(
          ++token,
          (long)
              within(40, old.preparedQuery(OLD_LOCK).execute(request))
                  .iterator()
                  .next()
                  .getLong(0));
      assertThrows(TimeoutException.class, () -> within(40, data.getLockWithTimeout("l", 0)));
      within(40, old.preparedQuery(OLD_RELEASE).execute(Tuple.of("l", holder)));

      assertEquals(++token, ((FencedLock) within(40, data.getLock("l"))).fence());
      assertEquals(0, within(40, old.preparedQuery(OLD_LOCK).execute(request)).size());
      within(40, node.close());
    }
  }
}
