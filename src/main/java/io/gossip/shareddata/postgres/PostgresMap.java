package io.gossip.shareddata.postgres;

import io.gossip.member.Bytes;
import io.gossip.shareddata.encoding.ChainedReads;
import io.gossip.shareddata.encoding.EncodedMap;
import io.gossip.shareddata.encoding.Windows;
import io.gossip.shareddata.sessions.format.StoredSession;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.RowSet;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** A map stored as rows of {@code gossip_map}. */
final class PostgresMap<K, V> extends EncodedMap<K, V> implements ChainedReads {
  private static final String LIVES = "(ends IS NULL OR ends > clock_timestamp())";
  private static final String ENTRY = " WHERE map = $1 AND key = $2 AND " + LIVES;

  /** The expiry time for a TTL in milliseconds; NULL for 0. */
  private static final String ENDS =
      "CASE WHEN $4::float8 > 0 THEN clock_timestamp() + $4::float8 * interval '1 ms' END";

  private static final String INSERT =
      "INSERT INTO gossip_map VALUES ($1, $2, $3, "
          + ENDS
          + ") ON CONFLICT (map, key) DO UPDATE SET value = excluded.value, ends = excluded.ends";

  /** Reads the clock once, so that the count and the expiry belong to the same window. */
  private static final String COUNT =
      "INSERT INTO gossip_map AS old VALUES ($1, $2, $3, "
          + ENDS
          + """
          ) ON CONFLICT (map, key) DO UPDATE SET (value, ends) = (
            SELECT
              CASE WHEN expired THEN excluded.value ELSE overlay(old.value PLACING int8send(
                ('x' || encode(substr(old.value, 2), 'hex'))::bit(64)::bigint + 1) FROM 2) END,
              CASE WHEN expired THEN excluded.ends ELSE old.ends END
            FROM (SELECT old.ends <= clock_timestamp() AS expired) AS clock)
          RETURNING value""";

  private final PostgresDatabase database;

  PostgresMap(PostgresDatabase database, String name) {
    super(name);
    this.database = database;
  }

  /** Counts in an entry of {@link Windows}, with one statement. */
  static Future<Long> increment(PostgresDatabase database, String name, long ttl) {
    return database
        .write(COUNT, Windows.MAP, buffer(Windows.key(name)), buffer(Windows.FIRST), millis(ttl))
        .map(rows -> Windows.count(bytes(rows.iterator().next(), 0)));
  }

  @Override
  public Future<@Nullable Bytes> getBytes(Bytes key) {
    return read(key, "SELECT value FROM gossip_map" + ENTRY, name, buffer(key))
        .map(PostgresMap::value);
  }

  @Override
  public Future<@Nullable Bytes> getBytesOr(Bytes key, String otherMap) {
    String sql =
        "SELECT value FROM gossip_map WHERE map IN ($1, $3) AND key = $2 AND "
            + LIVES
            + " ORDER BY map = $3 LIMIT 1";
    return read(key, sql, name, buffer(key), otherMap).map(PostgresMap::value);
  }

  @Override
  public Future<Void> putBytes(Bytes key, Bytes value, long ttl) {
    return write(key, INSERT, name, buffer(key), buffer(value), millis(ttl)).mapEmpty();
  }

  @Override
  public Future<@Nullable Bytes> putBytesIfAbsent(Bytes key, Bytes value, long ttl) {
    String sql = INSERT + " WHERE gossip_map.ends <= clock_timestamp()";
    return attempt(key, write(key, sql, name, buffer(key), buffer(value), millis(ttl)))
        .compose(
            attempt ->
                attempt.applied() || attempt.current() != null
                    ? Future.succeededFuture(attempt.current())
                    // The entry was removed between the two statements.
                    : putBytesIfAbsent(key, value, ttl));
  }

  @Override
  public Future<@Nullable Bytes> removeBytes(Bytes key) {
    return write(key, "DELETE FROM gossip_map" + ENTRY + " RETURNING value", name, buffer(key))
        .map(PostgresMap::value);
  }

  @Override
  public Future<Attempt> removeBytesIf(Bytes key, Bytes expected) {
    String sql = "DELETE FROM gossip_map" + ENTRY + " AND value = $3";
    return attempt(key, write(key, sql, name, buffer(key), buffer(expected)));
  }

  @Override
  public Future<@Nullable Bytes> replaceBytes(Bytes key, Bytes value, long ttl) {
    String sql =
        "WITH old AS (SELECT * FROM gossip_map"
            + ENTRY
            + " FOR UPDATE) UPDATE gossip_map SET value = $3, ends = "
            + ENDS
            + " FROM old WHERE gossip_map.map = old.map AND gossip_map.key = old.key"
            + " RETURNING old.value";
    return write(key, sql, name, buffer(key), buffer(value), millis(ttl)).map(PostgresMap::value);
  }

  @Override
  public Future<Attempt> replaceBytesIf(Bytes key, Bytes expected, Bytes value, long ttl) {
    String sql = "UPDATE gossip_map SET value = $3, ends = " + ENDS + ENTRY + " AND value = $5";
    return attempt(
        key, write(key, sql, name, buffer(key), buffer(value), millis(ttl), buffer(expected)));
  }

  @Override
  public Future<Void> clear() {
    return database.write("DELETE FROM gossip_map WHERE map = $1", name).mapEmpty();
  }

  @Override
  public Future<Integer> size() {
    return select("count(*)").map(rows -> rows.iterator().next().getInteger(0));
  }

  @Override
  protected Future<Void> list(boolean withValues, BiConsumer<Bytes, Bytes> each) {
    return select(withValues ? "key, value" : "key")
        .map(
            rows -> {
              rows.forEach(
                  row -> each.accept(bytes(row, 0), withValues ? bytes(row, 1) : Bytes.EMPTY));
              return null;
            });
  }

  private Future<RowSet<Row>> select(String columns) {
    return database.read(
        "SELECT " + columns + " FROM gossip_map WHERE map = $1 AND " + LIVES, name);
  }

  private Future<RowSet<Row>> read(Bytes key, String sql, Object... values) {
    return database.ask(turn("pg_advisory_xact_lock_shared", key), sql, true, values);
  }

  private Future<RowSet<Row>> write(Bytes key, String sql, Object... values) {
    return database.ask(turn("pg_advisory_xact_lock", key), sql, false, values);
  }

  /**
   * Makes the read of a session wait for the writes that the database has received, because a
   * response may have overtaken them. A row lock would turn each read into a write.
   */
  private String turn(String lock, Bytes key) {
    return name.equals(StoredSession.MAP)
        ? "SELECT " + lock + "(hashtext('io.gossip.sessions'), " + (key.hashCode() >>> 1) + ");"
        : "";
  }

  /** Reads the current value if a conditional write changed no row. */
  private Future<Attempt> attempt(Bytes key, Future<RowSet<Row>> write) {
    return write.compose(
        rows ->
            rows.rowCount() > 0
                ? Future.succeededFuture(new Attempt(true, null))
                : getBytes(key).map(current -> new Attempt(false, current)));
  }

  /** A TTL of more than a thousand years means no expiry, so that the timestamp cannot overflow. */
  private static double millis(long ttl) {
    return ttl > 1_000L * 365 * 86_400_000 ? 0 : ttl;
  }

  private static @Nullable Bytes value(RowSet<Row> rows) {
    return rows.size() == 0 ? null : bytes(rows.iterator().next(), 0);
  }

  private static Bytes bytes(Row row, int column) {
    return Bytes.wrap(row.getBuffer(column).getBytes());
  }

  private static Buffer buffer(Bytes bytes) {
    return Buffer.buffer(bytes.toArray());
  }
}
