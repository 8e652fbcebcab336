package io.gossip.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.bench.Samples;
import io.gossip.harness.Processes;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures what each {@link Platform} costs, for {@code src/bench/bench.sh platforms}. The clusters
 * of all platforms run at the same time, so that other load on the machine affects them equally.
 */
@Timeout(value = 1_800, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class PlatformCostsIT {
  private static final int WARM_UP_ROUNDS = 10;
  private static final int ROUNDS = 40;
  private static final int CRASHES = 3;
  private static final int IDLE_SECONDS = 600;

  private final Map<Layout, Pods> clusters = new HashMap<>();
  private boolean warmingUp;
  private FaultyNetwork network;

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path folder;

  private record Layout(Platform platform, int processes, int nodesPerProcess) {
    int members() {
      return processes * nodesPerProcess;
    }

    void report(String what, double sample) {
      Samples.report(platform.name(), what + " of " + members(), sample);
    }

    List<String> hosts() {
      String cluster = (platform.sidecar ? "s" : "") + (platform.udp ? "udp" : "tcp") + members();
      return IntStream.range(0, processes).mapToObj(i -> cluster + "h" + i).toList();
    }
  }

  /** The totals of a cluster's processes since their start. */
  private record Usage(long nanos, long sentBytes, long cpuMillis) {}

  @BeforeEach
  void onlyOnRequest() {
    assumeTrue(Boolean.getBoolean("long"), "needs ./mvnw verify -Dlong");
  }

  private void start(List<Layout> layouts) throws Exception {
    network = Pods.network(layouts.stream().flatMap(layout -> layout.hosts().stream()).toList());
    for (Layout layout : layouts) {
      Pods pods = new Pods(network, layout.hosts(), folder);
      clusters.put(layout, pods);
      pods.runOn(layout.platform());
      for (String host : pods.hosts) {
        pods.startNodes(host, layout.nodesPerProcess(), gossip -> {});
      }
      pods.awaitReady();
    }
  }

  @AfterEach
  void stop() throws IOException {
    clusters.values().forEach(Pods::close);
    if (network != null) {
      network.close();
    }
  }

  @Test
  void updates() throws Exception {
    List<Layout> layouts =
        Stream.of(Platform.values()).map(platform -> new Layout(platform, 5, 1)).toList();
    start(layouts);
    for (int round = -WARM_UP_ROUNDS; round < ROUNDS; round++) {
      warmingUp = round < 0;
      for (Layout layout : layouts) {
        update(layout, layout.hosts().get(Math.floorMod(round, 5)), "v" + round);
      }
    }
  }

  @Test
  void crashes() throws Exception {
    List<Layout> layouts =
        Stream.of(Platform.NO_UDP, Platform.SIDECAR, Platform.SIDECAR_NO_UDP)
            .map(platform -> new Layout(platform, 5, 1))
            .toList();
    start(layouts);
    for (int victim = 0; victim < CRASHES; victim++) {
      for (Layout layout : layouts) {
        crash(layout, victim);
      }
    }
  }

  private void update(Layout layout, String origin, String news) throws Exception {
    Pods pods = clusters.get(layout);
    long began = pods.command(origin, "tag " + news).getLong("began");
    Thread.sleep(100); // Polling would compete with the update for the CPU.
    record("tag", layout, latest(pods, pods.hosts, "taggedAt", news) - began);

    JsonObject registered = pods.command(origin, "consume " + news);
    record("consumer", layout, registered.getLong("ended") - registered.getLong("began"));
    for (String host : pods.hosts) {
      JsonObject report = pods.command(host, "request " + news);
      assertThat(report.getJsonArray("errors")).as(host).isEmpty();
      assertThat(report.getJsonObject("failedAt").fieldNames()).as(host).isEmpty();
    }
  }

  private void crash(Layout layout, int index) throws Exception {
    Pods pods = clusters.get(layout);
    String victim = pods.hosts.get(index);
    List<String> others = pods.hosts.subList(index + 1, pods.hosts.size());
    long began = System.nanoTime();
    Processes.kill(pods.process(victim));
    Thread.sleep(1_000);
    record("crash", layout, latest(pods, others, "failedAt", victim) - began);
  }

  private static long latest(Pods pods, List<String> hosts, String field, String key)
      throws Exception {
    long latest = Long.MIN_VALUE;
    for (String host : hosts) {
      latest = Math.max(latest, pods.awaitTime(host, field, key));
    }
    return latest;
  }

  private void record(String what, Layout layout, long nanos) {
    if (!warmingUp) {
      layout.report(what, nanos / 1e6);
    }
  }

  @Test
  void tenIdleMinutesCauseNoWarning() throws Exception {
    List<Layout> layouts =
        List.of(
            new Layout(Platform.NO_UDP, 3, 10),
            new Layout(Platform.PLAIN, 5, 1),
            new Layout(Platform.NO_UDP, 5, 1),
            new Layout(Platform.SIDECAR_NO_UDP, 5, 1));
    start(layouts);
    Thread.sleep(30_000);
    Map<Layout, Usage> before = new HashMap<>();
    Map<String, Integer> startupWarnings = new HashMap<>();
    for (Layout layout : layouts) {
      before.put(layout, usage(clusters.get(layout)));
      for (String host : layout.hosts()) {
        startupWarnings.put(host, clusters.get(layout).warnings(host).size());
      }
    }

    Thread.sleep(IDLE_SECONDS * 1_000L);

    for (Layout layout : layouts) {
      report(layout, before.get(layout), usage(clusters.get(layout)));
    }
    SoftAssertions all = new SoftAssertions();
    for (Layout layout : layouts) {
      Pods pods = clusters.get(layout);
      for (String host : pods.hosts) {
        all.assertThat(pods.warnings(host).stream().skip(startupWarnings.get(host)))
            .as(host)
            .isEmpty();
        JsonObject health = pods.health(host);
        all.assertThat(health.getString("status")).as("%s: %s", host, health).isIn("ok", "notice");
      }
    }
    all.assertAll();
  }

  private void report(Layout layout, Usage before, Usage after) throws IOException {
    int members = layout.members();
    double memberSeconds = members * (after.nanos() - before.nanos()) / 1e9;
    // The traffic between the nodes of one process does not cross the interface.
    double toAllPairs = (members - 1.0) / (members - layout.nodesPerProcess());
    long connections = 0;
    for (String host : layout.hosts()) {
      connections += connections(clusters.get(layout).process(host));
    }
    layout.report("traffic", (after.sentBytes() - before.sentBytes()) * toAllPairs / memberSeconds);
    layout.report("connections", (double) connections / members);
    layout.report("cpu", (after.cpuMillis() - before.cpuMillis()) / memberSeconds);
  }

  private static Usage usage(Pods pods) throws IOException {
    long bytes = 0;
    long cpu = 0;
    for (String host : pods.hosts) {
      Process process = pods.process(host);
      cpu += process.info().totalCpuDuration().orElseThrow().toMillis();
      for (List<String> device : table(process, "dev")) {
        bytes += device.get(0).equals("eth0:") ? Long.parseLong(device.get(9)) : 0;
      }
    }
    return new Usage(System.nanoTime(), bytes, cpu);
  }

  /** Counts the established TCP sockets of a process, without those of its sidecar. */
  private static long connections(Process process) throws IOException {
    Set<String> descriptors = new HashSet<>();
    try (Stream<Path> open = Files.list(Path.of("/proc/" + process.pid() + "/fd"))) {
      for (Path descriptor : open.toList()) {
        try {
          descriptors.add(Files.readSymbolicLink(descriptor).toString());
        } catch (IOException closedMeanwhile) {
          // A closed descriptor is not counted.
        }
      }
    }
    return Stream.concat(table(process, "tcp").stream(), table(process, "tcp6").stream())
        .filter(socket -> socket.get(3).equals("01"))
        .filter(socket -> descriptors.contains("socket:[" + socket.get(9) + "]"))
        .count();
  }

  private static List<List<String>> table(Process process, String name) throws IOException {
    return Files.readAllLines(Path.of("/proc/" + process.pid() + "/net/" + name)).stream()
        .map(line -> List.of(line.strip().split("\\s+")))
        .toList();
  }
}
