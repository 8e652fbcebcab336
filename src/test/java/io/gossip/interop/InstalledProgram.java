package io.gossip.interop;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.abort;

import io.gossip.harness.Processes;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Third-party programs that tests run. */
public final class InstalledProgram {
  private InstalledProgram() {}

  /** The first of these programs that is on the {@code PATH}, or in a directory of root's path. */
  public static Optional<Path> find(String... names) {
    List<String> folders =
        Stream.concat(
                Arrays.stream(System.getenv("PATH").split(File.pathSeparator)),
                Stream.of("/usr/sbin"))
            .toList();
    return Arrays.stream(names)
        .flatMap(name -> folders.stream().map(folder -> Path.of(folder, name)))
        .filter(Files::isExecutable)
        .findFirst();
  }

  /** Returns the first of these programs that is installed, or skips the test. */
  public static Path assume(String... names) {
    return find(names).orElseGet(() -> abort(names[0] + " is not installed"));
  }

  /** Like {@link #assume}, but an environment variable can supply the program's path. */
  public static Path require(String variable, String... names) {
    String named = System.getenv(variable);
    if (named == null || named.isEmpty()) {
      return assume(names);
    }
    Path program = Path.of(named);
    assertTrue(
        Files.isExecutable(program), variable + " must name an executable file, was " + named);
    return program;
  }

  /** Whether the command can be started and exits with 0. */
  public static boolean succeeds(String... command) throws InterruptedException {
    try {
      return Processes.run(new ProcessBuilder(command), 30).exitCode() == 0;
    } catch (IOException unavailable) {
      return false;
    }
  }
}
