package io.gossip.storage.sqlite;

import io.gossip.isolation.Workers;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks the integrity of a large file in the background, because that takes seconds per gigabyte.
 * Damage is marked in the file, so that the next start sets it aside.
 */
public final class IntegrityCheck {
  private static final Logger LOG = LoggerFactory.getLogger("io.gossip.storage.StorageVerticle");

  private final Path file;
  private final DataSource reader;
  private final DataSource writer;
  private Future<?> ended = Future.succeededFuture();
  private @Nullable Statement running;
  private boolean cancelled;
  private volatile String problem = "";

  IntegrityCheck(Path file, DataSource reader, DataSource writer) {
    this.file = file;
    this.reader = reader;
    this.writer = writer;
  }

  public void start(Vertx vertx) {
    ended = Workers.STORE.run(vertx, this::check);
  }

  /** The damage found so far; empty if there is none. */
  String problem() {
    return problem;
  }

  /** Cancels the check, even in the middle of its statement. */
  Future<Void> cancel() {
    synchronized (this) {
      cancelled = true;
      try {
        if (running != null) {
          running.cancel();
        }
      } catch (SQLException e) {
        LOG.debug("Cannot cancel the integrity check of {}: {}", file, e.getMessage());
      }
    }
    return ended.transform((done, failed) -> Future.succeededFuture());
  }

  /** Blocks; the result is {@link #problem()}. */
  public String check() throws SQLException {
    String damage = damage();
    if (!damage.isEmpty()) {
      mark();
      problem =
          file + " is corrupt (" + damage + "); it will be renamed and replaced at the next start";
      LOG.warn(problem);
    }
    return problem;
  }

  private String damage() throws SQLException {
    try (Connection connection = reader.getConnection();
        Statement statement = connection.createStatement()) {
      synchronized (this) {
        if (cancelled) {
          return "";
        }
        running = statement;
      }
      try {
        return SqliteFile.damage(statement, "pragma quick_check(1)");
      } finally {
        synchronized (this) {
          running = null;
        }
      }
    }
  }

  /** If marking fails, the next start finds the damage with its own background check. */
  private void mark() {
    try (Connection connection = writer.getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute("pragma user_version = " + SqliteFile.DAMAGED);
    } catch (SQLException e) {
      LOG.debug("Cannot mark {} as corrupt: {}", file, e.getMessage());
    }
  }
}
