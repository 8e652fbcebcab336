package io.gossip.integration.cluster;

import io.gossip.bus.VertxNode;
import io.gossip.member.Bytes;
import io.vertx.core.Completable;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.spi.cluster.NodeInfo;
import io.vertx.core.spi.cluster.RegistrationInfo;
import io.vertx.core.spi.cluster.RegistrationListener;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** This Vert.x as a member of its cluster, from its join to its leave. From any thread. */
final class ClusterNode {
  private final InnerPeer peer;
  private final ClusterNodes nodes;
  private final String id;
  private final String run;
  private final OwnRegistrations own;
  private final RaftHost raft;
  private volatile @Nullable NodeInfo info;

  private ClusterNode(InnerPeer peer, ClusterNodes nodes, RaftHost raft) {
    this.raft = raft;
    this.peer = peer;
    this.nodes = nodes;
    this.run = peer.node().run();
    this.id = VertxNode.id(peer.node().name(), run);
    this.own = new OwnRegistrations(peer.vertx(), id, run, nodes, peer::write);
  }

  /**
   * Starts a peer and joins the group. The node that it gives knows all others.
   *
   * @param before deployed one after the other before the peer
   */
  static Future<ClusterNode> join(
      GossipClusterOptions options, List<Deployable> before, RegistrationListener selector) {
    ClusterNodes nodes = new ClusterNodes(selector);
    RaftHost raft = new RaftHost(nodes, options.toSettings());
    InnerPeer peer = new InnerPeer(options, List.of(nodes, raft));
    return peer.start(before)
        .compose(
            started ->
                peer.call(
                    () -> {
                      ClusterNode node = new ClusterNode(peer, nodes, raft);
                      nodes.joined(peer.node().name(), node.id);
                      raft.joined(peer, node.id);
                      return Future.succeededFuture(node);
                    }))
        .recover(problem -> peer.leave().transform(left -> Future.failedFuture(problem)));
  }

  String id() {
    return id;
  }

  InnerPeer peer() {
    return peer;
  }

  RaftHost raft() {
    return raft;
  }

  ClusterNodes nodes() {
    return nodes;
  }

  /** Whether the group knows this node, and is heard. */
  boolean active() {
    return peer.member() && !nodes.lost();
  }

  /** Where the own event bus listens; {@code null} until it does. */
  @Nullable NodeInfo info() {
    return info;
  }

  /** Tells where the own event bus listens; done when all other nodes know. */
  void info(NodeInfo told, Completable<Void> done) {
    info = told;
    Bytes value = new VertxNode(run, told.host(), told.port(), told.metadata()).toBytes();
    peer.<Void>call(
            () -> {
              nodes.own(id, told);
              return peer.write(Map.of(VertxNode.KEY, FeatureLevel.addTo(value)));
            })
        .onComplete(done);
  }

  /** Adds a handler of an address; done when all other nodes know. */
  void add(String address, RegistrationInfo handler, Completable<Void> done) {
    peer.call(() -> own.add(address, handler)).onComplete(done);
  }

  /** Removes a handler of an address; done when all other nodes know. */
  void remove(String address, RegistrationInfo handler, Completable<Void> done) {
    peer.call(() -> own.remove(address, handler)).onComplete(done);
  }
}
