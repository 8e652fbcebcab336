package io.gossip.shareddata.replicated;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Gives a data directory a single user within this process. File locks cannot do that: closing any
 * descriptor of a file releases all locks that the process has on it, including SQLite's.
 */
final class DirectoryClaim implements AutoCloseable {
  private static final Set<Path> CLAIMED = ConcurrentHashMap.newKeySet();

  private final Path directory;

  /** Claims the directory of a database. Do this before opening any file in it. */
  DirectoryClaim(Path database) throws IOException {
    directory = database.resolveSibling(".").toRealPath();
    if (!CLAIMED.add(directory)) {
      throw new StorageErrors.InUse(database);
    }
  }

  /** Excludes other processes from a range of a file, until the channel is closed. */
  static void lock(Path database, FileChannel file, long start, long length, boolean shared)
      throws IOException {
    try {
      if (file.tryLock(start, length, shared) == null) {
        throw new StorageErrors.InUse(database);
      }
    } catch (OverlappingFileLockException e) {
      throw new StorageErrors.InUse(database);
    }
  }

  @Override
  public void close() {
    CLAIMED.remove(directory);
  }
}
