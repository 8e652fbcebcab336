package io.gossip.soak;

import io.gossip.ChildJvm;
import io.gossip.harness.ChildProcess;
import io.gossip.harness.Poll;
import io.gossip.harness.ProcessCluster;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Starts and stops node processes as an orchestrator does. A name returns only with its peer store,
 * which refuses any other.
 */
final class Cluster extends ProcessCluster<NodeProcess> implements AutoCloseable {
  static final int SIZE = 3;
  private static final String WITHOUT_MANAGER = "withoutManager";

  /** Detects hangs only, so it is far above what a busy machine needs. */
  static final long TIMEOUT_SECONDS = 300;

  private static final int FILL_BATCH = 500;

  /**
   * How nodes are started.
   *
   * @param graceSeconds how long a node may take to exit after SIGTERM
   * @param options overrides of the cluster manager's defaults
   */
  record Template(
      String classPath, int heapMiB, int graceSeconds, JsonObject options, boolean durable) {
    /** This build, with default options and the default grace period of Kubernetes. */
    static Template current(int heapMiB) {
      return new Template(ChildJvm.classPath(), heapMiB, 30, new JsonObject(), false);
    }

    /** Takes the product and its dependencies from an executable jar instead. */
    Template withJar(Path jar) throws URISyntaxException {
      Path application =
          Path.of(SoakNode.class.getProtectionDomain().getCodeSource().getLocation().toURI());
      return withClassPath(jar + File.pathSeparator + application);
    }

    Template withClassPath(String other) {
      return new Template(other, heapMiB, graceSeconds, options, durable);
    }

    Template withHandoverSeconds(int seconds) {
      return new Template(
          classPath,
          heapMiB,
          seconds + 10,
          options.copy().put("handoverMillis", seconds * 1_000),
          durable);
    }

    Template inMemory() {
      return new Template(classPath, heapMiB, graceSeconds, options, false);
    }

    Template withDataId(long id) {
      return new Template(
          classPath, heapMiB, graceSeconds, options.copy().put("dataId", id), durable);
    }

    Template with(JsonObject more) {
      return new Template(
          classPath, heapMiB, graceSeconds, options.copy().mergeIn(more, true), durable);
    }

    Template withDataDirectory() {
      return new Template(classPath, heapMiB, graceSeconds, options, true);
    }

    /** Runs durable members without a clustered Vert.x. */
    Template withoutManager() {
      return withDataDirectory().with(JsonObject.of(WITHOUT_MANAGER, true, "expectNodes", SIZE));
    }

    /** Keeps the peer store on a volume that survives restarts, as in the production checklist. */
    Template withPeerStore() {
      return with(JsonObject.of("storage", new JsonObject()));
    }
  }

  private final Path logs;
  private final Network network;
  private final Volumes volumes;
  private final Set<NodeProcess> durable = new HashSet<>();
  private final Thread cleanup = new Thread(this::destroy);
  private boolean keepsSeeds;

  Cluster(Path logs, boolean partitions) throws IOException, InterruptedException {
    this(logs, new Network(partitions));
  }

  /** Closing the cluster closes the network. */
  Cluster(Path logs, Network network) throws IOException {
    super(new Poll(Duration.ofSeconds(TIMEOUT_SECONDS), 100));
    this.logs = Files.createDirectories(logs);
    volumes = new Volumes(logs.resolve("data"));
    this.network = network;
    Runtime.getRuntime().addShutdownHook(cleanup);
    log("Node logs: %s", logs);
  }

  /** The nodes that have not been stopped or killed. */
  List<NodeProcess> nodes() {
    return running();
  }

  boolean isDurable(NodeProcess node) {
    return durable.contains(node);
  }

  Volumes volumes() {
    return volumes;
  }

  Network network() {
    return network;
  }

  /** Gives each later node its own address and those of all earlier nodes as seeds. */
  void keepSeeds() {
    keepsSeeds = true;
  }

  List<NodeProcess> start(Template template, int count) throws IOException, InterruptedException {
    return start(Collections.nCopies(count, template));
  }

  /** Starts nodes at the same time and waits for their readiness checks. */
  List<NodeProcess> start(List<Template> templates) throws IOException, InterruptedException {
    List<NodeProcess> added = new ArrayList<>();
    // New nodes must not join only each other.
    List<NodeProcess> seeds = running().isEmpty() ? added : running();
    for (Template template : templates) {
      added.add(launch(template, seeds));
    }
    await(
        added + " to become ready",
        () -> {
          // Probe every node in each round, because a probe starts the transfer of the data.
          boolean ready = true;
          for (NodeProcess node : added) {
            ready &= node.ready();
          }
          return ready;
        });
    log("  ready: %s", added);
    return added;
  }

  private NodeProcess launch(Template template, List<NodeProcess> seeds) throws IOException {
    String process = "node" + (all().size() + 1);
    boolean peerStore = template.options().containsKey("storage");
    String name = peerStore ? volumes.nextOwner().orElse(process) : process;
    Network.Address address =
        network.allocate(running().stream().map(NodeProcess::address).toList());
    Stream<Network.Address> seedAddresses =
        keepsSeeds
            ? Stream.concat(all().stream().map(NodeProcess::address), Stream.of(address))
            : seeds.stream().map(NodeProcess::address);
    JsonObject gossip =
        JsonObject.of(
                "name", name, "host", address.ip(), "port", address.port(), "storage", peerStore)
            .put("seeds", seedAddresses.map(seed -> seed.ip() + ":" + seed.port()).toList());
    if (!address.ip().equals("127.0.0.1")) {
      gossip.put("encrypt", "none");
    }
    JsonObject options =
        JsonObject.of("gossip", gossip, "expectNodes", 2, "joinMillis", TIMEOUT_SECONDS * 1_000)
            .mergeIn(template.options().copy(), true);
    if (peerStore) {
      Path volume = volumes.attach(name);
      options.getJsonObject("storage").put("file", volumes.peerStore(name).toString());
      if (template.durable()) {
        options.put("dataDirectory", volume.resolve("raft").toString());
      }

    } else if (template.durable()) {
      options.put("dataDirectory", volumes.attach(name).toString());
    }
    if (!options.containsKey(SoakNode.POSTGRES)) {
      options.put("sharedData", template.durable() ? "disk" : "memory");
    }
    Class<?> main = options.remove(WITHOUT_MANAGER) == null ? SoakNode.class : SoakMember.class;
    ProcessBuilder java =
        ChildProcess.java(
            template.heapMiB(),
            template.classPath(),
            "-Dvertx.disableFileCPResolving=true",
            main.getName(),
            options.encode());
    NodeProcess node = add(new NodeProcess(name, address, logs.resolve(process + ".log")));
    if (template.durable()) {
      durable.add(node);
    }
    node.start(network.on(address, java), line -> System.out.println(name + ": " + line));
    return node;
  }

  @Override
  public void stop(List<NodeProcess> leaving, int graceSeconds) {
    long start = System.nanoTime();
    super.stop(leaving, graceSeconds);
    leaving.forEach(node -> volumes.detach(node.name()));
    log("  stopped in %.1f s: %s", secondsSince(start), leaving);
  }

  @Override
  public void kill(List<NodeProcess> victims) throws InterruptedException {
    checkRunning();
    super.kill(victims);
    victims.forEach(node -> volumes.detach(node.name()));
    log("  killed: %s", victims);
  }

  /** Writes version 0 to the keys from 0. Writes are repeated, so this checks no availability. */
  void fill(int entries, int bytes) throws InterruptedException {
    long start = System.nanoTime();
    for (int key = 0; key < entries; key += FILL_BATCH) {
      int first = key;
      await(
          "the initial writes",
          () -> {
            running().get(0).put(first, Math.min(FILL_BATCH, entries - first), 0, bytes);
            return true;
          });
    }
    log("Wrote %,d entries of %,d bytes in %.1f s", entries, bytes, secondsSince(start));
  }

  /** Waits until the cluster tolerates the failure of any one node, and returns the leader. */
  NodeProcess awaitFaultTolerance() throws InterruptedException {
    List<NodeProcess> nodes = running();
    List<String> names = nodes.stream().map(NodeProcess::name).toList();
    Set<String> leaders = new HashSet<>();
    await(
        "all nodes to agree on a leader and " + SIZE + " running voters",
        () -> {
          leaders.clear();
          for (NodeProcess node : nodes) {
            node.number("size"); // The first call creates the Raft group.
            JsonObject voting = node.voting();
            JsonArray voters = voting.getJsonArray("voters", new JsonArray());
            if (voters.size() != SIZE
                || !voters.stream().allMatch(names::contains)
                || node.number("nodes") != names.size()) {
              throw new IOException(node + " of " + names + " reports " + voting);
            }
            leaders.add(voting.getString("leader"));
          }
          return leaders.size() == 1 && names.containsAll(leaders);
        });
    return nodes.get(names.indexOf(leaders.iterator().next()));
  }

  static double secondsSince(long nanoTime) {
    return (System.nanoTime() - nanoTime) / 1e9;
  }

  private void destroy() {
    try (network) {
      super.kill(all());
      volumes.deleteAll();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    Runtime.getRuntime().removeShutdownHook(cleanup);
    destroy();
  }
}
