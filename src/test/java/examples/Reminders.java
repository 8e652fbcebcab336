package examples;

import io.gossip.app.Gossip;
import io.gossip.client.GossipClient;
import io.gossip.client.KeyedService;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.pgclient.PgBuilder;
import io.vertx.pgclient.PgConnectOptions;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.Tuple;
import java.time.Duration;

/** Sends each due row as a request, and deletes it once the request has succeeded. */
public class Reminders extends VerticleBase {
  static final String TABLE =
      "CREATE TABLE reminders (id bigserial PRIMARY KEY, key text, body text, due timestamptz)";

  /** Postpones the rows that it returns, so that a failed one is repeated and blocks no others. */
  private static final String TAKE =
      """
      UPDATE reminders SET due = now() + interval '1 minute'
      WHERE id IN (SELECT id FROM reminders WHERE due <= now() ORDER BY due LIMIT 100)
      RETURNING id, key, body""";

  private final PgConnectOptions database;
  private Pool pool;
  private KeyedService orders;

  public Reminders(PgConnectOptions database) {
    this.database = database;
  }

  @Override
  public Future<?> start() {
    pool = PgBuilder.pool().connectingTo(database).using(vertx).build();
    orders = GossipClient.create(vertx).keyed("orders");
    return Gossip.start(vertx)
        .compose(gossip -> gossip.schedule("reminders", Duration.ofSeconds(1), (_, _) -> take()));
  }

  private Future<?> take() {
    return pool.query(TAKE).execute().onSuccess(rows -> rows.forEach(this::send));
  }

  private void send(Row row) {
    orders
        .request(row.getString("key"), row.getString("body"))
        .compose(
            done ->
                pool.preparedQuery("DELETE FROM reminders WHERE id = $1")
                    .execute(Tuple.of(row.getLong("id"))));
  }
}
