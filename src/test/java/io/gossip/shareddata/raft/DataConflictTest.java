package io.gossip.shareddata.raft;

import static io.gossip.shareddata.raft.SimulatedCluster.INCREMENT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.LongSimulation;
import io.gossip.shareddata.raft.SimulatedNodes.Node;
import io.gossip.shareddata.raft.model.DataConflict;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Durable data that meets other data stays until an operator chooses. */
class DataConflictTest {
  private final SimulatedCluster cluster = new SimulatedCluster(1);
  private final SimulatedNodes network = cluster.network;

  private static String id(Node node) {
    return Long.toString(SimulatedCluster.dataId(node));
  }

  private static Map<String, Long> sizes(Node node) {
    return node.consensus.status().conflict().dataSets().stream()
        .collect(
            Collectors.toMap(DataConflict.DataSetStatus::id, DataConflict.DataSetStatus::size));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @LongSimulation
  void bothSidesKeepServingUntilOneIsChosen(boolean earlyNodesHaveDisks) {
    List<Node> stopped = cluster.durable(3, 5);
    cluster.kill(stopped);
    List<Node> early = earlyNodesHaveDisks ? cluster.durable(3, 0) : cluster.start(3);
    cluster.write(early.get(0), "early", 50);
    long fence = cluster.await(early.get(0).consensus.lock("l", 5_000)).fence();
    List<Node> returned = stopped.stream().map(node -> cluster.startOn(node.disk)).toList();
    network.run(30_000);

    for (Node node : network.up()) {
      assertEquals(Map.of(id(returned.get(0)), 5L, id(early.get(0)), 50L), sizes(node));
      assertEquals(early.contains(node) ? 50 : 5, cluster.size(node));
      assertFalse(node.consensus.ready());
    }
    Consensus operator = early.get(1).consensus;
    assertTrue(cluster.failure(operator.recover(5_000)).contains("--keep ID"));
    assertTrue(cluster.failure(operator.recover("7", 5_000)).contains("was 7"));

    cluster.await(operator.recover(id(returned.get(0)), 15_000));
    cluster.assertIntact(5);
    cluster.awaitReady(network.up());
    assertNull(operator.status().conflict());
    assertTrue(cluster.await(operator.lock("l", 5_000)).fence() > fence);
    assertTrue(early.get(0).discards.get(0).contains("counters: 50,"));
    if (earlyNodesHaveDisks) {
      cluster.kill(network.up());
      List<Node> setAside =
          early.stream().map(node -> cluster.startOn(node.disk.replaced.get(0))).toList();
      assertEquals(50, cluster.size(setAside.get(0)));
    }
  }

  @Test
  void keepingDataWhoseOnlyNodeHasJustFailedDoesNotSucceedWithOtherData() {
    Node operator = cluster.durable(1, 5).get(0);
    Node chosen = network.start("chosen", null, operator.settings, 5_000);
    cluster.write(chosen, "other", 1);
    network.run(20_000);

    var command = operator.consensus.recover(id(chosen), 5_000);
    operator.falselyFailed = List.of(chosen.id);
    network.kill(chosen);

    String failure = cluster.failure(command);
    assertTrue(failure.startsWith("Recovery timed out"), failure);
    assertEquals(5, cluster.size(operator));
  }

  @Test
  void aBranchThatOnlyClientsRememberCannotBeKept() {
    Node voter = cluster.durable(1, 5).get(0);
    Node client = cluster.startClient();
    SimulatedDisk backup = voter.disk.copy();
    cluster.kill(List.of(voter));
    voter = cluster.startOn(voter.disk);
    cluster.write(client, "lost", 1);
    cluster.kill(List.of(voter));
    voter = cluster.startOn(backup);
    cluster.write(voter, "kept", 2);
    network.run(20_000);
    Map<Boolean, String> ids =
        voter.consensus.status().conflict().dataSets().stream()
            .collect(
                Collectors.toMap(
                    dataSet -> dataSet.nodes().isEmpty(), DataConflict.DataSetStatus::id));

    String refusal = cluster.failure(voter.consensus.recover(ids.get(true), 10_000));
    assertTrue(refusal.contains("no node has a copy of it"), refusal);
    cluster.await(voter.consensus.recover(ids.get(false), 10_000));
    assertEquals(7, cluster.size(client));
  }

  @Test
  @LongSimulation
  void aLoneDirectoryOfAnotherClusterIsReportedAndUnchanged() {
    List<Node> other = cluster.durable(3, 50);
    cluster.kill(other);
    List<Node> nodes = cluster.durable(3, 5);
    var stored = other.get(0).disk.contents();
    Node foreign = cluster.startOn(other.get(0).disk);
    network.run(20_000);
    assertEquals(Map.of(id(foreign), 50L, id(nodes.get(0)), 5L), sizes(nodes.get(1)));
    assertEquals(stored, foreign.disk.contents());
    nodes.forEach(node -> assertEquals(5, cluster.size(node)));

    cluster.kill(List.of(foreign));
    assertNull(nodes.get(1).consensus.status().conflict());
  }

  @Test
  void emptyNodesThatStartedFirstYieldToTheLastCopy() {
    List<Node> nodes = cluster.durable(3, 20);
    cluster.kill(nodes);
    Node empty = cluster.durable(2, 0).get(0);
    assertEquals(0, cluster.size(empty));
    cluster.startOn(nodes.get(2).disk);
    network.run(5_000);
    assertNotNull(empty.consensus.status().problem());
    cluster.await(empty.consensus.recover(15_000));
    network.up().forEach(node -> assertEquals(20, cluster.size(node)));
  }

  @Test
  void aDurableSeedThatHasOnlyReadJoinsTheInMemoryData() {
    cluster.settled(2, 20);
    Node seed = cluster.startAlone(new SimulatedDisk(network), 0, 3_000);
    assertEquals(0, cluster.size(seed));
    network.run(10_000);
    cluster.assertIntact(20);
    assertTrue(seed.consensus.status().durable());
    assertEquals(List.of(), seed.disk.replaced);
  }

  @Test
  void votersWithLaterWritesThanARecoveryAreNotOverwritten() {
    List<Node> nodes = cluster.durable(3, 10);
    cluster.kill(nodes.subList(2, 3));
    cluster.write(nodes.get(0), "later", 30);
    cluster.kill(nodes.subList(0, 2));
    Node stale = cluster.startOn(nodes.get(2).disk);
    network.run(2_000);
    cluster.await(stale.consensus.recover(5_000));
    cluster.write(stale, "recovered", 1);
    Node returned = cluster.startOn(nodes.get(0).disk);
    network.run(5_000);
    assertEquals(Set.of(11L, 40L), Set.copyOf(sizes(stale).values()));

    String later =
        sizes(stale).entrySet().stream()
            .filter(each -> each.getValue() == 40)
            .findAny()
            .orElseThrow()
            .getKey();
    cluster.await(stale.consensus.recover(later, 15_000));
    assertEquals(40, cluster.size(returned));
    assertEquals(40, cluster.size(stale));
  }

  @Test
  @LongSimulation
  void aGroupThatWasDurableNeverRecoversAutomatically() {
    List<Node> nodes = cluster.durable(3, 10);
    for (Node node : nodes) {
      cluster.leave(List.of(node));
      network.run(500);
      network.start(node.id.replace("@1", ""));
      network.run(3_000);
    }
    for (Node node : network.up()) {
      assertTrue(
          cluster
              .failure(node.consensus.ask(INCREMENT, 20_000))
              .contains("with their data directories; no data is lost"));
    }
  }

  @Test
  void namingTheDataLetsALoneSurvivorRecoverDespiteExpectNodes() {
    SimulatedCluster strict =
        new SimulatedCluster(1, SimulatedNodes.settings(2, 3, 10_000, Long.MAX_VALUE));
    List<Node> nodes = strict.durable(3, 10);
    strict.kill(nodes.subList(0, 2));
    Node survivor = nodes.get(2);
    assertTrue(strict.failure(survivor.consensus.recover(2_000)).contains("expectNodes"));
    strict.await(survivor.consensus.recover(id(survivor), 5_000));
    assertEquals(10, strict.size(survivor));
  }
}
