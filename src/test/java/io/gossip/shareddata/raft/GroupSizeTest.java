package io.gossip.shareddata.raft;

import static io.gossip.shareddata.raft.SimulatedCluster.HANDOVER_MILLIS;
import static io.gossip.shareddata.raft.SimulatedHealth.name;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.LongSimulation;
import io.gossip.monitoring.health.Finding;
import io.gossip.shareddata.raft.SimulatedNodes.Node;
import io.gossip.shareddata.raft.model.GroupSize;
import io.gossip.shareddata.raft.model.Later;
import io.gossip.shareddata.raft.model.Operation;
import io.gossip.shareddata.raft.model.Settings;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Only an operator lowers the number of voters of a durable group. */
@LongSimulation
class GroupSizeTest {
  private static final long LONG_AFTER_MILLIS = 25_000;

  private SimulatedCluster cluster;
  private SimulatedNodes network;
  private SimulatedHealth health;

  /** Returns the leader first. */
  private List<Node> start(int nodes, int voters) {
    cluster = new SimulatedCluster(1, settings(voters));
    network = cluster.network;
    health = new SimulatedHealth(network);
    return cluster.durable(nodes, 10);
  }

  private static Settings settings(int voters) {
    return SimulatedNodes.settings(1, voters, 10_000, Long.MAX_VALUE);
  }

  private void assertVoters(Node... expected) {
    network.run(LONG_AFTER_MILLIS);
    assertEquals(Stream.of(expected).map(Node::self).collect(Collectors.toSet()), voters());
    cluster.assertIntact(10);
  }

  private Set<String> voters() {
    return Set.copyOf(network.up().get(0).consensus.status().group().voterNodes());
  }

  private Finding onlyFinding(String code) {
    List<Finding> findings = health.onAgent().findings();
    assertEquals(List.of(code), findings.stream().map(Finding::code).toList());
    return findings.get(0);
  }

  private CompletableFuture<Void> remove(Node operator, Node voter) {
    return operator.consensus.removeVoter(voter.self(), name(voter), HANDOVER_MILLIS);
  }

  @Test
  void aNodeThatReturnsWithoutItsDirectoryKeepsItsSeatAndIsNamed() {
    List<Node> nodes = start(3, 3);
    Node careless = nodes.get(1);
    cluster.leave(List.of(careless));
    Node without = network.start(name(careless));

    assertVoters(nodes.get(0), careless, nodes.get(2));
    Finding finding = onlyFinding("tolerance");
    assertEquals(List.of(name(careless)), finding.members());
    assertTrue(finding.line().contains(name(careless) + " came back without"), finding.line());

    cluster.leave(List.of(without));
    network.start(name(careless), careless.disk);
    assertVoters(nodes.get(0), careless, nodes.get(2));
    assertEquals(List.of(), health.onAgent().findings());
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 10, 20, 40, 80, 160})
  void aReplacementThatStopsAgainLeavesThreeSeats(long runsMillis) {
    List<Node> nodes = start(3, 3);
    cluster.kill(nodes.subList(1, 2));
    Node replacement = network.start(name(nodes.get(1)), new SimulatedDisk(network));
    network.run(runsMillis);
    network.kill(replacement);
    network.run(LONG_AFTER_MILLIS);

    assertEquals(3, voters().size());
    onlyFinding("tolerance");
  }

  @Test
  void aSeatThatARolledBackNodeHasLeftEmptySurvivesAChangeOfLeader() {
    List<Node> nodes = start(3, 3);
    SimulatedDisk backup = nodes.get(1).disk.copy();
    cluster.write(nodes.get(0), "k", 10);
    cluster.kill(nodes.subList(1, 2));
    Node rolledBack = cluster.startOn(backup);
    assertTrue(network.runUntil(10_000, () -> voters().size() == 2));
    network.kill(rolledBack);
    assertVoters(nodes.get(0), nodes.get(2));

    cluster.kill(List.of(nodes.get(0), nodes.get(2)));
    Stream.of(nodes.get(0), nodes.get(2)).forEach(node -> cluster.startOn(node.disk));
    assertVoters(nodes.get(0), nodes.get(2));
    assertTrue(onlyFinding("tolerance").advice().startsWith("A seat is empty"));

    assertVoters(nodes.get(0), nodes.get(2), cluster.startOn(new SimulatedDisk(network)));
  }

  /** Restarts the voter from an older directory, and stops it as soon as it has been removed. */
  private SimulatedDisk emptySeatOf(Node voter) {
    SimulatedDisk backup = voter.disk.copy();
    cluster.write(voter, "k", 10);
    cluster.kill(List.of(voter));
    Node rolledBack = cluster.startOn(backup);
    assertTrue(network.runUntil(10_000, () -> !voters().contains(voter.self())));
    network.kill(rolledBack);
    network.run(LONG_AFTER_MILLIS);
    return backup;
  }

  /** Returns the three voters that remain, the leader first. */
  private List<Node> threeOfFive() {
    List<Node> nodes = start(5, 5);
    nodes.subList(3, 5).forEach(this::emptySeatOf);
    return nodes.subList(0, 3);
  }

  private void assertWarns(int working, int size) {
    network.run(LONG_AFTER_MILLIS);
    assertEquals(working, voters().size());
    Finding finding = onlyFinding(working < 3 ? "tolerance" : "voters");
    assertThat(finding.line()).contains("Only %d of %d Raft voters".formatted(working, size));
    assertThat(finding.advice()).startsWith("A seat is empty");
    assertSize(size);
    cluster.assertIntact(10);
  }

  private void assertComplete(int size) {
    network.run(LONG_AFTER_MILLIS);
    assertEquals(size, voters().size());
    assertEquals(List.of(), health.onAgent().findings());
    assertSize(size);
  }

  private void assertSize(int size) {
    network.up().forEach(node -> assertEquals(size, node.consensus.status().intendedVoters()));
  }

  private void compactLogs() {
    List<Node> nodes = network.up();
    long before = nodes.get(0).time();
    while (nodes.stream().anyMatch(node -> node.consensus.status().snapshotAt() <= before)) {
      cluster.ask(nodes.get(0), SimulatedCluster.put("k0", 500_000));
    }
    network.run(2_000);
  }

  private void restartAll(int voters) {
    List<Node> nodes = network.up();
    cluster.kill(nodes);
    nodes.forEach(node -> network.start(name(node), node.disk, settings(voters), 0));
  }

  @Test
  void twoEmptySeatsAreReportedAndRefilledOneByOne() {
    List<Node> nodes = start(5, 5);
    List<SimulatedDisk> backups = nodes.subList(3, 5).stream().map(this::emptySeatOf).toList();
    assertWarns(3, 5);

    cluster.startOn(backups.get(0));
    assertWarns(4, 5);
    cluster.startOn(backups.get(1));
    assertComplete(5);
  }

  @Test
  void theSizeSurvivesAChangeOfLeader() {
    Node leader = threeOfFive().get(0);
    leader.pause(10_000);
    assertWarns(3, 5);
    assertFalse(leader.consensus.status().leads());
  }

  @Test
  void theSizeSurvivesARestartOfAllNodes() {
    threeOfFive();
    restartAll(5);
    assertWarns(3, 5);
  }

  @Test
  void theSizeSurvivesTheCompactionOfTheLog() {
    threeOfFive();
    compactLogs();
    restartAll(5);
    assertWarns(3, 5);
  }

  @Test
  void theSizeSurvivesTheRestartOfASoleVoter() {
    List<Node> nodes = start(3, 3);
    nodes.subList(1, 3).forEach(this::emptySeatOf);
    restartAll(3);
    assertWarns(1, 3);
  }

  @Test
  void aNodeWhoseSnapshotOmitsTheSizeLearnsItFromTheLeader() {
    Node follower = threeOfFive().get(1);
    // Like an older release, the follower does not know the size when it takes its snapshot.
    follower.consensus.status().state().apply(1, Operation.recordGroupSize(GroupSize.NONE));
    compactLogs();
    cluster.kill(List.of(follower));
    cluster.startOn(follower.disk);
    assertWarns(3, 5);
  }

  @Test
  void aLowerOptionGivesUpEmptySeatsForGood() {
    threeOfFive();
    restartAll(3);
    assertComplete(3);
    restartAll(5);
    assertComplete(3);
  }

  @Test
  void aRecoveryStartsWithANewSize() {
    List<Node> nodes = start(5, 5);
    cluster.kill(nodes.subList(1, 5));
    cluster.await(nodes.get(0).consensus.recover(10_000));
    assertComplete(1);
  }

  @Test
  void theNextLeaderCompletesAnOperatorsRemoval() {
    List<Node> nodes = start(5, 5);
    cluster.kill(nodes.subList(3, 5));
    Later.ignore(remove(nodes.get(0), nodes.get(3)));
    ConsensusStatus follower = nodes.get(1).consensus.status();
    assertTrue(network.runUntil(10_000, () -> follower.effectiveView().voters().size() == 4));
    nodes.get(0).pause(10_000);
    assertComplete(3);
  }

  @Test
  void eachSpareNodeReplacesOneLostVoter() {
    List<Node> nodes = start(5, 5);
    cluster.kill(nodes.subList(3, 5));
    Node spare = cluster.startOn(new SimulatedDisk(network));
    network.run(3_000);
    for (long waited = 0; waited < LONG_AFTER_MILLIS; waited += 500) {
      network.run(500);
      assertEquals(1, health.onAgent().findings().size(), "health warns without a gap");
    }

    assertEquals(5, voters().size());
    assertTrue(voters().contains(spare.self()));
    assertTrue(onlyFinding("voters").line().contains("Only 4 of 5 Raft voters"));
    cluster.kill(nodes.subList(0, 1));
    cluster.assertIntact(10);
  }

  @Test
  void aReplacedVoterDoesNotGrowAGroupThatMayHaveFive() {
    List<Node> nodes = start(3, 5);
    cluster.kill(nodes.subList(2, 3));
    assertVoters(nodes.get(0), nodes.get(1), cluster.startOn(new SimulatedDisk(network)));
    assertEquals(List.of(), health.onAgent().findings());
  }

  @Test
  void anOperatorRemovesStoppedVotersByName() {
    List<Node> nodes = start(5, 5);
    cluster.kill(nodes.subList(3, 5));
    cluster.await(remove(nodes.get(1), nodes.get(3)));
    assertFalse(voters().contains(nodes.get(3).self()));
    assertVoters(nodes.get(0), nodes.get(1), nodes.get(2));
    assertEquals(List.of(), health.onAgent().findings());

    cluster.kill(nodes.subList(2, 3));
    cluster.await(remove(nodes.get(0), nodes.get(2)));
    assertVoters(nodes.get(0));

    assertVoters(nodes.get(0), nodes.get(1), cluster.startOn(nodes.get(2).disk));
  }

  @Test
  void aRemovalIsRefusedForARunningVoterAndWithoutAQuorum() {
    List<Node> nodes = start(3, 3);
    assertEquals(
        "Cannot decommission "
            + name(nodes.get(1))
            + ": it is running. Decommission it on its own node, or stop it first",
        cluster.failure(remove(nodes.get(0), nodes.get(1))));

    cluster.kill(nodes.subList(1, 3));
    String refusal = cluster.failure(remove(nodes.get(0), nodes.get(1)));
    assertTrue(refusal.contains("no majority of the voters is reachable"), refusal);
  }
}
