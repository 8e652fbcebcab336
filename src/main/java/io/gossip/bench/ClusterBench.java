package io.gossip.bench;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * Three processes with a clustered event bus, by one cluster manager after the other: how soon they
 * are one, how soon a consumer is known, and how long messages go to a node that was killed.
 */
public final class ClusterBench {
  /**
   * The same for every manager. With a parallelism of 1, the default on two cores, Hazelcast starts
   * a thread for each callback. It also asks for the module options, for its best performance.
   */
  static final List<String> FLAGS =
      List.of(
          "-Xmx1g",
          "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn",
          "-Djava.util.concurrent.ForkJoinPool.common.parallelism="
              + Math.max(2, Runtime.getRuntime().availableProcessors() - 1),
          "--add-modules=java.se",
          "--add-exports=java.base/jdk.internal.ref=ALL-UNNAMED",
          "--add-opens=java.base/java.lang=ALL-UNNAMED",
          "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED",
          "--add-opens=java.management/sun.management=ALL-UNNAMED",
          "--add-opens=jdk.management/com.sun.management.internal=ALL-UNNAMED");

  static final int NODES = 3;
  private static final int MAX_STARTS = 10;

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

  /** The figures of each manager, from this many rounds that each start new clusters. */
  public JsonObject run(int repeat) throws IOException, InterruptedException {
    return run(repeat, new ClusterResults(null));
  }

  /** Like {@link #run(int)}, but adds each run to the results in a file, which need not exist. */
  public JsonObject run(int repeat, Path file) throws IOException, InterruptedException {
    return run(repeat, new ClusterResults(file));
  }

  private JsonObject run(int repeat, ClusterResults results)
      throws IOException, InterruptedException {
    List<String> order = new ArrayList<>(managers);
    for (int round = 1; round <= repeat; round++) {
      progress.accept("round " + round + " of " + repeat);
      round(order, results);
      Collections.rotate(order, -1);
    }
    return results.toJson();
  }

  /**
   * Starts the clusters one after the other, and then lets them take short turns. The speed of a
   * shared machine varies from second to second, which thus affects all of them alike.
   */
  private void round(List<String> order, ClusterResults results)
      throws IOException, InterruptedException {
    Deque<ClusterProcess> running = new ArrayDeque<>();
    try {
      for (String manager : order) {
        Consumer<String> steps = step -> progress.accept("  " + manager + ": " + step);
        if (manager.equals(EtcdCluster.NAME)) {
          results.add(manager, plan, EtcdCluster.measure(inNewDirectory(), steps));
        } else {
          running.add(started(manager, steps));
        }
      }
      while (!running.isEmpty()) {
        ClusterProcess next = running.getFirst();
        if (next.turn()) {
          running.add(next);
        } else {
          results.add(next.manager(), plan, next.figures());
        }
        running.removeFirst();
      }
    } finally {
      running.forEach(ClusterProcess::close);
    }
  }

  /** Starts a cluster, again if its caller has become the leader, and runs its first turn. */
  private ClusterProcess started(String manager, Consumer<String> steps)
      throws IOException, InterruptedException {
    for (int start = 0; start < MAX_STARTS; start++) {
      List<String> command = ClusterRun.command(manager, 0, freePorts(NODES), inNewDirectory());
      ClusterProcess process = new ClusterProcess(manager, command, steps);
      if (process.turn()) {
        return process;
      }
      process.figures(); // throws if the run has failed
      steps.accept("starting again, because the calling node is the leader");
    }
    throw new IOException(
        "the calling node of " + manager + " became the leader in " + MAX_STARTS + " starts");
  }

  private ClusterPlan inNewDirectory() {
    return plan.in(plan.directory().resolve(UUID.randomUUID().toString()));
  }

  /** Below the ephemeral range, so that no outgoing connection takes one before its node starts. */
  static List<Integer> freePorts(int count) throws IOException {
    List<ServerSocket> sockets = new ArrayList<>();
    try {
      for (int port = new Random().nextInt(10_000, 30_000); sockets.size() < count; port++) {
        try {
          sockets.add(new ServerSocket(port, 1, InetAddress.getLoopbackAddress()));
        } catch (BindException inUse) {
          // The next port may be free.
        }
      }
      return sockets.stream().map(ServerSocket::getLocalPort).toList();
    } finally {
      for (ServerSocket socket : sockets) {
        socket.close();
      }
    }
  }
}
