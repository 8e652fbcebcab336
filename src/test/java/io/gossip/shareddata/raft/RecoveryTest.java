package io.gossip.shareddata.raft;

import static io.gossip.shareddata.raft.SimulatedCluster.INCREMENT;
import static io.gossip.shareddata.raft.SimulatedCluster.onKey;
import static io.gossip.shareddata.raft.SimulatedCluster.put;
import static io.gossip.shareddata.raft.model.Later.ignore;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.LongSimulation;
import io.gossip.shareddata.raft.SimulatedNodes.Node;
import io.gossip.shareddata.raft.message.ControlMessage;
import io.gossip.shareddata.raft.model.Group;
import io.gossip.shareddata.raft.model.Held;
import io.gossip.shareddata.raft.model.Operation;
import io.gossip.shareddata.raft.model.Operation.Kind;
import io.gossip.shareddata.raft.model.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Data, locks, fencing tokens and expiry across the loss of leaders, quorums and all nodes. */
@LongSimulation
class RecoveryTest {
  private SimulatedCluster cluster = new SimulatedCluster(1);

  private void killForGood(List<Node> nodes) {
    nodes.forEach(cluster.network::kill);
    nodes.forEach(cluster.network::forceLeave);
  }

  private Held lock(Node node, String name) {
    return cluster.await(node.consensus.lock(name, 15_000));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void restartedMajorityContinuesFromTheSurvivor(int survives) {
    List<Node> nodes = new ArrayList<>(cluster.settled(3, 300));
    Node survivor = nodes.remove(survives);
    Held kept = lock(survivor, "kept");
    Held orphaned = lock(nodes.get(0), "orphaned");
    cluster.network.run(500);
    nodes.forEach(cluster.network::kill);
    nodes.replaceAll(node -> cluster.network.start(node.id.replace("@1", "")));
    cluster.network.up().forEach(node -> node.clockAhead = -3_600_000);
    assertEquals(300, cluster.size(nodes.get(0)));
    assertEquals(2, cluster.ask(nodes.get(1), INCREMENT).number());
    assertTrue(lock(nodes.get(1), "orphaned").fence() > orphaned.fence());
    cluster.network.run(5_000);
    assertTrue(cluster.await(survivor.consensus.holds(kept, 1_000)));
    assertEquals(3, survivor.consensus.status().group().voters().size());
  }

  @Test
  void recoveredLocksAreCheckedAtOnceAndThenAtAFixedRate() {
    List<Node> nodes = cluster.settled(3, 0);
    Node survivor = nodes.get(0);
    Node holder = cluster.startClient();
    IntStream.range(0, 2_000)
        .mapToObj(i -> holder.consensus.lock("kept" + i, 15_000))
        .toList()
        .forEach(cluster::await);
    // The holder has no record of this lock, as after a release that the copy lacks.
    cluster.ask(holder, Operation.of(Operation.Kind.LOCK, "released"));
    cluster.kill(nodes.subList(1, 3));
    cluster.await(survivor.consensus.recover(30_000));
    cluster.network.run(1_500);
    assertEquals(2_000, survivor.consensus.status().takenCount());

    List<ControlMessage> checks = new ArrayList<>();
    cluster.network.observer =
        bytes -> {
          ControlMessage.Envelope sent = ControlMessage.decode(bytes);
          if (sent != null && sent.message() instanceof ControlMessage.LockCheck check) {
            checks.add(check);
          }
        };
    cluster.network.run(10_000);
    assertThat(checks).hasSizeBetween(400, 500).doesNotHaveDuplicates();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void automaticRecoveryWaitsForTheLeaseOfALostGrant(boolean crashes) {
    Node voter = cluster.settled(1, 0).get(0);
    Node client = cluster.startClient();
    Held held = lock(client, "l");
    long asked = cluster.network.now();
    assertTrue(cluster.await(client.consensus.holds(held, 1_000)));

    if (crashes) {
      cluster.network.kill(voter);
    } else {
      cluster.leave(List.of(voter));
    }
    lock(cluster.network.start(voter.id.replace("@1", "")), "l");

    assertThat(cluster.network.now() - asked).isBetween(3_000L, 4_000L);
  }

  @Test
  void aVoterThatMissedTheLastMembershipChangeDoesNotBlockTheRecovery() {
    SimulatedCluster cluster = new SimulatedCluster(1);
    SimulatedNodes network = cluster.network;
    List<Node> nodes = cluster.settled(4, 10);
    Node informed = nodes.get(1);
    network.cut(List.of(nodes.get(2)));
    assertTrue(
        network.runUntil(
            20_000, () -> informed.consensus.status().effectiveView().voters().size() == 4));
    for (Node lost : List.of(nodes.get(0), nodes.get(3))) {
      network.kill(lost);
      network.start(lost.id.substring(0, lost.id.indexOf('@')));
    }
    network.heal();
    network.run(10_000);
    network.up().forEach(node -> assertEquals(10, cluster.size(node)));
  }

  @Test
  void silenceIsReportedAndRecoveryWaitsForTheOperator() {
    List<Node> nodes = cluster.settled(3, 10);
    nodes.subList(0, 2).forEach(cluster.network::kill);
    cluster.network.run(1_000);
    Node added = cluster.start(2).get(0);
    assertTrue(cluster.failure(added.consensus.ask(INCREMENT, 60_000)).contains("gossip recover"));
    assertTrue(added.consensus.status().problem().contains("no majority"));
    assertFalse(added.consensus.ready());
    nodes.subList(0, 2).forEach(cluster.network::forceLeave);
    assertEquals(10, cluster.size(added));
    // The answer to the node's own probe, which ends the problem, can arrive just after this one.
    cluster.network.run(cluster.network.minDelay + cluster.network.delay);
    assertNull(added.consensus.status().problem());
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 4})
  void mostAdvancedSurvivorWinsEvenIfItIsSlow(int behind) {
    cluster = new SimulatedCluster(1, SimulatedNodes.settings(1, 5, 10_000, Long.MAX_VALUE));
    List<Node> nodes = cluster.settled(5, 10);
    cluster.network.cut(List.of(nodes.get(behind)));
    cluster.ask(nodes.get(0), put("latest", 1));
    cluster.network.run(300);
    killForGood(nodes.subList(0, 3));
    cluster.network.heal();
    cluster.start(3);
    nodes.get(7 - behind).pause(3_000);
    assertEquals(11, cluster.size(nodes.get(behind)));
  }

  @Test
  void anyNodeCanRequestARecovery() {
    List<Node> nodes = cluster.settled(3, 10);
    assertTrue(cluster.failure(nodes.get(2).consensus.recover(5_000)).contains("have a quorum"));
    nodes.subList(0, 2).forEach(cluster.network::kill);
    cluster.network.run(1_000);
    Node added = cluster.start(2).get(0);
    assertEquals(List.of(nodes.get(2).id), cluster.await(added.consensus.recover(5_000)).first());
    assertEquals(10, cluster.size(added));
  }

  @Test
  void failedRecoveryRequestHasNoLaterEffect() {
    cluster = new SimulatedCluster(1, SimulatedNodes.settings(2, 3, 10_000, Long.MAX_VALUE));
    Node isolated = cluster.settled(3, 10).get(2);
    cluster.network.cut(List.of(isolated));
    cluster.network.run(5_000);
    assertTrue(cluster.failure(isolated.consensus.recover(2_000)).contains("expectNodes"));
    assertTrue(isolated.consensus.status().problem().contains("gossip recover"));
    cluster.network.heal();
    cluster.assertIntact(10);
  }

  @Test
  void aRequestEndsWhenTheQuorumReturns() {
    cluster = new SimulatedCluster(1, SimulatedNodes.settings(2, 3, 10_000, Long.MAX_VALUE));
    List<Node> isolated = cluster.settled(4, 10).subList(2, 4);
    cluster.network.cut(isolated);
    cluster.network.run(5_000);
    isolated.get(1).pause(1_000);
    CompletableFuture<Group> request = isolated.get(0).consensus.recover(5_000);
    cluster.network.heal(0);
    assertTrue(cluster.failure(request).contains("quorum has returned"));
    cluster.assertIntact(10);
  }

  @Test
  void copyOutlivesAFailedRecovery() {
    cluster = new SimulatedCluster(1, SimulatedNodes.settings(1, 5, 10_000, Long.MAX_VALUE));
    List<Node> nodes = cluster.settled(5, 3_000);
    cluster.network.bytesPerMilli = 1_000;
    killForGood(nodes.subList(0, 3));
    cluster.size(nodes.get(3));
    cluster.network.run(1_000);
    killForGood(nodes.stream().filter(node -> node.consensus.status().leads()).toList());
    assertEquals(3_000, cluster.size(cluster.network.up().get(0)));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void twoNodesSurviveTheLossOfEitherWithRestartMillis(int victim) {
    cluster = new SimulatedCluster(1, SimulatedNodes.settings(1, 3, 10_000, 5_000));
    List<Node> nodes = cluster.settled(2, 10);
    cluster.network.kill(nodes.get(victim));
    assertEquals(10, cluster.size(nodes.get(1 - victim)));
  }

  @Test
  void briefEarlierOutageDoesNotCountTowardsRestartMillis() {
    cluster = new SimulatedCluster(1, SimulatedNodes.settings(1, 3, 10_000, 30_000));
    Node client = cluster.settled(4, 10).get(3);
    cluster.network.cut(List.of(client));
    cluster.network.run(SimulatedNodes.SILENT_MILLIS + 250);
    cluster.network.heal(0);
    cluster.network.run(60_000);
    cluster.network.cut(List.of(client));
    cluster.network.run(SimulatedNodes.SILENT_MILLIS + 250);
    assertTrue(cluster.failure(client.consensus.ask(INCREMENT, 5_000)).contains("no majority"));
  }

  @Test
  void nonVoterThatFailedEarlierDoesNotBlockRecovery() {
    List<Node> nodes = cluster.settled(4, 10);
    cluster.network.kill(nodes.get(3));
    cluster.network.run(15_000);
    killForGood(nodes.subList(0, 2));
    assertEquals(10, cluster.size(nodes.get(2)));
  }

  @Test
  void lostReleaseIsRepeated() {
    List<Node> nodes = cluster.settled(4, 0);
    Held held = lock(nodes.get(3), "l");
    cluster.network.run(300);
    cluster.network.cut(List.of(nodes.get(2)));
    assertTrue(cluster.await(nodes.get(3).consensus.unlock(held)));
    killForGood(nodes.subList(0, 2));
    cluster.network.run(50);
    cluster.network.heal();
    assertTrue(lock(nodes.get(2), "l").fence() > held.fence());
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 20})
  void deposedLeaderDropsItsConflictingSuffix(int megabytes) {
    List<Node> nodes = cluster.settled(3, 10);
    Node deposed = nodes.get(0);
    cluster.network.cut(List.of(deposed));
    for (int i = 0; i < 50; i++) {
      ignore(deposed.consensus.ask(put("uncommitted" + i, 1), 500));
    }
    for (int i = 0; i < 20; i++) {
      cluster.ask(nodes.get(1), put("committed", megabytes * 50_000));
    }
    // The next leader has to search for the position of the deposed one.
    nodes.subList(1, 3).stream()
        .filter(node -> node.consensus.status().leads())
        .forEach(cluster.network::kill);
    cluster.network.heal();
    cluster.assertIntact(11);
    cluster.network.run(1_000);
    assertEquals(11, deposed.consensus.status().state().look(onKey(Kind.SIZE, "")).number());
    assertTrue(deposed.consensus.status().state().look(onKey(Kind.GET, "committed")).done());
  }

  @Test
  void fencingTokensRiseAcrossAFullRestart() {
    List<Node> nodes = cluster.settled(3, 200);
    long before = lock(nodes.get(0), "l").fence();
    cluster = new SimulatedCluster(2);
    cluster.network.run(nodes.get(0).now() - cluster.network.now());
    long after = lock(cluster.start(3).get(0), "l").fence();
    assertTrue(after > before, before + " then " + after);
    assertTrue(after < 1L << 53, "not exact in JavaScript");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void pausedWaiterDoesNotReceiveAStaleLock(boolean queued) {
    List<Node> nodes = cluster.settled(3, 0);
    Held first = lock(nodes.get(0), queued ? "l" : "other");
    CompletableFuture<Held> paused = nodes.get(2).consensus.lock("l", 60_000);
    cluster.network.run(queued ? 700 : 0);
    nodes.get(2).pause(8_000);
    cluster.await(nodes.get(0).consensus.unlock(first));
    Held second = lock(nodes.get(1), "l");
    cluster.network.run(8_000);
    assertFalse(paused.isDone());
    cluster.await(nodes.get(1).consensus.unlock(second));
    assertTrue(cluster.await(paused).fence() > second.fence());
  }

  @ParameterizedTest
  @ValueSource(longs = {3_600_000, -3_600_000})
  void newLeaderWithAWrongClockKeepsExpiryTimes(long skew) {
    List<Node> old = cluster.settled(3, 0);
    cluster.ask(old.get(0), put("k", 1).withTtl(60_000));
    long expiry = cluster.network.now() + 60_000;
    cluster.network.run(30_000);
    List<Node> added = cluster.start(3);
    added.forEach(node -> node.clockAhead = skew);
    cluster.leave(old);
    cluster.network.run(expiry - 500 - cluster.network.now());
    assertEquals(1, cluster.size(added.get(0)));
    cluster.network.run(1_000);
    assertEquals(0, cluster.size(added.get(0)));
  }

  @Test
  void expiredEntryIsNeverRead() {
    Node node = cluster.settled(3, 0).get(1);
    for (Kind kind : List.of(Kind.GET, Kind.SIZE, Kind.ENTRIES)) {
      cluster.ask(node, put("k", 1).withTtl(10));
      cluster.network.run(10);
      Outcome read = cluster.ask(node, onKey(kind, "k"));
      assertNull(read.value());
      assertEquals(0, read.number());
    }
  }
}
