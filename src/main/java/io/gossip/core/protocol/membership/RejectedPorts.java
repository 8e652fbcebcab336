package io.gossip.core.protocol.membership;

import io.gossip.core.message.Announcement;
import io.gossip.core.message.Ping;
import io.gossip.core.protocol.Effects;
import io.gossip.core.protocol.context.OwnWord;
import io.gossip.core.protocol.context.Streams;
import io.gossip.core.protocol.context.SwimContext;
import io.gossip.core.protocol.table.Entry;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberState;
import io.gossip.member.internal.Newest;
import java.util.List;
import java.util.Map;

/**
 * Members whose port refused connections although their process was running, which means that a
 * firewall rejects this peer. Refusals by such a member are not evidence of a crash.
 */
public final class RejectedPorts {
  /** How long refusals are ignored after the member has refuted a claim that rested on them. */
  private static final long DISTRUST_MILLIS = 600_000;

  private static final long RECHECK_MILLIS = 5_000;
  private static final int MAX_PORTS = 1_024;

  /**
   * A refutation raises the incarnation by one, and this peer may have missed another. A restart
   * raises it by a block from the store, or by {@link #RESTART_STEP}.
   */
  private static final long MAX_REFUTATION_STEP = 2;

  /** How far a peer raises its incarnation above a claim about its previous run. */
  static final long RESTART_STEP = 8;

  private enum State {
    /** Nothing suggests that a firewall is active now. */
    CLEAR,
    /** The port refused, and the process may have crashed. */
    REFUSED,
    /** Another member reached it afterwards. It may have restarted in between. */
    REACHED,
    /** The port refuses while the process is running. */
    REJECTED
  }

  private static final class Port {
    final MemberAddress address;
    State state = State.CLEAR;
    long refusedAt;
    long distrustedUntil = Long.MIN_VALUE;
    long recheckAt;

    Port(MemberAddress address) {
      this.address = address;
    }

    boolean behindFirewall() {
      return state == State.REACHED || state == State.REJECTED;
    }
  }

  private final SwimContext context;
  private final Streams streams;
  private final Map<String, Port> ports = Newest.added(MAX_PORTS);

  public RejectedPorts(SwimContext context, Streams streams) {
    this.context = context;
    this.streams = streams;
  }

  /** The member's port has refused a connection. */
  public void refused(long now, String name, MemberAddress address) {
    Port port = ports.computeIfAbsent(name, any -> new Port(address));
    port.refusedAt = now;
    if (port.state == State.CLEAR) {
      port.state = State.REFUSED;
    }
  }

  /** Another member has received a response from a member whose port refuses. */
  public void reached(long now, String name, Effects out) {
    Port port = ports.get(name);
    if (port != null && port.state == State.REFUSED) {
      port.state = State.REACHED;
      recheck(now, name, port, out);
    }
  }

  /**
   * The member has announced a higher incarnation. Called before the entry changes.
   *
   * @param replaced whether it has moved or had left
   * @param refutation whether it was suspected or declared failed until now
   */
  void announced(long now, Entry entry, long incarnation, boolean replaced, boolean refutation) {
    Port port = ports.get(entry.name());
    if (port == null) {
      return;
    }
    if (replaced || incarnation - entry.incarnation() > MAX_REFUTATION_STEP) {
      ports.remove(entry.name());
    } else if (refutation && port.state == State.REFUSED) {
      port.distrustedUntil = now + DISTRUST_MILLIS;
      port.recheckAt = now + RECHECK_MILLIS;
      // A restarted Serf agent also returns with the next incarnation, so its port is tried first.
      port.state = entry.ours() ? State.REJECTED : State.REACHED;
    }
  }

  /** A connection to the address was accepted. */
  public void accepted(MemberAddress address) {
    ports.values().stream()
        .filter(port -> port.address.equals(address))
        .forEach(port -> port.state = State.CLEAR);
  }

  /** A repeated connection attempt to the address was refused. */
  public void refusedAgain(long now, MemberAddress address) {
    for (Port port : ports.values()) {
      if (port.address.equals(address) && port.behindFirewall()) {
        port.state = State.REJECTED;
        port.refusedAt = now;
      }
    }
  }

  /** Whether the member is known to refuse this peer now, so that checking it is pointless. */
  public boolean behindFirewall(String name) {
    Port port = ports.get(name);
    return port != null && port.behindFirewall();
  }

  /** Whether a refusal by this member is evidence of a crash. */
  public boolean trusted(long now, String name) {
    Port port = ports.get(name);
    return port == null || (!port.behindFirewall() && now >= port.distrustedUntil);
  }

  /** Checks whether the firewalls are still there, and forgets what has expired. */
  public void due(long now, Effects out) {
    if (ports.isEmpty()) {
      return;
    }
    ports.keySet().removeIf(name -> context.members().get(name) == null);
    ports
        .values()
        .removeIf(port -> now - port.refusedAt > DISTRUST_MILLIS && now >= port.distrustedUntil);
    ports.forEach(
        (name, port) -> {
          if (port.state == State.REFUSED
              && now - port.refusedAt > RECHECK_MILLIS
              && context.members().get(name).is(MemberState.ALIVE)) {
            port.state = State.CLEAR; // it restarted before anyone suspected it
          }
          if (port.behindFirewall() && now >= port.recheckAt && present(name)) {
            recheck(now, name, port, out);
          }
        });
  }

  private void recheck(long now, String name, Port port, Effects out) {
    port.recheckAt = now + RECHECK_MILLIS;
    Entry member = context.members().get(name);
    Ping ping =
        new Ping(context.nextSeqNo(), name, OwnWord.source(context, member), Announcement.PLAIN);
    streams.open(Streams.Purpose.RECHECK, port.address, ping.seqNo(), ping, out);
  }

  /** The names of the running members that reject this peer, sorted. */
  public List<String> names() {
    if (ports.isEmpty()) {
      return List.of();
    }
    return ports.entrySet().stream()
        .filter(each -> each.getValue().state == State.REJECTED && present(each.getKey()))
        .map(Map.Entry::getKey)
        .sorted()
        .toList();
  }

  private boolean present(String name) {
    Entry member = context.members().get(name);
    return member != null && member.present();
  }
}
