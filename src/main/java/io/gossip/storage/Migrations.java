package io.gossip.storage;

import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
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
 * Brings the database of an earlier version up to date. Flyway is handed the scripts: its own scan
 * finds none in a jar without directory entries, and then reports success.
 */
final class Migrations implements ResourceProvider {
  private final List<LoadableResource> scripts = new ArrayList<>();

  private Migrations() throws IOException {
    for (String name : NewDatabase.MIGRATIONS) {
      scripts.add(new Script(name, NewDatabase.read(name)));
    }
  }

  /** Runs those that the database lacks. Blocks. */
  static void apply(DataSource database) throws IOException {
    Flyway.configure(Migrations.class.getClassLoader())
        .dataSource(database)
        .resourceProvider(new Migrations())
        // Neither scripts nor classes of the application's own Flyway are ours.
        .locations("classpath:io/gossip/storage/migration")
        .javaMigrationClassProvider(List::of)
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
