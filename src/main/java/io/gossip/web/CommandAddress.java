package io.gossip.web;

import io.gossip.monitoring.health.AdvisedCommands;
import io.gossip.monitoring.health.Health;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.LocalMap;
import org.jspecify.annotations.NullMarked;

/**
 * The URL at which the command line reaches a peer. It is shared within the Vert.x instance, so
 * that a mounted dashboard also names the port of the {@link WebVerticle}.
 *
 * @param peer the peer's event bus address
 */
@NullMarked
record CommandAddress(Vertx vertx, String peer) {
  private static final String DEFAULT = "127.0.0.1:8080";

  void publish(String url) {
    urls().put(peer, url);
  }

  void withdraw(String url) {
    urls().removeIfPresent(peer, url);
  }

  /** Adds {@code --web} to the advised commands, unless they find the peer without it. */
  Health complete(Health health) {
    String web =
        urls()
            .getOrDefault(peer, DEFAULT)
            .replace("http://localhost:", "127.0.0.1:")
            .replace("http://", "");
    return web.equals(DEFAULT) ? health : AdvisedCommands.addressedTo(web, health);
  }

  private LocalMap<String, String> urls() {
    return vertx.sharedData().getLocalMap("gossip.web.urls");
  }
}
