package io.gossip.bench;

import io.gossip.cli.common.Numbers;
import io.vertx.core.json.JsonObject;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Compares membership libraries. Each round of each system runs in a new process. */
@Command(
    name = "src/bench/bench-members.sh",
    description = "Compares vertx-gossip with memberlist and ScaleCube, and prints a table.",
    showDefaultValues = true)
public final class MembersBench implements Callable<Integer> {
  private static final List<String> SYSTEMS = List.of("gossip", "memberlist", "scalecube");
  private static final String BASELINE = "baseline";
  private static final Pattern SCALECUBE_JARS =
      Pattern.compile("/(io/scalecube|io/projectreactor|io/netty|org/reactivestreams)/");

  private enum Part {
    IDLE,
    FAILURE,
    JOIN,
    SPREAD
  }

  private record Cluster(Comparison.Trial trial, ChildProcess worker) {}

  @SuppressWarnings("UnusedVariable") // picocli reads it
  @Option(names = "--help", usageHelp = true, description = "Show this help.")
  private boolean help;

  @Option(names = "--out", hidden = true, required = true)
  private Path out;

  @Option(names = "--systems", split = ",", description = "The systems to measure.")
  private List<String> systems = SYSTEMS;

  @Option(names = "--parts", split = ",", description = "The parts to run.")
  private List<Part> parts = List.of(Part.values());

  @Option(names = "--baseline", description = "Another gossip.jar for the idle measurements.")
  private Path baseline;

  @Option(names = "--members", description = "The cluster size.")
  private int members = 30;

  @Option(names = "--rounds", description = "Rounds; each starts with another system.")
  private int rounds = 3;

  @Option(names = "--joins", description = "Concurrent joins per round, if time allows.")
  private int joins = 8;

  @Option(names = "--repeat", description = "Updates, and broadcasts, per round.")
  private int repeat = 12;

  @Option(names = "--pause", description = "Seconds to wait after members have joined.")
  private int pause = 10;

  @Option(names = "--settle", description = "Seconds to wait before the idle measurements.")
  private int settle = 90;

  @Option(names = "--window", description = "Seconds in which idle use is measured.")
  private int window = 60;

  private final Set<Cluster> failed = new HashSet<>();
  private Comparison comparison;

  public static void main(String[] args) {
    System.exit(
        new CommandLine(new MembersBench())
            .setCaseInsensitiveEnumValuesAllowed(true)
            .execute(args));
  }

  @Override
  public Integer call() throws Exception {
    if (!SYSTEMS.containsAll(systems)) {
      System.err.println("--systems must be among " + SYSTEMS + ", was " + systems);
      return 2;
    }
    Numbers.inRange("--members", members, MembersCluster.FIRST_MEMBERS + 1, 1_000);
    Numbers.inRange("--window", window, 2, 3_600);
    List<String> columns = new ArrayList<>(systems);
    if (baseline != null) {
      columns.add(BASELINE);
    }
    comparison = new Comparison(columns, out, MembersWorker.JVM_FLAGS);
    if (parts.contains(Part.IDLE) || parts.contains(Part.FAILURE)) {
      sideBySide(columns);
    }
    comparison.run(systems, rounds, this::alone);
    return comparison.finish();
  }

  /** These measurements depend on free cores, so only one cluster exists at a time. */
  private void alone(Comparison.Trial trial) throws Exception {
    // In its own process, so that the remains of a failed join cannot slow the next cluster.
    if (parts.contains(Part.JOIN)) {
      try (ChildProcess worker = launch(trial, "join")) {
        inTurn(List.of(new Cluster(trial, worker)), "join " + joins);
      }
    }
    if (parts.contains(Part.SPREAD)) {
      try (ChildProcess worker = launch(trial, "spread")) {
        List<Cluster> cluster = List.of(new Cluster(trial, worker));
        inTurn(cluster, "start", "grow");
        sleep(pause / 2);
        inTurn(cluster, "spread " + repeat);
      }
    }
  }

  /** These measurements mostly wait, so the clusters of all rounds and systems run together. */
  private void sideBySide(List<String> columns) throws Exception {
    List<Cluster> clusters = new ArrayList<>();
    try {
      comparison.run(
          columns, rounds, trial -> clusters.add(new Cluster(trial, launch(trial, "idle"))));
      together(clusters, "start", Duration.ZERO);
      sleep(2 * pause); // so that lazily loaded classes count as fixed overhead
      inTurn(clusters, "grow");
      if (parts.contains(Part.IDLE)) {
        sleep(settle);
        together(clusters, "idle " + window, Duration.ZERO);
        inTurn(clusters, "memory");
      }
      if (parts.contains(Part.FAILURE)) {
        List<Cluster> compared =
            clusters.stream().filter(each -> !each.trial.system.equals(BASELINE)).toList();
        clusters.stream()
            .filter(each -> !compared.contains(each))
            .forEach(each -> each.worker.close());
        inTurn(compared, "victim", "victim");
        sleep(pause);
        // A JVM compiles for seconds after its first failure, which would slow the next cluster.
        Duration stagger = Duration.ofSeconds(pause).dividedBy(2);
        together(compared, "fail " + MembersRow.KILLED, stagger);
        together(compared, "fail " + MembersRow.SILENT, stagger);
      }
    } finally {
      clusters.forEach(each -> each.worker.close());
    }
  }

  private ChildProcess launch(Comparison.Trial trial, String part) throws IOException {
    List<String> command =
        MembersWorker.command(classPath(trial.system), trial.system, out.resolve("memberlist"));
    command.add(Integer.toString(members));
    return ChildProcess.answering(command, trial.file(part + ".log"));
  }

  /** Leaves out the other products, because the index of every open jar takes heap. */
  private String classPath(String system) {
    // src/bench/bench-classpath.sh lists the library's jar first, and the benchmarks second.
    List<String> all = List.of(System.getProperty("java.class.path").split(File.pathSeparator, -1));
    List<String> needed = new ArrayList<>();
    needed.add(system.equals(BASELINE) ? baseline.toString() : all.get(0));
    needed.add(all.get(1));
    if (system.equals("scalecube")) {
      all.stream().filter(SCALECUBE_JARS.asPredicate()).forEach(needed::add);
    }
    return String.join(File.pathSeparator, needed);
  }

  private void inTurn(List<Cluster> clusters, String... steps) throws Exception {
    for (Cluster cluster : clusters) {
      for (String step : steps) {
        together(List.of(cluster), step, Duration.ZERO);
      }
    }
  }

  /** Runs a step and saves its figures. A worker that has failed is left out from then on. */
  private void together(List<Cluster> clusters, String step, Duration stagger) throws Exception {
    for (Cluster cluster : running(clusters)) {
      cluster.trial.progress(step);
      try {
        cluster.worker.send(step);
      } catch (IOException e) {
        fail(cluster, e);
      }
      BenchGroup.settle(stagger);
    }
    for (Cluster cluster : running(clusters)) {
      try {
        save(cluster.trial, cluster.worker.answer(ChildProcess.UNLIMITED));
      } catch (IOException e) {
        fail(cluster, e);
      }
    }
  }

  private List<Cluster> running(List<Cluster> clusters) {
    return clusters.stream().filter(each -> !failed.contains(each)).toList();
  }

  private void fail(Cluster cluster, IOException cause) {
    cluster.trial.fail(cause);
    failed.add(cluster);
  }

  private static void save(Comparison.Trial trial, JsonObject report) throws IOException {
    for (MembersRow row : MembersRow.values()) {
      JsonObject series = report.getJsonObject(row.name());
      if (series != null) {
        List<Double> samples = new ArrayList<>();
        series.getJsonArray("values").forEach(value -> samples.add(((Number) value).doubleValue()));
        samples.addAll(Collections.nCopies(series.getInteger("missed"), Comparison.TIMEOUT));
        trial.add(row.title, samples);
      }
    }
  }

  private static void sleep(int seconds) throws InterruptedException {
    BenchGroup.settle(Duration.ofSeconds(seconds));
  }
}
