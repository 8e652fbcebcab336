package io.gossip.node.transport;

import static io.gossip.node.transport.AddressChoiceTest.ip;
import static io.gossip.node.transport.FakeLoop.fake;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.gossip.core.wire.LinkFrames;
import io.gossip.core.wire.LinkHandshake;
import io.gossip.core.wire.WireOptions;
import io.gossip.member.ByteSource;
import io.gossip.member.Bytes;
import io.netty.channel.Channel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelHandlerContext;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.SocketAddress;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The remote end of an unencrypted connection in memory. The code under test gets {@link #socket}.
 */
final class FakeSocket {
  final NetSocket socket = fake(NetSocketInternal.class, this::socketMethod);
  final Map<Object, Object> options = new HashMap<>();
  boolean closed;
  boolean paused;

  /** Whether the local end has asked to close after its last write. */
  boolean ended;

  /**
   * While set, the write queue is full: writes stay incomplete, and their bytes are not recorded.
   */
  boolean congested;

  private final FakeLoop loop;
  private final String host;
  private final Map<String, Handler<Object>> handlers = new HashMap<>();
  private final List<Promise<Void>> writes = new ArrayList<>();
  private Buffer written = Buffer.buffer();

  FakeSocket(FakeLoop loop, String host) {
    this.loop = loop;
    this.host = host;
  }

  void send(byte... bytes) {
    emit("handler", Buffer.buffer(bytes));
    loop.runTasks();
  }

  void sendFrame(ByteSource... messages) {
    send(frames().encode(List.of(messages)));
  }

  /** Returns the bytes written since the previous call. */
  byte[] take() {
    loop.runTasks();
    byte[] bytes = written.getBytes();
    written = Buffer.buffer();
    return bytes;
  }

  List<Bytes> takeMessages() {
    return assertDoesNotThrow(() -> frames().decode(take()));
  }

  List<CallMessage> takeCalls() {
    return takeMessages().stream()
        .map(bytes -> assertDoesNotThrow(() -> CallMessage.decode(bytes)))
        .toList();
  }

  void drain() {
    congested = false;
    writes.forEach(Promise::complete);
    writes.clear();
    emit("drainHandler", null);
    loop.runTasks();
  }

  void close() {
    closeLocally();
    loop.runTasks();
  }

  /** Reports an I/O error, and leaves it to the local end to close the connection. */
  void fail() {
    emit("exceptionHandler", new IOException("reset"));
    loop.runTasks();
  }

  private static LinkFrames frames() {
    return assertDoesNotThrow(
        () -> LinkHandshake.start(WireOptions.PLAIN, "", "").complete(LinkHandshake.challenge()));
  }

  private void emit(String handler, Object event) {
    handlers.getOrDefault(handler, ignored -> {}).handle(event);
  }

  private void closeLocally() {
    if (!closed) {
      closed = true;
      loop.context.runOnContext(later -> emit("closeHandler", null));
    }
  }

  private Object socketMethod(String name, Object[] arguments) {
    return switch (name) {
      case "handler", "closeHandler", "exceptionHandler", "drainHandler" -> {
        handlers.put(name, FakeLoop.handler(arguments[0]));
        yield socket;
      }
      case "pause", "resume" -> {
        paused = name.equals("pause");
        yield socket;
      }
      case "write", "end" -> {
        ended |= name.equals("end");
        yield write((Buffer) arguments[0]);
      }
      case "close" -> {
        closeLocally();
        yield null;
      }
      case "writeQueueFull" -> congested;
      case "remoteAddress" -> address(host);
      case "localAddress" -> address("127.0.0.1");
      case "channelHandlerContext" -> fake(ChannelHandlerContext.class, this::socketMethod);
      case "channel" -> fake(Channel.class, this::socketMethod);
      case "config" -> fake(ChannelConfig.class, this::socketMethod);
      case "isOpen" -> !closed;
      case "setOption" -> {
        options.put(arguments[0], arguments[1]);
        yield true;
      }
      default -> throw new UnsupportedOperationException(name);
    };
  }

  private Future<Void> write(Buffer bytes) {
    if (congested) {
      return Future.future(writes::add);
    }
    written.appendBuffer(bytes);
    return Future.succeededFuture();
  }

  static SocketAddress address(String literal) {
    return SocketAddress.inetSocketAddress(new InetSocketAddress(ip(literal), 7946));
  }
}
