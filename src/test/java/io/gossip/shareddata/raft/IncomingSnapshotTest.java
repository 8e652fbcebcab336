package io.gossip.shareddata.raft;

import static io.gossip.shareddata.raft.SimulatedCluster.onKey;
import static io.gossip.shareddata.raft.SimulatedCluster.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.shareddata.raft.SimulatedNodes.Node;
import io.gossip.shareddata.raft.model.Limits;
import io.gossip.shareddata.raft.model.Operation.Kind;
import io.gossip.shareddata.raft.model.Settings;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A voter has missed so many writes that it gets a snapshot, whose data a slow worker builds. */
class IncomingSnapshotTest {
  /** Snapshots are due after each MiB of log. */
  private static final Limits SMALL = new Limits(4 << 20, 16 << 20, 50_000, 64 << 20);

  private static final int OLD = 5;
  private static final int MISSED = 25;
  private static final long BUILD_MILLIS = 8_000;

  private final SimulatedCluster cluster =
      new SimulatedCluster(1, new Settings(1, 3, 60_000, Long.MAX_VALUE, SMALL, false, 0));
  private final SimulatedNodes network = cluster.network;
  private Node leader;
  private Node late;

  @BeforeEach
  void startBuilding() {
    List<Node> nodes = cluster.durable(3, OLD);
    leader = nodes.get(0);
    network.run(6_000);
    cluster.kill(nodes.subList(2, 3));
    network.run(4_000);
    writeLarge("missed");
    network.computeMillis = BUILD_MILLIS;
    late = cluster.startOn(nodes.get(2).disk);
    assertThat(network.runUntil(10_000, () -> late.computations == 1)).isTrue();
  }

  private void writeLarge(String prefix) {
    for (int i = 0; i < MISSED; i++) {
      cluster.ask(leader, put(prefix + i, 100_000));
    }
  }

  private static long entries(Node node) {
    return Objects.requireNonNull(node.consensus.status().state())
        .look(onKey(Kind.SIZE, ""))
        .number();
  }

  @Test
  void theReplicaKeepsItsDataAndRespondsUntilTheWorkerHasFinished() {
    int term = Objects.requireNonNull(late.consensus.status().witness()).term();
    network.run(BUILD_MILLIS - 100);
    assertThat(entries(late)).isEqualTo(OLD);
    assertThat(late.consensus.status().leader()).isEqualTo(leader.self());

    network.run(1_000);
    assertThat(entries(late)).isEqualTo(OLD + MISSED);
    assertThat(late.computations).isEqualTo(1);
    assertThat(Objects.requireNonNull(late.consensus.status().witness()).term()).isEqualTo(term);
  }

  @Test
  void aLaterSnapshotReplacesTheOneThatIsBeingBuilt() {
    Runnable repair = network.breakLinks((from, to) -> from.equals(late) || to.equals(late));
    network.run(3_500);
    writeLarge("more");
    network.computeMillis = 1;
    repair.run();
    network.run(2_000);
    assertThat(entries(late)).isEqualTo(OLD + 2 * MISSED);
    assertThat(late.computations).isEqualTo(2);

    network.run(BUILD_MILLIS);
    assertThat(entries(late)).isEqualTo(OLD + 2 * MISSED);
  }

  @Test
  void aNodeThatCrashesMeanwhileRestartsFromItsOldData() {
    cluster.kill(List.of(late));
    network.computeMillis = 1;
    Node restarted = cluster.startOn(late.disk);
    assertThat(entries(restarted)).isEqualTo(OLD);
    cluster.awaitReady(List.of(restarted));
    assertThat(entries(restarted)).isEqualTo(OLD + MISSED);
  }

  @Test
  void aRecoveryMeanwhileIsNotOverwrittenByTheWorker() {
    cluster.kill(network.up().stream().filter(node -> !node.equals(late)).toList());
    cluster.await(late.consensus.recover(5_000));
    cluster.write(late, "recovered", 1);
    network.run(BUILD_MILLIS);
    assertThat(cluster.size(late)).isEqualTo(OLD + 1);
  }

  @Test
  void aReplicaWhoseWorkerRunsOutOfMemoryIsReplaced() {
    long number = Objects.requireNonNull(late.consensus.status().witness()).replica().number();
    late.failsToCompute = true;
    network.computeMillis = 1;
    network.run(BUILD_MILLIS + 5_000);
    assertThat(Objects.requireNonNull(late.consensus.status().witness()).replica().number())
        .isGreaterThan(number);
    assertThat(entries(late)).isEqualTo(OLD + MISSED);
  }
}
