package io.gossip.shareddata.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.shareddata.raft.SimulatedNodes.Node;
import io.gossip.shareddata.raft.message.ControlMessage;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** A lost quorum comes with a remedy that works, and a hopeless request is refused at once. */
class QuorumAdviceTest {
  private final SimulatedCluster cluster =
      new SimulatedCluster(1, SimulatedNodes.settings(3, 3, 10_000, Long.MAX_VALUE));

  private Node survivorOf(List<Node> nodes) {
    cluster.kill(nodes.subList(0, 2));
    cluster.network.run(5_000);
    return nodes.get(2);
  }

  @Test
  void aLoneSurvivorIsToldToNameTheData() {
    Node survivor = survivorOf(cluster.settled(3, 10));
    String id = Long.toString(SimulatedCluster.dataId(survivor));
    String command = "'gossip recover --keep " + id + "'";
    assertThat(survivor.consensus.status().problem()).contains(command);
    assertThat(survivor.consensus.status().dataToKeep()).isEqualTo(id);

    assertThat(survivor.consensus.recover(15_000))
        .failsWithin(Duration.ZERO)
        .withThrowableThat()
        .withMessageContainingAll("Start 2 more nodes", command);

    cluster.await(survivor.consensus.recover(id, 15_000));
    assertThat(cluster.size(survivor)).isEqualTo(10);
  }

  @Test
  void enoughNodesNeedNoDataId() {
    Node survivor = survivorOf(cluster.settled(3, 10));
    cluster.start(2);
    cluster.network.run(2_000);
    assertThat(survivor.consensus.status().problem()).contains("'gossip recover'");
    assertThat(survivor.consensus.status().dataToKeep()).isEmpty();

    cluster.await(survivor.consensus.recover(15_000));
    assertThat(cluster.size(survivor)).isEqualTo(10);
  }

  @Test
  void votersThatAreMarkedAsLeftMustBeReplaced() {
    List<Node> nodes = cluster.settled(3, 10);
    Node survivor = survivorOf(nodes);
    nodes.subList(0, 2).forEach(cluster.network::forceLeave);
    cluster.network.run(5_000);
    assertThat(survivor.consensus.status().problem())
        .contains("Start 2 more nodes, and a recovery begins by itself");

    cluster.start(2);
    assertThat(cluster.size(survivor)).isEqualTo(10);
  }

  @Test
  void aDurableGroupIsOfferedARecoveryOnlyOnceItHasReplacements() {
    Node survivor = survivorOf(cluster.durable(3, 10));
    assertThat(survivor.consensus.status().problem())
        .contains("with their data directories", "start a node with an empty one")
        .doesNotContain("recover");

    cluster.startOn(new SimulatedDisk(cluster.network));
    cluster.startOn(new SimulatedDisk(cluster.network));
    cluster.network.run(2_000);
    assertThat(survivor.consensus.status().problem()).contains("'gossip recover'");
    cluster.await(survivor.consensus.recover(15_000));
    assertThat(cluster.size(survivor)).isEqualTo(10);
  }

  @Test
  void clientsAloneCannotRecover() {
    List<Node> nodes = cluster.settled(3, 10);
    Node client = cluster.startClient();
    cluster.size(client);
    cluster.kill(nodes);
    cluster.network.run(5_000);

    assertThat(client.consensus.status().recoverable()).isFalse();
    assertThat(client.consensus.status().problem())
        .contains("start nodes that can vote")
        .doesNotContain("gossip recover");
    assertThat(client.consensus.recover(15_000)).isCompletedExceptionally();
  }

  @Test
  void aRefusedProposalIsRepeatedAtALimitedRate() {
    List<Node> nodes = cluster.settled(3, 10);
    nodes.get(0).leftInOrder = true;
    survivorOf(nodes);
    AtomicInteger proposals = new AtomicInteger();
    nodes.subList(0, 2).forEach(node -> cluster.network.start(node.id.replace("@1", "")));
    cluster.network.run(5_000);
    cluster.network.observer =
        bytes -> {
          ControlMessage.Envelope sent = ControlMessage.decode(bytes);
          if (sent != null && sent.message() instanceof ControlMessage.Propose) {
            proposals.incrementAndGet();
          }
        };

    cluster.network.run(10_000);

    assertThat(proposals).hasValueBetween(1, 600);
  }
}
