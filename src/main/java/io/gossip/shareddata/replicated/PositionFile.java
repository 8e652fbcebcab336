package io.gossip.shareddata.replicated;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.gossip.storage.store.FileKeys;
import io.gossip.storage.store.HeldFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The file {@code raft.db-position}, which names the last acknowledged transaction. It is written
 * after that transaction is flushed, and is not flushed itself. After a power cut it can therefore
 * be behind the database or unreadable, but never ahead.
 *
 * <p>Its lock excludes other nodes while the database is being created or replaced.
 */
final class PositionFile implements Closeable {
  private final FileChannel channel;
  private final FileKeys keys;
  private boolean written;

  private PositionFile(Path path, FileChannel channel) {
    this.keys = new FileKeys(List.of(path));
    this.channel = channel;
  }

  static Path of(Path database) {
    return database.resolveSibling(database.getFileName() + "-position");
  }

  /** Returns {@code null} if no position is known. Reading would release this process's lock. */
  static @Nullable Position read(Path database) throws IOException {
    return Files.exists(of(database)) ? Position.decode(Files.readAllBytes(of(database))) : null;
  }

  /** Opens or creates the file, and locks it until {@link #close}. */
  static PositionFile lock(Path database) throws IOException {
    FileChannel channel =
        HeldFile.open(of(database), Set.of(CREATE, READ, WRITE), ownerOnly(database));
    try {
      DirectoryClaim.lock(database, channel, Position.BYTES, 1, false);
    } catch (IOException e) {
      channel.close();
      throw e;
    }
    SqliteDisk.flushEntry(of(database));
    return new PositionFile(of(database), channel);
  }

  private static FileAttribute<?>[] ownerOnly(Path file) {
    return file.getFileSystem().supportedFileAttributeViews().contains("posix")
        ? new FileAttribute<?>[] {
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))
        }
        : new FileAttribute<?>[0];
  }

  /** Describes why this is no longer the file at its path, if so. */
  Optional<String> change() {
    return keys.change();
  }

  /** Gives another database a copy of this file. */
  void copyTo(Path database) throws IOException {
    try (PositionFile copy = lock(database)) {
      channel.transferTo(0, channel.size(), copy.channel);
    }
  }

  /** Whether this process has written a position to it. */
  boolean written() {
    return written;
  }

  void write(Position position) throws IOException {
    written = true;
    ByteBuffer bytes = ByteBuffer.wrap(position.encode());
    while (bytes.hasRemaining()) {
      channel.write(bytes, bytes.position());
    }
  }

  /** Durably forgets the position, so that another database can take the place of this one. */
  void clear() throws IOException {
    channel.truncate(0).force(true);
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
