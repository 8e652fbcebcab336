package io.gossip.node;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.LocalMap;
import io.vertx.core.shareddata.Shareable;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Internal: records that the cluster manager's peer serves an event bus address, so that a {@link
 * GossipVerticle} never shares that address with it.
 */
public final class RelayClaim implements Shareable {
  private static final Logger LOG = LoggerFactory.getLogger(GossipNode.class);
  private static final Set<String> WILDCARDS = Set.of("0.0.0.0", "::");

  private final String host;
  private final int port;
  private final Supplier<Future<?>> release;

  private RelayClaim(String host, int port, Supplier<Future<?>> release) {
    this.host = host;
    this.port = port;
    this.release = release;
  }

  /** Claims an address for the peer bound to this host and port; {@code release} frees it. */
  public static void register(
      Vertx vertx, String address, String host, int port, Supplier<Future<?>> release) {
    claims(vertx).put(address, new RelayClaim(host, port, release));
  }

  /**
   * Frees the address for a peer that the application deploys on a port of its own. Fails if that
   * peer would use the cluster manager's port.
   */
  static Future<?> takeOver(Context context, GossipOptions options) {
    Vertx vertx = context.owner();
    RelayClaim claim = claims(vertx).get(options.getAddress());
    if (claim == null) {
      return Future.succeededFuture();
    }
    if (claim.occupies(options.getHost(), options.getPort())) {
      return Future.failedFuture(
          new IllegalStateException(
              "GossipClusterManager already runs a peer on port "
                  + claim.port
                  + " and publishes "
                  + options.getAddress()
                  + ".members; do not deploy GossipVerticle in this Vert.x instance"));
    }
    LOG.warn(
        "GossipVerticle starts a second member and takes the event bus address \"{}\" from"
            + " GossipClusterManager; remove the verticle or give it another address",
        options.getAddress());
    claims(vertx).remove(options.getAddress());
    return Future.fromCompletionStage(claim.release.get().toCompletionStage(), context);
  }

  private boolean occupies(String otherHost, int otherPort) {
    return port == otherPort
        && (host.equals(otherHost) || WILDCARDS.contains(host) || WILDCARDS.contains(otherHost));
  }

  private static LocalMap<String, RelayClaim> claims(Vertx vertx) {
    return vertx.sharedData().getLocalMap("io.gossip.relayed");
  }
}
