package io.gossip.shareddata.postgres;

import io.vertx.core.Future;
import io.vertx.sqlclient.SqlConnection;
import io.vertx.sqlclient.Tuple;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/**
 * Creates the tables if any is missing. It checks first because {@code IF NOT EXISTS} skips neither
 * permission checks nor table locks.
 */
public final class PostgresSchema {
  private static final String SCRIPT = "io/gossip/integration/cluster/postgres.sql";

  private static final String MISSING =
      """
      SELECT string_agg(name, ', ')
      FROM unnest(ARRAY['gossip_map', 'gossip_counter', 'gossip_lock']) AS name
      WHERE to_regclass(name) IS NULL""";

  /** Nodes take turns. Writers queue behind DDL that waits for a table, so that wait is short. */
  private static final String BEFORE_DDL =
      """
      SET LOCAL client_min_messages = warning;
      SELECT pg_advisory_xact_lock(hashtext('io.gossip'));
      SET LOCAL lock_timeout = '2s';
      """;

  private PostgresSchema() {}

  static Future<Void> ensure(PostgresDatabase database, SqlConnection connection) {
    return database
        .transaction(connection, "", MISSING, Tuple.tuple())
        .compose(
            rows -> {
              String missing = rows.iterator().next().getString(0);
              if (missing == null) {
                return Future.succeededFuture();
              }
              return database
                  .transaction(connection, BEFORE_DDL + ddl(), "SELECT 1", Tuple.tuple())
                  .recover(failure -> Future.failedFuture(cannotCreate(missing, failure)))
                  .mapEmpty();
            });
  }

  public static String ddl() {
    try (InputStream script = PostgresSchema.class.getResourceAsStream("/" + SCRIPT)) {
      return new String(
          Objects.requireNonNull(script, SCRIPT).readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static IllegalStateException cannotCreate(String missing, Throwable cause) {
    return new IllegalStateException(
        "Cannot create the missing PostgreSQL tables "
            + missing
            + ": "
            + cause.getMessage()
            + ". Check the role's search_path, or run "
            + SCRIPT
            + " from the vertx-gossip jar as the schema owner",
        cause);
  }
}
