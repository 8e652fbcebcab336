package io.gossip.sim;

import io.gossip.core.message.Encoded;
import io.gossip.core.message.GossipMessage;
import io.gossip.core.protocol.Transport;
import io.gossip.member.MemberAddress;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Sits between a simulated peer and the network, and chooses the transports of its packets. */
@NullMarked
interface PacketPath {
  void send(MemberAddress to, List<Encoded> parts, boolean checksummed);

  /** Sees each message first, and passes on those that are meant for the peer. */
  void received(MemberAddress from, Transport transport, GossipMessage message, Runnable deliver);
}
