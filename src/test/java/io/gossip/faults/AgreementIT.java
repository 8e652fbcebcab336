package io.gossip.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.NoRetry;
import io.gossip.cli.NetworkNamespaces;
import io.gossip.harness.Poll;
import io.gossip.integration.cluster.CountNode;
import io.gossip.integration.cluster.GossipClusterOptions;
import io.gossip.interop.InstalledProgram;
import io.gossip.node.GossipOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three hosts increment a counter. The leader is killed, then isolated, and then all are isolated.
 */
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@NoRetry
class AgreementIT {
  private static final List<String> HOSTS = List.of("a", "b", "c");
  private static final long PATIENCE_SECONDS = 60;

  private final Map<String, ClusteredNode> nodes = new TreeMap<>();

  @TempDir private Path folder;

  /** The last acknowledged count. No acknowledged increment may be lost. */
  private long confirmed;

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
            .setSeeds(HOSTS.stream().map(network::address).toList());
    GossipClusterOptions options =
        new GossipClusterOptions().setGossip(gossip).setSharedData("memory").setExpectNodes(2);
    nodes.get(host).start(network, options, CountNode.class, network.address(host));
  }

  /** Increments the counter, and retries until that succeeds. */
  private void add(String host) throws Exception {
    String answer =
        new Poll(Duration.ofSeconds(PATIENCE_SECONDS), 0)
            .untilValue(
                "an increment",
                () -> nodes.get(host).ask("add"),
                it -> !it.startsWith("!"),
                () -> "");
    long count = Long.parseLong(answer);
    assertTrue(count > confirmed, confirmed + " was confirmed, and then came " + count);
    confirmed = count;
  }

  /** Waits for three voters, and returns the leader. */
  private String leader() throws Exception {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS);
    while (true) {
      JsonObject voting = new JsonObject(nodes.get("a").ask("voting"));
      JsonArray voters = voting.getJsonArray("voters", new JsonArray());
      if (voters.size() == 3 && voting.getJsonArray("missing").isEmpty()) {
        return voting.getString("leader");
      }
      assertTrue(System.nanoTime() < end, voting::encode);
      add(HOSTS.get(0));
    }
  }

  private static List<String> without(String host) {
    return HOSTS.stream().filter(each -> !each.equals(host)).toList();
  }

  @Test
  void noAcknowledgedIncrementIsLost() throws Exception {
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
        add(host);
      }
      String killed = leader();
      nodes.get(killed).kill();
      add(without(killed).get(0));
      start(network, killed);
      nodes.get(killed).awaitReady();

      String alone = leader();
      assertEquals("held", nodes.get(alone).ask("lock"));
      network.deafen(List.of(alone), without(alone));
      network.deafen(without(alone), List.of(alone));
      add(without(alone).get(0));
      String refusal = nodes.get(alone).ask("add");
      assertTrue(refusal.startsWith("! "), refusal);
      network.heal();
      add(alone);

      for (String host : HOSTS) {
        network.deafen(List.of(host), without(host));
      }
      for (String host : HOSTS) {
        refusal = nodes.get(host).ask("add");
        assertTrue(refusal.startsWith("! "), refusal);
      }
      network.heal();
      for (String host : HOSTS) {
        add(host);
      }
    }
  }
}
