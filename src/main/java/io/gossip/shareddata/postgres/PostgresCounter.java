package io.gossip.shareddata.postgres;

import io.gossip.shareddata.encoding.SummedCounter;
import io.vertx.core.Future;

/** A counter stored as a row of {@code gossip_counter}. A missing row means 0. */
record PostgresCounter(PostgresDatabase database, String name) implements SummedCounter {
  /** Wraps like a Java long, where bigint would fail: (sum + 3 * 2^63) mod 2^64 - 2^63. */
  private static final String ADD =
      """
      INSERT INTO gossip_counter VALUES ($1, $2) ON CONFLICT (name) DO UPDATE
      SET value = (gossip_counter.value::numeric + excluded.value + 27670116110564327424)
        % 18446744073709551616 - 9223372036854775808
      RETURNING value""";

  @Override
  public Future<Long> get() {
    return database
        .read("SELECT value FROM gossip_counter WHERE name = $1", name)
        .map(rows -> rows.size() == 0 ? 0L : rows.iterator().next().getLong(0));
  }

  @Override
  public Future<Long> addAndGet(long value) {
    return database.write(ADD, name, value).map(rows -> rows.iterator().next().getLong(0));
  }

  @Override
  public Future<Boolean> compareAndSet(long expected, long value) {
    String update = " SET value = $2 WHERE gossip_counter.value = $3";
    String sql =
        expected == 0
            ? "INSERT INTO gossip_counter VALUES ($1, $2) ON CONFLICT (name) DO UPDATE" + update
            : "UPDATE gossip_counter" + update + " AND name = $1";
    return database.write(sql, name, value, expected).map(rows -> rows.rowCount() > 0);
  }
}
