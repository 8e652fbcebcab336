package io.gossip.shareddata.replicated;

import io.gossip.member.Bytes;
import io.gossip.shareddata.raft.store.Disk;
import io.gossip.shareddata.raft.store.Storage;
import io.gossip.shareddata.raft.store.StoredState;
import io.gossip.shareddata.replicated.StorageErrors.Damage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteErrorCode;

/**
 * Checks and reads a data directory without changing it. A connection that can write would merge
 * the readable part of a damaged log into the database, and delete the rest. The caller must hold
 * the {@link DirectoryClaim}.
 */
final class ReadOnlyDisk implements Disk, AutoCloseable {
  // The range of the database file that SQLite locks
  private static final long LOCK_START = 1L << 30;
  private static final int LOCK_BYTES = 512;

  private static final int JOURNAL_MODE_OFFSET = 18;
  private static final short WAL_MODE = 0x0202;

  private final Path file;
  private final FileChannel channel;
  private final WriteAheadLog log;
  private final RaftDatabase database;

  private ReadOnlyDisk(Path file, FileChannel channel) throws IOException, SQLException {
    DirectoryClaim.lock(file, channel, LOCK_START, LOCK_BYTES, true);
    this.file = file;
    this.channel = channel;
    this.log = WriteAheadLog.scan(RaftDatabase.logOf(file));
    this.database = RaftDatabase.openReadOnly(file, log.commits() > 0);
  }

  /** Keeps nodes from starting in the directory until {@link #close}. */
  static ReadOnlyDisk open(Path file) throws IOException, SQLException {
    // SQLite would treat both cases as a new database, and delete the write-ahead log.
    if (!Files.exists(file) || Files.size(file) == 0) {
      throw new Damage(file, "it is empty or missing");
    }
    FileChannel channel = FileChannel.open(file);
    try {
      return new ReadOnlyDisk(file, channel);
    } catch (IOException | SQLException e) {
      channel.close();
      throw e;
    }
  }

  RaftDatabase database() {
    return database;
  }

  /**
   * Reads everything, after checking that no flushed transaction is missing.
   *
   * @param acknowledged the contents of the {@link PositionFile}
   */
  StoredState readVerified(@Nullable Position acknowledged) throws IOException {
    if (log.damage() != null) {
      throw new Damage(RaftDatabase.logOf(file), log.damage());
    }
    try {
      database.verifyFormat();
      verifyJournalMode();
      verifyLogContinuesFile();
      verifyReaches(acknowledged);
      database.verifyStructure();
      return Storage.read(this).contents();
    } catch (SQLException e) {
      // The queries are valid for every intact file.
      throw e.getErrorCode() == SQLiteErrorCode.SQLITE_ERROR.code
          ? new Damage(file, String.valueOf(e.getMessage()))
          : StorageErrors.explain(file, e);
    } catch (IllegalArgumentException e) {
      throw new Damage(file, String.valueOf(e.getMessage()));
    }
  }

  private void verifyJournalMode() throws IOException {
    ByteBuffer mode = ByteBuffer.allocate(Short.BYTES);
    channel.read(mode, JOURNAL_MODE_OFFSET);
    if (mode.getShort(0) != WAL_MODE) {
      throw new Damage(file, "its header does not select the write-ahead log");
    }
  }

  /** A checkpoint may have copied any part of the log, so the file can be anywhere within it. */
  private void verifyLogContinuesFile() throws IOException, SQLException {
    long page = database.positionPage();
    List<Position> logged = log.positionsIn(page);
    if (logged.isEmpty()) {
      return;
    }
    ByteBuffer end = ByteBuffer.allocate(Position.BYTES);
    channel.read(end, page * database.pageBytes() - Position.BYTES);
    Position merged = Position.decode(end.array());
    Position last = logged.get(logged.size() - 1);
    if (merged != null && merged.database() != last.database()) {
      throw new Damage(RaftDatabase.logOf(file), "it belongs to another database");
    }
    long reached = merged == null ? 0 : merged.transaction();
    long first = logged.get(0).transaction();
    if (reached < first - 1 || reached > last.transaction()) {
      throw new Damage(
          file,
          "it ends at transaction %s, but its write-ahead log holds transactions %s to %s"
              .formatted(reached, first, last.transaction()));
    }
  }

  private void verifyReaches(@Nullable Position acknowledged) throws IOException, SQLException {
    Position stored = database.position();
    if (acknowledged == null) {
      boolean alone = log.commits() == 0 && !Files.exists(PositionFile.of(file));
      if (alone && stored != null && stored.open()) {
        throw new Damage(file, "it was not closed, and its write-ahead log is empty or missing");
      }
    } else if (stored != null && stored.database() != acknowledged.database()) {
      throw new Damage(file, "it is not the database that was last written in this directory");
    } else if (stored == null || stored.transaction() < acknowledged.transaction()) {
      throw new Damage(
          file,
          "with its write-ahead log it holds %s of %s flushed transactions"
              .formatted(stored == null ? 0 : stored.transaction(), acknowledged.transaction()));
    }
  }

  /** Checks the rows outside the range too, because a damaged key can move a row there. */
  @Override
  public void read(Table table, long first, long last, BiConsumer<Long, Bytes> rows) {
    database.read(
        table,
        Long.MIN_VALUE,
        Long.MAX_VALUE,
        (key, value) -> {
          if (key >= first && key <= last) {
            rows.accept(key, value);
          }
        });
  }

  @Override
  public void write(List<Change> changes, Consumer<@Nullable String> done) {
    throw new UnsupportedOperationException(file + " is open for reading only");
  }

  @Override
  public void close() throws IOException, SQLException {
    try (channel) {
      database.close();
    }
  }
}
