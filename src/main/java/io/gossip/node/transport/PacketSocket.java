package io.gossip.node.transport;

import io.gossip.member.MemberAddress;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.datagram.DatagramSocket;
import io.vertx.core.datagram.DatagramSocketOptions;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends and receives datagrams through the peer's {@link DatagramSocket}, and keeps it bound. */
public final class PacketSocket {
  /** Every valid datagram is smaller than this. */
  public static final int READ_BUFFER = 65_536;

  /**
   * Holds about 1,200 small packets while the process is paused. Vert.x also allocates this much
   * for each read, and larger buffers are not reused by both of Netty's pooling allocators.
   */
  static final int KERNEL_BUFFER = 512 * 1024;

  private static final long REOPEN_MILLIS = 100;
  private static final Logger LOG = LoggerFactory.getLogger("io.gossip.node.GossipNode");

  /** Receives one complete datagram. */
  public interface Receiver {
    void received(byte[] datagram, MemberAddress from);
  }

  private final Vertx vertx;
  private final NodeResources resources;
  private final Receiver receiver;
  private volatile InetSocketAddress address;
  private @Nullable DatagramSocket socket;
  private boolean closed;

  private PacketSocket(
      Vertx vertx, NodeResources resources, InetSocketAddress address, Receiver receiver) {
    this.vertx = vertx;
    this.resources = resources;
    this.address = address;
    this.receiver = receiver;
  }

  /** Binds a socket. The receiver is called on the current context. */
  static Future<PacketSocket> bind(
      Vertx vertx, NodeResources resources, InetAddress host, int port, Receiver receiver) {
    if (ByteBufAllocator.DEFAULT instanceof UnpooledByteBufAllocator) {
      return Future.failedFuture(
          new IllegalStateException(
              "io.netty.allocator.type must be adaptive or pooled, was unpooled: Vert.x does not"
                  + " release unpooled datagram buffers, so the peer would exhaust direct memory"));
    }
    try {
      // Like a TCP server, the socket serves both IP versions when it listens on 0.0.0.0.
      InetAddress local =
          host.isAnyLocalAddress() && HostAddresses.ipv6Available()
              ? InetAddress.getByAddress(new byte[16])
              : host;
      return new PacketSocket(vertx, resources, new InetSocketAddress(local, port), receiver)
          .listen();
    } catch (IOException e) {
      return Future.failedFuture(e);
    }
  }

  private Future<PacketSocket> listen() {
    InetAddress host = address.getAddress();
    DatagramSocketOptions options =
        new DatagramSocketOptions()
            .setIpV6(host instanceof Inet6Address)
            .setReceiveBufferSize(KERNEL_BUFFER);
    return Future.succeededFuture(options)
        .map(resources::openSocket) // throws when the process is out of file descriptors
        .compose(
            opened ->
                opened
                    .exceptionHandler(this::readFailed)
                    .handler(
                        packet ->
                            receiver.received(
                                packet.data().getBytes(), PacketDoor.address(packet.sender())))
                    .listen(address.getPort(), host.getHostAddress()))
        .map(
            bound -> {
              address = new InetSocketAddress(host, bound.localAddress().port());
              socket = bound;
              return this;
            })
        .recover(cause -> resources.closeSocket().transform(done -> Future.failedFuture(cause)));
  }

  /** Vert.x closes the socket after any read error, such as a brief shortage of direct memory. */
  private void readFailed(Throwable cause) {
    if (socket != null) {
      socket = null;
      LOG.warn(
          "Cannot read from UDP port {}; reopening it: {}", address.getPort(), cause.toString());
      resources.closeSocket().onComplete(done -> reopenLater());
    }
  }

  private void reopenLater() {
    vertx.setTimer(
        REOPEN_MILLIS,
        timer -> {
          if (!closed) {
            listen().onFailure(cause -> reopenLater());
          }
        });
  }

  /** The local address. */
  InetSocketAddress address() {
    return address;
  }

  /** Fails if the operating system refuses the datagram. */
  Future<Void> send(MemberAddress to, byte[] datagram) {
    return socket == null
        ? Future.failedFuture("the UDP socket is closed")
        : socket.send(Buffer.buffer(datagram), to.port(), to.folded().host());
  }

  /** Releases the port. */
  Future<Void> close() {
    closed = true;
    socket = null;
    return resources.closeSocket();
  }
}
