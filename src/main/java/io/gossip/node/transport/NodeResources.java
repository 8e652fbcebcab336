package io.gossip.node.transport;

import io.vertx.core.Future;
import io.vertx.core.datagram.DatagramSocket;
import io.vertx.core.datagram.DatagramSocketOptions;

/**
 * The UDP socket and the periodic timer of one peer. {@code GossipVerticle} creates and closes
 * them; the node decides when. Used on the node's context only.
 */
public interface NodeResources {
  /** Creates the socket, not yet bound. Any previous socket must have been closed. */
  DatagramSocket openSocket(DatagramSocketOptions options);

  /** Closes the socket, if there is one. */
  Future<Void> closeSocket();

  /** Starts the timer, which runs {@code tick} at a fixed rate. */
  void startTimer(long delayMillis, long periodMillis, Runnable tick);

  /** Cancels the timer, if it was started. */
  void cancelTimer();
}
