package io.gossip.node.runtime;

import io.gossip.assembly.LocalMember;
import io.gossip.assembly.LocalServices.Relay;
import io.gossip.node.GossipOptions;
import io.gossip.node.GossipVerticle;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.Shareable;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Internal: records that the cluster manager's peer serves an event bus address, so that a {@link
 * GossipVerticle} never shares that address with it.
 */
public final class RelayClaim implements Shareable {
  private static final Logger LOG = LoggerFactory.getLogger("io.gossip.node.GossipNode");
  private static final Set<String> WILDCARDS = Set.of("0.0.0.0", "::");

  private RelayClaim() {}

  /** Claims an address for the peer bound to this host and port; {@code release} frees it. */
  public static void register(
      Vertx vertx, String address, String host, int port, Supplier<Future<?>> release) {
    claim(vertx, address).set(new Relay(host, port, release));
  }

  /**
   * Frees the address for a peer that the application deploys on a port of its own. Fails if that
   * peer would use the cluster manager's port.
   */
  public static Future<?> takeOver(Context context, GossipOptions options) {
    Vertx vertx = context.owner();
    Relay claim = claim(vertx, options.getAddress()).get();
    if (claim == null) {
      return Future.succeededFuture();
    }
    if (occupies(claim, options.getHost(), options.getPort())) {
      return Future.failedFuture(
          new IllegalStateException(
              "GossipClusterManager already runs a peer on port "
                  + claim.port()
                  + " and publishes "
                  + options.getAddress()
                  + ".members; do not deploy GossipVerticle in this Vert.x instance"));
    }
    LOG.warn(
        "GossipVerticle starts a second member and takes the event bus address \"{}\" from"
            + " GossipClusterManager; remove the verticle or give it another address",
        options.getAddress());
    claim(vertx, options.getAddress()).set(null);
    return Future.fromCompletionStage(claim.release().get().toCompletionStage(), context);
  }

  private static boolean occupies(Relay claim, String host, int port) {
    return claim.port() == port
        && (claim.host().equals(host)
            || WILDCARDS.contains(claim.host())
            || WILDCARDS.contains(host));
  }

  private static AtomicReference<@Nullable Relay> claim(Vertx vertx, String address) {
    return LocalMember.servicesIn(vertx, address).relay();
  }
}
