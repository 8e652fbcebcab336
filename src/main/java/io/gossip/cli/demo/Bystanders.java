package io.gossip.cli.demo;

import io.gossip.cli.agent.AgentSettings;
import io.gossip.cli.agent.LocalPeer;
import io.gossip.cli.common.SmallVertx;
import io.gossip.client.GossipClient;
import io.gossip.node.GossipOptions;
import io.gossip.storage.StorageOptions;
import io.gossip.web.WebOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * The further peers of a large demo. They cannot be broken, because they share two event loops:
 * hundreds of threads would starve each other and be declared failed.
 */
final class Bystanders {
  private final Path folder;
  private final List<LocalPeer> peers = new CopyOnWriteArrayList<>();
  private @Nullable Vertx vertx;

  Bystanders(Path folder) {
    this.folder = folder;
  }

  int count() {
    return peers.size();
  }

  /** Starts a peer, and returns its client. */
  synchronized Future<GossipClient> start(GossipOptions options) {
    Vertx shared = vertx == null ? SmallVertx.create(2) : vertx;
    vertx = shared;
    String address = "gossip." + options.getName();
    Path file = folder.resolve(options.getName() + ".db");
    LocalPeer peer =
        new LocalPeer(
            shared,
            new AgentSettings(
                options.setAddress(address).setProfile(DemoPeers.PROFILE),
                Optional.of(file),
                new StorageOptions().setAddress(address).setFile(file.toString()),
                Optional.empty(),
                new WebOptions(),
                Map.of()));
    peers.add(peer);
    return peer.start().map(started -> GossipClient.create(shared, address));
  }

  /** Stops all peers concurrently. */
  Future<Void> stop() {
    return Future.join(peers.stream().map(LocalPeer::stop).toList()).mapEmpty();
  }
}
