package io.gossip.integration.cluster.replicated;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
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

  private PositionFile(FileChannel channel) {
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
        FileChannel.open(of(database), Set.of(CREATE, WRITE), ownerOnly(database));
    try {
      DirectoryClaim.lock(database, channel, Position.BYTES, 1, false);
    } catch (IOException e) {
      channel.close();
      throw e;
    }
    SqliteDisk.flushEntry(of(database));
    return new PositionFile(channel);
  }

  private static FileAttribute<?>[] ownerOnly(Path file) {
    return file.getFileSystem().supportedFileAttributeViews().contains("posix")
        ? new FileAttribute<?>[] {
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))
        }
        : new FileAttribute<?>[0];
  }

  void write(Position position) throws IOException {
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
