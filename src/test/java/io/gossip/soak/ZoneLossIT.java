package io.gossip.soak;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.NoRetry;
import io.gossip.Seeds;
import io.gossip.bench.Samples;
import io.gossip.monitoring.health.Finding;
import io.gossip.monitoring.health.Health;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Nine durable nodes in three zones lose the zone of the Raft leader under load. With {@code
 * -Dlong}, they then lose each of the other zones. The load comes from one node per zone, or from
 * all with {@code -Dcallers=3}. The test prints the measured times. Only {@code -Dlong} enforces
 * them, because they need a machine that is not overloaded.
 */
@EnabledIfSystemProperty(
    named = "full",
    matches = "true",
    disabledReason = "needs deploy/test.sh --suite soak")
@Timeout(900)
@NoRetry
class ZoneLossIT {
  private static final List<String> ZONES = List.of("a", "b", "c");
  private static final int NODES_PER_ZONE = 3;
  private static final int ENTRIES = 200;
  private static final boolean LONG = System.getProperty("long") != null;
  private static final int CALLERS_PER_ZONE = Integer.getInteger("callers", 1);
  private static final int THINK_MILLIS = 200;
  private static final double MAX_SECONDS = 180;
  private static final double MAX_BUS_SECONDS = LONG ? 1 : MAX_SECONDS;
  private static final double MAX_DATA_SECONDS = LONG ? 3 : MAX_SECONDS;
  private static final double MAX_KEYS_SECONDS = LONG ? 12 : MAX_SECONDS;

  /** Requests go round the nodes in turn, so two rounds cannot miss a zone by chance. */
  private static final int AVOIDING_REQUESTS = 2 * ZONES.size() * NODES_PER_ZONE;

  private final Map<String, List<NodeProcess>> zones = new HashMap<>();
  private Cluster cluster;
  private Workload workload;

  @Test
  void servicesContinueWithoutAZone() throws Exception {
    String problem = Network.problem();
    assumeTrue(problem.isEmpty(), problem);
    try (Cluster nodes =
            new Cluster(
                Path.of("target", "soak", "zones"),
                new Network(true, ZONES.size() * NODES_PER_ZONE));
        Workload load =
            new Workload(nodes, ENTRIES, new SplittableRandom(Seeds.first()), THINK_MILLIS)) {
      cluster = nodes;
      workload = load;
      // The first voters are all in one zone, so two seats have to move.
      start(ZONES.subList(0, 1));
      cluster.fill(ENTRIES, Workload.VALUE_BYTES);
      start(ZONES.subList(1, 3));
      for (NodeProcess node : cluster.nodes()) {
        node.startServices();
      }
      awaitSpreadVoters();
      for (NodeProcess node : callers(cluster.nodes())) {
        node.startRequests();
        workload.attach(node);
      }
      int first = ZONES.indexOf(zoneOf(awaitFullService()));
      for (int i = 0; i < (LONG ? ZONES.size() : 1); i++) {
        if (i > 0) {
          cluster.network().heal();
          awaitFullService();
        }
        lose(ZONES.get((first + i) % ZONES.size()));
      }
      cluster.network().heal();
      workload.verify();
      Cluster.log("%s", workload.counts());
    }
  }

  /** The first node of each zone has a dashboard. */
  private void start(List<String> names) throws IOException, InterruptedException {
    List<Cluster.Template> templates = new ArrayList<>();
    for (String zone : names) {
      Cluster.Template node =
          Cluster.Template.current(96)
              .withDataDirectory()
              .with(JsonObject.of("gossip", JsonObject.of("tags", JsonObject.of("zone", zone))));
      templates.add(
          node.with(
              JsonObject.of(
                  "web", JsonObject.of("host", "0.0.0.0", "port", NodeProcess.WEB_PORT))));
      templates.addAll(List.of(node, node));
    }
    List<NodeProcess> added = cluster.start(templates);
    for (int i = 0; i < names.size(); i++) {
      zones.put(names.get(i), added.subList(i * NODES_PER_ZONE, (i + 1) * NODES_PER_ZONE));
    }
  }

  private String zoneOf(Object name) {
    return ZONES.stream()
        .filter(zone -> names(zones.get(zone)).contains(name.toString()))
        .findAny()
        .orElse("");
  }

  private static Set<String> names(List<NodeProcess> nodes) {
    return Set.copyOf(nodes.stream().map(NodeProcess::name).toList());
  }

  /** Waits until each zone has a voter and each node gets requests. Returns the leader. */
  private NodeProcess awaitFullService() throws InterruptedException, IOException {
    long since = System.currentTimeMillis();
    cluster.await(
        "all nodes to answer the requests of all others",
        () -> {
          for (NodeProcess node : callers(cluster.nodes())) {
            JsonObject answers = node.answers();
            if (names(cluster.nodes()).stream().anyMatch(n -> answers.getLong(n, 0L) < since)) {
              return false;
            }
          }
          return true;
        });
    NodeProcess any = cluster.nodes().get(0);
    awaitSpreadVoters();
    cluster.await(
        "keys in each zone", () -> Set.copyOf(zonesOf(any.owners())).equals(Set.copyOf(ZONES)));
    workload.awaitProgress(cluster.nodes(), 2);
    return cluster.awaitFaultTolerance();
  }

  private void awaitSpreadVoters() throws InterruptedException {
    NodeProcess any = cluster.nodes().get(0);
    cluster.await(
        "one voter in each zone",
        () -> zonesOf(any.voting().getJsonArray("voters", new JsonArray())).equals(ZONES));
  }

  private List<NodeProcess> callers(List<NodeProcess> nodes) {
    return nodes.stream()
        .filter(node -> zones.get(zoneOf(node)).indexOf(node) >= NODES_PER_ZONE - CALLERS_PER_ZONE)
        .toList();
  }

  private List<String> zonesOf(JsonArray nodes) {
    return nodes.stream().map(this::zoneOf).sorted().toList();
  }

  private void lose(String zone) throws Exception {
    List<NodeProcess> lost = zones.get(zone);
    List<NodeProcess> others = cluster.nodes().stream().filter(n -> !lost.contains(n)).toList();
    String leader = others.get(0).voting().getString("leader");
    Cluster.log("Dropping the packets of zone %s: %s. The leader is %s", zone, lost, leader);
    workload.longestWait(others);
    cluster.network().isolate(lost.stream().map(NodeProcess::address).toList());
    long cutAt = System.currentTimeMillis();

    cluster.await(
        "the zone to be declared failed",
        () -> {
          namesOnce(zone, health(others.get(0)));
          for (NodeProcess node : others) {
            if (node.number("nodes") > others.size()) {
              return false;
            }
          }
          return true;
        });
    long failedAt = System.currentTimeMillis();
    Cluster.log("  declared failed on all other nodes after %.2f s", since(cutAt));

    for (NodeProcess node : callers(others)) {
      cluster.await("each key to answer", () -> !zonesOf(node.owners()).contains(zone));
    }
    double keyed = since(failedAt);
    Cluster.log("  every key has answered each caller %.2f s after that", keyed);

    cluster.await("one finding about the zone", () -> reportsOutage(zone, health(others.get(0))));
    health(others.get(0)).findings().forEach(each -> Cluster.log("  finding: %s", each.line()));

    workload.awaitProgress(others, 2);
    double data = workload.longestWait(others);
    Cluster.log("  the longest wait for a map or counter was %.2f s", data);

    Samples.report("gossip", "failed", (failedAt - cutAt) / 1e3);
    Samples.report("gossip", "keys", keyed);
    Samples.report("gossip", zone.equals(zoneOf(leader)) ? "data, leader lost" : "data", data);
    for (NodeProcess caller : callers(others)) {
      assertAvoided(zone, caller, cutAt, failedAt);
    }
    assertTrue(data < MAX_DATA_SECONDS, "shared data resumed after " + data + " s");
    double moved = (failedAt - cutAt) / 1_000.0 + keyed;
    assertTrue(moved < MAX_KEYS_SECONDS, "keyed services resumed after " + moved + " s");
  }

  /**
   * Requires a series of answered requests while the caller still lists the whole zone. This
   * compares the order of events in one process, which does not depend on the machine's speed.
   */
  private void assertAvoided(String zone, NodeProcess caller, long cutAt, long failedAt)
      throws InterruptedException {
    List<JsonObject> requests = new ArrayList<>();
    cluster.await("requests to end", () -> requests.addAll(caller.requests(cutAt, failedAt)));
    long lostAt = cutAt;
    int series = 0;
    int longest = 0;
    for (JsonObject request : requests) {
      if (request.getString("answeredBy").isEmpty()) {
        lostAt = request.getLong("sentAt");
        series = 0;
      } else if (names(zones.get(zone)).stream()
          .allMatch(request.getJsonArray("nodes")::contains)) {
        longest = Math.max(longest, ++series);
      }
    }
    double seconds = (lostAt - cutAt) / 1e3;
    Samples.report("gossip", "last request", seconds);
    Cluster.log(
        "  %s sent its last unanswered request after %.2f s, and %d in a row avoided the zone"
            + " before a failure",
        caller, seconds, longest);
    assertTrue(
        longest >= AVOIDING_REQUESTS,
        caller + " sent requests to the zone until it was declared failed");
    assertTrue(seconds < MAX_BUS_SECONDS, caller + " lost requests for " + seconds + " s");
  }

  private static List<Finding> namesOnce(String zone, Health health) {
    List<Finding> naming =
        health.findings().stream()
            // The warning about a crowded zone can last for a moment after the seats have moved.
            .filter(each -> zone.equals(each.tags().get("zone")))
            .filter(each -> !each.code().equals("zone-quorum"))
            .toList();
    assertTrue(naming.size() <= 1, naming::toString);
    return naming;
  }

  private boolean reportsOutage(String zone, Health health) throws IOException {
    List<Finding> naming = namesOnce(zone, health);
    if (naming.isEmpty() || !names(zones.get(zone)).equals(Set.copyOf(naming.get(0).members()))) {
      throw new IOException(health.toString());
    }
    return true;
  }

  private static Health health(NodeProcess node) throws IOException, InterruptedException {
    return Health.ofJson(node.json("/api/v1/health", 10));
  }

  private static double since(long epochMillis) {
    return (System.currentTimeMillis() - epochMillis) / 1e3;
  }
}
