package io.gossip.bench.keyed;

import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Compares keyed services with Pekko Cluster Sharding on real processes. */
@Command(
    name = "deploy/bench-keyed.sh",
    description = "Prints an AsciiDoc table. Each cell lists the result of every round.",
    showDefaultValues = true)
public final class KeyedBench implements Callable<Integer> {
  private static final Map<String, String> TITLES =
      Map.of(
          "plain", "vertx-gossip",
          "exclusive", "vertx-gossip, exclusive",
          "pekko", "Pekko " + org.apache.pekko.Version.current());

  private record Cell(String system, Row row) {}

  @Option(names = "--help", usageHelp = true, description = "Show this help.")
  private boolean help;

  @Option(names = "--systems", split = ",", description = "The systems to measure.")
  private List<String> systems = List.of("plain", "exclusive", "pekko");

  @Option(names = "--rounds", description = "Rounds; every other one reverses the order.")
  private int rounds = 2;

  @Option(names = "--warm-up", description = "Seconds of load before throughput is measured.")
  private int warmUpSeconds = 12;

  @Option(names = "--seconds", description = "Seconds in which throughput is measured.")
  private int seconds = 4;

  @Option(names = "--no-memory", description = "Skip the measurement of memory.")
  private boolean noMemory;

  private final Map<Cell, List<Double>> results = new HashMap<>();
  private boolean failed;

  private interface Measurement {
    void on(Run run) throws Exception;
  }

  public static void main(String[] args) {
    System.exit(new CommandLine(new KeyedBench()).execute(args));
  }

  @Override
  public Integer call() throws Exception {
    if (!TITLES.keySet().containsAll(systems)) {
      System.err.println("--systems must list plain, exclusive or pekko, was " + systems);
      return 2;
    }
    Path logs = Files.createTempDirectory(Path.of("target"), "bench-keyed-");
    double load = ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage();
    List<String> order = new ArrayList<>(systems);
    for (int round = 1; round <= rounds; round++) {
      for (String system : order) {
        measure(
            system,
            logs.resolve(system + "-" + round),
            run -> run.measureCluster(warmUpSeconds * 1_000L, seconds * 1_000L));
      }
      Collections.reverse(order);
    }
    for (String system : noMemory ? List.<String>of() : systems) {
      // One Pekko node takes longer to activate this many entities than the benchmark waits.
      if (!system.equals("pekko")) {
        measure(system, logs.resolve(system + "-memory"), Run::measureMemory);
      }
    }
    System.out.printf(
        Locale.ROOT,
        "// %d cores, load %.1f at the start, Java %s, %s%n",
        Runtime.getRuntime().availableProcessors(),
        load,
        Runtime.version(),
        String.join(" ", MemberProcess.JVM_FLAGS));
    printTable();
    return failed ? 1 : 0;
  }

  /** A failed run keeps its figures so far, and does not prevent the others. */
  private void measure(String system, Path directory, Measurement measurement) {
    long start = System.nanoTime();
    System.err.println("== " + directory);
    try (Run run = new Run(system, directory, figures -> add(system, figures, start))) {
      measurement.on(run);
    } catch (Exception e) {
      failed = true;
      System.err.println("FAILED: " + e);
    }
  }

  private void add(String system, Map<Row, Double> figures, long startNanos) {
    System.err.printf("%4d s: %s%n", (System.nanoTime() - startNanos) / 1_000_000_000, figures);
    figures.forEach(
        (row, value) ->
            results.computeIfAbsent(new Cell(system, row), cell -> new ArrayList<>()).add(value));
  }

  private void printTable() {
    System.out.println("[cols=\"4" + ",2".repeat(systems.size()) + "\",options=\"header\"]");
    System.out.println("|===");
    System.out.println(
        "|Measurement |" + systems.stream().map(TITLES::get).collect(Collectors.joining(" |")));
    System.out.println();
    for (Row row : Row.values()) {
      System.out.println(
          systems.stream()
              .map(system -> text(results.getOrDefault(new Cell(system, row), List.of())))
              .collect(Collectors.joining(" |", "|" + row.title + " |", "")));
    }
    System.out.println("|===");
  }

  private static String text(List<Double> values) {
    return values.isEmpty()
        ? "not measured"
        : values.stream()
            .map(value -> String.format(Locale.ROOT, "%,.0f", value))
            .collect(Collectors.joining(" / "));
  }
}
