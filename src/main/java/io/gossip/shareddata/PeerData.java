package io.gossip.shareddata;

import io.gossip.assembly.LocalMember;
import io.gossip.integration.cluster.Agreement;
import io.gossip.integration.cluster.GossipClusterOptions;
import io.gossip.isolation.ContextLoop;
import io.gossip.isolation.Contexts;
import io.gossip.node.runtime.NodeListener;
import io.gossip.shareddata.nodes.ClusterNodes;
import io.gossip.shareddata.nodes.InnerPeer;
import io.gossip.shareddata.replicated.DataDirectory;
import io.gossip.shareddata.replicated.InnerRaftPeer;
import io.gossip.shareddata.replicated.RaftHost;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Connects a {@link DataNode} to a real peer, its data directory and its operator's commands. */
public final class PeerData {
  private final LocalMember member;
  private final InnerRaftPeer raftPeer;
  private final DataNode node;
  private volatile Future<?> opened = Future.succeededFuture();

  /**
   * Creates the node, which does nothing before {@link #start}.
   *
   * @param application the Vert.x instance whose contexts make the calls
   * @param own the application's backend; {@code null} for Raft
   */
  public PeerData(
      GossipClusterOptions options,
      ClusterNodes nodes,
      LocalMember member,
      Vertx application,
      @Nullable Agreement own) {
    this.member = member;
    this.raftPeer = new InnerRaftPeer(member.monitoring());
    this.node =
        new DataNode(
            options,
            raftPeer,
            nodes,
            member.monitoring(),
            ((VertxInternal) application)::promise,
            new ContextLoop(Contexts.detached(application)),
            own);
  }

  /** These must follow the {@link ClusterNodes} among the listeners of the peer. */
  public List<NodeListener> listeners() {
    return List.of(raftPeer, node.role());
  }

  /**
   * Reads the data directory, starts the peer and joins. Call {@link #close} even if this fails.
   *
   * @param startPeer completes once the peer has joined
   */
  public Future<Void> start(InnerPeer peer, Supplier<Future<?>> startPeer) {
    raftPeer.use(peer);
    member.sharesData(node.agreement() == null ? null : node.services());
    opened = openDirectory(peer);
    return opened
        .compose(read -> startPeer.get().mapEmpty())
        .compose(started -> peer.call(() -> join(peer)));
  }

  private Future<?> openDirectory(InnerPeer peer) {
    String path = peer.options().getDataDirectory();
    if (path == null || !(node.role() instanceof RaftHost host)) {
      return Future.succeededFuture();
    }
    return peer.call(
        () ->
            DataDirectory.open(Path.of(path), peer.vertx().getOrCreateContext())
                .onSuccess(host::use));
  }

  private Future<Void> join(InnerPeer peer) {
    member.joinedAsNode(true);
    return node.join(peer.node().run(), Objects.requireNonNull(member.calls()))
        .onSuccess(
            joined -> {
              peer.sharedDataHandler(node::status);
              peer.sharedDataAdmin(node.backend().admin(peer));
            });
  }

  /** Stops the replica, and releases the data directory even if it is still being read. */
  public Future<Void> close() {
    return opened.transform(read -> node.close());
  }

  /** Restores the member, which outlasts its peer and may next run without shared data. */
  void withdraw() {
    node.withdraw();
    member.joinedAsNode(false);
    member.sharesData(null);
  }

  public DataNode node() {
    return node;
  }
}
