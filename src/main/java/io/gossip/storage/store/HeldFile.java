package io.gossip.storage.store;

import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.channels.FileChannel;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.util.Set;

/**
 * Opens a file that a running store writes or locks. On Windows, {@link FileKeys} cannot tell that
 * such a file was replaced, so the file is pinned to its path, as SQLite's are.
 */
public final class HeldFile {
  /**
   * Whether no process, not even this one, can delete, rename or replace a file while it is held.
   */
  public static final boolean PINNED = File.separatorChar == '\\';

  private HeldFile() {}

  /** Like {@link FileChannel#open}; the options must allow writing. Blocks. */
  public static FileChannel open(
      Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes)
      throws IOException {
    FileChannel channel = FileChannel.open(path, options, attributes);
    if (!PINNED) {
      return channel;
    }
    try (channel) {
      // Unlike the channels of java.nio, this class does not share the right to delete.
      return new RandomAccessFile(path.toFile(), "rw").getChannel();
    }
  }
}
