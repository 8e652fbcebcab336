package io.gossip.shareddata.replicated;

import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;

/** The bytes of the file system that holds a data directory. */
public record DiskSpace(long free, long total) {
  /** Blocks. */
  static DiskSpace of(Path directory) throws IOException {
    FileStore store = Files.getFileStore(directory);
    return new DiskSpace(store.getUsableSpace(), store.getTotalSpace());
  }
}
