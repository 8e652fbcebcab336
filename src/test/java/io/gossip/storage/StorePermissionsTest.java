package io.gossip.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NeedsPosix;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A store can contain the private signing key, so only its owner may read its files. */
@Timeout(60)
@NeedsPosix("permissions")
class StorePermissionsTest {
  @TempDir private Path folder;
  private final StorageRig rig = new StorageRig();

  @AfterEach
  void close() {
    rig.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"sqlite", "file"})
  void newStoreIsOwnerOnly(String kind) throws Exception {
    rig.deploy(options(kind));
    rig.open("a");
    assertOwnerOnly(kind.equals("sqlite") ? 3 : 1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"sqlite", "file"})
  void existingStoreAndItsLeftoversAreRestricted(String kind) throws Exception {
    rig.openOnce(options(kind), "a");
    for (String suffix : List.of(".new", ".damaged-20260101-000000", ".damaged-1-wal")) {
      Files.writeString(folder.resolve("store" + suffix), "key");
    }
    for (Path file : files()) {
      share(file);
    }
    rig.deploy(options(kind));
    assertEquals("a", rig.open("a").name());
    assertOwnerOnly(kind.equals("sqlite") ? 6 : 4);
  }

  @Test
  void logsLeftByACrashAreRestricted() throws Exception {
    for (String suffix : List.of("", "-wal", "-shm", "-journal")) {
      share(Files.writeString(folder.resolve("store" + suffix), "key"));
    }
    StorePermissions.restrict(folder.resolve("store"));
    assertOwnerOnly(4);
  }

  @ParameterizedTest
  @ValueSource(strings = {"sqlite", "file"})
  void corruptStoreAndItsReplacementAreOwnerOnly(String kind) throws Exception {
    rig.openOnce(options(kind), "a");
    Path store = folder.resolve("store");
    if (kind.equals("sqlite")) {
      Files.write(store, Arrays.copyOf(Files.readAllBytes(store), 5_000));
    } else {
      Files.writeString(store, Files.readString(store) + "corrupt\n");
    }
    share(store);
    rig.openOnce(options(kind), "a");
    assertTrue(files().toString().contains(".damaged-"), files().toString());
    assertOwnerOnly(2);
  }

  @Test
  void fileOfAnotherApplicationKeepsItsPermissions() throws Exception {
    Path foreign = share(Files.writeString(folder.resolve("store"), "notes"));
    assertThrows(Exception.class, () -> rig.openOnce(options("file"), "a"));
    assertEquals("rw-r--r--", mode(foreign));
  }

  private StorageOptions options(String kind) {
    return StorageRig.options(folder.resolve("store")).setKind(kind);
  }

  private void assertOwnerOnly(int atLeast) throws IOException {
    assertTrue(files().size() >= atLeast, files().toString());
    for (Path file : files()) {
      assertEquals("rw-------", mode(file), file.toString());
    }
  }

  private List<Path> files() throws IOException {
    try (Stream<Path> all = Files.list(folder)) {
      return all.filter(file -> !file.toString().endsWith(".lock")).toList();
    }
  }

  private static Path share(Path file) throws IOException {
    return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
  }

  private static String mode(Path file) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
  }
}
