package io.gossip.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.sqlite.SQLiteJDBCLoader;
import org.sqlite.util.LibraryLoaderUtil;
import org.sqlite.util.OSInfo;

/**
 * Loads SQLite's native library. The driver unpacks it into the temporary directory, which many
 * hosts and Docker's {@code tmpfs} mount as {@code noexec}. For internal use.
 */
public final class SqliteLibrary {
  private static final Logger LOG = LoggerFactory.getLogger(StorageVerticle.class);
  private static final String FOLDER = "org.sqlite.tmpdir";

  private SqliteLibrary() {}

  /**
   * Loads the library, from the database's directory if necessary. Blocks.
   *
   * @throws IOException if it cannot be loaded from either directory
   */
  public static synchronized void load(Path folder) throws IOException {
    if (System.getProperty(FOLDER) != null) {
      return; // the user has chosen a folder: the first connection says what is wrong there
    }
    if (!forbidsCode(Path.of(System.getProperty("java.io.tmpdir"))) && loaded()) {
      return;
    }
    if (!packed()) {
      throw new IOException(
          "sqlite-jdbc has no native library for "
              + OSInfo.getNativeLibFolderPathForCurrentOS()
              + ": provide one with -Dorg.sqlite.lib.path, or use the storage kind \"file\"");
    }
    Files.createDirectories(folder);
    System.setProperty(FOLDER, folder.toString());
    try {
      if (!loaded()) {
        throw new IOException(
            "cannot load the SQLite native library from "
                + System.getProperty("java.io.tmpdir")
                + " or "
                + folder
                + ": choose a directory that is not mounted noexec with -D"
                + FOLDER);
      }
      LOG.info(
          "Cannot load native code from {}; loaded SQLite from {}",
          System.getProperty("java.io.tmpdir"),
          folder);
    } finally {
      System.clearProperty(FOLDER);
    }
  }

  /** Asked first, as the driver writes two stack traces when it cannot load its library. */
  private static boolean forbidsCode(Path folder) {
    try {
      return forbidsCode(folder.toRealPath(), Files.readAllLines(Path.of("/proc/self/mounts")));
    } catch (IOException e) {
      return false; // not Linux: trying tells
    }
  }

  /** Whether the innermost of these mounts that holds the folder has the option noexec. */
  static boolean forbidsCode(Path folder, List<String> mounts) {
    String options = "";
    int depth = -1;
    for (String mount : mounts) {
      String[] fields = mount.split(" ", -1);
      Path target = Path.of(fields[1]);
      if (folder.startsWith(target) && target.getNameCount() >= depth) {
        depth = target.getNameCount(); // of two at one place the later one
        options = fields[3];
      }
    }
    return List.of(options.split(",")).contains("noexec");
  }

  /** Whether the class path has a library for this system. */
  static boolean packed() {
    return LibraryLoaderUtil.hasNativeLib(
        LibraryLoaderUtil.getNativeLibResourcePath(), LibraryLoaderUtil.getNativeLibName());
  }

  private static boolean loaded() {
    try {
      return SQLiteJDBCLoader.initialize();
    } catch (Exception e) { // declared so; its text names no cause
      return false;
    }
  }
}
