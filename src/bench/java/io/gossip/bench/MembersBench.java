package io.gossip.bench;

import io.gossip.cli.common.Numbers;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Compares membership libraries. Each round of each system runs in a new process. */
@Command(name = "members", description = "Compares membership with memberlist and ScaleCube.")
final class MembersBench extends Comparison {
  private static final Pattern SCALECUBE_JARS =
      Pattern.compile("/(io/scalecube|io/projectreactor|io/netty|org/reactivestreams)/");

  private enum Part {
    IDLE,
    FAILURE,
    JOIN,
    SPREAD
  }

  private record Cluster(Trial trial, ChildProcess worker) {}

  @Option(names = "--parts", split = ",", description = "The parts to run.")
  private List<Part> parts = List.of(Part.values());

  @Option(names = "--members", description = "The cluster size.")
  private int members = 30;

  @Option(names = "--joins", description = "Concurrent joins per round, if time allows.")
  private int joins = 8;

  @Option(names = "--repeat", description = "Updates, and broadcasts, per round.")
  private int repeat = 12;

  @Option(names = "--silences", description = "Silent processes per round.")
  private int silences = 7;

  @Option(names = "--pause", description = "Seconds to wait after members have joined.")
  private int pause = 10;

  @Option(names = "--settle", description = "Seconds to wait before the idle measurements.")
  private int settle = 90;

  @Option(names = "--window", description = "Seconds in which idle use is measured.")
  private int window = 60;

  private final Set<Cluster> failed = new HashSet<>();

  MembersBench() {
    super(3, "gossip", "memberlist", "scalecube");
  }

  /** The baseline takes part only in the idle measurements. */
  @Override
  protected void measure(List<String> selected) throws Exception {
    Numbers.inRange("--members", members, MembersCluster.FIRST_MEMBERS + 1, 1_000);
    Numbers.inRange("--window", window, 2, 3_600);
    if (parts.contains(Part.IDLE) || parts.contains(Part.FAILURE)) {
      sideBySide(selected);
    }
    run(
        selected.stream().filter(system -> !system.equals(BASELINE)).toList(),
        rounds(),
        this::alone);
  }

  /** These measurements depend on free cores, so only one cluster exists at a time. */
  private void alone(Trial trial) throws Exception {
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
      run(columns, rounds(), trial -> clusters.add(new Cluster(trial, launch(trial, "idle"))));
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
        // The wait for the first probe is random, so one sample per round says little.
        for (int i = 1; i < silences; i++) {
          inTurn(compared, "victim");
          sleep(pause);
          together(compared, "fail " + MembersRow.SILENT, Duration.ofSeconds(1));
        }
      }
    } finally {
      clusters.forEach(each -> each.worker.close());
    }
  }

  private ChildProcess launch(Trial trial, String part) throws IOException {
    // Leaves out the other products, because the index of every open jar takes heap.
    String classPath =
        trial.classPath(
            jar -> trial.system.equals("scalecube") && SCALECUBE_JARS.matcher(jar).find());
    List<String> command =
        MembersWorker.command(classPath, trial.system, directory().resolve("memberlist"));
    command.add(Integer.toString(members));
    return ChildProcess.answering(command, trial.file(part + ".log"));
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

  private static void save(Trial trial, JsonObject report) {
    for (MembersRow row : MembersRow.values()) {
      JsonObject series = report.getJsonObject(row.name());
      if (series != null) {
        samples().addAll(trial.system, row.title, series);
      }
    }
  }

  private static void sleep(int seconds) throws InterruptedException {
    BenchGroup.settle(Duration.ofSeconds(seconds));
  }
}
