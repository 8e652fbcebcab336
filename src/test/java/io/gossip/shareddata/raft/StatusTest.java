package io.gossip.shareddata.raft;

import static io.gossip.shareddata.raft.SimulatedCluster.INCREMENT;
import static io.gossip.shareddata.raft.SimulatedCluster.onKey;
import static io.gossip.shareddata.raft.SimulatedCluster.put;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.member.Bytes;
import io.gossip.shareddata.raft.SimulatedNodes.Node;
import io.gossip.shareddata.raft.data.Inventory;
import io.gossip.shareddata.raft.data.Inventory.MapSize;
import io.gossip.shareddata.raft.leader.ReplicaStatus;
import io.gossip.shareddata.raft.leader.ReplicaStatus.State;
import io.gossip.shareddata.raft.model.Limits;
import io.gossip.shareddata.raft.model.Operation;
import io.gossip.shareddata.raft.model.Operation.Kind;
import io.gossip.shareddata.raft.model.Settings;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** What nodes report about the leader, the replicas and the data. */
class StatusTest {
  private final SimulatedCluster cluster = new SimulatedCluster(1);
  private final SimulatedNodes network = cluster.network;

  private static ReplicaStatus status(Node reporter, Node replica) {
    return reporter.consensus.status().replicas().stream()
        .filter(each -> each.node().equals(replica.id))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void aLeaderThatSteppedDownWithoutASuccessorIsNotReported() {
    List<Node> nodes = cluster.settled(4, 1);
    Node leader = nodes.get(0);
    Node withoutCopy = nodes.get(3);
    nodes.forEach(node -> assertEquals(leader.id, node.consensus.status().leader()));

    nodes.subList(1, 3).forEach(follower -> follower.pause(SimulatedNodes.SILENT_MILLIS - 100));
    assertTrue(network.runUntil(3_000, () -> !leader.consensus.status().leads()));
    assertEquals("", leader.consensus.status().leader());
    network.run(200);
    assertNull(withoutCopy.consensus.status().problem(), "no voter has been declared failed");
    assertEquals("", withoutCopy.consensus.status().leader());
    assertEquals(0, withoutCopy.consensus.status().leaderSince());

    network.run(10_000);
    Node next =
        nodes.stream().filter(node -> node.consensus.status().leads()).findFirst().orElseThrow();
    nodes.forEach(node -> assertEquals(next.id, node.consensus.status().leader()));
  }

  @Test
  void aLeaderThatExitedIsNotReported() {
    List<Node> nodes = cluster.settled(5, 1);
    Node leader = nodes.get(0);
    network.kill(leader);
    assertTrue(network.runUntil(1_000, () -> !nodes.get(4).nodes().contains(leader.id)));
    network.up().forEach(node -> assertNotEquals(leader.id, node.consensus.status().leader()));
  }

  @Test
  void theLeaderReportsTheLagOfAStalledFollower() {
    List<Node> nodes = cluster.settled(3, 1);
    Node leader = nodes.get(0);
    Node stalled = nodes.get(1);
    stalled.pause(3_000);
    for (int i = 0; i < 7; i++) {
      cluster.ask(leader, INCREMENT);
    }
    network.run(1_500);
    assertEquals(
        new ReplicaStatus(stalled.id, true, State.UNRESPONSIVE, OptionalLong.of(7)),
        status(leader, stalled));
    assertEquals(OptionalLong.of(0), status(leader, nodes.get(2)).lag());
    assertEquals(OptionalLong.empty(), status(nodes.get(2), stalled).lag());

    network.run(4_000);
    assertEquals(
        new ReplicaStatus(stalled.id, true, State.ONLINE, OptionalLong.of(0)),
        status(leader, stalled));
  }

  @Test
  void mapSizesFollowWritesExpiryAndSnapshots() {
    List<Node> nodes = cluster.settled(3, 0);
    Node leader = nodes.get(0);
    cluster.ask(leader, put("a", 10));
    cluster.ask(leader, put("a", 99));
    cluster.ask(leader, put("b", 10));
    cluster.ask(leader, onKey(Kind.REMOVE, "b"));
    cluster.ask(leader, put("expires", 10).withTtl(500));
    cluster.ask(leader, Operation.of(Kind.PUT, "cleared", Bytes.EMPTY).with(Bytes.EMPTY));
    cluster.ask(leader, Operation.of(Kind.CLEAR, "cleared", Bytes.EMPTY));
    Node successor = cluster.start(1).get(0);
    cluster.leave(List.of(nodes.get(1)));
    network.run(2_000);

    for (Node node : List.of(leader, successor)) {
      Inventory inventory = node.consensus.status().inventory();
      assertEquals(List.of(new MapSize("m", 1, 530)), inventory.maps().toList());
      assertEquals(530 + 180, inventory.bytes(), "with the counter");
    }
  }

  @Test
  void refusedWritesAreNotListedAsACounter() {
    Limits small = new Limits(4 << 20, 1_000, 50_000, 64 << 20);
    SimulatedCluster full =
        new SimulatedCluster(1, new Settings(1, 3, 10_000, Long.MAX_VALUE, small, false, 0));
    Node node = full.settled(1, 0).get(0);
    full.failure(node.consensus.ask(put("large", 2_000), 10_000));
    assertEquals(1, node.consensus.status().inventory().refusedWrites());
    assertEquals(
        List.of(new Inventory.Counter("c", 1)),
        node.consensus.status().inventory().counters().toList());
  }
}
