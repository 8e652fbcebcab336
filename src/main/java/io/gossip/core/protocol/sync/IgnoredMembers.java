package io.gossip.core.protocol.sync;

import io.gossip.core.message.Announcement;
import io.gossip.core.message.GossipMessage;
import io.gossip.core.message.NodeState;
import io.gossip.core.message.Ping;
import io.gossip.core.message.PushPull;
import io.gossip.core.protocol.context.SwimContext;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Recognizes the messages of members that may belong to another cluster. They keep pinging a peer
 * that ended without a leave, and would join it after one ack.
 */
@NullMarked
final class IgnoredMembers {
  /** Beyond this number, the earliest addresses are dropped. */
  private static final int MAX_ADDRESSES = 20_000;

  private final SwimContext context;
  private final Set<MemberAddress> addresses = new LinkedHashSet<>();

  IgnoredMembers(SwimContext context) {
    this.context = context;
  }

  void add(MemberAddress address) {
    addresses.add(address.folded());
    if (addresses.size() > MAX_ADDRESSES) {
      addresses.remove(addresses.iterator().next());
    }
  }

  void remove(MemberAddress address) {
    addresses.remove(address.folded());
  }

  void clear() {
    addresses.clear();
  }

  List<MemberAddress> addresses() {
    return List.copyOf(addresses);
  }

  /** An address is no longer ignored once this peer lists a member there. */
  boolean contains(MemberAddress from) {
    if (addresses.isEmpty() || !addresses.contains(from.folded())) {
      return false;
    }
    if (context.members().shown().anyMatch(entry -> entry.address().samePlace(from))) {
      remove(from);
      return false;
    }
    return true;
  }

  /** Whether one of them has opened a stream for anything but a join or an anonymous query. */
  boolean sent(MemberAddress from, GossipMessage request) {
    if (addresses.isEmpty()) {
      return false;
    }
    if (request instanceof Ping ping && !ping.node().isEmpty()) {
      return ping.source().answerable() ? contains(ping.source().address()) : containsHost(from);
    }
    if (request instanceof PushPull exchange && !exchange.join() && !exchange.nodes().isEmpty()) {
      return sender(exchange)
          .map(node -> contains(node.address()))
          .orElseGet(() -> containsHost(from));
    }
    return !(request instanceof Ping || request instanceof PushPull) && containsHost(from);
  }

  /** Empty for Serf and memberlist, which do not mark their own entry. */
  static Optional<NodeState> sender(PushPull exchange) {
    return exchange.nodes().stream()
        .filter(node -> node.announcement().field(Announcement.Speaker.class) != null)
        .findFirst();
  }

  /**
   * A stream's source port identifies no member, so a host that also runs a listed member is
   * served.
   */
  private boolean containsHost(MemberAddress from) {
    List<MemberAddress> onHost = addresses.stream().filter(each -> sameHost(each, from)).toList();
    return onHost.stream().anyMatch(this::contains)
        && context
            .members()
            .shown()
            .noneMatch(
                entry -> !context.self().is(entry.name()) && sameHost(entry.address(), from));
  }

  /** Members at different loopback addresses all open their streams from 127.0.0.1. */
  private static boolean sameHost(MemberAddress one, MemberAddress other) {
    Bytes first = one.folded().ip();
    Bytes second = other.folded().ip();
    return first.equals(second) || (isLoopback(first) && isLoopback(second));
  }

  private static boolean isLoopback(Bytes ip) {
    return ip.length() == 4 && ip.at(0) == 127;
  }
}
