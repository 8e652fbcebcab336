package io.gossip.storage;

import io.gossip.config.input.SecretFile;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Restricts the files of an existing store to their owner: they can contain the signing key. */
final class StorePermissions {
  private static final Logger LOG = LoggerFactory.getLogger(StorageVerticle.class);
  private static final List<String> SUFFIXES = List.of("-wal", "-shm", "-journal", ".new");

  private StorePermissions() {}

  /** Covers the store, its logs and temporary file, and earlier corrupt copies. Blocks. */
  static void restrict(Path store) {
    SecretFile.restrict(store, LOG::warn);
    try {
      restrictSiblings(store);
      if (Files.isSymbolicLink(store) && Files.exists(store)) {
        restrictSiblings(store.toRealPath()); // SQLite keeps its logs next to the target.
      }
    } catch (IOException | DirectoryIteratorException e) {
      LOG.warn("Cannot check the permissions of the files next to {}: {}", store, e.toString());
    }
  }

  private static void restrictSiblings(Path store) throws IOException {
    Path directory = store.getParent();
    if (directory == null || !Files.isDirectory(directory)) {
      return;
    }
    String name = store.getFileName().toString();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
      for (Path file : files) {
        String other = file.getFileName().toString();
        boolean related =
            other.startsWith(name + ".damaged-")
                || SUFFIXES.stream().anyMatch(suffix -> other.equals(name + suffix));
        if (related && Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
          SecretFile.restrict(file, LOG::warn);
        }
      }
    }
  }
}
