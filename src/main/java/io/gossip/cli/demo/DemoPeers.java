package io.gossip.cli.demo;

import io.gossip.cli.common.SmallVertx;
import io.gossip.composition.Composition;
import io.gossip.node.GossipOptions;
import io.gossip.node.GossipVerticle;
import io.gossip.storage.StorageOptions;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Peers without a cluster manager, each with its own Vert.x instance and database. */
final class DemoPeers implements PeerKind {
  static final String PROFILE = "local";

  private static final List<String> ROLES = List.of("web", "api", "db", "cache", "worker");

  private final Path folder;

  DemoPeers(Path folder) {
    this.folder = folder;
  }

  @Override
  public String name(int index) {
    return role(index) + "-" + (index / ROLES.size() + 1);
  }

  @Override
  public String role(int index) {
    return ROLES.get(index % ROLES.size());
  }

  @Override
  public Run start(GossipOptions options) throws TimeoutException {
    Machine machine = new Machine();
    Vertx vertx = Vertx.builder().with(SmallVertx.options(1)).withTransport(machine).build();
    String file = folder.resolve(options.getName() + ".db").toString();
    GossipVerticle peer = new GossipVerticle(options.setProfile(PROFILE));
    Composition parts =
        new Composition(vertx, options.getAddress())
            .store(new StorageOptions().setFile(file))
            .peer(peer);
    parts.start().onFailure(cause -> vertx.close()).await(START_SECONDS, TimeUnit.SECONDS);
    return new Run(machine, vertx, peer.actualPort(), vertx::close, parts::closeStore);
  }
}
