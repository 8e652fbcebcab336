package io.gossip.node;

import io.gossip.core.message.GossipMessage;
import io.gossip.core.message.Signature;
import io.gossip.core.message.StateDelta;
import io.gossip.core.message.UserMessage;
import io.gossip.core.message.serf.KeyRequest;
import io.gossip.core.message.serf.KeyResponse;
import io.gossip.core.message.serf.Query;
import io.gossip.core.message.serf.QueryResponse;
import io.gossip.core.message.serf.SerfMessage;
import io.gossip.core.wire.Keyring;
import io.gossip.core.wire.MessageCodec;
import io.gossip.core.wire.PacketCodec;
import io.gossip.core.wire.SerfCodec;
import io.gossip.core.wire.WireOptions;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import io.gossip.member.StateVersion;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;

/** An attacker on loopback that has the cluster key, is not a member, and uses a member's name. */
public final class Impostor implements AutoCloseable {
  private static final int ANSWER_MILLIS = 10_000;

  private final DatagramSocket socket;
  private final PacketCodec packets;
  private final SerfCodec serf = new SerfCodec();

  public Impostor(String groupKey) throws IOException {
    socket = new DatagramSocket(0, InetAddress.getLoopbackAddress());
    socket.setSoTimeout(ANSWER_MILLIS);
    packets = new PacketCodec(WireOptions.PLAIN.withKeyring(Keyring.ofBase64(List.of(groupKey))));
  }

  /** Asks a peer to install a key, and waits for its answer. */
  public KeyResponse install(String key, String inTheNameOf, int port) throws IOException {
    Bytes request = serf.encode(new KeyRequest(Bytes.wrap(Base64.getDecoder().decode(key))));
    Bytes here = Bytes.wrap(socket.getLocalAddress().getAddress());
    Query query =
        new Query(
            1_000,
            1,
            new MemberAddress(here, socket.getLocalPort()),
            inTheNameOf,
            List.of(),
            0,
            0,
            5_000_000_000L,
            "_serf_install-key",
            request,
            Signature.NONE);
    send(new UserMessage(serf.encode(query)), port);
    while (true) {
      DatagramPacket answer = new DatagramPacket(new byte[65_536], 65_536);
      socket.receive(answer);
      byte[] bytes = Arrays.copyOf(answer.getData(), answer.getLength());
      for (GossipMessage part : packets.open(bytes).messages()) {
        if (part instanceof UserMessage said
            && read(said.payload()) instanceof QueryResponse response
            && read(response.payload()) instanceof KeyResponse result) {
          return result;
        }
      }
    }
  }

  /** Sends a peer a forged state change of another member. */
  public void write(String key, String value, String inTheNameOf, int port) throws IOException {
    StateVersion version = new StateVersion(System.currentTimeMillis() + 60_000, 1);
    StateDelta.Item item = new StateDelta.Item(key, Bytes.ofText(value), version, 0, "");
    StateVersion zero = StateVersion.ZERO;
    send(
        StateDelta.of(new StateDelta.OfOwner(inTheNameOf, zero, zero, version, 0, List.of(item))),
        port);
  }

  private void send(GossipMessage message, int port) throws IOException {
    byte[] packet = packets.seal(List.of(new MessageCodec().encode(message)), false);
    socket.send(new DatagramPacket(packet, packet.length, InetAddress.getLoopbackAddress(), port));
  }

  private SerfMessage read(Bytes payload) {
    return serf.decode(payload).orElse(null);
  }

  @Override
  public void close() {
    socket.close();
  }
}
