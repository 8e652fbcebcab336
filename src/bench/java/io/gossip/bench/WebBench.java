package io.gossip.bench;

import io.gossip.cli.common.Numbers;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Lets three {@link WebNode} processes of each system take turns, and adds up their rates. */
@NullMarked
@Command(
    name = "web",
    description = "Compares sessions, the increment and a contended lock with Hazelcast and Redis.")
final class WebBench extends Comparison {
  private static final long TURN_MILLIS = 500;
  private static final Duration PATIENCE = Duration.ofMinutes(3);

  @Option(names = "--rows", split = ",", description = "The rows to measure.")
  private Set<WebRow> rows = EnumSet.allOf(WebRow.class);

  @Option(names = "--warm-up", description = "Warm-up of each row and system, in seconds.")
  private int warmUpSeconds = 25;

  @Option(names = "--seconds", description = "Duration of each measurement.")
  private int seconds = 4;

  WebBench() {
    super(3, "gossip", "hazelcast", WebNode.REDIS);
  }

  @Override
  protected void measure(List<String> selected) throws IOException {
    Numbers.inRange("--seconds", seconds, 1, 3_600);
    for (int round = 1; round <= rounds(); round++) {
      List<Cluster> clusters = new ArrayList<>();
      try {
        for (String system : Turns.order(selected, round)) {
          clusters.add(new Cluster(system));
          clusters.getLast().start(round);
        }
        takeTurns(clusters, warmUpSeconds);
        for (Cluster cluster : clusters) {
          cluster.reset();
        }
        takeTurns(clusters, seconds);
        for (Cluster cluster : clusters) {
          cluster.save();
        }
      } finally {
        clusters.forEach(cluster -> cluster.processes.forEach(ChildProcess::close));
      }
    }
  }

  private void takeTurns(List<Cluster> clusters, int duration) throws IOException {
    for (int turn = 0; turn * TURN_MILLIS < duration * 1_000L; turn++) {
      for (WebRow row : rows) {
        for (Cluster cluster : clusters) {
          if (!(row.isLock() && cluster.system.equals(WebNode.REDIS))) {
            cluster.run(row, turn);
          }
        }
      }
    }
  }

  private record Total(long calls, long nanos, long cpuMillis) {
    Total plus(Total other) {
      return new Total(calls + other.calls, nanos + other.nanos, cpuMillis + other.cpuMillis);
    }
  }

  private final class Cluster {
    final String system;
    final List<ChildProcess> processes = new ArrayList<>();
    final List<ChildProcess> nodes = new ArrayList<>();
    final Map<WebRow, Total> totals = new EnumMap<>(WebRow.class);
    private @Nullable CompilerShare compilers;

    Cluster(String system) {
      this.system = system;
    }

    void start(int round) throws IOException {
      progress("starting " + system);
      List<Integer> ports = ClusterBench.freePorts(2 * ClusterBench.NODES);
      if (system.equals(WebNode.REDIS)) {
        String port = ports.getFirst().toString();
        List<String> server =
            List.of("redis-server", "--bind", "127.0.0.1", "--port", port, "--save", "");
        processes.add(ChildProcess.answering(server, directory().resolve("redis-server.log")));
      }
      String classPath = System.getProperty("java.class.path").replace(jar(""), jar(system));
      for (int number = 0; number < ClusterBench.NODES; number++) {
        List<Object> arguments = new ArrayList<>(List.of(system, number));
        arguments.addAll(ports);
        ChildProcess node =
            ChildProcess.answering(
                ChildProcess.java(ClusterBench.FLAGS, classPath, WebNode.class, arguments),
                directory().resolve(system + "-" + round + "-" + number + ".log"));
        processes.add(node);
        nodes.add(node);
        node.answer(PATIENCE);
      }
    }

    /** A single caller runs on each node in turn, because the leader's calls are shorter. */
    void run(WebRow row, int turn) throws IOException {
      List<ChildProcess> calling =
          row.callers == 1 ? List.of(nodes.get(turn % nodes.size())) : nodes;
      long cpuBefore = cpuMillis();
      long begun = System.nanoTime();
      for (ChildProcess node : calling) {
        node.send(row + " " + row.callers / calling.size() + " " + TURN_MILLIS);
      }
      long calls = 0;
      for (ChildProcess node : calling) {
        JsonObject answer = node.answer(PATIENCE);
        calls += answer.getLong("calls");
      }
      long nanos = System.nanoTime() - begun;
      totals.merge(row, new Total(calls, nanos, cpuMillis() - cpuBefore), Total::plus);
    }

    private long cpuMillis() throws IOException {
      long sum = 0;
      for (ChildProcess process : processes) {
        sum += new ProcessCost(process.pid()).cpuMillis();
      }
      return sum;
    }

    void reset() throws IOException {
      totals.clear();
      compilers = new CompilerShare(nodes.stream().map(ChildProcess::pid).toList());
    }

    void save() throws IOException {
      samples().add(system, "compilerPercent", Objects.requireNonNull(compilers).percent());
      totals.forEach(
          (row, total) -> {
            samples().add(system, row + " per second", total.calls * 1e9 / total.nanos);
            samples().add(system, row + " CPU micros", total.cpuMillis * 1e3 / total.calls);
          });
    }
  }
}
