package io.gossip.soak;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.NoRetry;
import io.gossip.integration.cluster.PostgresServer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Three nodes run an exclusive keyed service and an exclusive singleton with default options. The
 * node with the singleton is cut off from the others, then the next is paused, and then the
 * database crashes. All nodes reach the database during the partition. {@code -Dlong} runs three
 * rounds.
 */
@EnabledIfSystemProperty(
    named = "full",
    matches = "true",
    disabledReason = "needs deploy/test.sh --suite soak")
@Timeout(900)
@NoRetry
class ExclusiveServicesIT {
  private static final int ROUNDS = System.getProperty("long") == null ? 1 : 3;

  /** Longer than the detection of a failure, and than a lease in PostgreSQL. */
  private static final long FAULT_MILLIS = 12_000;

  /** Where the shared data is. The accounts are always in PostgreSQL. */
  enum Backend {
    RAFT,
    POSTGRES
  }

  private final Journal journal = new Journal();
  private Cluster cluster;
  private PostgresServer database;

  @ParameterizedTest
  @EnumSource
  void instancesNeverOverlapAndNoAcknowledgedUpdateIsLost(Backend backend) throws Exception {
    String problem = Network.problem();
    assumeTrue(problem.isEmpty(), problem);
    assumeTrue(PostgresServer.installed(), "PostgreSQL is not installed");
    Network network = new Network(true, Cluster.SIZE);
    try (Cluster nodes = new Cluster(Path.of("target", "soak", "exclusive-" + backend), network);
        PostgresServer server = network.database()) {
      cluster = nodes;
      database = server;
      start(backend);
      for (int round = 0; round < ROUNDS; round++) {
        partition(backend);
        pause();
        outage(backend);
      }
      verify();
    }
  }

  private void start(Backend backend) throws Exception {
    database.open();
    database.sql("CREATE TABLE accounts (id text PRIMARY KEY, token bigint, items text)");
    for (int i = 0; i <= Accounts.KEYS; i++) {
      String key = i < Accounts.KEYS ? Accounts.key(i) : Accounts.SINGLETON;
      database.sql("INSERT INTO accounts VALUES ('" + key + "', 0, '')");
    }
    JsonObject address = database.database().toJson();
    Cluster.Template node = Cluster.Template.current(96);
    if (backend == Backend.RAFT) {
      cluster.start(node.withDataDirectory(), Cluster.SIZE);
      cluster.awaitFaultTolerance();
    } else {
      cluster.start(node.with(JsonObject.of(SoakNode.POSTGRES, address)), Cluster.SIZE);
    }
    for (NodeProcess each : cluster.nodes()) {
      each.startAccounts(address);
    }
    awaitService("the start", cluster.nodes());
  }

  private void partition(Backend backend) throws Exception {
    NodeProcess victim = singletonNode();
    Cluster.log("Cutting off %s", victim);
    cluster.network().isolate(List.of(victim.address()));
    if (backend == Backend.RAFT) {
      awaitService("the cut", except(victim));
    } else {
      // The node keeps its leases, so the others may have to wait for its keys.
      Thread.sleep(FAULT_MILLIS);
    }
    cluster.network().heal();
    awaitService("the heal", cluster.nodes());
  }

  private void pause() throws Exception {
    NodeProcess victim = singletonNode();
    Cluster.log("Pausing %s", victim);
    victim.signal("STOP");
    awaitService("the pause began", except(victim));
    victim.signal("CONT");
    awaitService("the pause ended", cluster.nodes());
  }

  private void outage(Backend backend) throws Exception {
    Cluster.log("Stopping the database");
    database.stop();
    // With Raft, no lease depends on the database.
    Thread.sleep(backend == Backend.RAFT ? 1_000 : FAULT_MILLIS);
    database.start();
    awaitService("the database started", cluster.nodes());
  }

  private List<NodeProcess> except(NodeProcess victim) {
    return cluster.nodes().stream().filter(node -> !node.equals(victim)).toList();
  }

  private NodeProcess singletonNode() {
    String name =
        journal
            .of("acknowledged")
            .filter(entry -> entry.getString("key").equals(Accounts.SINGLETON))
            .max(Comparator.comparingLong(entry -> entry.getLong("at")))
            .orElseThrow()
            .getString("node");
    return cluster.nodes().stream()
        .filter(node -> node.name().equals(name))
        .findAny()
        .orElseThrow();
  }

  /** Waits until each of these nodes has deposited to every key, and one has run the singleton. */
  private void awaitService(String cause, List<NodeProcess> nodes) throws InterruptedException {
    long since = Accounts.now();
    cluster.await(
        "service after " + cause,
        () -> {
          boolean keys = true;
          boolean singleton = false;
          for (NodeProcess node : nodes) {
            journal.add(node.takeJournal());
            List<String> served =
                journal
                    .acknowledgedSince(since)
                    .filter(entry -> entry.getString("node").equals(node.name()))
                    .map(entry -> entry.getString("key"))
                    .distinct()
                    .toList();
            boolean here = served.contains(Accounts.SINGLETON);
            keys &= served.size() == Accounts.KEYS + (here ? 1 : 0);
            singleton |= here;
          }
          return keys && singleton;
        });
    Cluster.log("  full service %.1f s after %s", (Accounts.now() - since) / 1e3, cause);
  }

  private void verify() throws IOException, TimeoutException {
    // An instance that has not ended by this time overlaps with every later one.
    long now = Accounts.now();
    for (NodeProcess node : cluster.nodes()) {
      journal.add(node.takeJournal());
    }
    Map<String, List<String>> stored = new HashMap<>();
    database
        .sql("SELECT id, items FROM accounts")
        .forEach(row -> stored.put(row.getString(0), Arrays.asList(row.getString(1).split(" "))));
    Cluster.log(
        "%d instances; deposits: %d acknowledged, %d not run, %d failed or unknown",
        journal.of("begin").count(),
        journal.of("acknowledged").count(),
        journal.of("not run").count(),
        journal.of("failed").count());
    journal.assertStored(stored);
    List<String> violations = journal.violations(now);
    assertTrue(
        violations.isEmpty(),
        () -> violations.size() + " violations: " + violations.stream().limit(10).toList());
  }
}
