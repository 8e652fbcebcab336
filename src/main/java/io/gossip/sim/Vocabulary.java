package io.gossip.sim;

import io.gossip.core.message.Encoded;
import io.gossip.core.message.GossipMessage;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The parts of messages that each simulated peer sends and understands. By default, all. */
@NullMarked
interface Vocabulary {
  default List<Encoded> says(SimPeer peer, List<Encoded> parts) {
    return parts;
  }

  default GossipMessage says(SimPeer peer, GossipMessage message) {
    return message;
  }

  default List<GossipMessage> hears(SimPeer peer, List<GossipMessage> messages) {
    return messages;
  }
}
