package io.gossip.node.transport;

import io.netty.channel.Channel;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.NetSocket;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The TCP server of a peer. */
@NullMarked
final class StreamListener {
  private final NetServer server;

  /** Vert.x exposes the listening channel only as the parent of a connection. */
  private volatile @Nullable Channel listening;

  StreamListener(Vertx vertx, Handler<NetSocket> streams) {
    server =
        vertx
            .createNetServer(new NetServerOptions().setTcpNoDelay(true))
            .connectHandler(
                socket -> {
                  listening =
                      ((NetSocketInternal) socket).channelHandlerContext().channel().parent();
                  streams.handle(socket);
                });
  }

  Future<?> listen(int port, String host) {
    return server.listen(port, host);
  }

  int actualPort() {
    return server.actualPort();
  }

  /**
   * Closes the port first. Vert.x would first remove the server's event loop, and Netty logs a
   * warning with a stack trace for each member that connects in between.
   */
  Future<Void> stopAccepting() {
    Channel channel = listening;
    if (channel == null || !channel.isOpen()) {
      return Future.succeededFuture();
    }
    Promise<Void> closed = Promise.promise();
    var _ = channel.close().addListener(done -> closed.complete());
    return closed.future();
  }

  /** Leaves the port open if Vert.x shares it with another peer's server. */
  Future<Void> close() {
    return server.close();
  }
}
