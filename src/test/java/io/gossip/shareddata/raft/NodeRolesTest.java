package io.gossip.shareddata.raft;

import static io.gossip.shareddata.raft.SimulatedCluster.INCREMENT;
import static io.gossip.shareddata.raft.SimulatedCluster.put;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.shareddata.raft.SimulatedNodes.Node;
import io.gossip.shareddata.raft.model.Outcome;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The client role, the expected data ID, and groups that are left with few nodes. */
class NodeRolesTest {
  private final SimulatedCluster cluster = new SimulatedCluster(1);
  private final SimulatedNodes network = cluster.network;

  @Test
  void clientsThatExitTakeNoQuorumWithThem() {
    Node server = cluster.settled(1, 10).get(0);
    List<Node> jobs = List.of(cluster.startClient(), cluster.startClient());
    cluster.awaitReady(jobs);
    cluster.write(jobs.get(0), "job", 1);
    network.run(5_000);
    assertEquals(List.of(server.id), server.consensus.status().group().memberNodes());
    cluster.kill(jobs);
    cluster.assertIntact(11);
  }

  @Test
  void clientsNeverCreateAGroup() {
    List<Node> voters = cluster.durable(3, 10);
    cluster.kill(voters);
    List<Node> clients = Stream.generate(cluster::startClient).limit(4).toList();
    assertTrue(
        cluster
            .failure(clients.get(0).consensus.ask(INCREMENT, 10_000))
            .contains("only 0 of 1 nodes"));
    assertFalse(clients.get(0).consensus.ready());
    voters.forEach(node -> cluster.startOn(node.disk));
    cluster.assertIntact(10);
  }

  @Test
  void aClientCanCauseTheFirstGroup() {
    Node client = cluster.startClient();
    Node server = cluster.start(1).get(0);
    assertEquals(1, cluster.ask(client, INCREMENT).number());
    assertEquals(List.of(server.id), client.consensus.status().group().voterNodes());
  }

  @Test
  void newNodesServeClientsAfterAllVotersHaveClosed() {
    List<Node> servers = cluster.settled(3, 10);
    Node client = cluster.startClient();
    network.run(1_000);
    cluster.leave(servers);
    network.run(2_000);
    cluster.start(3);
    assertEquals(1, cluster.ask(client, INCREMENT).number());
  }

  @Test
  void aNodeWithADataIdNeverStartsEmpty() {
    long id = SimulatedCluster.dataId(cluster.settled(2, 10).get(0));
    Node seed = cluster.startAlone(new SimulatedDisk(network), id, 5_000);
    CompletableFuture<Outcome> write = seed.consensus.ask(put("startup", 1), 10_000);
    network.run(4_000);
    assertFalse(write.isDone());
    assertFalse(seed.consensus.ready());
    assertTrue(seed.consensus.status().problem().contains(id + " (dataId)"));
    cluster.await(write);
    cluster.assertIntact(11);
  }

  @Test
  void aNodeWithAnotherDataIdReportsIt() {
    Node other = cluster.settled(1, 10).get(0);
    Node wrong = cluster.startAlone(null, 7, 0);
    cluster.failure(wrong.consensus.ask(INCREMENT, 5_000));
    assertEquals(2, wrong.consensus.status().conflict().dataSets().size());
    assertEquals(10, cluster.size(other));
    assertEquals(List.of(other.id), other.consensus.status().group().memberNodes());
  }

  @Test
  void aDirectoryWithOtherDataThanTheDataIdStopsTheStart() {
    Node node = cluster.durable(1, 10).get(0);
    cluster.kill(List.of(node));
    var stored = node.disk.contents();
    String message =
        assertThrows(IllegalStateException.class, () -> cluster.startAlone(node.disk, 7, 0))
            .getMessage();
    assertTrue(
        message.startsWith(
            "dataId is 7, but the data directory holds the data " + SimulatedCluster.dataId(node)),
        message);
    network.run(1_000);
    assertEquals(stored, node.disk.contents());
  }

  @Test
  void readinessWaitsForExpectNodes() {
    SimulatedCluster strict =
        new SimulatedCluster(1, SimulatedNodes.settings(2, 3, 10_000, Long.MAX_VALUE));
    Node first = strict.start(1).get(0);
    strict.startClient();
    assertFalse(first.consensus.ready());
    strict.start(1);
    assertTrue(first.consensus.ready());
  }

  @Test
  void aGroupThatIsLeftWithTwoNodesShrinks() {
    List<Node> nodes = cluster.settled(3, 10);
    for (Node job : nodes.subList(1, 3)) {
      network.kill(job);
      network.run(25_000);
    }
    cluster.assertIntact(10);
  }

  @Test
  void aNodeWithRestoredDataIsReadyWithoutExpectNodes() {
    Node node = cluster.durable(1, 10).get(0);
    cluster.kill(List.of(node));
    cluster.awaitReady(
        List.of(
            network.start(
                "restored", node.disk, SimulatedNodes.settings(2, 3, 10_000, Long.MAX_VALUE), 0)));
  }
}
