package io.gossip.bench.start;

import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.jdbcclient.JDBCPool;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.PoolOptions;
import io.vertx.sqlclient.Tuple;
import org.sqlite.SQLiteDataSource;

/** The least that the same libraries can cost: one table, one datagram socket and one route. */
public final class Floor {
  private Floor() {}

  /** The argument is the database file. */
  public static void main(String[] args) throws Exception {
    TimedStart start = new TimedStart();
    Vertx vertx = start.vertx;

    SQLiteDataSource file = new SQLiteDataSource();
    file.setUrl("jdbc:sqlite:".concat(args[0]));
    file.setJournalMode("WAL");
    Pool pool = JDBCPool.pool(vertx, file, new PoolOptions());
    pool.query("create table if not exists peers (name text primary key)").execute().await();
    pool.preparedQuery("replace into peers values (?)").execute(Tuple.of("self")).await();
    pool.query("select name from peers").execute().await();
    start.storeOpened();

    var socket = vertx.createDatagramSocket().handler(packet -> {});
    int port = socket.listen(0, TimedStart.HOST).await().localAddress().port();
    vertx.setPeriodic(1_000, tick -> socket.send("ping", port, TimedStart.HOST));
    vertx.eventBus().localConsumer("members", message -> message.reply(message.body()));
    vertx.eventBus().request("members", JsonObject.of("name", "self")).await();

    Router router = Router.router(vertx);
    router.get("/").handler(request -> request.json(JsonObject.of("name", "self")));
    vertx
        .createHttpServer()
        .requestHandler(router)
        .listen(TimedStart.WEB_PORT, TimedStart.HOST)
        .await();
    start.finish();
  }
}
