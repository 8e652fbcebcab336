package io.gossip.node.runtime;

import io.vertx.core.Context;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Deploys a {@code GossipVerticle} for code that runs on the peer's event loop, such as Raft. The
 * verticle finds this object in its context, so that its own API need not show the node.
 */
@NullMarked
public final class ExtendedPeer implements Deployable {
  private final Deployable verticle;
  private final List<NodeListener> listeners;
  private volatile @Nullable DeployedPeer peer;

  /**
   * Wraps a {@code GossipVerticle}.
   *
   * @param listeners receive the peer's events in order, after the event bus
   */
  public ExtendedPeer(Deployable verticle, List<NodeListener> listeners) {
    this.verticle = verticle;
    this.listeners = List.copyOf(listeners);
  }

  static Optional<ExtendedPeer> deploying(Context context) {
    return Optional.ofNullable(context.get(ExtendedPeer.class));
  }

  /** Called before the node starts, so that the listeners miss no event. */
  void attach(DeployedPeer starting) {
    listeners.forEach(starting.node()::listen);
    peer = starting;
  }

  @Override
  public Future<?> deploy(Context context) throws Exception {
    context.put(ExtendedPeer.class, this);
    return verticle.deploy(context);
  }

  @Override
  public Future<?> undeploy(Context context) throws Exception {
    return verticle.undeploy(context);
  }

  /** Returns the peer, unless its start has not begun. */
  public Optional<DeployedPeer> peer() {
    return Optional.ofNullable(peer);
  }

  /** Returns the node of a verticle that has been deployed. */
  public GossipNode node() {
    return peer().orElseThrow().node();
  }
}
