package io.gossip.sim;

import io.gossip.core.message.Ack;
import io.gossip.core.message.Alive;
import io.gossip.core.message.Announcement;
import io.gossip.core.message.Dead;
import io.gossip.core.message.Encoded;
import io.gossip.core.message.GossipMessage;
import io.gossip.core.message.NodeState;
import io.gossip.core.message.Notice;
import io.gossip.core.message.Offer;
import io.gossip.core.message.Ping;
import io.gossip.core.message.PushPull;
import io.gossip.core.message.Repair;
import io.gossip.core.message.StateDelta;
import io.gossip.core.message.StateSignature;
import io.gossip.core.message.Watch;
import io.gossip.core.message.Wave;
import io.gossip.core.wire.MessageCodec;
import io.gossip.member.MemberAddress;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Simulated peers that know nothing of {@code _g}, as Serf and memberlist: they neither say nor
 * read it, drop it when they pass a claim on, and complain of message types that they do not know.
 */
final class Strangers implements Vocabulary {
  private final MessageCodec codec = new MessageCodec();
  private final Set<MemberAddress> addresses = new HashSet<>();
  private final Set<MemberAddress> earlier = new HashSet<>();
  private final List<String> complaints = new ArrayList<>();

  /** Returns the strangers of a simulation, which has none at first. */
  static Strangers of(Simulation simulation) {
    if (!(simulation.shared().vocabulary instanceof Strangers)) {
      simulation.shared().vocabulary = new Strangers();
    }
    return (Strangers) simulation.shared().vocabulary;
  }

  /** Whoever listens at an address is a stranger from now on. */
  void add(MemberAddress address) {
    addresses.add(address);
  }

  boolean at(MemberAddress address) {
    return addresses.contains(address);
  }

  /** Whoever listens at an address is of a version that knows nothing of signed state. */
  void addEarlier(MemberAddress address) {
    earlier.add(address);
  }

  /** What strangers would have logged. */
  List<String> complaints() {
    return List.copyOf(complaints);
  }

  /** What a peer really says when it means to say this. */
  @Override
  public List<Encoded> says(SimPeer peer, List<Encoded> parts) {
    return at(peer.address())
        ? parts.stream().map(part -> codec.encode(bare(part.message()))).toList()
        : parts;
  }

  @Override
  public GossipMessage says(SimPeer peer, GossipMessage message) {
    return at(peer.address()) ? bare(message) : message;
  }

  /** What of these messages a peer understands. */
  @Override
  public List<GossipMessage> hears(SimPeer peer, List<GossipMessage> messages) {
    if (earlier.contains(peer.address())) {
      return messages.stream().map(this::unsigned).toList();
    }
    return at(peer.address())
        ? messages.stream().filter(message -> known(peer, message)).map(Strangers::bare).toList()
        : messages;
  }

  private boolean known(SimPeer peer, GossipMessage message) {
    boolean ours =
        message instanceof Wave
            || message instanceof Offer
            || message instanceof Notice
            || message instanceof Repair
            || message instanceof Watch;
    if (ours) {
      complaints.add(peer.name() + ": " + message.getClass().getSimpleName());
    }
    return !ours;
  }

  private GossipMessage unsigned(GossipMessage message) {
    if (message instanceof Wave wave) {
      List<Encoded> rumours =
          wave.rumours().stream().map(each -> codec.encode(unsigned(each.message()))).toList();
      return new Wave(wave.until(), rumours);
    }
    if (message instanceof StateDelta delta) {
      List<StateDelta.OfOwner> owners =
          delta.owners().stream().map(each -> each.signed(StateSignature.NONE)).toList();
      return new StateDelta(owners, delta.wanted(), delta.more(), delta.confirm());
    }
    return message;
  }

  private static GossipMessage bare(GossipMessage message) {
    Announcement none = Announcement.NONE;
    if (message instanceof Ping ping) {
      return new Ping(ping.seqNo(), ping.node(), ping.source(), none);
    }
    if (message instanceof Ack ack) {
      return new Ack(ack.seqNo(), ack.payload(), none);
    }
    if (message instanceof Alive claim) {
      return new Alive(
          claim.incarnation(), claim.node(), claim.address(), claim.meta(), claim.versions(), none);
    }
    if (message instanceof Dead claim) {
      return new Dead(claim.incarnation(), claim.node(), claim.from());
    }
    if (message instanceof PushPull exchange) {
      List<NodeState> nodes = exchange.nodes().stream().map(Strangers::bare).toList();
      return new PushPull(exchange.join(), nodes, exchange.userState());
    }
    return message;
  }

  private static NodeState bare(NodeState node) {
    return new NodeState(
        node.name(),
        node.address(),
        node.meta(),
        node.incarnation(),
        node.state(),
        node.versions(),
        Announcement.NONE);
  }
}
