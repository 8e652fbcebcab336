package io.gossip.config.input;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.NeedsPosix;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SecretFileTest {
  @TempDir private Path folder;
  private final List<String> warnings = new ArrayList<>();

  @Test
  @NeedsPosix("symbolic links")
  void createsTheTargetOfADanglingLink() throws IOException {
    SecretFile.create(Files.createSymbolicLink(folder.resolve("link"), Path.of("target")));
    assertEquals("rw-------", mode(folder.resolve("target")));
  }

  @Test
  @NeedsPosix("permissions")
  void restrictsOnceAndKeepsTheOwnersPermissions() throws IOException {
    Path file = file("r--r-----");
    SecretFile.restrict(file, warnings::add);
    SecretFile.restrict(file, warnings::add);
    assertEquals("r--------", mode(file));
    assertEquals(1, warnings.size());
  }

  @Test
  @NeedsPosix("permissions")
  void providedFileMayBeSharedWithAGroupButNotWithEveryone() throws IOException {
    Path shared = file("rw-r-----");
    Path open = file("rw-r--r--");
    SecretFile.restrictIfPublic(shared, warnings::add);
    SecretFile.restrictIfPublic(open, warnings::add);
    assertEquals("rw-r-----", mode(shared));
    assertEquals("rw-------", mode(open));
  }

  @Test
  void worksWithoutPosixPermissions() throws IOException {
    try (FileSystem zip =
        FileSystems.newFileSystem(folder.resolve("a.zip"), Map.of("create", "true"))) {
      Path file = zip.getPath("key");
      SecretFile.create(file);
      SecretFile.restrict(file, warnings::add);
      assertTrue(Files.exists(file));
    }
  }

  @Test
  void warnsIfThePermissionsCannotBeChanged() {
    Path fixed = Path.of("/proc/self/status"); // Linux refuses chmod here, even for root.
    assumeTrue(Files.exists(fixed), "needs /proc");
    SecretFile.restrict(fixed, warnings::add);
    assertTrue(warnings.get(0).startsWith("Cannot restrict " + fixed), warnings.toString());
  }

  @Test
  @NeedsPosix("file owners")
  void fileRewrittenByRootKeepsOwnerGroupAndMode() throws IOException {
    Path file = file("rw-r-----");
    try {
      Files.setAttribute(file, "unix:uid", 4321);
      Files.setAttribute(file, "unix:gid", 4322);
    } catch (IOException e) {
      assumeTrue(false, "needs root");
    }
    TextFile.renew(file, "new");
    assertEquals("new", Files.readString(file));
    assertEquals(Map.of("uid", 4321, "gid", 4322), Files.readAttributes(file, "unix:uid,gid"));
    assertEquals("rw-r-----", mode(file));
  }

  private Path file(String mode) throws IOException {
    return Files.setPosixFilePermissions(
        Files.createFile(folder.resolve(mode)), PosixFilePermissions.fromString(mode));
  }

  private static String mode(Path file) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
  }
}
