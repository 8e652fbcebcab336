package io.gossip.storage.sqlite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Slow;
import io.gossip.storage.NativeLibraryFolder;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.sqlite.util.LibraryLoaderUtil;

/** Each test has its own class loader, because the native library is loaded only once. */
@Slow
class SqliteLibraryTest {
  private Path folder;
  private final Properties original = System.getProperties();
  private URLClassLoader loader;
  private Class<?> library;

  @BeforeEach
  void isolate() throws Exception {
    folder = NativeLibraryFolder.create();
    System.setProperties((Properties) original.clone());
    System.setProperty("java.library.path", folder.toString());
    List<URL> path = new ArrayList<>();
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      path.add(Path.of(entry).toUri().toURL());
    }
    loader = new URLClassLoader(path.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
    library = loader.loadClass(SqliteLibrary.class.getName());
  }

  @AfterEach
  void restore() throws IOException {
    System.setProperties(original);
    loader.close();
  }

  private String load() throws ReflectiveOperationException {
    try {
      library.getMethod("load", Path.class).invoke(null, folder);
      return "loaded";
    } catch (InvocationTargetException e) {
      return String.valueOf(e.getCause());
    }
  }

  @Test
  void anInstalledLibraryIsUsedOnAnUnsupportedPlatform() throws Exception {
    String name = LibraryLoaderUtil.getNativeLibName();
    String resource = LibraryLoaderUtil.getNativeLibResourcePath() + "/" + name;
    System.setProperty("org.sqlite.osinfo.architecture", "abacus");
    System.setProperty("org.sqlite.tmpdir", folder.toString());
    System.setProperty("org.sqlite.lib.path", folder.toString());
    String failure = load();
    assertTrue(failure.contains("has no native library for"), failure);

    try (InputStream packed = LibraryLoaderUtil.class.getResourceAsStream(resource)) {
      Files.copy(packed, folder.resolve(name));
    }
    assertEquals("loaded", load());
  }

  @Test
  void aMissingDirectoryIsReportedAndUsedOnceItExists() throws Exception {
    Path chosen = folder.resolve("chosen");
    System.setProperty("org.sqlite.tmpdir", chosen.toString());
    String failure = load();
    assertTrue(failure.contains(chosen + " (not writable)"), failure);

    Files.createDirectory(chosen);
    assertEquals("loaded", load());
    assertEquals(chosen.toString(), System.getProperty("org.sqlite.tmpdir"));
  }

  @Test
  void onlyAbandonedCopiesAreDeleted() throws IOException {
    String name = "sqlite-1-" + LibraryLoaderUtil.getNativeLibName();
    List<String> kept =
        List.of("sqlite-2/" + name, "sqlite-2/" + name + ".lck", "sqlite-3/a.db", "other/" + name);
    for (String file : Stream.concat(Stream.of("sqlite-1/" + name), kept.stream()).toList()) {
      Files.createDirectories(folder.resolve(file).getParent());
      Files.createFile(folder.resolve(file));
    }
    Path justCreated = Files.createDirectory(folder.resolve("sqlite-4"));

    SqliteLibrary.deleteEarlierCopies(folder);
    assertThat(folder.resolve("sqlite-1")).doesNotExist();
    assertThat(kept).allMatch(file -> Files.exists(folder.resolve(file)));
    assertThat(justCreated).exists();
  }

  @Test
  void aLibraryForAnotherProcessorIsReportedAsRefused() throws Exception {
    String other = System.getProperty("os.arch").equals("aarch64") ? "x86_64" : "aarch64";
    String name = LibraryLoaderUtil.getNativeLibName();
    System.setProperty("org.sqlite.osinfo.architecture", other);
    System.setProperty("org.sqlite.tmpdir", folder.toString());
    String resource = LibraryLoaderUtil.getNativeLibResourcePath() + "/" + name;
    try (InputStream packed = LibraryLoaderUtil.class.getResourceAsStream(resource)) {
      Files.copy(packed, folder.resolve(name));
    }
    String failure = load();
    assertTrue(failure.contains(folder + " (refused by the system)"), failure);
  }
}
