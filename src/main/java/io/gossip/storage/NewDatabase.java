package io.gossip.storage;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32;

/**
 * Makes the tables of a new file. They are those that Flyway makes, its own included, so that it
 * can go on from there; but its 400 classes would take longer than the rest of an agent's store.
 */
final class NewDatabase {
  /** All migrations, in their order. */
  static final List<String> MIGRATIONS =
      List.of(
          "V1__peers_and_history.sql",
          "V2__evidence.sql",
          "V3__state.sql",
          "V5__audit.sql",
          "V6__signing_key.sql",
          "V7__disagreements.sql");

  private static final Pattern NAME = Pattern.compile("V(\\d+)__(\\w+)\\.sql");

  private static final String HISTORY =
      """
      create table "flyway_schema_history" (
        "installed_rank" int not null primary key,
        "version" varchar(50),
        "description" varchar(200) not null,
        "type" varchar(20) not null,
        "script" varchar(1000) not null,
        "checksum" int,
        "installed_by" varchar(100) not null,
        "installed_on" text not null default (strftime('%Y-%m-%d %H:%M:%f','now')),
        "execution_time" int not null,
        "success" boolean not null
      );
      create index "flyway_schema_history_s_idx" on "flyway_schema_history" ("success");
      """;

  private NewDatabase() {}

  /**
   * All tables or none.
   *
   * @param statement of a connection without a transaction, to a database without tables
   */
  static void fill(Statement statement) throws SQLException, IOException {
    statement.executeUpdate("begin immediate");
    try {
      statement.executeUpdate(HISTORY);
      for (int i = 0; i < MIGRATIONS.size(); i++) {
        migrate(i + 1, MIGRATIONS.get(i), statement);
      }
      statement.executeUpdate("commit");
    } catch (SQLException | IOException e) {
      statement.executeUpdate("rollback");
      throw e;
    }
  }

  private static void migrate(int rank, String script, Statement statement)
      throws SQLException, IOException {
    String sql = read(script);
    statement.executeUpdate(sql); // all statements of the text
    Matcher name = NAME.matcher(script);
    if (!name.matches()) {
      throw new IllegalStateException(script + " is no name of a migration");
    }
    statement.executeUpdate(
        "insert into flyway_schema_history values (%d, '%s', '%s', 'SQL', '%s', %d, '', %s, 0, 1)"
            .formatted(
                rank,
                name.group(1),
                name.group(2).replace('_', ' '),
                script,
                checksum(sql),
                "strftime('%Y-%m-%d %H:%M:%f','now')"));
  }

  /** As Flyway counts it: whatever ends the lines does not matter. */
  private static int checksum(String sql) {
    CRC32 crc = new CRC32();
    sql.lines().forEach(line -> crc.update(line.getBytes(StandardCharsets.UTF_8)));
    return (int) crc.getValue();
  }

  /** Not from db/migration: an application's own Flyway would find ours there. */
  static String read(String script) throws IOException {
    try (InputStream in = NewDatabase.class.getResourceAsStream("migration/" + script)) {
      if (in == null) {
        throw new IOException("vertx-gossip was not built whole: no " + script);
      }
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
