package io.gossip.bench;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** The share of the JIT compilers in the CPU time of some processes, from its creation on. */
@NullMarked
final class CompilerShare {
  /** The positions of utime and stime in {@code /proc/PID/stat}, counted from after the name. */
  private static final int UTIME = 11;

  private static final int STIME = 12;

  private final List<Long> pids;
  private final long totalBefore;
  private final Map<Path, Long> compilersBefore;

  CompilerShare(List<Long> pids) throws IOException {
    this.pids = pids;
    this.totalBefore = totalTicks();
    this.compilersBefore = compilerTicks();
  }

  double percent() throws IOException {
    long ticks =
        compilerTicks().entrySet().stream()
            .mapToLong(each -> each.getValue() - compilersBefore.getOrDefault(each.getKey(), 0L))
            .sum();
    return 100.0 * ticks / Math.max(1, totalTicks() - totalBefore);
  }

  private long totalTicks() throws IOException {
    long sum = 0;
    for (long pid : pids) {
      sum += ticks(Files.readString(Path.of("/proc/" + pid + "/stat")));
    }
    return sum;
  }

  private Map<Path, Long> compilerTicks() throws IOException {
    Map<Path, Long> byThread = new HashMap<>();
    for (long pid : pids) {
      try (DirectoryStream<Path> all =
          Files.newDirectoryStream(Path.of("/proc/" + pid + "/task"))) {
        for (Path thread : all) {
          String stat = stat(thread);
          if (stat.contains(" CompilerThre")) {
            byThread.put(thread, ticks(stat));
          }
        }
      }
    }
    return byThread;
  }

  private static String stat(Path thread) {
    try {
      return Files.readString(thread.resolve("stat"));
    } catch (IOException ended) {
      return "";
    }
  }

  private static long ticks(String stat) {
    String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
    return Long.parseLong(fields[UTIME]) + Long.parseLong(fields[STIME]);
  }
}
