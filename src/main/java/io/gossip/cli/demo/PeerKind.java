package io.gossip.cli.demo;

import io.gossip.node.GossipOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/** How the demo starts its peers: alone, or as clustered Vert.x nodes. */
interface PeerKind {
  int START_SECONDS = 60;

  /**
   * One run of a peer.
   *
   * @param vertx the application's instance
   * @param port the gossip port
   * @param stop leaves the cluster and closes that instance
   * @param closeFiles releases the peer's files after a crash, without waiting for the application
   */
  record Run(
      Machine machine,
      Vertx vertx,
      int port,
      Supplier<Future<Void>> stop,
      Supplier<Future<Void>> closeFiles) {}

  String name(int index);

  String role(int index);

  /** Starts a peer on a new machine, and blocks until it runs. */
  Run start(GossipOptions options) throws TimeoutException;
}
