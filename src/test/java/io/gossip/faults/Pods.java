package io.gossip.faults;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.ChildJvm;
import io.gossip.Owner;
import io.gossip.cli.NetworkNamespaces;
import io.gossip.harness.OnHost;
import io.gossip.harness.Poll;
import io.gossip.integration.cluster.ClusteredBusOptions;
import io.gossip.integration.cluster.GossipClusterOptions;
import io.gossip.interop.InstalledProgram;
import io.gossip.node.GossipOptions;
import io.gossip.web.WebOptions;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Consumer;

/** The hosts of one cluster on a {@link Platform}, and the processes that run on them. */
final class Pods implements AutoCloseable {
  /** A bound against hanging, not a target: the machine may be busy. */
  private static final int PATIENCE_SECONDS = 180;

  private static final int WEB_PORT = 8081;

  final List<String> hosts;

  private final FaultyNetwork network;
  private final Path folder;
  private final Map<String, Sidecar> sidecars = new HashMap<>();
  private final Map<String, OnHost> processes = new HashMap<>();

  Pods(FaultyNetwork network, List<String> hosts, Path folder) {
    this.network = network;
    this.hosts = hosts;
    this.folder = folder;
  }

  /** Creates a network, or skips the test if that is not possible. */
  static FaultyNetwork network(List<String> hosts) throws IOException, InterruptedException {
    String problem = NetworkNamespaces.problem();
    assumeTrue(problem.isEmpty(), "network namespaces need root and iproute2: " + problem);
    InstalledProgram.assume("nft");
    return new FaultyNetwork(hosts);
  }

  static void await(String what, Callable<Boolean> condition) throws Exception {
    new Poll(Duration.ofSeconds(PATIENCE_SECONDS), 50).untilEqual(what, true, condition);
  }

  void runOn(Platform platform) throws Exception {
    for (String host : hosts) {
      if (!platform.udp) {
        network.dropAllUdp(host);
      }
      if (platform.sidecar) {
        sidecars.put(host, new Sidecar(network, host, folder));
        sidecar(host).start();
      }
    }
  }

  Sidecar sidecar(String host) {
    return sidecars.get(host);
  }

  Process process(String name) {
    return processes.get(name).process().orElseThrow();
  }

  void signal(String name, String signal) throws IOException, InterruptedException {
    processes.get(name).signal(signal);
  }

  /** Starts a process under a name, which also names its log. */
  void start(String host, String name, ProcessBuilder command) throws IOException {
    command.directory(folder.toFile()).redirectError(folder.resolve(name + ".log").toFile());
    processes.computeIfAbsent(name, first -> new OnHost()).start(network.on(host, command));
  }

  /** Starts a {@link PodNode} that is named after its host. */
  void startNode(String host) throws IOException {
    startNodes(host, 1, gossip -> {});
  }

  /** Starts nodes in one process, with the options of the Kubernetes manifests. */
  void startNodes(String host, int count, Consumer<GossipOptions> changes) throws IOException {
    List<String> command =
        ChildJvm.command(
            "-Xmx256m",
            "-Dorg.slf4j.simpleLogger.showDateTime=true",
            "-Dorg.slf4j.simpleLogger.log.io.microraft=error",
            "-cp",
            ChildJvm.classPath(),
            PodNode.class.getName());
    List<String> seeds =
        hosts.stream().map(seed -> network.address(seed) + ":" + GossipOnHost.PORT).toList();
    for (int i = 0; i < count; i++) {
      GossipOptions gossip =
          new GossipOptions()
              .setName(i == 0 ? host : host + "-" + i)
              .setAdvertiseHost(network.address(host))
              .setPort(GossipOnHost.PORT + i)
              .setSeeds(seeds)
              .setEncrypt("MDEyMzQ1Njc4OWFiY2RlZg==")
              .setStorage(false);
      changes.accept(gossip);
      GossipClusterOptions options =
          new GossipClusterOptions()
              .setGossip(gossip)
              .setEventBus(new ClusteredBusOptions().setPlain(true))
              .setSharedData("memory")
              .setExpectNodes(hosts.size() * count / 2 + 1);
      if (i == 0) {
        options.setWeb(new WebOptions().setHost("0.0.0.0").setPort(WEB_PORT));
      }
      command.add(options.toJson().encode());
    }
    start(host, host, new ProcessBuilder(command));
  }

  /** Sends a command to a {@link PodNode}, which executes it as soon as it is ready. */
  JsonObject command(String host, String command) throws IOException {
    Process node = process(host);
    node.getOutputStream().write((command + "\n").getBytes(UTF_8));
    node.getOutputStream().flush();
    String report = node.inputReader().readLine();
    assertNotNull(report, host + " has exited; see " + folder);
    return new JsonObject(report);
  }

  JsonObject report(String host) throws IOException {
    return command(host, "report");
  }

  /** Waits until all nodes are ready. */
  void awaitReady() throws IOException {
    for (String host : hosts) {
      report(host);
    }
  }

  /** Waits until a node's report has an entry in a field, and returns the entry's time. */
  long awaitTime(String host, String field, String key) throws Exception {
    await(
        host + " reports " + field + " " + key,
        () -> report(host).getJsonObject(field).containsKey(key));
    return report(host).getJsonObject(field).getLong(key);
  }

  /** Returns the body of a successful response. */
  String http(String method, String host, int port, String path) throws IOException {
    URI uri = URI.create("http://" + network.address(host) + ":" + port + path);
    HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection();
    connection.setRequestMethod(method);
    if (path.startsWith("/api/")) {
      connection.setRequestProperty("authorization", Owner.authorization(uri.toString()));
    }
    connection.setConnectTimeout(PATIENCE_SECONDS * 1_000);
    connection.setReadTimeout(PATIENCE_SECONDS * 1_000);
    try (InputStream body = connection.getInputStream()) {
      return new String(body.readAllBytes(), UTF_8);
    } finally {
      connection.disconnect();
    }
  }

  JsonObject health(String host) throws IOException {
    return new JsonObject(http("GET", host, WEB_PORT, "/api/v1/health"));
  }

  /** Returns the codes of a node's health findings. */
  List<String> findings(String host) throws IOException {
    return health(host).getJsonArray("findings").stream()
        .map(finding -> ((JsonObject) finding).getString("code"))
        .toList();
  }

  List<String> warnings(String name) throws IOException {
    return Files.readAllLines(folder.resolve(name + ".log")).stream()
        .filter(line -> line.contains(" WARN ") || line.contains(" ERROR "))
        .toList();
  }

  @Override
  public void close() {
    try {
      processes.values().forEach(OnHost::end);
      for (OnHost process : processes.values()) {
        process.kill();
      }
      for (Sidecar sidecar : sidecars.values()) {
        sidecar.kill();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
