package io.gossip.storage.sqlite;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.sqlite.SQLiteJDBCLoader;
import org.sqlite.util.LibraryLoaderUtil;
import org.sqlite.util.OSInfo;

/**
 * Loads SQLite's native library. The driver unpacks it into the temporary directory, which many
 * hosts and Docker's {@code tmpfs} mount as {@code noexec}. For internal use.
 *
 * <p>Each attempt of the driver writes a new copy of 1 MB, which it deletes only when the JVM exits
 * normally. So each directory is tried once, and the copy is deleted at once. Windows cannot delete
 * a loaded library, so there the next start deletes it.
 */
public final class SqliteLibrary {
  private static final Logger LOG = LoggerFactory.getLogger("io.gossip.storage.StorageVerticle");
  private static final String FOLDER = "org.sqlite.tmpdir";
  private static final String PREFIX = "sqlite-";

  /**
   * The free space needed for an attempt. With less, a temporarily full disk could use up a
   * directory's only attempt.
   */
  private static final long NEEDED_BYTES = 2 << 20;

  private static final Set<Path> TRIED = new HashSet<>();
  private static boolean triedInstalled;
  private static volatile boolean loaded;

  private SqliteLibrary() {}

  /**
   * Loads the library, from the database's directory if necessary. Blocks. May be repeated after a
   * failure, and then succeeds if a directory has become usable.
   *
   * @throws IOException if it cannot be loaded from either directory
   */
  public static synchronized void load(Path folder) throws IOException {
    if (loaded) {
      return;
    }
    if (!triedInstalled && installed()) {
      triedInstalled = true;
      if (initialize()) {
        return;
      }
    }
    if (!packed()) {
      throw new IOException(
          "sqlite-jdbc has no native library for "
              + OSInfo.getNativeLibFolderPathForCurrentOS()
              + ": provide one with -Dorg.sqlite.lib.path, or use the storage kind \"file\"");
    }
    Path temporary = Path.of(System.getProperty("java.io.tmpdir"));
    String chosen = System.getProperty(FOLDER);
    List<String> problems = new ArrayList<>();
    for (Path each : chosen == null ? List.of(temporary, folder) : List.of(Path.of(chosen))) {
      String problem = loadFrom(each, each.equals(folder));
      if (loaded) {
        if (!problems.isEmpty()) {
          LOG.info("Cannot load native code from {}; loaded SQLite from {}", temporary, folder);
        }
        return;
      }
      problems.add(each + " (" + problem + ")");
    }
    throw new IOException(
        "cannot load the SQLite native library from "
            + String.join(" or ", problems)
            + ": choose a writable directory that is not mounted noexec with -D"
            + FOLDER
            + ", or use the storage kind \"file\" for the member store");
  }

  /** Whether {@link #load} has succeeded. Until then, any connection would unpack another copy. */
  public static boolean loaded() {
    return loaded;
  }

  /** Returns why the library was not loaded. */
  private static String loadFrom(Path folder, boolean create) {
    try {
      if (create) {
        Files.createDirectories(folder);
      }
      if (forbidsCode(folder)) {
        return "mounted noexec";
      }
      if (!TRIED.contains(folder)) {
        Path own = Files.createTempDirectory(folder, PREFIX);
        try {
          long free = own.toFile().getUsableSpace();
          if (free < NEEDED_BYTES && own.toFile().getTotalSpace() > 0) {
            return "no space left";
          }
          TRIED.add(folder);
          unpackInto(own);
        } finally {
          if (!delete(own.toFile())) {
            deleteEarlierCopies(folder);
          }
        }
      }
      return "refused by the system";
    } catch (IOException e) {
      return "not writable";
    }
  }

  private static void unpackInto(Path own) {
    String chosen = System.setProperty(FOLDER, own.toString());
    try {
      initialize();
    } finally {
      if (chosen == null) {
        System.clearProperty(FOLDER);
      } else {
        System.setProperty(FOLDER, chosen);
      }
    }
  }

  /**
   * Deletes the copies of processes that have ended, however they ended; the system protects the
   * others. A copy that is about to be loaded still has the driver's lock file beside it.
   */
  static void deleteEarlierCopies(Path folder) {
    File[] copies = folder.toFile().listFiles((parent, name) -> name.matches(PREFIX + "\\d+"));
    for (File each : copies == null ? new File[0] : copies) {
      String[] files = Files.isSymbolicLink(each.toPath()) ? null : each.list();
      if (files != null
          && files.length == 1
          && files[0].endsWith(LibraryLoaderUtil.getNativeLibName())) {
        delete(each);
      }
    }
  }

  private static boolean delete(File directory) {
    File[] files = directory.listFiles();
    if (files != null) {
      Stream.of(files).forEach(File::delete);
    }
    return directory.delete();
  }

  /** Whether the host provides the library as a file, which needs no directory to unpack it. */
  private static boolean installed() {
    String name = System.getProperty("org.sqlite.lib.name", LibraryLoaderUtil.getNativeLibName());
    String paths =
        System.getProperty("org.sqlite.lib.path", "")
            + File.pathSeparator
            + System.getProperty("java.library.path", "");
    return Stream.of(paths.split(File.pathSeparator))
        .anyMatch(path -> !path.isEmpty() && new File(path, name).isFile());
  }

  /** Checked first, because the driver logs two stack traces when it cannot load its library. */
  private static boolean forbidsCode(Path folder) {
    try {
      return forbidsCode(folder.toRealPath(), Files.readAllLines(Path.of("/proc/self/mounts")));
    } catch (IOException e) {
      return false; // not Linux: only an attempt to load can tell
    }
  }

  /** Whether the innermost mount that contains the directory has the option noexec. */
  public static boolean forbidsCode(Path folder, List<String> mounts) {
    String options = "";
    int depth = -1;
    for (String mount : mounts) {
      String[] fields = mount.split(" ", -1);
      Path target = Path.of(fields[1]);
      if (folder.startsWith(target) && target.getNameCount() >= depth) {
        depth = target.getNameCount(); // the last mount at a path hides earlier ones
        options = fields[3];
      }
    }
    return List.of(options.split(",")).contains("noexec");
  }

  /** Whether the class path has a library for this system. */
  public static boolean packed() {
    return LibraryLoaderUtil.hasNativeLib(
        LibraryLoaderUtil.getNativeLibResourcePath(), LibraryLoaderUtil.getNativeLibName());
  }

  private static boolean initialize() {
    try {
      loaded = SQLiteJDBCLoader.initialize();
    } catch (Exception e) { // as the driver declares it; its message names no cause
      LOG.debug("Cannot load the SQLite native library", e);
    }
    return loaded;
  }
}
