package io.gossip.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.message.GossipMessage;
import io.gossip.core.message.UserMessage;
import io.gossip.core.message.serf.Query;
import io.gossip.core.wire.PacketCodec;
import io.gossip.core.wire.SerfCodec;
import io.gossip.core.wire.WireOptions;
import io.gossip.interop.LoopbackPorts;
import io.gossip.member.HostAndPort;
import io.gossip.member.MemberAddress;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.util.Arrays;

/** The ports of a member that receives traffic and never responds. */
public final class SilentMember implements AutoCloseable {
  private static final int TIMEOUT_MILLIS = 10_000;

  public final MemberAddress address;
  private final ServerSocket tcp;
  private final DatagramSocket udp;

  public SilentMember() throws IOException {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    address = MemberAddress.of(loopback, LoopbackPorts.next());
    tcp = new ServerSocket(address.port(), 50, loopback);
    udp = new DatagramSocket(address.port(), loopback);
    tcp.setSoTimeout(TIMEOUT_MILLIS);
    udp.setSoTimeout(TIMEOUT_MILLIS);
  }

  public HostAndPort host() {
    return new HostAndPort(address.host(), address.port());
  }

  /** Accepts a connection and waits for its first byte. */
  public Socket accept() throws IOException {
    Socket socket = tcp.accept();
    socket.setSoTimeout(TIMEOUT_MILLIS);
    assertThat(socket.getInputStream().read()).isNotNegative();
    return socket;
  }

  public Query receiveQuery() throws IOException {
    return (Query) new SerfCodec().decode(receive(UserMessage.class).payload()).orElseThrow();
  }

  public <M extends GossipMessage> M receive(Class<M> type) throws IOException {
    for (int i = 0; i < 100; i++) {
      DatagramPacket packet = new DatagramPacket(new byte[2_000], 2_000);
      udp.receive(packet);
      byte[] bytes = Arrays.copyOf(packet.getData(), packet.getLength());
      for (GossipMessage message : new PacketCodec(WireOptions.PLAIN).open(bytes).messages()) {
        if (type.isInstance(message)) {
          return type.cast(message);
        }
      }
    }
    throw new AssertionError("no " + type.getSimpleName() + " in 100 packets");
  }

  /** Fails with a timeout unless the other side closes or resets the connection. */
  public static void assertClosed(Socket socket) throws IOException {
    socket.setSoTimeout(TIMEOUT_MILLIS);
    try {
      socket.getInputStream().readAllBytes();
    } catch (SocketException e) {
      assertThat(e).hasMessageContaining("reset");
    }
  }

  @Override
  public void close() throws IOException {
    udp.close();
    tcp.close();
  }
}
