package io.gossip.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.ChildJvm;
import io.gossip.NoRetry;
import io.gossip.cli.NetworkNamespaces;
import io.gossip.integration.cluster.CountNode;
import io.gossip.integration.cluster.GossipClusterOptions;
import io.gossip.interop.InstalledProgram;
import io.gossip.node.GossipOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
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

  private final Map<String, Node> nodes = new TreeMap<>();

  @TempDir private Path folder;

  /** The last acknowledged count. No acknowledged increment may be lost. */
  private long confirmed;

  private record Node(Process process, PrintWriter in, BufferedReader out) {
    String ask(String question) throws IOException {
      in.println(question);
      return out.readLine();
    }

    JsonObject voting() throws IOException {
      return new JsonObject(ask("voting"));
    }
  }

  @AfterEach
  void end() throws Exception {
    for (Node node : nodes.values()) {
      node.process().destroyForcibly().waitFor(10, TimeUnit.SECONDS);
    }
  }

  private void start(FaultyNetwork network, String host) throws Exception {
    GossipOptions gossip =
        new GossipOptions()
            .setName(host)
            .setHost(network.address(host))
            .setStorage(false)
            .setSeeds(HOSTS.stream().map(network::address).toList());
    Path config = folder.resolve(host + ".json");
    GossipClusterOptions options = new GossipClusterOptions().setGossip(gossip).setExpectNodes(2);
    Files.writeString(config, options.toJson().encode());
    ProcessBuilder java =
        ChildJvm.process(
            "-Xmx96m",
            "-Dvertx.gossip.config=" + config,
            "-cp",
            ChildJvm.classPath(),
            CountNode.class.getName(),
            network.address(host));
    Process process =
        network
            .on(host, java)
            .redirectError(ProcessBuilder.Redirect.appendTo(folder.resolve(host + ".log").toFile()))
            .start();
    nodes.put(
        host,
        new Node(process, new PrintWriter(process.outputWriter(), true), process.inputReader()));
  }

  /** Increments the counter, and retries until that succeeds. */
  private void add(String host) throws IOException {
    long begun = System.nanoTime();
    String answer = nodes.get(host).ask("add");
    while (answer.startsWith("!")) {
      assertTrue(System.nanoTime() - begun < TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS), answer);
      answer = nodes.get(host).ask("add");
    }
    long count = Long.parseLong(answer);
    assertTrue(count > confirmed, confirmed + " was confirmed, and then came " + count);
    confirmed = count;
  }

  /** Waits for three voters, and returns the leader. */
  private String leader() throws IOException {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS);
    while (true) {
      JsonObject voting = nodes.get("a").voting();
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
        start(network, host);
      }
      for (Node node : nodes.values()) {
        assertEquals("ready", node.out().readLine());
      }
      for (String host : HOSTS) {
        add(host);
      }
      String killed = leader();
      nodes.get(killed).process().destroyForcibly().waitFor(10, TimeUnit.SECONDS);
      add(without(killed).get(0));
      start(network, killed);
      assertEquals("ready", nodes.get(killed).out().readLine());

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
