package io.gossip.shareddata.raft;

import static io.gossip.shareddata.raft.SimulatedCluster.INCREMENT;
import static io.gossip.shareddata.raft.SimulatedCluster.onKey;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gossip.shareddata.raft.SimulatedNodes.Node;
import io.gossip.shareddata.raft.data.Backup;
import io.gossip.shareddata.raft.message.ControlMessage;
import io.gossip.shareddata.raft.message.RaftCodec;
import io.gossip.shareddata.raft.model.Endpoint;
import io.gossip.shareddata.raft.model.Group;
import io.gossip.shareddata.raft.model.Later;
import io.gossip.shareddata.raft.model.Operation.Kind;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A copy that has missed writes never replaces the data of a group that has them. */
class StaleCopyTest {
  private final SimulatedCluster cluster = new SimulatedCluster(1);
  private final SimulatedNodes network = cluster.network;

  @Test
  void aFollowerThatSawTheVotersLeaveDoesNotRecoverAlone() {
    List<Node> old = cluster.settled(3, 0);
    Node late = old.get(2);
    network.cut(List.of(late));
    List<Node> added = cluster.start(3);
    cluster.awaitReady(added);
    cluster.leave(old.subList(0, 2));
    cluster.write(added.get(0), "k", 100);
    cluster.failure(late.consensus.ask(INCREMENT, 20_000));
    network.heal();
    cluster.assertIntact(100);
  }

  @Test
  void anAutomaticRecoveryYieldsToTheGroupThatKeptItsQuorum() {
    SimulatedCluster impatient =
        new SimulatedCluster(1, SimulatedNodes.settings(1, 3, 10_000, 5_000));
    List<Node> nodes = impatient.settled(3, 10);
    Node isolated = nodes.get(2);
    impatient.network.cut(List.of(isolated));
    impatient.network.run(15_000);
    impatient.write(isolated, "minority", 20);
    impatient.write(nodes.get(0), "majority", 1);
    impatient.network.heal();
    impatient.network.run(5_000);
    impatient.assertIntact(11);
    assertEquals(1, isolated.discards.size());
  }

  @Test
  void aSoleVoterThatWasPausedHasNotKeptItsQuorum() {
    SimulatedCluster pair = new SimulatedCluster(1, SimulatedNodes.settings(1, 3, 10_000, 5_000));
    List<Node> nodes = pair.settled(2, 10);
    pair.network.loss = 1;
    pair.write(nodes.get(0), "unreplicated", 1);
    nodes.get(0).pause(30_000);
    pair.network.run(100);
    pair.network.loss = 0;
    pair.network.run(15_000);
    pair.write(nodes.get(1), "served", 20);
    pair.network.run(20_000);
    nodes.forEach(node -> assertEquals(30, pair.size(node)));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aDirectoryFromTheTimeOfASoleVoterOverwritesNothing(boolean writesAlone) {
    Node first = cluster.durable(1, 10).get(0);
    SimulatedDisk early = first.disk.copy();
    Node other = cluster.durable(2, 0).get(0);
    cluster.write(other, "later", 30);
    cluster.kill(List.of(first));
    Node rolledBack = cluster.startAlone(early, 0, 3_000);
    cluster.write(rolledBack, "alone", writesAlone ? 1 : 0);
    network.run(15_000);
    assertEquals(40, cluster.size(other));
    assertEquals(writesAlone ? 11 : 40, cluster.size(rolledBack));
    assertEquals(writesAlone, other.consensus.status().conflict() != null);
  }

  @Test
  void aRolledBackFollowerCopiesTheDataAgain() {
    List<Node> nodes = cluster.durable(3, 10);
    SimulatedDisk old = nodes.get(2).disk.copy();
    cluster.write(nodes.get(0), "later", 30);
    cluster.kill(nodes.subList(2, 3));
    Node rolledBack = cluster.startOn(old);
    cluster.awaitReady(List.of(rolledBack));
    cluster.kill(nodes.subList(1, 2));
    cluster.write(rolledBack, "last", 1);
    cluster.assertIntact(41);
  }

  @Test
  void aRolledBackLeaderDoesNotElectAVoterThatLacksWrites() {
    List<Node> nodes = cluster.durable(3, 10);
    SimulatedDisk old = nodes.get(0).disk.copy();
    cluster.kill(nodes.subList(2, 3));
    cluster.write(nodes.get(0), "later", 30);
    cluster.kill(nodes.subList(0, 1));
    network.delay = 50;
    cluster.startOn(old);
    cluster.startOn(nodes.get(2).disk);
    cluster.assertIntact(40);
  }

  @Test
  void aRestartedSoleVoterKeepsItsDataIdAndItsLearner() {
    List<Node> nodes = cluster.durable(2, 10);
    long id = SimulatedCluster.dataId(nodes.get(0));
    Node voter = nodes.get(0);
    for (int i = 1; i <= 3; i++) {
      cluster.kill(List.of(voter));
      voter = cluster.startOn(voter.disk);
      cluster.write(voter, "restart" + i, 1);
      network.run(3_000);
      cluster.assertIntact(10 + i);
    }
    assertEquals(id, SimulatedCluster.dataId(nodes.get(1)));
    assertEquals(13, nodes.get(1).consensus.status().state().size());
    assertEquals(List.of(), nodes.get(1).disk.replaced);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void aReplicaWhoseStateMachineThrewCopiesTheDataAgain(int position) {
    List<Node> nodes = cluster.settled(3, 10);
    Node failing = nodes.get(position);
    failing.failsToApply = true;
    cluster.write(nodes.get(2), "later", 5);
    network.run(5_000);
    assertFalse(failing.failsToApply);
    assertEquals(15, failing.consensus.status().state().look(onKey(Kind.SIZE, "")).number());
    assertEquals(3, failing.consensus.status().group().voters().size());
    cluster.assertIntact(15);
  }

  @Test
  void aRecoveryKeepsAnEntryThatTheSurvivorHasNotAppliedYet() {
    List<Node> nodes = cluster.durable(3, 0);
    cluster.write(nodes.get(0), "warm", 1);
    cluster.kill(nodes.subList(2, 3));
    cluster.write(nodes.get(0), "last", 1);
    cluster.kill(nodes.subList(0, 1));
    Node survivor = nodes.get(1);
    assertEquals(1, survivor.consensus.status().state().size());
    Backup backup = cluster.await(survivor.consensus.localBackup());
    assertEquals(
        Map.of("m", 2L),
        Backup.summarize(
                Stream.generate(backup::next).takeWhile(Objects::nonNull).toList().iterator())
            .maps());
    cluster.await(survivor.consensus.recover(5_000));
    assertEquals(2, cluster.size(survivor));
  }

  /** A second node must never hold an entry that the voter's disk lacks. */
  @Test
  void powerCutsOfASoleVoterUnderLoadCauseNoConflict() {
    List<Node> nodes = cluster.durable(2, 1);
    Node voter = nodes.get(0);
    voter.disk.maxLatency = 50;
    for (int round = 0; round < 10; round++) {
      network.run(1_000);
      Later.ignore(voter.consensus.ask(INCREMENT, 1_000));
      network.run(5);
      cluster.kill(List.of(voter));
      voter = cluster.startOn(voter.disk);
      cluster.write(nodes.get(1), "round" + round, 1);
      cluster.awaitReady(network.up());
    }
    cluster.assertIntact(11);
  }

  /** Messages are addressed by member name, and a name may return with another directory. */
  @Test
  void aMessageForAnotherReplicaDoesNotReplaceAVoter() {
    List<Node> nodes = cluster.durable(3, 10);
    Group group = nodes.get(0).consensus.status().group().group();
    var vote =
        RaftCodec.MODEL
            .createPreVoteResponseBuilder()
            .setGroupId(group)
            .setSender(new Endpoint(nodes.get(0).self(), 0))
            .setTerm(1)
            .build();
    cluster.kill(nodes.subList(2, 3));
    nodes
        .get(1)
        .consensus
        .received(new ControlMessage.Raft(group, 7, vote).encode(nodes.get(0).self()).done());
    cluster.write(nodes.get(1), "later", 1);
    cluster.assertIntact(11);
  }
}
