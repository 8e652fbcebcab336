package io.gossip.bench;

import io.vertx.core.spi.cluster.ClusterManager;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.stream.Collectors;

/**
 * A cluster manager that {@code bench cluster} can measure. Other implementations are loaded as
 * services of this type.
 */
public interface ClusterKind {
  /** The gossip cluster manager. */
  ClusterKind GOSSIP =
      new ClusterKind() {
        @Override
        public String name() {
          return "gossip";
        }

        @Override
        public ClusterManager manager(int number, List<Integer> ports) {
          return new GossipVariant(name(), false, false).manager(number, ports);
        }

        @Override
        public Optional<ClusterManager> client(int port, List<Integer> ports) {
          return new GossipVariant(name(), false, false).client(port, ports);
        }
      };

  /** Its name on the command line. */
  String name();

  /**
   * Creates the manager of one node, which listens on 127.0.0.1 only.
   *
   * @param number the index of the node, from 0
   * @param ports one for each node
   */
  ClusterManager manager(int number, List<Integer> ports);

  /** The manager of one node, which may store data in a directory that may not exist yet. */
  default ClusterManager manager(int number, List<Integer> ports, Path directory) {
    return manager(number, ports);
  }

  /**
   * The manager of a node that stores no data; empty if this kind has no such nodes.
   *
   * @param port the node's own port
   * @param ports the ports of the nodes that store data
   */
  default Optional<ClusterManager> client(int port, List<Integer> ports) {
    return Optional.empty();
  }

  /**
   * Returns the kind with this name.
   *
   * @throws IllegalArgumentException listing the available kinds, if none has this name
   */
  static ClusterKind named(String name) {
    List<ClusterKind> kinds = new ArrayList<>(List.of(GOSSIP));
    kinds.add(new GossipVariant("gossip-encrypted", true, false));
    kinds.add(new GossipVariant("gossip-durable", false, true));
    ServiceLoader.load(ClusterKind.class).forEach(kinds::add);
    for (ClusterKind kind : kinds) {
      if (kind.name().equals(name)) {
        return kind;
      }
    }
    String there = kinds.stream().map(ClusterKind::name).collect(Collectors.joining(", "));
    throw new IllegalArgumentException(
        "--managers must list only cluster managers on the class path, "
            + there
            + ", was \""
            + name
            + "\"");
  }
}
