package io.gossip.node.transport;

import static io.gossip.node.transport.AddressChoiceTest.ip;
import static io.gossip.node.transport.FakeLoop.fake;

import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.datagram.DatagramSocket;
import io.vertx.core.datagram.DatagramSocketOptions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Datagram sockets that record what is sent instead of sending it. */
final class FakeDatagrams implements NodeResources {
  final List<byte[]> sent = new ArrayList<>();
  Handler<Throwable> readFailed;
  int opened;

  /** Whether binding and sending fail. */
  boolean failing;

  PacketSocket bind(FakeLoop loop, String host) {
    return PacketSocket.bind(loop.vertx, this, ip(host), 7946, (datagram, from) -> {}).result();
  }

  @Override
  public DatagramSocket openSocket(DatagramSocketOptions options) {
    opened++;
    return socket();
  }

  private DatagramSocket socket() {
    return fake(
        DatagramSocket.class,
        (name, arguments) ->
            switch (name) {
              case "handler" -> null;
              case "exceptionHandler" -> {
                readFailed = FakeLoop.handler(arguments[0]);
                yield null;
              }
              case "listen" -> outcome().map(socket());
              case "localAddress" -> FakeSocket.address("127.0.0.1");
              case "send" ->
                  outcome().onSuccess(done -> sent.add(((Buffer) arguments[0]).getBytes()));
              default -> throw new UnsupportedOperationException(name);
            });
  }

  private Future<Void> outcome() {
    return failing ? Future.failedFuture(new IOException("unavailable")) : Future.succeededFuture();
  }

  @Override
  public Future<Void> closeSocket() {
    return Future.succeededFuture();
  }

  @Override
  public void startTimer(long delayMillis, long periodMillis, Runnable tick) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void cancelTimer() {
    throw new UnsupportedOperationException();
  }
}
