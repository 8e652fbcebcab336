package io.gossip;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Command lines for the JVMs that tests start. There are hundreds, so each is made to start
 * cheaply. The property {@code child.archive} names an optional CDS archive of the runnable jar.
 */
public final class ChildJvm {
  private static final String ARCHIVE = System.getProperty("child.archive", "");

  private ChildJvm() {}

  /** Returns the {@code java} command, followed by {@code arguments}. */
  public static List<String> command(String... arguments) {
    List<String> line = new ArrayList<>();
    line.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    line.addAll(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
    // As the manual advises. The archive must be created with the same flag.
    line.add("--enable-native-access=ALL-UNNAMED");
    if (!ARCHIVE.isEmpty()) {
      line.add("-XX:SharedArchiveFile=" + ARCHIVE);
    }
    line.addAll(List.of(arguments));
    return line;
  }

  public static ProcessBuilder process(String... arguments) {
    return new ProcessBuilder(command(arguments));
  }

  /**
   * Returns the class path of the tests, with absolute paths. The JVM uses the archive only if the
   * class path starts with the archived jar.
   */
  public static String classPath() {
    Stream<String> jar =
        ARCHIVE.isEmpty() ? Stream.of() : Stream.of(System.getProperty("gossip.jar"));
    return Stream.concat(
            jar, Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1)))
        .map(entry -> Path.of(entry).toAbsolutePath().toString())
        .collect(Collectors.joining(File.pathSeparator));
  }
}
