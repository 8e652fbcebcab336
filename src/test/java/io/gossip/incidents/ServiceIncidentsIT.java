package io.gossip.incidents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.NoRetry;
import io.gossip.cli.NetworkNamespaces;
import io.gossip.faults.FaultyNetwork;
import io.gossip.harness.Poll;
import io.gossip.harness.ProcessCluster;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Causes every {@link Outage} at once on two nodes and an agent; see {@link OutageWatch}. With
 * {@code -Dlong}, the outages last a minute. A failed test keeps the node logs.
 */
@NoRetry
class ServiceIncidentsIT {
  private static final String AGENT = "agent";
  private static final Duration MINIMUM =
      Duration.ofSeconds(System.getProperty("long") == null ? 0 : 60);

  private final List<Host> nodes = new ArrayList<>();
  private final ProcessCluster<Host> members =
      new ProcessCluster<>(new Poll(MINIMUM.plusMinutes(2), 400));
  private final List<OutageWatch> watches = new ArrayList<>();

  @Test
  @Timeout(600)
  void everyOutageIsReportedByNameAndClears(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder)
      throws Exception {
    String problem = NetworkNamespaces.problem();
    assumeTrue(problem.isEmpty(), "needs root and iproute2 for network namespaces: " + problem);
    ProcessCluster.log("Node logs: %s", folder);
    try (FaultyNetwork network = new FaultyNetwork(List.of(ShopApp.FIRST, ShopApp.SECOND, AGENT))) {
      try {
        start(network, folder);
        await("a healthy cluster", health -> allCallsWork() && allOk(health) && allServe());
        for (Outage outage : Outage.values()) {
          watches.add(new OutageWatch(outage, nodes, MINIMUM));
        }
        await("every outage to clear", health -> watches.stream().allMatch(OutageWatch::cleared));
        await("a healthy cluster", health -> allCallsWork() && allOk(health));
      } finally {
        members.kill(members.all());
      }
    }
  }

  private void start(FaultyNetwork network, Path folder) throws IOException {
    List<String> names = List.of(ShopApp.FIRST, ShopApp.SECOND);
    for (String name : names) {
      String address = network.address(name);
      JsonObject gossip =
          JsonObject.of("name", name, "host", address, "encrypt", "none", "storage", false)
              .put("seeds", names.stream().map(network::address).toList())
              .put("tags", JsonObject.of("role", "shop"));
      JsonObject web = JsonObject.of("host", address, "port", Host.WEB_PORT);
      List<String> main =
          List.of(ShopApp.class.getName(), JsonObject.of("gossip", gossip, "web", web).encode());
      nodes.add(
          new Host(name, Files.createDirectory(folder.resolve(name)), network, main, Map.of()));
    }
    nodes.forEach(members::add);
    members.add(
        Host.agent(AGENT, Files.createDirectory(folder.resolve(AGENT)), network, ShopApp.FIRST));
    for (Host member : members.all()) {
      member.start();
    }
  }

  private boolean allCallsWork() {
    return Stream.<Enum<?>[]>of(Outage.values(), ShopApp.Rejection.values())
        .flatMap(Arrays::stream)
        .allMatch(
            call ->
                OutageWatch.sinceSuccess(nodes, call)
                    .filter(ago -> ago.toSeconds() < 2)
                    .isPresent());
  }

  private boolean allOk(List<JsonObject> health) {
    return health.stream()
        .allMatch(
            each ->
                Oracle.status(each).equals("ok")
                    && each.getInteger("alive") == members.all().size());
  }

  /** Used only to time the faults: those of the second node need its keys. */
  private boolean allServe() {
    String list = nodes.get(0).get("/api/v1/services").join().orElse(JsonObject.of()).encode();
    return list.contains("\"share\":0.5") && !list.contains("\"share\":1.0");
  }

  private void await(String what, Predicate<List<JsonObject>> condition)
      throws InterruptedException {
    members.await(
        what,
        () -> {
          List<JsonObject> health = observe();
          return health.size() == members.all().size() && condition.test(health);
        },
        () -> ": " + watches + " " + health());
    ProcessCluster.log("Reached %s", what);
  }

  private List<JsonObject> observe() {
    long askedAt = System.nanoTime();
    List<JsonObject> health = health();
    // A member that hides an outage by not responding must not stop the clock.
    for (OutageWatch watch : watches) {
      assertEquals(members.all().size(), health.size(), "members that serve their health");
      watch.observe(health, askedAt);
    }
    for (String name : watches.isEmpty() ? List.<String>of() : ShopApp.REJECTING) {
      assertEquals(
          List.of(),
          health.stream().flatMap(each -> OutageWatch.naming(name, each)).toList(),
          "findings about errors that a handler returns on purpose");
    }
    return health;
  }

  private List<JsonObject> health() {
    List<CompletableFuture<Optional<JsonObject>>> replies =
        members.running().stream().map(member -> member.get("/api/v1/health")).toList();
    return replies.stream()
        .flatMap(reply -> reply.join().stream())
        .filter(health -> health.containsKey("findings"))
        .toList();
  }
}
