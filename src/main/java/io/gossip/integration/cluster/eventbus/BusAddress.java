package io.gossip.integration.cluster.eventbus;

import io.gossip.member.MemberEvent;
import io.gossip.node.runtime.NodeListener;
import io.vertx.core.spi.cluster.NodeInfo;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the address that a node advertises for its event bus equal to its peer's. Vert.x asks for
 * that address only once, and not at all if {@code EventBusOptions} name a host.
 */
public final class BusAddress implements NodeListener {
  private static final Logger LOG =
      LoggerFactory.getLogger("io.gossip.integration.cluster.GossipClusterManager");

  private volatile @Nullable String offered;
  private volatile String peerHost = "";
  private volatile @Nullable NodeInfo configured;
  private Consumer<NodeInfo> republish = info -> {};

  /** Returns the peer's current host, for Vert.x to advertise. From any thread. */
  public String offer() {
    String host = peerHost;
    if (configured == null) { // later callers are not the event bus
      offered = host;
    }
    return host;
  }

  /**
   * Returns what to advertise for the event bus; on the peer's context only.
   *
   * @param changed is called with the same argument whenever the result would be different
   */
  public NodeInfo follow(NodeInfo info, Consumer<NodeInfo> changed) {
    configured = info;
    republish = changed;
    return info.host().equals(offered)
        ? new NodeInfo(peerHost, info.port(), info.metadata())
        : info;
  }

  @Override
  public void changed(MemberEvent event) {
    if (!event.member().self()) {
      return;
    }
    String before = peerHost;
    peerHost = event.member().address().host();
    NodeInfo info = configured;
    if (info == null || peerHost.equals(before)) {
      return;
    }
    if (info.host().equals(offered)) {
      republish.accept(info);
    } else if (info.host().equals(before)) {
      LOG.warn(
          "This node has moved to {}, but its event bus stays at {}, which EventBusOptions name."
              + " Restart the node if the host no longer has that address",
          peerHost,
          before);
    }
  }
}
