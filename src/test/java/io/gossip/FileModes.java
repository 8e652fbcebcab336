package io.gossip;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/** Checks POSIX permissions in tests that also run on Windows. */
public final class FileModes {
  private FileModes() {}

  /** Asserts that the file exists, and on a POSIX system that it has a mode such as "rw-------". */
  public static void assertMode(String expected, Path file) throws IOException {
    assertTrue(Files.exists(file), file + " does not exist");
    if (Platform.POSIX) {
      String mode = PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
      assertEquals(expected, mode, "the mode of " + file);
    }
  }
}
