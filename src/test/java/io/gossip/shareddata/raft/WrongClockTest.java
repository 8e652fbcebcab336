package io.gossip.shareddata.raft;

import static io.gossip.shareddata.raft.SimulatedCluster.onKey;
import static io.gossip.shareddata.raft.SimulatedCluster.put;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.shareddata.raft.SimulatedNodes.Node;
import io.gossip.shareddata.raft.model.Operation.Kind;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Expiry across a restart of all nodes, when one host's clock is wrong. */
class WrongClockTest {
  private static final long HOUR = 3_600_000;

  private final SimulatedCluster cluster = new SimulatedCluster(1);
  private final SimulatedNodes network = cluster.network;

  private void writeAndStop(List<Node> nodes) {
    cluster.ask(nodes.get(0), put("session", 1).withTtl(HOUR));
    cluster.ask(nodes.get(0), put("short", 1).withTtl(60_000));
    network.run(2_000);
    cluster.kill(nodes);
    network.run(61_000);
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void aClockThatIsAheadAtTheRestartExpiresNothing(int restarted) {
    List<Node> nodes = cluster.durable(3, 1);
    int ledByTheWrongClock = 0;
    for (int round = 0; round < 10; round++) {
      writeAndStop(nodes);
      List<Node> stopped = nodes;
      nodes =
          new ArrayList<>(
              stopped.subList(0, restarted).stream()
                  .map(node -> cluster.startOn(node.disk))
                  .toList());
      Node ahead = nodes.get(round % restarted);
      ahead.clockAhead = 2 * HOUR;

      assertTrue(cluster.ask(ahead, onKey(Kind.GET, "session")).done());
      assertFalse(cluster.ask(ahead, onKey(Kind.GET, "short")).done());
      ledByTheWrongClock += ahead.consensus.status().leads() ? 1 : 0;
      ahead.clockAhead = 0;
      for (Node late : stopped.subList(restarted, 3)) {
        nodes.add(cluster.startOn(late.disk));
      }
    }
    assertTrue(ledByTheWrongClock > 0);
  }

  @ParameterizedTest
  @ValueSource(longs = {-2 * HOUR, 2 * HOUR})
  void theClockThatStartedTheLogDoesNotMatter(long error) {
    Node first = cluster.startOn(new SimulatedDisk(network));
    first.clockAhead = error;
    cluster.write(first, "k", 1);
    cluster.durable(2, 0);
    List<Node> nodes = network.up();
    writeAndStop(nodes);
    Node reader = nodes.stream().map(node -> cluster.startOn(node.disk)).toList().get(0);
    assertTrue(cluster.ask(reader, onKey(Kind.GET, "session")).done());
    assertFalse(cluster.ask(reader, onKey(Kind.GET, "short")).done());
  }
}
