package io.gossip.soak;

import io.gossip.client.ActiveKey;
import io.gossip.client.GossipClient;
import io.gossip.client.KeyedException;
import io.gossip.client.KeyedOptions;
import io.gossip.client.KeyedRequest;
import io.gossip.client.KeyedService;
import io.gossip.integration.cluster.Agreement;
import io.gossip.integration.cluster.PostgresAgreement;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.pgclient.PgBuilder;
import io.vertx.pgclient.PgConnectOptions;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.RowSet;
import io.vertx.sqlclient.Tuple;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The application of {@link ExclusiveServicesIT}: an exclusive keyed service, an exclusive
 * singleton and a steady load. An account is the list of its deposits, and is stored with the
 * manual's fencing SQL after each. The singleton has an account of its own. Each step goes to a
 * {@link Journal}.
 */
final class Accounts extends VerticleBase {
  static final int KEYS = 12;
  static final String SINGLETON = "singleton";
  private static final int TICK_MILLIS = 50;
  private static final int PAUSE_MILLIS = 1_000;
  private static final DeliveryOptions TIMEOUT = new DeliveryOptions().setSendTimeout(5_000);

  private final String node;
  private final PgConnectOptions database;
  private final AtomicInteger ids = new AtomicInteger();
  private final List<JsonObject> journal = new ArrayList<>();
  private KeyedService accounts;
  private Pool pool;
  private long lastTick;
  private int nextKey;

  /** An instance of a key or of the singleton. */
  private final class Account {
    final String id = newId();
    final String key;
    final long token;
    String deposits = "";

    Account(String key, long token) {
      this.key = key;
      this.token = token;
      record("begin");
    }

    void record(String event) {
      write(event, JsonObject.of("key", key, "id", id, "token", token));
    }

    Future<Account> load() {
      String sql = "UPDATE accounts SET token = $2 WHERE id = $1 AND token <= $2 RETURNING items";
      return fenced(sql, Tuple.of(key, token))
          .map(
              rows -> {
                deposits = rows.iterator().next().getString(0);
                return this;
              });
    }

    Future<Void> deposit(String deposit) {
      record("work");
      String next = deposits + " " + deposit;
      String sql = "UPDATE accounts SET items = $3 WHERE id = $1 AND token = $2";
      return fenced(sql, Tuple.of(key, token, next)).onSuccess(rows -> deposits = next).mapEmpty();
    }
  }

  private final class Job extends VerticleBase {
    final long token;
    Account account;

    Job(long token) {
      this.token = token;
    }

    @Override
    public Future<?> start() {
      account = new Account(SINGLETON, token);
      return account.load().onSuccess(loaded -> depositLater());
    }

    private void depositLater() {
      vertx.setTimer(
          4 * TICK_MILLIS,
          due -> {
            String id = newId();
            report(SINGLETON, id, account.deposit(id)).onComplete(done -> depositLater());
          });
    }

    @Override
    public Future<?> stop() {
      account.record("end");
      return Future.succeededFuture();
    }
  }

  Accounts(String node, JsonObject database) {
    this.node = node;
    this.database = new PgConnectOptions(database);
  }

  static Agreement sharedDataIn(JsonObject database) {
    return new PostgresAgreement(new PgConnectOptions(database));
  }

  static String key(int number) {
    return "k" + number;
  }

  /** The monotonic clock, which all processes of a Linux machine share. */
  static long now() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
  }

  @Override
  public Future<?> start() {
    pool = PgBuilder.pool().connectingTo(database).using(vertx).build();
    GossipClient client = GossipClient.create(vertx);
    accounts = client.keyed("accounts");
    return accounts
        .serve(new KeyedOptions().setExclusive(true), this::load, this::handle, this::release)
        .compose(serving -> client.exclusiveSingleton(SINGLETON, Job::new))
        .onSuccess(
            offered -> {
              lastTick = now();
              vertx.setPeriodic(TICK_MILLIS, due -> tick());
            });
  }

  private Future<Account> load(ActiveKey key) {
    return new Account(key.key(), key.token()).load();
  }

  private Future<?> handle(Account account, KeyedRequest request) {
    return account.deposit(request.body());
  }

  private Future<?> release(ActiveKey key, Account account) {
    account.record("end");
    return Future.succeededFuture();
  }

  private Future<RowSet<Row>> fenced(String sql, Tuple values) {
    return pool.preparedQuery(sql).execute(values).expecting(rows -> rows.rowCount() == 1);
  }

  private void tick() {
    long now = now();
    if (now - lastTick > PAUSE_MILLIS) {
      write("pause", JsonObject.of("since", lastTick));
    }
    lastTick = now;
    String key = key(nextKey++ % KEYS);
    String id = newId();
    report(key, id, accounts.request(key, id, TIMEOUT));
  }

  private Future<?> report(String key, String id, Future<?> deposit) {
    JsonObject sent = JsonObject.of("key", key, "id", id, "since", now());
    return deposit
        .onSuccess(done -> write("acknowledged", sent))
        .onFailure(
            cause -> {
              boolean notRun =
                  cause instanceof KeyedException keyed
                      && keyed.outcome() == KeyedException.Outcome.NOT_RUN;
              write(notRun ? "not run" : "failed", sent);
            });
  }

  private String newId() {
    return node + ":" + ids.incrementAndGet();
  }

  private synchronized void write(String event, JsonObject details) {
    journal.add(details.put("event", event).put("node", node).put("at", now()));
  }

  /** Returns the entries since the previous call. */
  synchronized JsonArray takeJournal() {
    JsonArray taken = new JsonArray(new ArrayList<>(journal));
    journal.clear();
    return taken;
  }
}
