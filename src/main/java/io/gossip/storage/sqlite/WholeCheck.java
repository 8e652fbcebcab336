package io.gossip.storage.sqlite;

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
 * Looks through all of a large file while it is in use: that takes seconds for each gigabyte, and
 * nobody should wait for them. Damage is marked in the file, which the next start sets aside.
 */
public final class WholeCheck {
  private static final Logger LOG = LoggerFactory.getLogger("io.gossip.storage.StorageVerticle");

  private final Path file;
  private final DataSource reader;
  private final DataSource writer;
  private Future<?> ended = Future.succeededFuture();
  private @Nullable Statement running;
  private boolean cancelled;
  private volatile String problem = "";

  WholeCheck(Path file, DataSource reader, DataSource writer) {
    this.file = file;
    this.reader = reader;
    this.writer = writer;
  }

  public void start(Vertx vertx) {
    ended = vertx.executeBlocking(this::check, false);
  }

  /** What was found; empty if nothing was, or not yet. */
  String problem() {
    return problem;
  }

  /** Ends soon after, also in the middle of the work. */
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

  /** Without the mark the next start finds out later, as this one did. */
  private void mark() {
    try (Connection connection = writer.getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute("pragma user_version = " + SqliteFile.DAMAGED);
    } catch (SQLException e) {
      LOG.debug("Cannot mark {} as corrupt: {}", file, e.getMessage());
    }
  }
}
