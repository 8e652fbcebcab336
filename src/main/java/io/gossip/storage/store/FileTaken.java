package io.gossip.storage.store;

import java.io.IOException;
import java.nio.file.Path;

/** Another peer, in this process or another one, has this file. */
public final class FileTaken extends IOException {
  private static final long serialVersionUID = 1L;

  private FileTaken(String message) {
    super(message);
  }

  static FileTaken here(Path file) {
    return new FileTaken(
        file
            + " is in use by another peer in this process: give each peer its own file,"
            + " or deploy only one instance of StorageVerticle");
  }

  static FileTaken elsewhere(Path file, Path lock) {
    return new FileTaken(
        file
            + " is in use by another peer (which has locked "
            + lock.getFileName()
            + "): give each peer its own file");
  }
}
