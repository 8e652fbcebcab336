package io.gossip.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.ChildJvm;
import io.gossip.cli.NetworkNamespaces;
import io.gossip.harness.Poll;
import io.gossip.integration.cluster.BusNode;
import io.gossip.integration.cluster.GossipClusterOptions;
import io.gossip.interop.InstalledProgram;
import io.gossip.node.GossipOptions;
import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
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
  private static final long PATIENCE_SECONDS = 90;

  private final Map<String, Node> nodes = new TreeMap<>();

  @TempDir private Path folder;

  private record Node(Process process, PrintWriter in, BufferedReader out) {
    String ask(String address) throws IOException {
      in.println(address);
      return out.readLine();
    }

    /** The nodes that respond at the address that all of them consume. */
    Set<String> reached() throws IOException {
      Set<String> names = new TreeSet<>();
      for (int i = 0; i < 2 * HOSTS.size(); i++) {
        names.add(ask("all"));
      }
      return names;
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
            .setSeeds(LEFT.stream().map(network::address).toList());
    Path config = folder.resolve(host + ".json");
    JsonObject options = new GossipClusterOptions().setGossip(gossip).toJson();
    Files.writeString(config, options.encode());
    File log = folder.resolve(host + ".log").toFile();
    ProcessBuilder java =
        ChildJvm.process(
            "-Xmx96m",
            "-Dvertx.gossip.config=" + config,
            "-cp",
            ChildJvm.classPath(),
            BusNode.class.getName(),
            host);
    Process process =
        network.on(host, java).redirectError(ProcessBuilder.Redirect.appendTo(log)).start();
    PrintWriter in = new PrintWriter(process.outputWriter(), true);
    nodes.put(host, new Node(process, in, process.inputReader()));
  }

  private void awaitReached(String from, Set<String> expected) throws IOException {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS);
    Set<String> reached = nodes.get(from).reached();
    while (!reached.equals(expected)) {
      assertTrue(System.nanoTime() < end, from + " reaches " + reached + ", not " + expected);
      reached = nodes.get(from).reached();
    }
  }

  @Test
  void eachSideKeepsWorkingAndAllReconnectAfterThePartition() throws Exception {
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
        awaitReached(host, Set.copyOf(HOSTS));
      }
      network.deafen(LEFT, RIGHT);
      network.deafen(RIGHT, LEFT);
      for (String host : HOSTS) {
        awaitReached(host, Set.copyOf(LEFT.contains(host) ? LEFT : RIGHT));
      }
      // Routing avoids a silent node at once, but tries an only consumer until its node has failed.
      new Poll(Duration.ofSeconds(PATIENCE_SECONDS), 100)
          .until(
              "a to drop the consumer of c",
              () -> nodes.get("a").ask("c").equals("! No handlers for address c"),
              () -> "");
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
    nodes.get("d").process().destroyForcibly().waitFor(10, TimeUnit.SECONDS);
    start(network, "d");
    assertEquals("ready", nodes.get("d").out().readLine());
    Set<String> running = new TreeSet<>();
    for (Node node : nodes.values()) {
      running.add(node.ask(BusNode.ID));
    }
    // At this loss, any TCP connection can stall for a minute. The routes must become right during
    // the loss, and the connections that carried requests must work again after it.
    for (String host : HOSTS) {
      Node node = nodes.get(host);
      new Poll(Duration.ofSeconds(PATIENCE_SECONDS), 100)
          .until(
              host + " to route to " + running,
              () -> node.ask(BusNode.CONSUMERS).equals(running.toString()),
              () -> "");
      System.out.println("Under loss, " + host + " reaches " + node.reached());
    }
    network.heal();
    for (String host : HOSTS) {
      awaitReached(host, Set.copyOf(HOSTS));
    }
  }
}
