package io.gossip.bench;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Three processes with a clustered event bus, by one cluster manager after the other: how soon they
 * are one, how soon a consumer is known, and how long messages go to a node that was killed.
 */
public final class ClusterBench {
  static final List<String> FLAGS = List.of("-Xmx512m");
  private static final int NODES = 3;
  private static final String FIGURES = "FIGURES ";

  /** How Java tells why it has ended. */
  private static final String PROBLEM = "Exception in thread \"main\" ";

  private final List<String> managers;
  private final Consumer<String> progress;

  /**
   * A bench.
   *
   * @throws IllegalArgumentException if one of the managers is not on the class path
   */
  public ClusterBench(List<String> managers, Consumer<String> progress) {
    managers.forEach(ClusterKind::named);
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
        for (Map.Entry<String, Object> figure : once(manager)) {
          report.field(figure.getKey()).add(((Number) figure.getValue()).doubleValue());
        }
      }
    }
    JsonArray all = new JsonArray();
    reports.forEach((name, report) -> all.add(report.with("manager", name).toJson()));
    return new JsonObject().put("scenario", "cluster").put("managers", all);
  }

  private static JsonObject once(String manager) throws IOException, InterruptedException {
    List<String> line = new ArrayList<>();
    line.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    line.addAll(FLAGS);
    line.addAll(List.of("-cp", System.getProperty("java.class.path"), ClusterRun.class.getName()));
    line.addAll(List.of(manager, "0"));
    freePorts().forEach(port -> line.add(String.valueOf(port)));
    Process process = new ProcessBuilder(line).redirectErrorStream(true).start();
    try {
      String found = null;
      String problem = "no output";
      for (String said : process.inputReader().lines().toList()) {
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

  private static List<Integer> freePorts() throws IOException {
    List<ServerSocket> sockets = new ArrayList<>();
    try {
      for (int i = 0; i < NODES; i++) {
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
