package io.gossip.shareddata.raft;

import static io.gossip.shareddata.raft.SimulatedCluster.onKey;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.LongSimulation;
import io.gossip.shareddata.raft.SimulatedNodes.Node;
import io.gossip.shareddata.raft.model.Later;
import io.gossip.shareddata.raft.model.Operation.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Two of three voters start from older copies of their directories, and accept writes. */
@LongSimulation
class RolledBackMajorityTest {
  private static final int KEPT = 10;
  private static final int LOST = 30;

  /** The leader's log is then shorter or longer than that of the remaining voter. */
  @ParameterizedTest
  @CsvSource({"1, false", "100, false", "1, true", "100, true"})
  void theRemainingVoterKeepsItsFilesReportsThemAndCountsAgain(int later, boolean restarts) {
    for (int seed = 0; seed < 10; seed++) {
      SimulatedCluster cluster = new SimulatedCluster(seed);
      List<Node> nodes = new ArrayList<>(cluster.durable(3, KEPT));
      Node remaining = nodes.remove(seed % 3);
      List<SimulatedDisk> copies = nodes.stream().map(node -> node.disk.copy()).toList();
      cluster.write(remaining, "lost", LOST);
      cluster.network.run(1_000);
      if (restarts) {
        cluster.kill(List.of(remaining));
      }
      cluster.network.cut(List.of(remaining));
      cluster.kill(nodes);
      List<Node> rolledBack = copies.stream().map(cluster::startOn).toList();
      cluster.network.cut(List.of(remaining));
      cluster.write(rolledBack.get(0), "later", later);

      cluster.network.heal();
      Node returned = restarts ? cluster.startOn(remaining.disk) : remaining;
      cluster.network.run(15_000);

      assertThat(returned.discards)
          .as("seed %d", seed)
          .singleElement()
          .asString()
          .contains("older copies", "replaced files remain");
      assertThat(returned.disk.replaced).as("seed %d", seed).hasSize(1);
      cluster.kill(rolledBack.subList(seed % 2, seed % 2 + 1));
      cluster.write(returned, "last", 1);
      cluster.assertIntact(KEPT + later + 1);
      assertThat(returned.consensus.status().state().look(onKey(Kind.SIZE, "")).number())
          .as("seed %d", seed)
          .isGreaterThanOrEqualTo(KEPT + later);
    }
  }

  /** Each restart leaves entries that only the killed nodes have, and that are then replaced. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void restartsUnderLoadDiscardNothing(int killed) {
    for (int seed = 0; seed < 10; seed++) {
      SimulatedCluster cluster = new SimulatedCluster(seed);
      List<Node> all = new ArrayList<>(cluster.durable(3, KEPT));
      all.forEach(node -> node.disk.maxLatency = 50);
      for (int round = 0; round < 10; round++) {
        List<Node> up = new ArrayList<>(cluster.network.up());
        Collections.shuffle(up, cluster.network.random);
        up.forEach(node -> Later.ignore(node.consensus.ask(SimulatedCluster.INCREMENT, 1_000)));
        cluster.network.run(cluster.network.random.nextInt(100));
        cluster.kill(up.subList(0, killed));
        cluster.network.run(cluster.network.random.nextInt(3_000));
        up.subList(0, killed).forEach(node -> all.add(cluster.startOn(node.disk)));
        cluster.awaitReady(cluster.network.up());
      }
      for (Node node : all) {
        assertThat(node.discards).as("seed %d", seed).isEmpty();
        assertThat(node.disk.replaced).as("seed %d", seed).isEmpty();
      }
    }
  }
}
