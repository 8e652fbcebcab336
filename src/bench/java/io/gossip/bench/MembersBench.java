package io.gossip.bench;

import static java.nio.file.StandardOpenOption.APPEND;

import io.gossip.cli.common.Numbers;
import io.vertx.core.json.JsonObject;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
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
    name = "deploy/bench-members.sh",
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
    SPREAD
  }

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

  private final long startNanos = System.nanoTime();
  private final Set<MembersProcess> failed = new HashSet<>();
  private MembersTable table;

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
    table = new MembersTable(columns);
    JsonObject head =
        new JsonObject().put("machine", Machine.describe()).put("jvm", MembersWorker.JVM_FLAGS);
    Files.writeString(out.resolve("samples.jsonl"), head.encode() + "\n");
    if (parts.contains(Part.IDLE) || parts.contains(Part.FAILURE)) {
      sideBySide(columns);
    }
    if (parts.contains(Part.SPREAD)) {
      oneAtATime();
    }
    System.out.print(table.text());
    return failed.isEmpty() ? 0 : 1;
  }

  /** These measurements depend on free cores, so only one cluster exists at a time. */
  private void oneAtATime() throws Exception {
    for (int round = 1; round <= rounds; round++) {
      for (String system : order(systems, round)) {
        // In its own process, so that the remains of a failed join cannot slow the next cluster.
        try (MembersProcess worker = launch(system, round, "join")) {
          inTurn(List.of(worker), "join " + joins);
        }
        try (MembersProcess worker = launch(system, round, "spread")) {
          inTurn(List.of(worker), "start", "grow");
          sleep(pause / 2);
          inTurn(List.of(worker), "spread " + repeat);
        }
      }
    }
  }

  /** These measurements mostly wait, so the clusters of all rounds and systems run together. */
  private void sideBySide(List<String> columns) throws Exception {
    List<MembersProcess> workers = new ArrayList<>();
    try {
      for (int round = 1; round <= rounds; round++) {
        for (String system : order(columns, round)) {
          workers.add(launch(system, round, "idle"));
        }
      }
      together(workers, "start", Duration.ZERO);
      sleep(2 * pause); // so that lazily loaded classes count as fixed overhead
      inTurn(workers, "grow");
      if (parts.contains(Part.IDLE)) {
        sleep(settle);
        together(workers, "idle " + window, Duration.ZERO);
        inTurn(workers, "memory");
      }
      if (parts.contains(Part.FAILURE)) {
        List<MembersProcess> compared =
            workers.stream().filter(worker -> !worker.system.equals(BASELINE)).toList();
        workers.stream().filter(each -> !compared.contains(each)).forEach(MembersProcess::close);
        inTurn(compared, "victim", "victim");
        sleep(pause);
        // A JVM compiles for seconds after its first failure, which would slow the next cluster.
        Duration stagger = Duration.ofSeconds(pause).dividedBy(2);
        together(compared, "fail " + MembersRow.KILLED, stagger);
        together(compared, "fail " + MembersRow.SILENT, stagger);
      }
    } finally {
      workers.forEach(MembersProcess::close);
    }
  }

  private static List<String> order(List<String> systems, int round) {
    List<String> order = new ArrayList<>(systems);
    Collections.rotate(order, 1 - round);
    return order;
  }

  private MembersProcess launch(String system, int round, String part) throws IOException {
    List<String> command =
        MembersWorker.command(classPath(system), system, out.resolve("memberlist"));
    command.add(Integer.toString(members));
    Path log = out.resolve(part + "-" + system + "-" + round + ".log");
    return new MembersProcess(system, round, command, log);
  }

  /** Leaves out the other products, because the index of every open jar takes heap. */
  private String classPath(String system) {
    // deploy/bench-classpath.sh lists the library's jar first, and the benchmarks second.
    List<String> all = List.of(System.getProperty("java.class.path").split(File.pathSeparator, -1));
    List<String> needed = new ArrayList<>();
    needed.add(system.equals(BASELINE) ? baseline.toString() : all.get(0));
    needed.add(all.get(1));
    if (system.equals("scalecube")) {
      all.stream().filter(SCALECUBE_JARS.asPredicate()).forEach(needed::add);
    }
    return String.join(File.pathSeparator, needed);
  }

  private void inTurn(List<MembersProcess> workers, String... steps) throws Exception {
    for (MembersProcess worker : workers) {
      for (String step : steps) {
        together(List.of(worker), step, Duration.ZERO);
      }
    }
  }

  /** Runs a step and saves its figures. A worker that has failed is left out from then on. */
  private void together(List<MembersProcess> workers, String step, Duration stagger)
      throws Exception {
    List<MembersProcess> running = workers.stream().filter(w -> !failed.contains(w)).toList();
    for (MembersProcess worker : running) {
      long seconds = Duration.ofNanos(System.nanoTime() - startNanos).toSeconds();
      System.err.println(seconds + " s: " + worker.system + " " + worker.round + ": " + step);
      worker.begin(step);
      BenchGroup.settle(stagger);
    }
    for (MembersProcess worker : running) {
      try {
        save(worker, worker.answer());
      } catch (IOException e) {
        System.err.println(e.getMessage());
        failed.add(worker);
      }
    }
  }

  private void save(MembersProcess worker, JsonObject report) throws IOException {
    table.add(worker.system, report);
    report.put("system", worker.system).put("round", worker.round);
    Files.writeString(out.resolve("samples.jsonl"), report.encode() + "\n", APPEND);
    Files.writeString(out.resolve("members.txt"), table.text());
  }

  private static void sleep(int seconds) throws InterruptedException {
    BenchGroup.settle(Duration.ofSeconds(seconds));
  }
}
