package io.gossip.shareddata.replicated;

import io.gossip.bus.internal.VertxNode;
import io.gossip.config.input.TextFile;
import io.gossip.member.Bytes;
import io.gossip.shareddata.raft.BackupRestore;
import io.gossip.shareddata.raft.data.Backup;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.Iterator;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;

/**
 * Inspects and restores the files that {@code gossip snapshot save} writes. All methods block, and
 * throw an {@link IOException} whose message states the cause for an operator.
 */
public final class SnapshotFile {
  /** The root directory of a new volume has this entry. */
  private static final String LOST_AND_FOUND = "lost+found";

  private SnapshotFile() {}

  /** Verifies a file and describes it; see {@code schema/snapshot-summary.json}. */
  public static JsonObject inspect(Path file) throws IOException {
    try (SeekableByteChannel channel = Files.newByteChannel(file)) {
      return describe(channel);
    } catch (IOException e) {
      throw new IOException(TextFile.reason(file, e), e);
    }
  }

  private static JsonObject describe(SeekableByteChannel file) throws IOException {
    Bytes checksum = SnapshotFormat.verify(file);
    Backup.Summary summary;
    try {
      summary = Backup.summarize(SnapshotFormat.records(file));
    } catch (IllegalArgumentException | UncheckedIOException e) {
      throw new IOException("it is damaged (" + e.getMessage() + ")", e);
    }
    JsonArray maps = new JsonArray();
    summary
        .maps()
        .forEach((name, size) -> maps.add(new JsonObject().put("name", name).put("entries", size)));
    return new JsonObject()
        .put("format", SnapshotFormat.VERSION)
        .put("createdAt", summary.header().createdAt())
        .put("member", VertxNode.member(summary.header().source()))
        .put("bytes", file.size())
        .put("checksum", checksum.hex())
        .put("entries", summary.maps().values().stream().mapToLong(Long::longValue).sum())
        .put("counters", summary.counters())
        .put("maps", maps);
  }

  /**
   * Creates the data directory of the first node of a new cluster. The directory must be empty or
   * absent. Its database appears only when it is complete.
   *
   * @return the same description as {@link #inspect}, and the {@code dataId} of the new cluster
   */
  public static JsonObject restore(Path file, Path directory)
      throws IOException, InterruptedException {
    EngineVersion.require();
    JsonObject description = inspect(file);
    try (SeekableByteChannel channel = Files.newByteChannel(file)) {
      requireEmpty(directory);
      return description.put(
          "dataId", install(SnapshotFormat.records(channel), directory.toAbsolutePath()));
    } catch (IOException e) {
      throw new IOException(DataDirectory.describe(e), e);
    }
  }

  private static void requireEmpty(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      return;
    }
    try (Stream<Path> entries = Files.list(directory)) {
      Optional<Path> found = entries.filter(entry -> !entry.endsWith(LOST_AND_FOUND)).findFirst();
      if (found.isPresent()) {
        throw new IOException(
            "the directory is not empty (it contains "
                + found.get().getFileName()
                + "). Use a new or empty directory");
      }
    }
  }

  private static long install(Iterator<Bytes> records, Path directory)
      throws IOException, InterruptedException {
    SqliteDisk.createDirectory(directory);
    Path draft = Files.createTempDirectory(directory, "restore-");
    try {
      long dataId = write(records, draft);
      if (Files.exists(draft.resolve(SqliteDisk.FILE + "-wal"))) {
        throw new IOException("cannot complete " + SqliteDisk.FILE + "; the disk may be full");
      }
      // Fails if a node has started in the directory meanwhile.
      SqliteDisk.flushEntry(
          Files.move(draft.resolve(SqliteDisk.FILE), directory.resolve(SqliteDisk.FILE)));
      return dataId;
    } finally {
      try (Stream<Path> remains = Files.walk(draft)) {
        for (Path each : remains.sorted(Comparator.reverseOrder()).toList()) {
          Files.delete(each);
        }
      }
    }
  }

  private static long write(Iterator<Bytes> records, Path directory)
      throws IOException, InterruptedException {
    BlockingQueue<Runnable> completions = new LinkedBlockingQueue<>();
    SqliteDisk disk = SqliteDisk.open(directory, completions::add);
    try {
      String id = VertxNode.id("restored-snapshot", UUID.randomUUID().toString());
      long nowMicros = ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now());
      CompletableFuture<Long> flushed = BackupRestore.write(records, disk, id, nowMicros);
      while (!flushed.isDone()) {
        completions.take().run();
      }
      return flushed.get();
    } catch (ExecutionException e) {
      throw new IOException(Optional.ofNullable(e.getCause()).orElse(e).getMessage(), e);
    } finally {
      disk.close().join();
    }
  }
}
