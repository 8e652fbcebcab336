package io.gossip.shareddata.replicated;

import io.gossip.shareddata.raft.store.Disk.Change;
import io.gossip.storage.store.FileKeys;
import io.gossip.storage.store.HeldFile;
import io.gossip.storage.store.Notice;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The files that a {@link SqliteDisk} writes to. If one is deleted or replaced, the open connection
 * still has every vote and entry that the node has acknowledged, so a copy of it can safely take
 * their place. Used on the writing thread only, except for {@link #notice}.
 */
final class OpenFiles implements AutoCloseable {
  private static final Logger LOG =
      LoggerFactory.getLogger("io.gossip.integration.cluster.GossipClusterManager");

  private final Path file;
  private PositionFile acknowledged;
  private RaftDatabase database;
  private FileKeys keys;

  /** The length of the database after the last commit; 0 if it is unknown. */
  private long length;

  /** The change that has not been repaired yet. */
  private Optional<String> pending = Optional.empty();

  private String kept = "";
  private boolean rescued;
  private volatile Notice notice = Notice.NONE;

  OpenFiles(Path file, PositionFile acknowledged, RaftDatabase database) {
    this.file = file;
    this.acknowledged = acknowledged;
    this.database = database;
    this.keys = new FileKeys(withLog(file));
  }

  private static List<Path> withLog(Path file) {
    return List.of(file, RaftDatabase.logOf(file));
  }

  RaftDatabase database() {
    return database;
  }

  PositionFile acknowledged() {
    return acknowledged;
  }

  String notice() {
    return notice.text();
  }

  /** Returns once the changes are in the files that the next start reads. */
  void commit(List<Change> changes) throws IOException, SQLException {
    restore();
    length = 0;
    acknowledged.write(database.commit(changes));
    length = file.toFile().length();
    restore();
  }

  /** Closes the database, but keeps the directory locked. */
  void closeDatabase() throws IOException, SQLException {
    restore();
    length = 0;
    database.seal();
    database.close();
  }

  /** Continues with the database that this node has put at the path. */
  void reopen() throws IOException, SQLException {
    RaftDatabase previous = database;
    length = 0;
    try {
      database = RaftDatabase.open(file);
    } finally {
      keys = new FileKeys(withLog(file));
    }
    previous.close(); // SQLite leaves the new log alone, because this database has moved.
  }

  /** Writes the files again if they are not in place. */
  void restore() throws IOException, SQLException {
    if (database.closed()) {
      return; // A replacement has failed, and is being retried.
    }
    long found = file.toFile().length();
    if (length > 0 && found != length && isOwnDatabase()) {
      // The open connection also sees the overwritten pages, so it cannot restore the file.
      throw failure(
          file + " was overwritten by another program. Stop this node and replace its directory");
    }
    pending = pending.or(keys::change).or(acknowledged::change);
    if (pending.isEmpty()) {
      return;
    }
    try {
      rewrite();
    } catch (IOException | SQLException e) {
      String cause = e instanceof IOException io ? DataDirectory.describe(io) : e.getMessage();
      throw failure(pending.get() + ", and cannot be written again: " + cause + kept);
    }
    notice =
        new Notice(
            pending.get() + " while the node was running; wrote it again with all its data" + kept);
    LOG.warn(notice.text());
    pending = Optional.empty();
    kept = "";
    rescued = false;
  }

  private boolean isOwnDatabase() {
    return Files.exists(file) && (HeldFile.PINNED || !keys.isForeign(file));
  }

  private IOException failure(String message) {
    notice = new Notice(message);
    return new IOException(message);
  }

  private void rewrite() throws IOException, SQLException {
    SqliteDisk.createDirectory(Objects.requireNonNull(file.getParent()));
    lock();
    Path draft = database.draftCopy();
    try {
      lock(); // Copying can take seconds.
      keepForeignFiles();
      acknowledged.clear();
      DatabaseSwap.move(draft, file);
    } finally {
      Files.deleteIfExists(draft);
    }
    // The log goes last: after a crash, the old file needs it, and it does not harm the copy.
    Files.deleteIfExists(RaftDatabase.logOf(file));
    reopen();
    acknowledged.write(database.commit(List.of()));
  }

  private void lock() throws IOException, SQLException {
    if (acknowledged.change().isEmpty()) {
      return;
    }
    PositionFile previous = acknowledged;
    try {
      acknowledged = PositionFile.lock(file);
    } catch (StorageErrors.InUse taken) {
      rescue();
      throw taken;
    }
    previous.close();
  }

  /** Another node has the directory, so the data would otherwise end with this process. */
  private void rescue() throws IOException, SQLException {
    if (!rescued) {
      Path draft = database.draftCopy();
      Path directory = DatabaseSwap.createKept(file, Instant.now());
      DatabaseSwap.move(draft, directory.resolve(SqliteDisk.FILE));
      acknowledged.copyTo(directory.resolve(SqliteDisk.FILE));
      kept += "; this node's data was saved in " + directory;
      rescued = true;
    }
  }

  private void keepForeignFiles() throws IOException {
    List<Path> foreign = withLog(file).stream().filter(keys::isForeign).toList();
    if (!foreign.isEmpty()) {
      Path directory = DatabaseSwap.createKept(file, Instant.now());
      if (!acknowledged.written()) { // Otherwise it describes this node's database.
        acknowledged.copyTo(directory.resolve(SqliteDisk.FILE));
      }
      for (Path each : foreign) {
        DatabaseSwap.move(each, directory.resolve(each.getFileName()));
      }
      kept += "; the other files were moved to " + directory;
    }
  }

  @Override
  public void close() throws IOException, SQLException {
    try {
      restore();
      database.seal();
    } finally {
      PositionFile lock = acknowledged;
      try (lock) {
        database.close();
      }
    }
  }
}
