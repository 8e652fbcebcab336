package io.gossip.shareddata.raft;

import static io.gossip.shareddata.raft.model.Later.ignore;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.shareddata.raft.SimulatedNodes.Node;
import io.gossip.shareddata.raft.model.Held;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** When the lock of a holder that was declared failed passes to the next waiter. */
class FailedHolderTest {
  private final SimulatedCluster cluster = new SimulatedCluster(1);
  private final SimulatedNodes network = cluster.network;
  private final List<Node> nodes = cluster.settled(3, 0);
  private final Node leader = nodes.get(0);
  private final Node holder = nodes.get(1);
  private final Held lock = cluster.await(holder.consensus.lock("l", 1_000));
  private final CompletableFuture<Held> next = nodes.get(2).consensus.lock("l", 60_000);
  private long confirmedAt;

  @Test
  void aHolderThatStillRunsLosesTheLockOnlyAfterItsLastLease() {
    renew(holder, lock);
    network.run(5_500);

    declareFailed();

    cluster.await(next);
    assertThat(network.now() - confirmedAt).isBetween(3_000L, 3_300L);
  }

  @Test
  void aNewLeaderWaitsForTheLeaseThatItsPredecessorHasConfirmed() {
    Node successor = nodes.get(2);
    Held own = cluster.await(leader.consensus.lock("own", 1_000));
    CompletableFuture<Held> waiter = successor.consensus.lock("own", 60_000);
    network.run(5_000);
    long asked = network.now();
    assertThat(cluster.await(leader.consensus.holds(own, 1_000))).isTrue();

    network.cut(List.of(leader));
    for (Node node : List.of(holder, successor)) {
      node.falselyFailed = List.of(leader.id);
      node.consensus.nodesChanged();
    }

    cluster.await(waiter);
    assertThat(network.now() - asked).isBetween(3_000L, 4_000L);
  }

  @Test
  void aCrashedLeaderLosesItsLockRightAfterTheElection() {
    cluster.await(leader.consensus.lock("own", 1_000));
    CompletableFuture<Held> waiter = holder.consensus.lock("own", 60_000);
    network.run(100);

    network.kill(leader);

    assertThat(network.runUntil(1_000, waiter::isDone)).isTrue();
  }

  @Test
  void aHolderThatRefutesItsFailureWithinTheLeaseKeepsTheLock() {
    declareFailed();
    network.run(500);
    leader.falselyFailed = List.of();
    network.run(10_000);

    assertThat(next).isNotDone();
    assertThat(cluster.await(holder.consensus.holds(lock, 1_000))).isTrue();
  }

  @Test
  void aHolderThatTheLeaderHasNeverListedLosesTheLockOnlyAfterItsLastLease() {
    Node unlisted = startUnlisted();
    Held own = cluster.await(unlisted.consensus.lock("own", 1_000));
    CompletableFuture<Held> waiter = holder.consensus.lock("own", 60_000);

    renew(unlisted, own);

    cluster.await(waiter);
    assertThat(network.now() - confirmedAt).isBetween(3_000L, 3_300L);
  }

  @Test
  void aNodeThatStaysUnlistedGetsNoLockUntilItIsListed() {
    Node unlisted = startUnlisted();
    cluster.ask(unlisted, SimulatedCluster.INCREMENT);
    network.run(6_000);

    CompletableFuture<Held> own = unlisted.consensus.lock("own", 60_000);
    assertThat(network.runUntil(10_000, own::isDone)).isFalse();

    leader.unheardOf = List.of();
    leader.consensus.nodesChanged();
    assertThat(cluster.await(unlisted.consensus.holds(cluster.await(own), 1_000))).isTrue();
  }

  @Test
  void aHolderWithoutALeaseLosesTheLockAtOnce() {
    network.run(3_000);

    declareFailed();

    assertThat(network.runUntil(200, next::isDone)).isTrue();
  }

  @Test
  void aCrashedHolderLosesTheLockAtOnce() {
    network.kill(holder);

    assertThat(network.runUntil(200, next::isDone)).isTrue();
  }

  private void declareFailed() {
    leader.falselyFailed = List.of(holder.id);
    leader.consensus.nodesChanged();
  }

  private Node startUnlisted() {
    leader.unheardOf = List.of("new@1");
    return network.start("new");
  }

  private void renew(Node node, Held own) {
    long asked = network.now();
    ignore(
        node.consensus
            .holds(own, 1_000)
            .thenAccept(held -> confirmedAt = held ? asked : confirmedAt));
    network.after(1_000, () -> renew(node, own));
  }
}
