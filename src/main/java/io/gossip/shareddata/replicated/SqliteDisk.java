package io.gossip.shareddata.replicated;

import io.gossip.config.input.SecretFile;
import io.gossip.member.Bytes;
import io.gossip.node.stats.Histogram;
import io.gossip.shareddata.raft.store.Disk;
import io.gossip.shareddata.raft.store.StoredState;
import io.gossip.storage.sqlite.SqliteLibrary;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The file {@code raft.db} in a data directory. One process locks it, and one thread writes it. */
public final class SqliteDisk implements Disk {
  public static final String FILE = "raft.db";

  private static final Logger LOG =
      LoggerFactory.getLogger("io.gossip.integration.cluster.GossipClusterManager");

  private final Path file;
  private final DirectoryClaim claim;
  private final OpenFiles files;
  private final StoredState contents;
  private final Executor completions;
  private final ScheduledExecutorService writer =
      Executors.newSingleThreadScheduledExecutor(
          task -> {
            Thread thread = new Thread(task, "gossip-raft-store");
            thread.setDaemon(true);
            return thread;
          });
  private final Histogram flushes = Histogram.ofLatencies();

  /** Whether the latest write has failed. Used on the writing thread only. */
  private boolean failed;

  private SqliteDisk(Path file, DirectoryClaim claim, Executor completions)
      throws IOException, SQLException {
    this.file = file;
    this.claim = claim;
    this.completions = completions;
    Position recorded = PositionFile.read(file);
    if (recorded == null && !Files.exists(file) && !Files.exists(RaftDatabase.logOf(file))) {
      create(file);
    }
    Position verified;
    try (ReadOnlyDisk stored = ReadOnlyDisk.open(file)) {
      contents = stored.readVerified(recorded);
      verified = stored.database().position();
    }
    PositionFile acknowledged = PositionFile.lock(file);
    try {
      files = new OpenFiles(file, acknowledged, openForWriting(file, verified));
    } catch (IOException | SQLException e) {
      acknowledged.close();
      throw e;
    }
  }

  /**
   * Opens or creates the file, and reads it. Blocks.
   *
   * @param completions runs the callbacks of {@link #write}
   * @throws IOException with a message for the operator; damaged files are left unchanged
   */
  public static SqliteDisk open(Path directory, Executor completions) throws IOException {
    Path file = directory.toAbsolutePath().resolve(FILE);
    createDirectory(directory.toAbsolutePath());
    SqliteLibrary.load(directory.toAbsolutePath());
    DirectoryClaim claim = new DirectoryClaim(file);
    SqliteDisk disk = null;
    try {
      disk = new SqliteDisk(file, claim, completions);
      disk.watch();
      return disk;
    } catch (SQLException e) {
      throw StorageErrors.explain(file, e);
    } finally {
      if (disk == null) {
        claim.close();
      }
    }
  }

  /** Checks the files of an idle node, until the writer is shut down. */
  private void watch() {
    var _ = writer.scheduleWithFixedDelay(this::verify, 1, 1, TimeUnit.SECONDS);
  }

  private void verify() {
    try {
      files.restore();
    } catch (IOException | SQLException e) {
      LOG.debug("Cannot restore {}", file, e); // Reported through the notice.
    }
  }

  @Override
  public String notice() {
    return files.notice();
  }

  private static void create(Path file) throws IOException, SQLException {
    PositionFile lock = PositionFile.lock(file);
    try (lock) {
      DatabaseSwap.resume(file);
      if (!Files.exists(file)) {
        RaftDatabase.create(file, List.of());
      }
    }
  }

  private static RaftDatabase openForWriting(Path file, @Nullable Position verified)
      throws IOException, SQLException {
    Path log = RaftDatabase.logOf(file);
    DatabaseSwap.resume(file);
    RaftDatabase.deleteDrafts(file);
    for (Path each : List.of(file, log, PositionFile.of(file))) {
      SecretFile.restrict(each, LOG::warn);
    }
    if (Files.exists(log)) {
      // A killed process may not have flushed its last commit, and only the last one may be torn.
      try (FileChannel channel = FileChannel.open(log, StandardOpenOption.WRITE)) {
        channel.force(true);
      }
    }
    RaftDatabase database = RaftDatabase.open(file);
    try {
      if (!Objects.equals(verified, database.position())) {
        throw new StorageErrors.InUse(file);
      }
      return database;
    } catch (IOException | SQLException e) {
      database.close();
      throw e;
    }
  }

  public static void createDirectory(Path directory) throws IOException {
    if (Files.isDirectory(directory)) {
      return;
    }
    Files.createDirectories(directory);
    if (directory.getFileSystem().supportedFileAttributeViews().contains("posix")) {
      Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
    }
    flushEntry(directory);
  }

  public static void flushEntry(Path entry) {
    try (FileChannel directory = FileChannel.open(entry.getParent())) {
      directory.force(true);
    } catch (IOException e) {
      // Windows cannot open directories, and does not need this.
      LOG.debug("Cannot flush the directory of {}: {}", entry, e.toString());
    }
  }

  /** What the file held when it was opened. */
  StoredState contents() {
    return contents;
  }

  @Override
  public void read(Table table, long first, long last, BiConsumer<Long, Bytes> rows) {
    files.database().read(table, first, last, rows);
  }

  @Override
  public void write(List<Change> changes, Consumer<@Nullable String> done) {
    writer.execute(
        () -> {
          long start = System.nanoTime();
          String error = commit(changes);
          double millis = (System.nanoTime() - start) / 1e6;
          completions.execute(
              () -> {
                flushes.add(millis);
                done.accept(error);
              });
        });
  }

  /** The durations of the writes. Read it on the thread that runs their callbacks. */
  Histogram flushes() {
    return flushes;
  }

  private @Nullable String commit(List<Change> changes) {
    try {
      if (failed) {
        repair();
      }
      failed = true;
      int end = nextSetAside(changes, 0);
      files.commit(changes.subList(0, end));
      while (end < changes.size()) {
        int start = end + 1;
        end = nextSetAside(changes, start);
        replaceWith(changes.subList(start, end));
      }
      failed = false;
      return null;
    } catch (SQLException e) {
      return StorageErrors.explain(file, e).getMessage();
    } catch (IOException e) {
      return "cannot write " + file + ": " + DataDirectory.describe(e);
    } catch (RuntimeException | OutOfMemoryError e) {
      return "cannot write " + file + ": " + e;
    }
  }

  /**
   * Prepares to repeat a write. That stores all its pages again, so nothing relies on what the
   * operating system has kept of them after a failed flush.
   */
  private void repair() throws IOException, SQLException {
    files.restore(); // First, because the directory may now be another node's.
    DatabaseSwap.resume(file);
    if (files.database().closed()) {
      files.reopen();
    } else {
      files.database().rollBack();
    }
  }

  private static int nextSetAside(List<Change> changes, int start) {
    int offset = changes.subList(start, changes.size()).indexOf(new SetAside());
    return offset < 0 ? changes.size() : start + offset;
  }

  /** After a crash, the directory has either the old rows or the new ones, and is never empty. */
  private void replaceWith(List<Change> rows) throws IOException, SQLException {
    RaftDatabase.create(DatabaseSwap.successor(file), rows);
    files.closeDatabase();
    if (Files.exists(RaftDatabase.logOf(file))) {
      throw new IOException("its write-ahead log cannot be merged into it; the disk may be full");
    }
    files.acknowledged().clear();
    Path kept = DatabaseSwap.perform(file, Instant.now());
    LOG.warn("This node's copy of the shared data is replaced. The previous one is in {}", kept);
    files.reopen();
    files.commit(List.of());
  }

  /** Releases the file after the write in progress. Call it once. */
  public CompletableFuture<Void> close() {
    CompletableFuture<Void> closed = CompletableFuture.runAsync(this::release, writer);
    writer.shutdown();
    return closed;
  }

  private void release() {
    try (claim) {
      files.close();
    } catch (IOException | SQLException e) {
      LOG.warn("Cannot close {}: {}", file, e.getMessage());
    }
  }
}
