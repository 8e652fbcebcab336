package io.gossip.shareddata.raft;

import static io.gossip.shareddata.raft.SimulatedCluster.INCREMENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.shareddata.raft.SimulatedNodes.Node;
import io.gossip.shareddata.raft.model.Held;
import io.gossip.shareddata.raft.model.Later;
import io.gossip.shareddata.raft.model.Operation.Kind;
import io.gossip.shareddata.raft.store.Disk.Table;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The data continues from whatever copy is left, and needs no operator where that is certain. */
class LastCopyTest {
  private SimulatedCluster cluster = new SimulatedCluster(1);

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aPassedCopyIsKeptByANodeThatStillSeesAQuorum(boolean closesAtOnce) {
    List<Node> voters = cluster.settled(3, 40);
    List<Node> others = cluster.start(2);
    cluster.network.run(1_000);
    others.forEach(node -> node.lateNews = voters.stream().map(Node::self).toList());
    cluster.kill(voters.subList(0, 2));
    cluster.leave(voters.subList(2, 3));
    cluster.network.after(2_000, () -> others.forEach(node -> node.lateNews = List.of()));
    if (closesAtOnce) {
      cluster.leave(
          others.stream().filter(node -> node.consensus.status().copy() != null).toList());
    }
    cluster.network.run(5_000);

    Node operator = cluster.network.up().get(0);
    cluster.await(operator.consensus.recover(10_000));
    assertEquals(40, cluster.size(operator));
  }

  @Test
  void theLastVoterHandsOverToACallerThatItDoesNotListYet() {
    Node voter = cluster.settled(1, 10).get(0);
    Node caller = startUnseenBy(voter);
    Held lock = cluster.await(caller.consensus.lock("l", 2_000));
    cluster.network.after(1_000, () -> voter.unheardOf = List.of());

    cluster.leave(List.of(voter));

    assertEquals(10, cluster.size(caller));
    assertTrue(cluster.await(caller.consensus.holds(lock, 1_000)));
  }

  @Test
  void theLastVoterWaitsAtMostFiveSecondsForACallerThatNeverAppears() {
    Node voter = cluster.settled(1, 10).get(0);
    cluster.ask(startUnseenBy(voter), INCREMENT);

    assertThat(cluster.leave(List.of(voter))).isBetween(4_500L, 5_500L);
  }

  private Node startUnseenBy(Node voter) {
    voter.unheardOf = List.of("new@1");
    return cluster.network.start("new");
  }

  @Test
  void aRemovedReplicaDropsItsCopyOnceTheGroupCommitsWithoutIt() {
    List<Node> nodes = cluster.settled(4, 10);
    Node replaced = nodes.get(1);
    cluster.network.cut(List.of(replaced));
    cluster.network.run(15_000);
    cluster.network.heal();
    cluster.network.run(3_000);
    assertNull(replaced.consensus.status().copy());
  }

  @Test
  void aRecoveryContinuesFromADirectoryWhoseLogHasNoWriteYet() {
    List<Node> nodes =
        IntStream.range(0, 3)
            .mapToObj(i -> cluster.startOn(new SimulatedDisk(cluster.network)))
            .toList();
    SimulatedDisk disk = nodes.get(2).disk;
    Later.ignore(nodes.get(0).consensus.ask(SimulatedCluster.onKey(Kind.GET, "k"), 10_000));
    assertTrue(cluster.network.runUntil(10_000, () -> !disk.table(Table.LOG).isEmpty()));
    cluster.kill(nodes);
    assertTrue(disk.table(Table.SNAPSHOT).isEmpty());

    Node survivor = cluster.startOn(disk);
    cluster.network.run(2_000);
    cluster.await(survivor.consensus.recover("" + SimulatedCluster.dataId(survivor), 10_000));
    assertEquals(1, cluster.ask(survivor, INCREMENT).number());
  }

  @Test
  void keepingDataOfWhichNoCopyIsLeftStartsEmpty() {
    List<Node> nodes = cluster.settled(4, 10);
    cluster.kill(nodes.subList(0, 3));
    Node survivor = nodes.get(3);
    cluster.await(survivor.consensus.recover("" + SimulatedCluster.dataId(survivor), 10_000));
    assertEquals(0, cluster.size(survivor));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anOlderCopyFollowsAfterAnyNumberOfRestartsOfTheSoleVoter(boolean restartedBefore) {
    List<Node> nodes = cluster.durable(2, 10);
    Node voter = nodes.get(0);
    if (restartedBefore) {
      // The copy then follows a group in which nothing was written.
      cluster.kill(List.of(voter));
      voter = cluster.startOn(voter.disk);
      cluster.network.run(3_000);
    }
    cluster.kill(nodes.subList(1, 2));
    for (int restart = 1; restart <= 100; restart++) {
      cluster.kill(List.of(voter));
      voter = cluster.startOn(voter.disk);
      assertEquals(restart, cluster.ask(voter, INCREMENT).number());
    }

    Node returned = cluster.startOn(nodes.get(1).disk);
    assertTrue(
        cluster.network.runUntil(
            10_000,
            () -> {
              cluster.network.up().forEach(node -> assertNull(node.consensus.status().conflict()));
              return returned.consensus.status().ready(false);
            }));
    assertEquals(101, cluster.ask(returned, INCREMENT).number());
  }

  @Test
  void aBranchStaysAConflictAfterAnyNumberOfRestarts() {
    List<Node> nodes = cluster.durable(2, 10);
    SimulatedDisk backup = nodes.get(0).disk.copy();
    cluster.write(nodes.get(0), "later", 1);
    cluster.network.run(1_000);
    cluster.kill(nodes);
    for (int restart = 0; restart < 40; restart++) {
      Node voter = cluster.startOn(backup);
      cluster.ask(voter, INCREMENT);
      cluster.kill(List.of(voter));
    }
    Node voter = cluster.startOn(backup);
    cluster.startOn(nodes.get(1).disk);
    cluster.network.run(5_000);
    assertEquals(2, voter.consensus.status().conflict().dataSets().size());
  }
}
