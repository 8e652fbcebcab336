package io.gossip.integration.cluster;

import io.gossip.interop.LoopbackPorts;
import io.gossip.node.GossipOptions;
import io.gossip.node.runtime.GossipNode;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.EventBusOptions;
import java.util.List;

/**
 * Cluster managers of one test on loopback. All have the port of the first as their seed, so they
 * may start in any order and all at once.
 */
public final class Managers {
  /**
   * On a busy machine a seed may be slow, and a node that started alone would form another cluster.
   */
  static final int JOIN_MILLIS = 60_000;

  private int first;
  private int made;

  /** Options for Raft in memory. One node may create the group, because all wait for the seed. */
  public GossipClusterOptions options() {
    return withoutRaft().setSharedData("memory").setExpectNodes(1);
  }

  /** Options that leave {@code sharedData} unset. */
  public synchronized GossipClusterOptions withoutRaft() {
    int port = LoopbackPorts.next();
    GossipOptions gossip =
        new GossipOptions()
            .setName("node-" + ++made)
            .setHost("127.0.0.1")
            .setPort(port)
            .setStorage(false)
            .setSeeds(first == 0 ? List.of() : List.of("127.0.0.1:" + first));
    first = first == 0 ? port : first;
    return new GossipClusterOptions().setGossip(gossip).setJoinMillis(JOIN_MILLIS);
  }

  public GossipClusterManager next() {
    return new GossipClusterManager(options());
  }

  public GossipClusterManager next(Agreement agreement) {
    return new GossipClusterManager(withoutRaft()).agreement(agreement);
  }

  /** Starts a clustered Vert.x whose event bus listens on loopback. */
  static Future<Vertx> start(GossipClusterManager manager, VertxOptions options) {
    options.setEventBusOptions(new EventBusOptions().setHost("127.0.0.1"));
    return Vertx.builder().with(options).withClusterManager(manager).buildClustered();
  }

  /** The gossip address of the first manager, even before it starts. */
  public synchronized String seed() {
    return "127.0.0.1:" + first;
  }

  public static GossipNode nodeOf(GossipClusterManager manager) {
    return manager.peer().node();
  }

  /** The private Vert.x instance in which the manager's peer runs. */
  public static Vertx peerVertxOf(GossipClusterManager manager) {
    return manager.peer().vertx();
  }
}
