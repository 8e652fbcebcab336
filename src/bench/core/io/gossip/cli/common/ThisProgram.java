package io.gossip.cli.common;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** How to start this very program once more, in a process of its own. */
public final class ThisProgram {
  private static final String MAIN = "io.gossip.cli.Main";
  private static final String BENCH_MAIN = "io.gossip.cli.BenchMain";

  private ThisProgram() {}

  /** As users start the runnable jar at {@code jar}. */
  public static List<String> launchJar(Path jar, String command) {
    return List.of(java(), "-jar", jar.toString(), command);
  }

  /** The command line up to and with a sub-command: this JVM's Java and class path. */
  public static List<String> launch(String... command) {
    return launchWith(List.of(), command);
  }

  /** The same, of a JVM with flags of its own. */
  public static List<String> launchWith(List<String> flags, String... command) {
    return launchFrom(System.getProperty("java.class.path"), flags, command);
  }

  /** The same with another class path, such as the jar of another build. */
  public static List<String> launchFrom(String classPath, List<String> flags, String... command) {
    return launch(classPath, MAIN, flags, command);
  }

  /** The command line of a benchmark command, with this JVM's class path. */
  public static List<String> launchBench(List<String> flags, String... command) {
    return launch(System.getProperty("java.class.path"), BENCH_MAIN, flags, command);
  }

  /** The {@code gossip.jar} of this JVM, which {@code bench.sh} lists first in the class path. */
  public static Path jar() {
    return Path.of(System.getProperty("java.class.path").split(File.pathSeparator, -1)[0]);
  }

  private static List<String> launch(
      String classPath, String main, List<String> flags, String... command) {
    List<String> line = new ArrayList<>();
    line.add(java());
    line.addAll(flags);
    line.addAll(List.of("-cp", classPath, main));
    line.addAll(List.of(command));
    return line;
  }

  private static String java() {
    return Path.of(System.getProperty("java.home"), "bin", "java").toString();
  }
}
