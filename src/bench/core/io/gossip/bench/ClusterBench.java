package io.gossip.bench;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * Compares cluster managers, each with three processes and a clustered event bus: how soon the
 * cluster forms, how soon a new consumer is reachable, and how long messages still go to a killed
 * node.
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
   * Creates a benchmark of all rows.
   *
   * @throws IllegalArgumentException if one of the managers is not on the class path
   */
  public ClusterBench(List<String> managers, Consumer<String> progress) {
    this(managers, ClusterPlan.defaults(), progress);
  }

  /**
   * A benchmark of the rows of a plan. The managers may include {@code etcd} and {@code
   * gossip-unclustered}, and {@code NAME@JAR} runs a manager from another build.
   *
   * @throws IllegalArgumentException if one of the managers is not available
   */
  public ClusterBench(List<String> managers, ClusterPlan plan, Consumer<String> progress) {
    for (String manager : managers) {
      if (manager.equals(EtcdCluster.NAME)) {
        EtcdCluster.program();
      } else {
        String[] kindAndJar = manager.split("@", 2);
        if (!kindAndJar[0].equals(UnclusteredMember.NAME)) {
          ClusterKind.named(kindAndJar[0]);
        }
        if (kindAndJar.length > 1 && !Files.isRegularFile(Path.of(kindAndJar[1]))) {
          throw new IllegalArgumentException(
              "--managers must name an existing jar after @, was \"" + manager + "\"");
        }
      }
    }
    this.plan = plan;
    this.managers = List.copyOf(managers);
    this.progress = progress;
  }

  /** Returns the figures of each manager over this many rounds. Each round starts new clusters. */
  public JsonObject run(int repeat) throws IOException, InterruptedException {
    return run(repeat, new ClusterResults(null));
  }

  /** Like {@link #run(int)}, but adds each run to the results in a file, which need not exist. */
  public JsonObject run(int repeat, Path file) throws IOException, InterruptedException {
    return run(repeat, new ClusterResults(file));
  }

  private JsonObject run(int repeat, ClusterResults results)
      throws IOException, InterruptedException {
    for (int round = 1; round <= repeat; round++) {
      progress.accept("round " + round + " of " + repeat);
      round(Turns.order(managers, round), results);
    }
    return results.toJson();
  }

  /**
   * Starts the clusters one after the other, and then lets them take short turns. The speed of a
   * shared machine varies from second to second, which thus affects all of them alike.
   */
  private void round(List<String> order, ClusterResults results)
      throws IOException, InterruptedException {
    Deque<Map.Entry<String, ChildProcess>> running = new ArrayDeque<>();
    try {
      for (String manager : order) {

        if (manager.equals(EtcdCluster.NAME)) {
          results.add(manager, plan, EtcdCluster.measure(inNewDirectory(), steps(manager)));
        } else {
          running.add(Map.entry(manager, started(manager)));
        }
      }
      while (!running.isEmpty()) {
        String manager = running.getFirst().getKey();
        ChildProcess node = running.getFirst().getValue();
        Optional<JsonObject> figures = Turns.grant(node, manager, steps(manager));
        if (figures.isEmpty()) {
          running.add(running.getFirst());
        } else {
          results.add(manager, plan, figures.get());
          node.close();
        }
        running.removeFirst();
      }
    } finally {
      running.forEach(cluster -> cluster.getValue().close());
    }
  }

  private Consumer<String> steps(String manager) {
    return step -> progress.accept("  " + manager + ": " + step);
  }

  /** Starts a cluster, again if its caller has become the leader, and runs its first turn. */
  private ChildProcess started(String manager) throws IOException {
    for (int start = 0; start < MAX_STARTS; start++) {
      ChildProcess node = Turns.launch(command(manager));
      if (Turns.grant(node, manager, steps(manager)).isEmpty()) {
        return node;
      }
      node.close();
      steps(manager).accept("starting again, because the calling node is the leader");
    }
    throw new IOException(
        "the calling node of " + manager + " became the leader in " + MAX_STARTS + " starts");
  }

  private List<String> command(String manager) throws IOException {
    String[] kindAndJar = manager.split("@", 2);
    ClusterPlan own = inNewDirectory();
    if (kindAndJar[0].equals(UnclusteredMember.NAME)) {
      own = own.within(UnclusteredMember.ROWS);
    }
    List<String> command = ClusterRun.command(kindAndJar[0], 0, freePorts(NODES), own);
    if (kindAndJar.length > 1) {
      command.set(command.indexOf("-cp") + 1, kindAndJar[1]);
    }
    return command;
  }

  private ClusterPlan inNewDirectory() {
    return plan.in(plan.directory().resolve(UUID.randomUUID().toString()));
  }

  /** Below the ephemeral range, so that no outgoing connection takes one before its node starts. */
  public static List<Integer> freePorts(int count) throws IOException {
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
