package examples;

import static io.gossip.Futures.await;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;

import io.gossip.Slow;
import io.gossip.client.GossipClient;
import io.gossip.client.KeyedException;
import io.gossip.client.KeyedInstance;
import io.gossip.client.KeyedService;
import io.gossip.client.Registration;
import io.gossip.integration.cluster.PostgresServer;
import io.gossip.node.Waiting;
import io.gossip.testing.FakeGossip;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.pgclient.PgBuilder;
import io.vertx.sqlclient.Pool;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.junit.After;
import org.junit.Before;
import org.junit.ClassRule;
import org.junit.Test;
import org.junit.experimental.categories.Category;

/** The examples of keyed services, with a real PostgreSQL. */
@Category(Slow.class)
public class ShoppingCartTest {
  @ClassRule public static final PostgresServer POSTGRES = new PostgresServer();

  private final Vertx vertx = Vertx.vertx();
  private final Pool pool = PgBuilder.pool().connectingTo(POSTGRES.database()).using(vertx).build();

  @Before
  public void createTables() throws Exception {
    await(sql("DROP TABLE IF EXISTS carts, reminders"));
    await(sql(ShoppingCart.TABLE));
    await(sql(Reminders.TABLE));
  }

  @After
  public void close() throws Exception {
    await(vertx.close());
  }

  /** Returns the number of rows that the statement has affected. */
  private Future<Integer> sql(String statement) {
    return pool.query(statement).execute().map(rows -> rows.rowCount());
  }

  private <T> void until(T expected, Supplier<Future<T>> actual) throws Exception {
    Waiting.until(vertx, 30, actual, expected::equals);
  }

  private static Future<JsonObject> addTea(Vertx vertx) {
    // tag::request[]
    KeyedService carts = GossipClient.create(vertx).keyed("carts");
    Future<JsonObject> cart = carts.request("alice", "tea");
    // end::request[]
    return cart;
  }

  private String serveCarts(Vertx member) throws Exception {
    return await(member.deployVerticle(new ShoppingCart(POSTGRES.database())));
  }

  private static void assertFails(Vertx member) {
    Future<JsonObject> cart = addTea(member);
    KeyedException failure = assertThrows(KeyedException.class, () -> await(cart));
    assertEquals(KeyedException.Outcome.FAILED, failure.outcome());
  }

  @Test
  public void aCartSurvivesARedeployment() throws Exception {
    FakeGossip.create(vertx);
    String deployment = serveCarts(vertx);
    assertEquals(JsonObject.of("tea", 1), await(addTea(vertx)));
    assertEquals(JsonObject.of("tea", 2), await(addTea(vertx)));
    await(vertx.undeploy(deployment));

    serveCarts(vertx);
    assertEquals(JsonObject.of("tea", 3), await(addTea(vertx)));
  }

  @Test
  public void twelveInstancesFillOneCart() throws Exception {
    try (ThreeMembers members = new ThreeMembers()) {
      members.startWithSharedData();
      members.deploy(() -> new ShoppingCart(POSTGRES.database()));
      members.run((member, client) -> addTea(member));
      assertEquals(1, (int) await(sql("SELECT * FROM carts WHERE items = '{\"tea\": 12}'")));
    }
  }

  @Test
  public void twelveInstancesSendAReminderOnce() throws Exception {
    try (ThreeMembers members = new ThreeMembers()) {
      members.startWithSharedData();
      List<String> received = new CopyOnWriteArrayList<>();
      KeyedInstance order = request -> Future.succeededFuture(received.add(request.key()));
      members.run(
          (member, client) -> client.keyed("orders").serve(key -> Future.succeededFuture(order)));
      members.deploy(() -> new Reminders(POSTGRES.database()));
      await(sql("INSERT INTO reminders (key, body, due) VALUES ('o1', 'expire', now())"));
      until(0, () -> sql("SELECT * FROM reminders"));
      assertEquals(List.of("o1"), received);
    }
  }

  @Test
  public void bothSidesOfAPartitionKeepEveryAcknowledgedItem() throws Exception {
    Vertx other = Vertx.vertx();
    try {
      for (Vertx side : List.of(vertx, other)) {
        FakeGossip.create(side);
        serveCarts(side);
      }
      assertEquals(JsonObject.of("tea", 1), await(addTea(vertx)));
      assertEquals(JsonObject.of("tea", 2), await(addTea(other)));
      assertFails(vertx);
      assertEquals(JsonObject.of("tea", 3), await(addTea(vertx)));
    } finally {
      await(other.close());
    }
    assertEquals(1, (int) await(sql("SELECT * FROM carts WHERE items = '{\"tea\": 3}'")));
  }

  @Test
  public void anItemThatWasNotSavedDoesNotStayInMemory() throws Exception {
    FakeGossip.create(vertx);
    serveCarts(vertx);
    await(addTea(vertx));
    await(sql("ALTER TABLE carts ADD CONSTRAINT broken CHECK (version < 2)"));
    assertFails(vertx);
    await(sql("ALTER TABLE carts DROP CONSTRAINT broken"));
    assertEquals(JsonObject.of("tea", 2), await(addTea(vertx)));
  }

  @Test
  public void anotherMemberCanServeTheCarts() throws Exception {
    // tag::fake[]
    FakeGossip fake = FakeGossip.create(vertx);
    fake.join("b");
    fake.serveKeyed("b", "carts", request -> JsonObject.of(request.body(), 7));
    // end::fake[]
    assertEquals(JsonObject.of("tea", 7), await(addTea(vertx)));
  }

  @Test
  public void pageViewsAreSavedPeriodicallyAndOnRelease() throws Exception {
    FakeGossip.create(vertx);
    Map<String, Long> stored = new ConcurrentHashMap<>();
    KeyedService pages = GossipClient.create(vertx).keyed("pages");
    Registration serving =
        await(
            pages.serve(
                page ->
                    Future.succeededFuture(
                        new PageViews(
                            page,
                            0,
                            (key, views) -> Future.succeededFuture(stored.put(key, views))))));
    await(pages.request("home", null));
    until(Map.of("home", 1L), () -> Future.succeededFuture(stored));
    await(pages.request("home", null));
    await(serving.close());
    assertEquals(Map.of("home", 2L), stored);
  }

  @Test
  public void aReminderWakesItsKeyWhenItIsDueAndStaysUntilItSucceeds() throws Exception {
    FakeGossip.create(vertx);
    GossipClient client = GossipClient.create(vertx);
    List<String> received = new CopyOnWriteArrayList<>();
    KeyedInstance order =
        request -> {
          received.add(request.key() + " " + request.body());
          return received.size() == 1 ? Future.failedFuture("busy") : Future.succeededFuture();
        };
    await(client.keyed("orders").serve(context -> Future.succeededFuture(order)));
    await(
        sql(
            "INSERT INTO reminders (key, body, due)"
                + " VALUES ('o1', 'expire', now()), ('o2', 'expire', now() + interval '1 day')"));
    await(vertx.deployVerticle(new Reminders(POSTGRES.database())));
    until(1, () -> Future.succeededFuture(received.size()));

    // The minute until the next attempt passes.
    assertEquals(1, (int) await(sql("UPDATE reminders SET due = now() WHERE key = 'o1'")));
    until(1, () -> sql("SELECT * FROM reminders"));
    assertEquals(List.of("o1 expire", "o1 expire"), received);
  }
}
