package examples;

import io.gossip.integration.cluster.FencedLock;
import io.vertx.core.Future;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.SharedData;
import io.vertx.sqlclient.SqlClient;
import io.vertx.sqlclient.Tuple;
import java.util.concurrent.TimeoutException;

/** The examples of the guide to maps, locks and counters. */
final class Bookings {
  private Bookings() {}

  // tag::lock[]
  static Future<Void> publishReport(SharedData shared, SqlClient sqlClient, String text) {
    return shared
        .getLock("report")
        .compose(
            lock ->
                writeReport(sqlClient, text, ((FencedLock) lock).fence())
                    .andThen(done -> lock.release()));
  }

  // end::lock[]

  // tag::fence[]
  static Future<Void> writeReport(SqlClient sqlClient, String text, long fence) {
    return sqlClient
        .preparedQuery("UPDATE report SET text = ?, fence = ? WHERE id = 1 AND fence <= ?")
        .execute(Tuple.of(text, fence, fence))
        .compose(
            rows ->
                rows.rowCount() == 1
                    ? Future.succeededFuture()
                    : Future.failedFuture("A later holder of the lock has written"));
  }

  // end::fence[]

  // tag::retry[]
  /** Returns whether the seat belongs to this order. */
  static Future<Boolean> reserve(
      AsyncMap<String, String> seats, String seat, String orderId, int attempts) {
    return seats
        .putIfAbsent(seat, orderId)
        .map(holder -> holder == null || holder.equals(orderId))
        .recover(
            cause ->
                cause instanceof TimeoutException && attempts > 1
                    ? reserve(seats, seat, orderId, attempts - 1)
                    : Future.failedFuture(cause));
  }
  // end::retry[]
}
