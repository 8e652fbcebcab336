package io.gossip.remote.internal;

import io.gossip.core.message.ErrorReply;
import io.gossip.core.message.GossipMessage;
import io.gossip.core.wire.StreamCodec;
import io.gossip.member.MemberAddress;
import io.gossip.remote.RemoteOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetSocket;

/** One request over TCP and its answer. Fails with a {@link ProbeFailure}. */
final class StreamCall {
  private final Vertx vertx;
  private final RemoteOptions options;
  private final MemberAddress peer;
  private final StreamCodec codec;
  private final Promise<GossipMessage> result = Promise.promise();
  private long askedNanos;

  StreamCall(Vertx vertx, RemoteOptions options, MemberAddress peer) {
    this.vertx = vertx;
    this.options = options;
    this.peer = peer;
    this.codec = new StreamCodec(RemoteWire.of(options));
  }

  Future<GossipMessage> ask(GossipMessage question) {
    // On the event loop the handlers are set before the first byte is read.
    vertx.runOnContext(onLoop -> connect(question));
    return result.future();
  }

  private void connect(GossipMessage question) {
    NetClient client = vertx.createNetClient();
    long deadline =
        vertx.setTimer(
            options.timeoutMillis(),
            late -> fail(Trouble.SILENT, "no response within " + options.timeoutMillis() + " ms"));
    client
        .connect(peer.port(), peer.host())
        .onComplete(
            socket -> ask(socket, question),
            problem -> fail(Trouble.UNREACHABLE, "cannot connect: " + problem.getMessage()));
    result
        .future()
        .onComplete(
            ended -> {
              vertx.cancelTimer(deadline);
              client.close();
            });
  }

  /** Since the request was written. */
  double millis() {
    return (System.nanoTime() - askedNanos) / 1e6;
  }

  /** Asks over a connection, which may be closed by now. */
  Future<GossipMessage> ask(NetSocket socket, GossipMessage question) {
    askedNanos = System.nanoTime();
    StreamRequest.send(socket, codec, question).onComplete(this::answered, result::tryFail);
    return result.future();
  }

  private void answered(GossipMessage answer) {
    if (answer instanceof ErrorReply error) {
      fail(Trouble.REFUSED, "error response: " + error.error());
    } else {
      result.tryComplete(answer);
    }
  }

  private void fail(Trouble trouble, String problem) {
    result.tryFail(new ProbeFailure(trouble, problem));
  }
}
