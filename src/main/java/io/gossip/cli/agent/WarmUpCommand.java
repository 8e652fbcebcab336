package io.gossip.cli.agent;

import io.gossip.cli.common.SmallVertx;
import io.gossip.cli.common.TemporaryFolder;
import io.gossip.client.GossipClient;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;

/**
 * {@code gossip warm-up}: starts two agents in this process, lets one join the other, and exits.
 */
@Command(
    name = "warm-up",
    description = {
      "Load the agent's classes for a CDS archive, which reduces startup time.",
      "Starts two temporary agents on the loopback interface and exits. Run it through",
      "deploy/gossip after each installation or upgrade. Without the launcher, pass",
      "-XX:ArchiveClassesAtExit=FILE to java and start the agent with -XX:SharedArchiveFile=FILE."
    },
    mixinStandardHelpOptions = true)
public final class WarmUpCommand implements Callable<Integer> {
  private static final int SECONDS = 60;

  @Override
  public Integer call() throws Exception {
    Path folder = TemporaryFolder.create("gossip-warm-up");
    List<Vertx> running = new ArrayList<>();
    try {
      String first = start("a", List.of(), folder, running);
      start("b", List.of("--join", first), folder, running);
    } finally {
      for (Vertx vertx : running) {
        vertx.close().await(SECONDS, TimeUnit.SECONDS);
      }
      TemporaryFolder.delete(folder);
    }
    return 0;
  }

  /** Starts an agent, waits until it has joined, and returns its address. */
  private static String start(String name, List<String> join, Path folder, List<Vertx> running)
      throws Exception {
    List<String> words = new ArrayList<>(List.of("--name", name, "--bind", "127.0.0.1:0"));
    words.addAll(List.of("--web", "127.0.0.1:0", "--db", folder.resolve(name + ".db").toString()));
    words.addAll(join);
    AgentSettings settings = AgentCommand.parse(words);
    Vertx vertx = SmallVertx.create(1);
    running.add(vertx);
    LocalPeer peer = new LocalPeer(vertx, settings);
    GossipClient client = GossipClient.create(vertx, settings.gossip().getAddress());
    AgentLog.follow(vertx, settings.gossip().getAddress());
    CompletableFuture<Void> joined = new CompletableFuture<>();
    client.onMembers(
        event -> {
          if (!event.member().self()) {
            joined.complete(null);
          }
        });
    peer.start().await(SECONDS, TimeUnit.SECONDS);
    if (!join.isEmpty()) {
      joined.get(SECONDS, TimeUnit.SECONDS);
    }
    return peer.address().toString();
  }
}
