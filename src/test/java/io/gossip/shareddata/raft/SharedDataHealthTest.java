package io.gossip.shareddata.raft;

import static io.gossip.shareddata.raft.SimulatedCluster.INCREMENT;
import static io.gossip.shareddata.raft.SimulatedCluster.onKey;
import static io.gossip.shareddata.raft.SimulatedCluster.put;
import static io.gossip.shareddata.raft.SimulatedHealth.name;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.LongSimulation;
import io.gossip.monitoring.health.Finding;
import io.gossip.monitoring.health.Health;
import io.gossip.services.calls.CallKind;
import io.gossip.shareddata.raft.SimulatedNodes.Node;
import io.gossip.shareddata.raft.model.Limits;
import io.gossip.shareddata.raft.model.Operation;
import io.gossip.shareddata.raft.model.Operation.Kind;
import io.gossip.shareddata.raft.model.Settings;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each shared data problem becomes a finding on every member, and ends with its cause. */
@LongSimulation
class SharedDataHealthTest {
  private static final long MIB = 1 << 20;

  private final SimulatedCluster cluster =
      new SimulatedCluster(
          1,
          new Settings(
              1, 3, 10_000, Long.MAX_VALUE, new Limits(4 << 20, MIB, 50_000, 64 << 20), false, 0));
  private final SimulatedNodes network = cluster.network;
  private final SimulatedHealth health = new SimulatedHealth(network);

  private static List<String> codes(Health health) {
    return health.findings().stream()
        .map(finding -> finding.severity().text() + " " + finding.code())
        .toList();
  }

  private void assertEverywhere(String... expected) {
    assertEquals(List.of(expected), codes(health.onAgent()));
    network.up().forEach(node -> assertEquals(List.of(expected), codes(health.on(node))));
  }

  private Finding worst() {
    return health.onAgent().findings().get(0);
  }

  private void repeat(int seconds, Supplier<CompletableFuture<?>> call) {
    for (int i = 0; i < seconds; i++) {
      var _ = call.get();
      network.run(1_000);
    }
  }

  private void repeat(int seconds, Node node, Operation operation) {
    repeat(seconds, () -> health.ask(node, operation));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4})
  void aWorkingClusterOfAnySizeIsOk(int size) {
    repeat(20, cluster.durable(size, 1).get(0), INCREMENT);
    assertEverywhere();
  }

  @Test
  void aStoppedDurableVoterIsAWarningUntilItReturns() {
    Node stopped = cluster.durable(3, 1).get(1);
    cluster.leave(List.of(stopped));
    network.run(60_000);
    assertEverywhere("warning tolerance");
    assertEquals(
        "Start "
            + name(stopped)
            + " with its data directory. If it is already running, restore the network."
            + " Do not stop another voter until then.",
        worst().advice());

    cluster.startOn(stopped.disk);
    network.run(5_000);
    assertEverywhere();
  }

  @Test
  void aHandoverRaisesNoWarning() {
    Node leaving = cluster.settled(4, 1).get(0);
    CompletableFuture<Void> left = network.leave(leaving, SimulatedCluster.HANDOVER_MILLIS);
    for (int i = 0; i < 40; i++) {
      network.run(250);
      assertEverywhere();
    }
    assertTrue(left.isDone());
  }

  @Test
  void aDurableClusterWithoutAQuorumIsNotSentToRecover() {
    List<Node> nodes = cluster.durable(3, 1);
    cluster.kill(nodes.subList(1, 3));
    network.run(5_000);
    assertEverywhere("critical quorum");
    assertEquals(Set.of(name(nodes.get(1)), name(nodes.get(2))), Set.copyOf(worst().members()));
    assertTrue(worst().advice().contains("their data directories; no data is lost"));
    assertFalse(worst().advice().contains("recover"), worst().advice());
  }

  @Test
  void aFailedDiskIsReportedWithItsError() {
    List<Node> nodes = cluster.durable(3, 1);
    nodes.get(1).disk.full = true;
    repeat(10, nodes.get(0), INCREMENT);
    assertEquals("warning disk-failed", codes(health.onAgent()).get(0));
    assertEquals(List.of(name(nodes.get(1))), worst().members());
    assertTrue(worst().text().contains("disk is full"), worst().text());
  }

  @Test
  void aFullDiskAndAStoppedVoterAreCriticalUntilTheDiskWorks() {
    List<Node> nodes = cluster.durable(3, 1);
    nodes.get(1).disk.full = true;
    repeat(5, nodes.get(0), INCREMENT);
    cluster.leave(List.of(nodes.get(2)));
    network.run(10_000);
    assertEverywhere("critical quorum", "warning disk-failed");
    assertEquals(
        "1 of 3 Raft voters is unreachable. The voter "
            + name(nodes.get(1))
            + " is running but does not acknowledge writes.",
        worst().text());

    nodes.get(1).disk.full = false;
    network.run(10_000);
    assertEverywhere("warning tolerance");
  }

  @Test
  void aSlowDiskIsAWarningUntilItIsFastAgain() {
    List<Node> nodes = cluster.durable(3, 1);
    nodes.get(1).disk.minLatency = 600;
    repeat(30, nodes.get(0), INCREMENT);
    assertEquals("warning disk-slow", codes(health.onAgent()).get(0));

    // No call follows, so the warning must not wait for the application's next write.
    network.run(10_000);
    nodes.get(1).disk.minLatency = 1;
    network.run(60_000);
    assertEverywhere();
  }

  @Test
  void aHangingDiskIsAWarning() {
    List<Node> nodes = cluster.durable(3, 1);
    nodes.get(1).disk.hangs = true;
    repeat(12, nodes.get(0), INCREMENT);
    assertEverywhere("warning disk-hanging", "warning tolerance");
  }

  @ParameterizedTest
  @CsvSource({
    "3, 3, ",
    "2, 2, warning disk-too-small",
    "1, 20, warning disk-nearly-full",
    "3, 20, ",
    // Less than a tenth, but enough for three times maxDataBytes
    "4, 1000, "
  })
  void diskSpaceIsComparedWithMaxDataBytes(long free, long total, String expected) {
    health.diskSpace(cluster.durable(1, 1).get(0), free * MIB, total * MIB);
    network.run(1_000);
    assertEverywhere(expected == null ? new String[0] : new String[] {expected});
  }

  @Test
  void mapsWarnBeforeTheyAreFullAndRecoverWhenEntriesAreRemoved() {
    Node node = cluster.settled(4, 0).get(3);
    repeat(1, node, put("a", 500_000));
    repeat(1, node, put("d", 330_000));
    assertEverywhere();
    repeat(1, node, put("b", 100_000));
    assertEverywhere("warning maps-nearly-full");
    repeat(1, node, put("c", 100_000));
    assertEverywhere("critical maps-full");
    repeat(5, node, put("c", 100_000));
    assertEverywhere("critical maps-full", "critical calls");

    repeat(1, node, onKey(Kind.REMOVE, "a"));
    repeat(6, node, put("c", 100_000));
    assertEverywhere();
  }

  @Test
  void countersWarnBeforeTheyAreRefusedAndRecoverAtZero() {
    Node node = cluster.settled(4, 0).get(3);
    String prefix = "x".repeat(50_000);
    for (int i = 0; i < 19; i++) {
      cluster.ask(node, Operation.add(prefix + i, 1));
    }
    repeat(1, node, INCREMENT);
    assertEverywhere("warning maps-nearly-full");
    repeat(1, node, Operation.add(prefix + prefix, 1));
    assertEverywhere("critical maps-full");

    cluster.ask(node, Operation.add(prefix + 0, -1));
    cluster.ask(node, Operation.setIf(prefix + 1, 1, 0));
    repeat(6, node, INCREMENT);
    assertEverywhere();
  }

  @Test
  void failingCallsAreCriticalElsewhereOnlyIfNoCallerIsServed() {
    List<Node> nodes = cluster.settled(3, 0);
    Operation tooLarge = put("k", 5 << 20);
    repeat(5, nodes.get(0), tooLarge);
    assertEverywhere("critical calls");

    repeat(1, nodes.get(1), INCREMENT);
    assertEquals(List.of("critical calls"), codes(health.on(nodes.get(0))));
    assertEquals(List.of("warning calls"), codes(health.on(nodes.get(1))));
    assertEquals(List.of("warning calls"), codes(health.onAgent()));

    repeat(6, nodes.get(0), INCREMENT);
    assertEverywhere();
  }

  @Test
  void aTimeoutOnAHeldLockIsNotAFailure() {
    List<Node> nodes = cluster.settled(3, 0);
    cluster.await(nodes.get(0).consensus.lock("l", 1_000));
    Node waiter = nodes.get(1);
    repeat(10, () -> health.observe(waiter, CallKind.LOCK, waiter.consensus.lock("l", 500)));
    assertEverywhere();
  }
}
