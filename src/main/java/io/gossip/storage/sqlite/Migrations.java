package io.gossip.storage.sqlite;

import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.ResourceProvider;
import org.flywaydb.core.api.resource.LoadableResource;
import org.jspecify.annotations.Nullable;

/**
 * Creates and upgrades the schema with Flyway. The build relocates Flyway into this library's jar,
 * so the application and its frameworks cannot see it.
 *
 * <p>The scripts are listed explicitly: Flyway's own scan finds none in a jar without directory
 * entries, and then reports success.
 */
public final class Migrations implements ResourceProvider {
  /** All migration scripts, oldest first. */
  public static final List<String> SCRIPTS =
      List.of(
          "V1__peers_and_history.sql",
          "V2__evidence.sql",
          "V3__state.sql",
          "V5__audit.sql",
          "V6__signing_key.sql",
          "V7__disagreements.sql",
          "V8__notes.sql",
          "V9__baseline.sql",
          "V10__setup.sql");

  private final List<LoadableResource> scripts = new ArrayList<>();

  private Migrations() throws IOException {
    for (String name : SCRIPTS) {
      scripts.add(new Script(name, read(name)));
    }
  }

  /** The scripts are not in db/migration, where the application's own Flyway would find them. */
  private static String read(String script) throws IOException {
    try (InputStream in =
        Migrations.class.getResourceAsStream("/io/gossip/storage/migration/" + script)) {
      if (in == null) {
        throw new IOException("The migration " + script + " is missing from the vertx-gossip jar");
      }
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  /** Applies the pending migrations in one transaction. Blocks. */
  public static void apply(DataSource database) throws IOException {
    Flyway.configure(Migrations.class.getClassLoader())
        .dataSource(database)
        .resourceProvider(new Migrations())
        // Ignores the scripts and classes of the application's own Flyway.
        .locations("classpath:io/gossip/storage/migration")
        .javaMigrationClassProvider(List::of)
        .skipDefaultCallbacks(true)
        .loggers(FlywayLog.class.getName())
        .group(true)
        .load()
        .migrate();
  }

  @Override
  public @Nullable LoadableResource getResource(String name) {
    return scripts.stream().filter(each -> each.getFilename().equals(name)).findAny().orElse(null);
  }

  @Override
  public Collection<LoadableResource> getResources(String prefix, String[] suffixes) {
    return scripts.stream()
        .filter(each -> each.getFilename().startsWith(prefix))
        .filter(each -> Arrays.stream(suffixes).anyMatch(each.getFilename()::endsWith))
        .toList();
  }

  private static final class Script extends LoadableResource {
    private final String name;
    private final String sql;

    Script(String name, String sql) {
      this.name = name;
      this.sql = sql;
    }

    @Override
    public Reader read() {
      return new StringReader(sql);
    }

    @Override
    public String getAbsolutePath() {
      return name;
    }

    @Override
    public String getAbsolutePathOnDisk() {
      return name;
    }

    @Override
    public String getFilename() {
      return name;
    }

    @Override
    public String getRelativePath() {
      return name;
    }
  }
}
