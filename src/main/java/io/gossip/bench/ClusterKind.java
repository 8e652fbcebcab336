package io.gossip.bench;

import io.gossip.integration.cluster.GossipClusterManager;
import io.gossip.integration.cluster.GossipClusterOptions;
import io.gossip.node.GossipOptions;
import io.vertx.core.spi.cluster.ClusterManager;
import java.nio.file.Path;
import java.util.List;
import java.util.ServiceLoader;

/**
 * A cluster manager that {@code bench cluster} can measure. Others than ours are found as services
 * of this type.
 */
public interface ClusterKind {
  /** Ours. */
  ClusterKind GOSSIP =
      new ClusterKind() {
        @Override
        public String name() {
          return "gossip";
        }

        @Override
        public ClusterManager manager(int number, List<Integer> ports) {
          GossipOptions gossip =
              new GossipOptions()
                  // The last has the lowest name, hence leads, and is the one that is killed.
                  .setName("node-" + (ports.size() - number))
                  .setHost("127.0.0.1")
                  .setPort(ports.get(number))
                  .setStorage(false)
                  .setSeeds(number == 0 ? List.of() : List.of("127.0.0.1:" + ports.get(0)));
          return new GossipClusterManager(new GossipClusterOptions().setGossip(gossip));
        }
      };

  /** How the command line calls it. */
  String name();

  /**
   * The manager of one node, on 127.0.0.1 only.
   *
   * @param number of the node, from 0
   * @param ports one for each node
   */
  ClusterManager manager(int number, List<Integer> ports);

  /** The manager of one node, which may store data in a directory that may not exist yet. */
  default ClusterManager manager(int number, List<Integer> ports, Path directory) {
    return manager(number, ports);
  }

  /**
   * The one of this name.
   *
   * @throws IllegalArgumentException naming those that are there, if it is not
   */
  static ClusterKind named(String name) {
    StringBuilder there = new StringBuilder(GOSSIP.name());
    if (name.equals(GOSSIP.name())) {
      return GOSSIP;
    }
    for (ClusterKind kind : ServiceLoader.load(ClusterKind.class)) {
      if (kind.name().equals(name)) {
        return kind;
      }
      there.append(", ").append(kind.name());
    }
    throw new IllegalArgumentException(
        "--managers must list only cluster managers on the class path, "
            + there
            + ", was \""
            + name
            + "\"");
  }
}
