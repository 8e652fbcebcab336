package io.gossip.shareddata.raft;

import static io.gossip.shareddata.raft.SimulatedCluster.INCREMENT;
import static io.gossip.shareddata.raft.model.Later.ignore;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.shareddata.raft.SimulatedNodes.Node;
import io.gossip.shareddata.raft.model.Held;
import io.gossip.shareddata.raft.model.Operation;
import io.gossip.shareddata.raft.model.Operation.Kind;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Of two nodes in memory, the voter waits for the other's copy, but does not depend on it. */
class SecondCopyTest {
  private final SimulatedCluster cluster = new SimulatedCluster(1);
  private final SimulatedNodes network = cluster.network;
  private final List<Node> nodes = cluster.settled(2, 0);
  private final Node voter = nodes.get(0);
  private final Node learner = nodes.get(1);

  @Test
  void noResponseRevealsAWriteThatTheLearnerLacks() {
    Held first = cluster.await(voter.consensus.lock("l", 1_000));
    CompletableFuture<Held> second = voter.consensus.lock("l", 5_000);
    network.run(100);

    learner.pause(300);
    CompletableFuture<?> write = voter.consensus.ask(SimulatedCluster.put("k", 1), 5_000);
    ignore(voter.consensus.unlock(first));
    network.run(50);
    Operation get = SimulatedCluster.onKey(Kind.GET, "k");
    List<CompletableFuture<?>> calls = List.of(write, second, voter.consensus.ask(get, 5_000));
    network.run(240);
    assertThat(calls).noneMatch(CompletableFuture::isDone);

    network.run(50);
    assertThat(calls).allMatch(CompletableFuture::isDone);
  }

  @Test
  void aPartitionDelaysTheVoterOnceForASecond() {
    network.cut(List.of(learner));

    assertThat(incrementMillis()).isBetween(1_000L, 1_050L);
    assertThat(incrementMillis()).isLessThan(5);
  }

  @Test
  void theVoterWaitsAgainOnceTheLearnerHasCaughtUp() {
    network.cut(List.of(learner));
    incrementMillis();
    network.heal();
    network.run(2_000);

    learner.pause(300);

    assertThat(incrementMillis()).isBetween(300L, 350L);
  }

  @Test
  void aLearnerThatAnswersOnlyHeartbeatsIsNotWaitedFor() {
    network.breakStreams((from, to) -> true);
    cluster.ask(voter, SimulatedCluster.put("large", 10_000));
    network.run(1_000);

    assertThat(incrementMillis()).isLessThan(5);
  }

  @Test
  void aCrashOfTheLearnerEndsTheWait() {
    network.kill(learner);

    assertThat(incrementMillis()).isLessThan(SimulatedNodes.KILLED_MILLIS + 50);
  }

  @Test
  void aLearnerThatClosesDelaysNoCall() {
    CompletableFuture<Void> closed = network.leave(learner, SimulatedCluster.HANDOVER_MILLIS);

    for (int after = 0; after < 10; after += closed.isDone() ? 1 : 0) {
      assertThat(incrementMillis()).isLessThan(50);
      network.run(1);
    }
  }

  @Test
  void aVoterWithADiskDoesNotWait() {
    SimulatedCluster durable = new SimulatedCluster(1);
    List<Node> two = durable.durable(2, 1);
    two.get(1).pause(300);

    CompletableFuture<?> write = two.get(0).consensus.ask(INCREMENT, 5_000);

    assertThat(durable.network.runUntil(100, write::isDone)).isTrue();
  }

  private long incrementMillis() {
    long start = network.now();
    cluster.ask(voter, INCREMENT);
    return network.now() - start;
  }
}
