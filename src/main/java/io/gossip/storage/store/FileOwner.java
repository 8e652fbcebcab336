package io.gossip.storage.store;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Owns a database by a lock on the file beside it. The system drops the lock with the process,
 * however that ends; the empty file stays, for removing it would race with the next owner.
 *
 * <p>What this process owns stands in a list: a second channel to a lock file must not even be
 * opened, because closing it may drop the lock of the first (javadoc of {@code FileLock}).
 */
public final class FileOwner {
  private static final Set<Path> OWNED_HERE = ConcurrentHashMap.newKeySet();

  /** Never closed, for the reason above. */
  private static final Set<FileChannel> LEFT_OPEN = ConcurrentHashMap.newKeySet();

  private final Path lock;
  private final FileChannel channel;
  private final FileKeys keys;

  private FileOwner(Path lock, FileChannel channel) {
    this.lock = lock;
    this.channel = channel;
    this.keys = new FileKeys(List.of(lock));
  }

  /**
   * Blocks for a moment.
   *
   * @param file in a folder that exists
   * @throws FileTaken if somebody else owns it
   * @throws IOException if no lock can be made there
   */
  public static FileOwner of(Path file) throws IOException {
    Path lock = lockOf(file);
    if (!OWNED_HERE.add(lock)) {
      throw FileTaken.here(file);
    }
    try {
      return new FileOwner(lock, locked(file, lock));
    } catch (IOException | RuntimeException e) {
      OWNED_HERE.remove(lock);
      throw e;
    }
  }

  /** Why the lock no longer excludes other peers, if so. Blocks. */
  Optional<String> change() {
    return channel.isOpen() ? keys.change() : Optional.of(lock + " was replaced");
  }

  /** Returns this if it still owns the file, and otherwise takes the lock again. Blocks. */
  FileOwner renewed(Path file) throws IOException {
    if (change().isEmpty() && lock.equals(lockOf(file))) {
      return this;
    }
    release();
    return of(file);
  }

  private static Path lockOf(Path file) throws IOException {
    Path real = real(file);
    return real.resolveSibling(real.getFileName() + ".lock");
  }

  /** The same for all links that lead to one file. */
  private static Path real(Path file) throws IOException {
    return Files.exists(file)
        ? file.toRealPath()
        : file.toAbsolutePath().getParent().toRealPath().resolve(file.getFileName());
  }

  private static FileChannel locked(Path file, Path lock) throws IOException {
    FileChannel channel =
        HeldFile.open(lock, Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE));
    try {
      if (channel.tryLock() != null) {
        return channel;
      }
    } catch (OverlappingFileLockException e) { // by a copy of this class from another loader
      LEFT_OPEN.add(channel);
      throw FileTaken.here(file);
    } catch (IOException e) {
      channel.close();
      throw e;
    }
    channel.close();
    throw FileTaken.elsewhere(file, lock);
  }

  /** Gives the file back; to do so twice is fine. */
  public synchronized void release() throws IOException {
    if (channel.isOpen()) {
      try {
        channel.close();
      } finally {
        OWNED_HERE.remove(lock);
      }
    }
  }
}
