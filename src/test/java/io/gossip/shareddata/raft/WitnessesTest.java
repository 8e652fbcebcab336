package io.gossip.shareddata.raft;

import static io.gossip.shareddata.raft.SimulatedCluster.INCREMENT;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.LongSimulation;
import io.gossip.shareddata.raft.SimulatedNodes.Node;
import io.gossip.shareddata.raft.model.Settings;
import java.util.List;
import org.junit.jupiter.api.Test;

/** New nodes give up a group in memory only if none of them has a sign that it still runs. */
@LongSimulation
class WitnessesTest {
  private final SimulatedCluster cluster = new SimulatedCluster(1);
  private final SimulatedNodes network = cluster.network;

  @Test
  void nodesThatHaveOnlyHeardOfTheVotersStartEmpty() {
    List<Node> added = startAfter(cluster.settled(3, 10));

    assertRecoveredEmpty(added);
  }

  @Test
  void nodesThatSeeTheVotersLeaveBeforeTheseKnowThemStartEmpty() {
    List<Node> old = cluster.settled(3, 10);
    List<Node> added = cluster.start(3);
    old.forEach(node -> node.unheardOf = added.stream().map(Node::self).toList());
    network.run(500);
    // The announcement that a voter closes does not always outlast its process.
    for (Node node : old) {
      network.kill(node);
      node.leftInOrder = true;
      network.forceLeave(node);
    }

    assertRecoveredEmpty(added);
  }

  @Test
  void theyWaitForExpectNodes() {
    cluster.kill(cluster.settled(3, 10));
    Settings three = SimulatedNodes.settings(3, 3, 10_000, Long.MAX_VALUE);
    List<Node> two =
        List.of(network.start("a", null, three, 0), network.start("b", null, three, 0));
    assertWaiting(two);

    network.start("c", null, three, 0);

    assertRecoveredEmpty(two);
  }

  @Test
  void aNewNodeThatIsCutOffFromTheVotersWaits() {
    cluster.settled(3, 10);
    List<Node> added = cluster.start(1);
    network.run(100);

    network.cut(added);

    assertWaiting(added);
  }

  @Test
  void aNodeThatHasLivedWithTheGroupKeepsNewNodesWaiting() {
    List<Node> old = cluster.settled(3, 10);
    Node client = cluster.startClient();
    network.run(7_000);
    // Their successors may run where the client cannot see them.
    for (Node node : old) {
      network.kill(node);
      node.leftInOrder = true;
      network.forceLeave(node);
    }
    network.run(500);

    assertWaiting(cluster.start(3));
    assertWaiting(List.of(client));
  }

  @Test
  void aFailureIsRememberedThroughRollingUpdatesOfTheNodesThatSawIt() {
    List<Node> voters = cluster.settled(3, 10);
    Node previous = cluster.startClient();
    network.run(1_000);
    cluster.kill(voters);
    network.run(2_000);

    for (int update = 0; update < 3; update++) {
      Node next = cluster.start(1).get(0);
      network.run(500);
      cluster.leave(List.of(previous));
      assertWaiting(List.of(next));
      previous = next;
    }
  }

  @Test
  void aGroupOnDisksIsNeverGivenUp() {
    List<Node> old = cluster.durable(3, 10);
    List<Node> added = cluster.start(3);
    old.forEach(node -> node.unheardOf = added.stream().map(Node::self).toList());
    network.run(500);
    cluster.leave(old);

    assertWaiting(added);
  }

  /**
   * The last announcement of the old nodes reaches the new ones, which never see their processes.
   */
  private List<Node> startAfter(List<Node> old) {
    cluster.kill(old);
    List<Node> added = cluster.start(3);
    assertThat(added).allMatch(node -> succession(node) == 1);
    return added;
  }

  private void assertRecoveredEmpty(List<Node> nodes) {
    for (Node node : nodes) {
      assertThat(cluster.size(node)).isZero();
      assertThat(succession(node)).isEqualTo(2);
    }
  }

  private void assertWaiting(List<Node> nodes) {
    assertThat(cluster.failure(nodes.get(0).consensus.ask(INCREMENT, 60_000)))
        .contains("no majority");
    assertThat(nodes).allMatch(node -> succession(node) == 1);
  }

  private static long succession(Node node) {
    return requireNonNull(node.consensus.status().group()).group().succession();
  }
}
