package io.gossip.cli;

import io.gossip.config.input.TextFile;
import io.gossip.shareddata.replicated.SnapshotFile;
import io.vertx.core.json.JsonObject;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/** A snapshot file that is being written. It replaces its target only once it is verified. */
final class SnapshotDraft implements Closeable {
  private final Path target;
  private final Path draft;
  private final FileChannel channel;

  SnapshotDraft(Path target) throws IOException {
    this.target = target;
    // A temporary file is created with mode 0600.
    draft = Files.createTempFile(directoryOf(target), ".snapshot-", ".part");
    draft.toFile().deleteOnExit();
    channel = FileChannel.open(draft, StandardOpenOption.WRITE);
  }

  /** Throws unless a regular file can be at this absolute path. */
  static Path directoryOf(Path target) throws IOException {
    Path directory = target.getParent();
    if (directory == null
        || (Files.exists(target, LinkOption.NOFOLLOW_LINKS)
            && !Files.isRegularFile(target, LinkOption.NOFOLLOW_LINKS))) {
      throw new IOException("it is not a regular file");
    }
    if (!Files.isDirectory(directory)) {
      throw new IOException("the directory " + directory + " does not exist");
    }
    return directory;
  }

  OutputStream out() {
    return Channels.newOutputStream(channel);
  }

  /** Returns the description of {@link SnapshotFile#inspect}. */
  JsonObject publish() throws IOException {
    channel.force(true);
    channel.close();
    JsonObject summary = SnapshotFile.inspect(draft);
    Files.move(draft, target, StandardCopyOption.ATOMIC_MOVE);
    TextFile.flushDirectory(directoryOf(target));
    return summary;
  }

  @Override
  public void close() throws IOException {
    channel.close();
    Files.deleteIfExists(draft);
  }
}
