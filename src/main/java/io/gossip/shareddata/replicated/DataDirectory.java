package io.gossip.shareddata.replicated;

import io.gossip.isolation.Workers;
import io.gossip.node.stats.Histogram;
import io.gossip.shareddata.raft.store.Storage;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An open data directory and its contents at startup.
 *
 * @param flushes the durations of its writes
 * @param space measures the disk without blocking the caller
 * @param closer ends the writes and releases the directory
 */
public record DataDirectory(
    Path path,
    Storage storage,
    Histogram flushes,
    Supplier<Future<DiskSpace>> space,
    Supplier<Future<Void>> closer) {
  private static final Logger LOG =
      LoggerFactory.getLogger("io.gossip.integration.cluster.GossipClusterManager");

  /**
   * Opens the directory, reads it and builds its data. Fails with an {@link IllegalStateException}
   * if it cannot be used; its contents are then unchanged.
   *
   * @param loop runs the callbacks of writes
   */
  public static Future<DataDirectory> open(Path path, Context loop) {
    return Workers.STORE.run(
        loop,
        () -> {
          SqliteDisk disk = openDisk(path, task -> complete(loop, task));
          return new DataDirectory(
              path,
              new Storage(disk, disk.contents()),
              disk.flushes(),
              () -> Workers.STORE.run(loop, () -> DiskSpace.of(path)),
              () -> Future.fromCompletionStage(disk.close()));
        });
  }

  static SqliteDisk openDisk(Path path, Executor completions) {
    try {
      EngineVersion.require();
      return SqliteDisk.open(path, completions);
    } catch (IOException e) {
      throw new IllegalStateException(refusal(path, describe(e)), e);
    } catch (OutOfMemoryError e) {
      throw new IllegalStateException(
          refusal(path, "its data does not fit into the heap. Increase -Xmx"), e);
    }
  }

  private static void complete(Context loop, Runnable task) {
    try {
      loop.runOnContext(now -> task.run());
    } catch (RejectedExecutionException closed) {
      LOG.debug("A write completed after the node had closed");
    }
  }

  public static String describe(IOException cause) {
    if (cause instanceof AccessDeniedException denied) {
      return "permission denied for " + denied.getFile();
    }
    return cause instanceof FileAlreadyExistsException exists
        ? exists.getFile() + " is in the way"
        : String.valueOf(cause.getMessage());
  }

  static String refusal(Path path, String cause) {
    return "Cannot use dataDirectory " + path + ": " + cause;
  }
}
