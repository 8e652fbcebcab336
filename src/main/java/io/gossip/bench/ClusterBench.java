package io.gossip.bench;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * Three processes with a clustered event bus, by one cluster manager after the other: how soon they
 * are one, how soon a consumer is known, and how long messages go to a node that was killed.
 */
public final class ClusterBench {
  static final List<String> FLAGS = List.of("-Xmx512m");
  private static final int NODES = 3;
  static final String FIGURES = "FIGURES ";
  static final String PROGRESS = "PROGRESS ";

  /** How Java tells why it has ended. */
  private static final String PROBLEM = "Exception in thread \"main\" ";

  private final List<String> managers;
  private final ClusterPlan plan;
  private final Consumer<String> progress;

  /**
   * A bench.
   *
   * @throws IllegalArgumentException if one of the managers is not on the class path
   */
  public ClusterBench(List<String> managers, Consumer<String> progress) {
    this(managers, ClusterPlan.defaults(), progress);
  }

  /**
   * A benchmark of the rows of a plan. The managers may include {@code etcd}.
   *
   * @throws IllegalArgumentException if one of the managers is not available
   */
  public ClusterBench(List<String> managers, ClusterPlan plan, Consumer<String> progress) {
    for (String manager : managers) {
      if (manager.equals(EtcdCluster.NAME)) {
        EtcdCluster.program();
      } else {
        ClusterKind.named(manager);
      }
    }
    this.plan = plan;
    this.managers = List.copyOf(managers);
    this.progress = progress;
  }

  /** The figures of each manager, taken in turn so that a busy machine is so for all. */
  public JsonObject run(int repeat) throws IOException, InterruptedException {
    Map<String, BenchReport> reports = new LinkedHashMap<>();
    for (int round = 1; round <= repeat; round++) {
      for (String manager : managers) {
        progress.accept(manager + ", " + round + " of " + repeat);
        BenchReport report =
            reports.computeIfAbsent(manager, name -> new BenchReport("cluster", NODES));
        ClusterPlan run = plan.in(plan.directory().resolve(UUID.randomUUID().toString()));
        for (Map.Entry<String, Object> figure : once(manager, run)) {
          report.field(figure.getKey()).add(((Number) figure.getValue()).doubleValue());
        }
      }
    }
    JsonArray all = new JsonArray();
    reports.forEach((name, report) -> all.add(report.with("manager", name).toJson()));
    return new JsonObject()
        .put("scenario", "cluster")
        .put("plan", plan.toJson())
        .put("managers", all);
  }

  private JsonObject once(String manager, ClusterPlan run)
      throws IOException, InterruptedException {
    Consumer<String> steps = step -> progress.accept("  " + step);
    if (manager.equals(EtcdCluster.NAME)) {
      return EtcdCluster.measure(run, steps);
    }
    List<String> line = ClusterRun.command(manager, 0, freePorts(NODES), run);
    Process process = new ProcessBuilder(line).redirectErrorStream(true).start();
    try (BufferedReader output = process.inputReader()) {
      String found = null;
      String problem = "no output";
      for (String said = output.readLine(); said != null; said = output.readLine()) {
        if (said.startsWith(PROGRESS)) {
          steps.accept(said.substring(PROGRESS.length()));
        }
        found = said.startsWith(FIGURES) ? said.substring(FIGURES.length()) : found;
        problem = said.startsWith(PROBLEM) ? said.substring(PROBLEM.length()) : problem;
      }
      if (found == null) {
        throw new IOException("the benchmark with " + manager + " did not finish: " + problem);
      }
      return new JsonObject(found);
    } finally {
      process.destroyForcibly().waitFor();
    }
  }

  static List<Integer> freePorts(int count) throws IOException {
    List<ServerSocket> sockets = new ArrayList<>();
    try {
      for (int i = 0; i < count; i++) {
        sockets.add(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
      }
      return sockets.stream().map(ServerSocket::getLocalPort).toList();
    } finally {
      for (ServerSocket socket : sockets) {
        socket.close();
      }
    }
  }
}
