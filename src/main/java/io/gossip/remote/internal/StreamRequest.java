package io.gossip.remote.internal;

import io.gossip.core.message.GossipMessage;
import io.gossip.core.wire.DecodeException;
import io.gossip.core.wire.StreamCodec;
import io.gossip.core.wire.StreamReader;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import org.jspecify.annotations.NullMarked;

/** Writes one request to a TCP connection, and reads the response. */
@NullMarked
public final class StreamRequest {
  private static final String CLOSED = "connection closed without a response";

  private StreamRequest() {}

  /**
   * Call this on the socket's event loop, so that the handlers are set before the first byte is
   * read.
   *
   * @return fails with a {@link ProbeFailure}; the caller applies a timeout
   */
  public static Future<GossipMessage> send(
      NetSocket socket, StreamCodec codec, GossipMessage request) {
    Promise<GossipMessage> response = Promise.promise();
    StreamReader reader = codec.replyReader();
    socket.exceptionHandler(_ -> response.tryFail(closed("connection lost")));
    socket.closeHandler(_ -> response.tryFail(closed(CLOSED)));
    socket.handler(
        chunk -> {
          try {
            reader.feed(chunk.getBytes()).ifPresent(response::tryComplete);
          } catch (DecodeException e) {
            response.tryFail(ProbeFailure.undecodable(e));
          }
        });
    // Only the write fails if the connection was closed before the handlers were set.
    socket
        .write(Buffer.buffer(codec.sealRequest(request)))
        .onFailure(_ -> response.tryFail(closed(CLOSED)));
    return response.future();
  }

  private static ProbeFailure closed(String problem) {
    return new ProbeFailure(Trouble.CLOSED, problem);
  }
}
