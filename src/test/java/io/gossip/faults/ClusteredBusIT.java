package io.gossip.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.cli.NetworkNamespaces;
import io.gossip.harness.Poll;
import io.gossip.integration.cluster.BusNode;
import io.gossip.integration.cluster.GossipClusterOptions;
import io.gossip.interop.InstalledProgram;
import io.gossip.node.GossipOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A clustered event bus on four hosts during a partition, after it, and under packet loss. */
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ClusteredBusIT {
  private static final List<String> LEFT = List.of("a", "b");
  private static final List<String> RIGHT = List.of("c", "d");
  private static final List<String> HOSTS = List.of("a", "b", "c", "d");

  /** Detects hangs only, because the machine may be busy. */
  private static final Poll POLL = new Poll(Duration.ofSeconds(90), 100);

  private final Map<String, ClusteredNode> nodes = new TreeMap<>();

  @TempDir private Path folder;

  /** The nodes that respond at the address that all of them consume. */
  private static Set<String> reached(ClusteredNode node) throws IOException {
    Set<String> names = new TreeSet<>();
    for (int i = 0; i < 2 * HOSTS.size(); i++) {
      names.add(node.ask("all"));
    }
    return names;
  }

  @AfterEach
  void end() throws Exception {
    for (ClusteredNode node : nodes.values()) {
      node.kill();
    }
  }

  private void start(FaultyNetwork network, String host) throws Exception {
    GossipOptions gossip =
        new GossipOptions()
            .setName(host)
            .setHost(network.address(host))
            .setEncrypt(GossipOptions.NO_ENCRYPTION)
            .setStorage(false)
            .setSeeds(LEFT.stream().map(network::address).toList());
    GossipClusterOptions options =
        new GossipClusterOptions().setGossip(gossip).setSharedData("memory").setExpectNodes(1);
    nodes.get(host).start(network, options, BusNode.class, host);
  }

  private void awaitReached(String from, Set<String> expected) throws Exception {
    POLL.untilEqual(
        "the nodes that " + from + " reaches", expected, () -> reached(nodes.get(from)));
  }

  @Test
  void eachSideKeepsWorkingAndAllReconnectAfterThePartition() throws Exception {
    String problem = NetworkNamespaces.problem();
    assumeTrue(problem.isEmpty(), "network namespaces need root and iproute2: " + problem);
    InstalledProgram.assume("nft");
    try (FaultyNetwork network = new FaultyNetwork(HOSTS)) {
      for (String host : HOSTS) {
        nodes.put(host, new ClusteredNode(host, folder));
        start(network, host);
      }
      for (ClusteredNode node : nodes.values()) {
        node.awaitReady();
      }
      for (String host : HOSTS) {
        awaitReached(host, Set.copyOf(HOSTS));
      }
      network.deafen(LEFT, RIGHT);
      network.deafen(RIGHT, LEFT);
      for (String host : HOSTS) {
        awaitReached(host, Set.copyOf(LEFT.contains(host) ? LEFT : RIGHT));
      }
      // Routing avoids a silent node at once, but tries an only consumer until its node has failed.
      POLL.untilEqual(
          "a to drop the consumer of c",
          "! No handlers for address c",
          () -> nodes.get("a").ask("c"));
      network.heal();
      for (String host : HOSTS) {
        awaitReached(host, Set.copyOf(HOSTS));
        for (String other : HOSTS) {
          assertEquals(other, nodes.get(host).ask(other));
        }
      }
      loseAThirdAndStartAgain(network);
    }
  }

  /** A node that restarts under packet loss is still found, and replaces its previous run. */
  private void loseAThirdAndStartAgain(FaultyNetwork network) throws Exception {
    for (String host : HOSTS) {
      network.lose(host, 30);
    }
    nodes.get("d").kill();
    start(network, "d");
    nodes.get("d").awaitReady();
    Set<String> running = new TreeSet<>();
    for (ClusteredNode node : nodes.values()) {
      running.add(node.ask(BusNode.ID));
    }
    // At this loss, any TCP connection can stall for a minute. The routes must become right during
    // the loss, and the connections that carried requests must work again after it.
    for (String host : HOSTS) {
      ClusteredNode node = nodes.get(host);
      POLL.untilEqual(
          host + " to route to " + running, running.toString(), () -> node.ask(BusNode.CONSUMERS));
      System.out.println("Under loss, " + host + " reaches " + reached(node));
    }
    network.heal();
    for (String host : HOSTS) {
      awaitReached(host, Set.copyOf(HOSTS));
    }
  }
}
