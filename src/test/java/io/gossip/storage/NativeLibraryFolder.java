package io.gossip.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Replaces {@code TempDir}, whose cleanup fails on Windows if this JVM has loaded a file in it. */
public final class NativeLibraryFolder {
  private NativeLibraryFolder() {}

  public static Path create() throws IOException {
    Path parent = Files.createDirectories(Path.of("target/native-libraries").toAbsolutePath());
    return Files.createTempDirectory(parent, "test-");
  }
}
