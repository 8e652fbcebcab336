package io.gossip.shareddata.postgres;

import io.gossip.shareddata.postgres.PostgresFailures.Misconfigured;
import io.vertx.core.Future;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.RowSet;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.function.BiFunction;

/**
 * Finds the tables in the first schema of the search path, and creates them if any is missing. It
 * checks first because {@code IF NOT EXISTS} skips neither permission checks nor table locks.
 */
public final class PostgresSchema {
  private static final String SCRIPT = "io/gossip/integration/cluster/postgres.sql";

  /**
   * Reads the setting, because {@code current_schema()} skips a schema that is misspelled or not
   * accessible. Only {@code $user} may be absent, and the system's schemas hold no tables of ours.
   */
  private static final String FIND =
      """
      WITH path AS (
        SELECT position, coalesce(replace(parts[1], '""', '"'), lower(parts[2]))::name AS entry
        FROM regexp_matches(current_setting('search_path'), '"((?:[^"]|"")*)"|([^,\\s]+)', 'g')
          WITH ORDINALITY AS matches (parts, position)),
      first AS (
        SELECT CASE entry WHEN '$user' THEN current_user ELSE entry END AS schema FROM path
        WHERE entry NOT IN ('pg_catalog', 'pg_temp')
          AND (entry <> '$user' OR current_user = ANY (current_schemas(false)))
        ORDER BY position LIMIT 1),
      missing AS (
        SELECT name FROM unnest(ARRAY['gossip_map', 'gossip_counter', 'gossip_lock']) AS name
        WHERE NOT EXISTS (
          SELECT FROM pg_class JOIN pg_namespace ON pg_namespace.oid = relnamespace, first
          WHERE relname = name AND nspname = schema))
      SELECT current_setting('search_path') AS path,
        (SELECT quote_ident(schema) FROM first) AS schema,
        EXISTS (SELECT FROM first WHERE schema = ANY (current_schemas(false))) AS usable,
        (SELECT string_agg(name, ', ') FROM missing) AS missing,
        (SELECT min(relnamespace::regnamespace::text) FROM missing
          JOIN pg_class ON pg_class.oid = to_regclass(name)) AS other""";

  /** Nodes take turns. Writers queue behind DDL that waits for a table, so that wait is short. */
  private static final String BEFORE_DDL =
      """
      SET LOCAL client_min_messages = warning;
      SELECT pg_advisory_xact_lock(hashtext('io.gossip'));
      SET LOCAL lock_timeout = '2s';
      """;

  /** The tables are further along the search path, and only an operator knows whose they are. */
  static final class ForeignTables extends Misconfigured {
    private static final long serialVersionUID = 1;

    ForeignTables(String path, String first, String other) {
      super(
          "The PostgreSQL tables are in schema %s, but not in %s, the first of search_path (%s)"
              .formatted(other, first, path),
          ("If they hold this cluster's data, put %s first in search_path. If they belong to"
                  + " another cluster, set search_path to %s alone")
              .formatted(other, first),
          null);
    }
  }

  private PostgresSchema() {}

  /**
   * Returns the schema with the tables, quoted for SQL.
   *
   * @param transaction runs a setup and a statement
   */
  static Future<String> ensure(BiFunction<String, String, Future<RowSet<Row>>> transaction) {
    return transaction
        .apply("", FIND)
        .compose(
            rows -> {
              Row found = rows.iterator().next();
              String schema = Objects.requireNonNullElse(found.getString("schema"), "\"\"");
              String missing = found.getString("missing");
              check(found, schema);
              if (missing == null) {
                return Future.succeededFuture(schema);
              }
              String create = BEFORE_DDL + "SET LOCAL search_path = " + schema + ";" + ddl();
              return transaction
                  .apply(create, "SELECT 1")
                  .recover(failure -> Future.failedFuture(cannotCreate(schema, missing, failure)))
                  .map(schema);
            });
  }

  private static void check(Row found, String schema) {
    String path = found.getString("path");
    String other = found.getString("other");
    if (other != null) {
      throw new ForeignTables(path, schema, other);
    }
    if (!found.getBoolean("usable")) {
      throw new Misconfigured(
          "The PostgreSQL schema %s, the first of search_path (%s), is missing or not accessible"
              .formatted(schema, path),
          "Create it and grant the role USAGE on it, or correct search_path",
          null);
    }
  }

  public static String ddl() {
    try (InputStream script = PostgresSchema.class.getResourceAsStream("/" + SCRIPT)) {
      return new String(
          Objects.requireNonNull(script, SCRIPT).readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Throwable cannotCreate(String schema, String missing, Throwable cause) {
    return PostgresFailures.isTransient(cause)
        ? cause
        : new Misconfigured(
            "Cannot create the missing PostgreSQL tables %s in schema %s: %s"
                .formatted(missing, schema, cause.getMessage()),
            "Check the role's search_path, or run %s from the vertx-gossip jar as the schema owner"
                .formatted(SCRIPT),
            cause);
  }
}
