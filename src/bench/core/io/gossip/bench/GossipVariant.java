package io.gossip.bench;

import io.gossip.integration.cluster.GossipClusterManager;
import io.gossip.integration.cluster.GossipClusterOptions;
import io.gossip.node.GossipOptions;
import io.vertx.core.spi.cluster.ClusterManager;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** The gossip cluster manager, optionally with a cluster key or a data directory. */
@NullMarked
record GossipVariant(String name, boolean encrypted, boolean durable) implements ClusterKind {
  /** The nodes listen only on the loopback interface, so the key need not be secret. */
  private static final String KEY = Base64.getEncoder().encodeToString(new byte[32]);

  @Override
  public ClusterManager manager(int number, List<Integer> ports) {
    if (durable) {
      throw new IllegalArgumentException(name + " needs a data directory");
    }
    return new GossipClusterManager(options(number, ports));
  }

  @Override
  public ClusterManager manager(int number, List<Integer> ports, Path directory) {
    GossipClusterOptions options = options(number, ports);
    return new GossipClusterManager(
        durable ? options.setSharedData("disk").setDataDirectory(directory.toString()) : options);
  }

  @Override
  public Optional<ClusterManager> client(int port, List<Integer> ports) {
    return Optional.of(
        new GossipClusterManager(options("client-" + port, port, ports.get(0)).setClient(true)));
  }

  /** The last node has the lowest name, so it leads. It is also the one that is killed. */
  static String member(int number, List<Integer> ports) {
    return "node-" + (ports.size() - number);
  }

  GossipClusterOptions options(int number, List<Integer> ports) {
    return options(member(number, ports), ports.get(number), ports.get(0));
  }

  private GossipClusterOptions options(String member, int port, int seed) {
    GossipOptions gossip =
        new GossipOptions()
            .setName(member)
            .setHost("127.0.0.1")
            .setPort(port)
            .setStorage(false)
            .setSeeds(port == seed ? List.of() : List.of("127.0.0.1:" + seed));
    if (encrypted) {
      gossip.setEncrypt(KEY);
    }
    // The first node starts before all others, so no second group can arise.
    return new GossipClusterOptions().setGossip(gossip).setSharedData("memory").setExpectNodes(1);
  }
}
