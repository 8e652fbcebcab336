package io.gossip.packaging;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.node.GossipOptions;
import io.gossip.node.GossipVerticle;
import io.gossip.node.LoopbackPeers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Two peers that read their keyring at the start, as pods read a Secret volume. */
final class KeyRotation {
  private final LoopbackPeers peers;
  private final Path folder;
  private final Map<String, GossipVerticle> running = new HashMap<>();

  KeyRotation(LoopbackPeers peers, Path folder) {
    this.peers = peers;
    this.folder = folder;
  }

  /** Restarts one peer after the other, and checks that each reaches the one that still runs. */
  void rollOut(String keyring) throws Exception {
    Path file = Files.writeString(Files.createTempFile(folder, "keyring", ""), keyring);
    for (String name : List.of("a", "b")) {
      GossipVerticle old = running.remove(name);
      if (old != null) {
        peers.vertx().undeploy(old.deploymentID()).await(30, TimeUnit.SECONDS);
      }
      List<String> seeds =
          running.values().stream().map(other -> "127.0.0.1:" + other.actualPort()).toList();
      GossipOptions options = LoopbackPeers.quick(name).setKeyring(file.toString()).setSeeds(seeds);
      GossipVerticle started = peers.start(options);
      running.put(name, started);
      LoopbackPeers.nodeOf(started).inStep().await(30, TimeUnit.SECONDS);
    }
    assertEquals(keyring, Files.readString(file), "the volume is read-only");
  }
}
