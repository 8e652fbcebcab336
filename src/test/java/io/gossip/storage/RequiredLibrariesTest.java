package io.gossip.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.OnOldestVertx;
import io.gossip.Platform;
import io.gossip.Slow;
import io.gossip.config.Logged;
import io.gossip.storage.sqlite.SqliteLibrary;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A store that lacks one of its libraries, in a separate class loader. */
@Timeout(120)
@OnOldestVertx
class RequiredLibrariesTest {
  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({
    "vertx-jdbc-client, io.vertx:vertx-jdbc-client",
    "sqlite-jdbc, org.xerial:sqlite-jdbc:"
  })
  @Slow
  void aMissingLibraryIsNamed(String jar, String named) throws Exception {
    String said = startedWithout("sqlite", jar);
    assertTrue(said.startsWith("StorageVerticle needs " + named), said);
  }

  @Test
  @Slow
  void aMissingTransitiveDependencyIsNamedByItsClass() throws Exception {
    String said = startedWithout("sqlite", "vertx-sql-client");
    assertTrue(said.startsWith("StorageVerticle needs "), said);
    assertTrue(said.contains("io.vertx.sqlclient.") || said.contains("vertx-jdbc-client"), said);
  }

  @ParameterizedTest
  @CsvSource({"file", "memory"})
  @Slow
  void aStoreWithoutADatabaseNeedsNoLibrary(String kind) throws Exception {
    String[] all = {"vertx-jdbc-client", "vertx-sql-client", "sqlite-jdbc", "flyway-core"};
    assertEquals("started", startedWithout(kind, all));
  }

  /**
   * As if that directory were mounted noexec. A native library cannot be loaded twice in this JVM.
   */
  @Test
  void sqliteIsLoadedFromTheDatabasesDirectoryAsAFallback() throws Exception {
    Path database = NativeLibraryFolder.create().resolve("new");
    String usual = System.getProperty("java.io.tmpdir");
    System.setProperty("java.io.tmpdir", folder.resolve("missing").toString());
    try {
      assertEquals("loaded", apart("load", database.toString()));
    } finally {
      System.setProperty("java.io.tmpdir", usual);
    }
    try (Stream<Path> unpacked = Files.list(database)) {
      assertEquals(
          Platform.POSIX ? 0 : 1,
          unpacked.count(),
          "only Windows keeps the copy until the next start");
    }
    assertNull(System.getProperty("org.sqlite.tmpdir"));
  }

  /** A library for another processor is unpacked, and then refused by the system. */
  @Test
  void aLibraryThatCannotBeLoadedIsTriedOnceAndLeavesNothingBehind() throws Exception {
    String architecture = "org.sqlite.osinfo.architecture";
    System.setProperty(
        architecture, System.getProperty("os.arch").equals("aarch64") ? "x86_64" : "aarch64");
    System.setProperty("org.sqlite.tmpdir", folder.toString());
    try {
      String[] attempts = apart("load twice", folder.toString()).split("\0", -1);
      assertTrue(attempts[0].contains("-Dorg.sqlite.tmpdir, or use the storage kind"), attempts[0]);
      assertEquals("", attempts[1], "the log of the second attempt");
    } finally {
      System.clearProperty(architecture);
      System.clearProperty("org.sqlite.tmpdir");
    }
    try (Stream<Path> left = Files.list(folder)) {
      assertEquals(List.of(), left.toList());
    }
  }

  @Test
  void anUnsupportedPlatformIsRecognized() {
    assertTrue(SqliteLibrary.packed());
    String architecture = "org.sqlite.osinfo.architecture";
    System.setProperty(architecture, "abacus");
    try {
      assertFalse(SqliteLibrary.packed());
    } finally {
      System.clearProperty(architecture);
    }
  }

  @Test
  void theVersionsMatchTheBuild() throws Exception {
    String pom = Files.readString(Path.of("pom.xml"));
    assertEquals(
        List.of(
            "io.vertx:vertx-jdbc-client (in the version of the Vert.x BOM)",
            "org.xerial:sqlite-jdbc:" + version(pom, "sqlite")),
        RequiredLibraries.SQLITE.stream().map(RequiredLibraries.Artifact::name).toList());
  }

  private static String version(String pom, String of) {
    Matcher found =
        Pattern.compile("<" + of + "\\.version>(.*)</" + of + "\\.version>").matcher(pom);
    assertTrue(found.find(), of);
    return found.group(1);
  }

  @Test
  void theInnermostMountDecidesWhetherCodeMayBeLoaded() {
    List<String> mounts =
        List.of(
            "/dev/sda1 / ext4 rw,relatime 0 0",
            "tmpfs /tmp tmpfs rw,nosuid,nodev,noexec 0 0",
            "tmpfs /tmp/code tmpfs rw,nosuid 0 0",
            "tmpfs /run tmpfs rw 0 0",
            "tmpfs /run tmpfs rw,noexec 0 0");
    assertTrue(SqliteLibrary.forbidsCode(Path.of("/tmp"), mounts));
    assertTrue(SqliteLibrary.forbidsCode(Path.of("/tmp/more"), mounts));
    assertFalse(SqliteLibrary.forbidsCode(Path.of("/tmp/code/more"), mounts));
    assertFalse(SqliteLibrary.forbidsCode(Path.of("/tmpfs"), mounts));
    assertTrue(SqliteLibrary.forbidsCode(Path.of("/run/user"), mounts));
  }

  private String startedWithout(String kind, String... jars) throws Exception {
    return apart("start " + kind, folder.resolve("gossip.db").toString(), jars);
  }

  private static String apart(String task, String file, String... missing) throws Exception {
    List<URL> path = new ArrayList<>();
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      String name = Path.of(entry).getFileName().toString();
      if (!entry.isEmpty()
          && List.of(missing).stream().noneMatch(jar -> name.startsWith(jar + "-"))) {
        path.add(Path.of(entry).toUri().toURL());
      }
    }
    Thread thread = Thread.currentThread();
    ClassLoader usual = thread.getContextClassLoader();
    try (URLClassLoader apart =
        new URLClassLoader(path.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
      thread.setContextClassLoader(apart);
      return (String)
          apart
              .loadClass(Starter.class.getName())
              .getMethod("run", String.class, String.class)
              .invoke(null, task, file);
    } finally {
      thread.setContextClassLoader(usual);
    }
  }

  /** The program of the child JVM. */
  public static final class Starter {
    private Starter() {}

    /** Prints the result. */
    public static String run(String task, String file) throws Exception {
      if (task.equals("load")) {
        SqliteLibrary.load(Path.of(file));
        return "loaded";
      }
      if (task.equals("load twice")) {
        Supplier<IOException> load =
            () -> assertThrows(IOException.class, () -> SqliteLibrary.load(Path.of(file)));
        StringBuilder failure = new StringBuilder();
        assertFalse(Logged.during(() -> failure.append(load.get())).isEmpty(), "the driver's log");
        return failure + "\0" + Logged.during(() -> assertNotNull(load.get()));
      }
      return start(task.substring("start ".length()), file);
    }

    /** Starts and stops a store, and returns "started" or why it did not. */
    private static String start(String kind, String file) throws Exception {
      Vertx vertx = Vertx.vertx();
      try {
        StorageOptions options = new StorageOptions().setKind(kind).setFile(file);
        return vertx
            .deployVerticle(new StorageVerticle(options))
            .transform(
                (id, refused) ->
                    Future.succeededFuture(refused == null ? "started" : refused.getMessage()))
            .await(60, TimeUnit.SECONDS);
      } finally {
        vertx.close().await(30, TimeUnit.SECONDS);
      }
    }
  }
}
