package io.gossip.integration.cluster;

import io.gossip.assembly.LocalMember;
import io.gossip.assembly.RequestPort;
import io.gossip.bus.FailureCode;
import io.gossip.bus.NotDeliveredException;
import io.gossip.member.Bytes;
import io.gossip.shareddata.nodes.InnerPeer;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Lets direct requests pass between the application and the manager's peer without messages on the
 * peer's event bus. Thread-safe.
 */
@NullMarked
final class RequestRelay {
  private final Context context;
  private final InnerPeer peer;
  private final RequestPort peerPort;
  private final List<Runnable> disconnect = new ArrayList<>();
  private boolean closed;

  /** The context is that of the application's {@link GossipRelay}. */
  RequestRelay(Context context, InnerPeer peer) {
    this.context = context;
    this.peer = peer;
    this.peerPort = port(peer.vertx());
  }

  /** Passes incoming requests to the application's handlers. */
  synchronized void connectHandlers() {
    if (!closed) {
      disconnect.add(peer.localMember().useApplication(context));
    }
  }

  /** Passes the application's typed requests to the peer. */
  synchronized void connectCallers() {
    if (!closed) {
      disconnect.add(port(context.owner()).connect(context, this::send));
    }
  }

  synchronized void close() {
    closed = true;
    disconnect.forEach(Runnable::run);
  }

  private RequestPort port(Vertx vertx) {
    return LocalMember.servicesIn(vertx, peer.addresses().prefix()).requestPort();
  }

  private Future<Bytes> send(String member, String name, Bytes payload, long timeoutMillis) {
    return peerPort
        .send(member, name, payload, timeoutMillis)
        .orElseThrow(
            () -> new NotDeliveredException(FailureCode.NOT_STARTED, "this peer has stopped"));
  }
}
