package io.gossip.node;

import io.gossip.bus.internal.Addresses;
import io.gossip.bus.internal.LocalBus;
import io.gossip.bus.internal.MemberJson;
import io.gossip.isolation.Contexts;
import io.gossip.node.runtime.DeployedPeer;
import io.gossip.node.runtime.GossipNode;
import io.gossip.node.runtime.NodeListener;
import io.gossip.node.runtime.RelayClaim;
import io.gossip.node.stats.MonotonicClock;
import io.gossip.node.transport.NodeResources;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.datagram.DatagramSocket;
import io.vertx.core.datagram.DatagramSocketOptions;
import org.jspecify.annotations.Nullable;

/**
 * Runs a gossip peer and exposes it on the event bus. Deploy one instance per peer. Peers in the
 * same Vert.x instance need different values for the {@code address} option.
 *
 * <p>The verticle owns a {@link DatagramSocket}, which carries all probes and gossip, and a
 * periodic timer, which drives the protocol period. It publishes membership changes on {@code
 * gossip.members}.
 */
public final class GossipVerticle extends VerticleBase {
  private final UserState userState;
  private GossipOptions options;
  private GossipNode node;
  private DeployedPeer peer;

  @Override
  public Future<?> start() {
    Contexts.requireOpen(context, "peer");
    options = options == null ? new GossipOptions(config()) : options;
    Addresses addresses = new Addresses(options.getAddress());
    LocalBus bus = new LocalBus(vertx);
    // The address is gossip.members, unless the options set another prefix.
    NodeListener publish = event -> bus.publish(addresses.members(), MemberJson.encode(event));
    SocketAndTimer owned = new SocketAndTimer(vertx);
    node = new GossipNode(vertx, options, publish, userState, new MonotonicClock(), owned);
    return Contexts.unlessEnded(
        context, RelayClaim.takeOver(context, options).compose(free -> open()));
  }

  /** The node opens these when it starts, and closes them after it has announced its leave. */
  static final class SocketAndTimer implements NodeResources {
    private final Vertx vertx;
    private @Nullable DatagramSocket socket;
    private long timer = -1;

    SocketAndTimer(Vertx vertx) {
      this.vertx = vertx;
    }

    @Override
    public DatagramSocket openSocket(DatagramSocketOptions options) {
      socket = vertx.createDatagramSocket(options);
      return socket;
    }

    @Override
    public void startTimer(long delayMillis, long periodMillis, Runnable tick) {
      // Vert.x runs each tick on a duplicate context; listeners expect the node's own.
      Context context = vertx.getOrCreateContext();
      timer =
          vertx.setPeriodic(
              delayMillis, periodMillis, id -> context.runOnContext(now -> tick.run()));
    }

    @Override
    public Future<Void> closeSocket() {
      return socket == null ? Future.succeededFuture() : socket.close();
    }

    @Override
    public void cancelTimer() {
      vertx.cancelTimer(timer);
    }
  }

  /** Creates a verticle that reads its options from the deployment configuration. */
  public GossipVerticle() {
    this.userState = UserState.NONE;
  }

  /** Creates a verticle with the given options. The deployment configuration is ignored. */
  public GossipVerticle(GossipOptions options) {
    this(options, UserState.NONE);
  }

  /**
   * Creates a verticle that includes application state in push/pull exchanges. Requires the
   * memberlist dialect.
   */
  public GossipVerticle(GossipOptions options, UserState userState) {
    this.options = new GossipOptions(options);
    this.userState = userState;
  }

  private Future<Void> open() {
    peer = new DeployedPeer(context, options, node);
    return peer.start();
  }

  /**
   * Waits for singletons and keyed services to stop, leaves the cluster within the leave timeout,
   * then releases all resources.
   */
  @Override
  public Future<?> stop() {
    return peer.stop();
  }

  /** Returns the UDP and TCP listen port, or 0 before the verticle has started. */
  public int actualPort() {
    return node == null ? 0 : node.actualPort();
  }

  /** Returns the name of this peer, or {@code null} before the verticle has started. */
  public String name() {
    return node == null ? null : node.name();
  }

  DeployedPeer peer() {
    return peer;
  }

  GossipNode node() {
    return node;
  }
}
