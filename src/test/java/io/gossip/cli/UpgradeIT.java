package io.gossip.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;

import io.gossip.NoRetry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the executable jar on the database of each release. */
@Timeout(120)
@SuppressWarnings("try") // closing an agent waits for its process
@NoRetry
class UpgradeIT {
  private static final Path RELEASED = Path.of("src/test/resources/released");

  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"schema-3.sql", "schema-7.sql", "schema-9.sql", "schema-10.sql"})
  void keepsStoredDataAndStoresNewData(String dump) throws Exception {
    try (Connection database = open();
        Statement statement = database.createStatement()) {
      statement.executeUpdate(Files.readString(RELEASED.resolve(dump)));
    }
    Path file = folder.resolve("old.db");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
    String oldEvents = "select run || seq || type from events order by id";
    List<String> history = column(oldEvents);
    Files.writeString(folder.resolve("a.json"), "{\"storage\": {\"historyDays\": 36500}}");

    String flags = "--db old.db --config a.json --bind 127.0.0.1:0 --web 127.0.0.1:0";
    try (Agent agent = Agent.start(folder, flags.split(" "))) {
      Console set = Jar.run(folder, "state", "set", "new", "1", "--web", agent.dashboard());
      assertEquals("set new\n", set.out(), set.err());
      agent.terminate();
      agent.exitCode(Duration.ofSeconds(30));
      assertLinesMatch(
          List.of(".* Changed the permissions of .*old.db from rw-r--r-- to rw-------.*"),
          agent.lines().stream()
              .filter(line -> line.matches(".* (ERROR |WARN (Db|Storage)).*"))
              .toList());
    }

    assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
    assertEquals(history, column(oldEvents + " limit " + history.size()));
    assertEquals(
        List.of("ann about", "ann load", "ann new"),
        column("select peer || ' ' || key from state where key not like 'gossip.%' order by key"));
  }

  private Connection open() throws Exception {
    return DriverManager.getConnection("jdbc:sqlite:" + folder.resolve("old.db"));
  }

  private List<String> column(String query) throws Exception {
    List<String> values = new ArrayList<>();
    try (Connection database = open();
        Statement statement = database.createStatement();
        ResultSet rows = statement.executeQuery(query)) {
      while (rows.next()) {
        values.add(rows.getString(1));
      }
    }
    return values;
  }
}
