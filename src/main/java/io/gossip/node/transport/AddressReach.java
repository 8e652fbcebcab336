package io.gossip.node.transport;

import io.gossip.core.message.GossipMessage;
import io.gossip.core.message.Ping;
import io.gossip.core.wire.StreamCodec;
import io.gossip.isolation.Workers;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberEvent;
import io.gossip.member.MemberEventType;
import io.gossip.member.internal.Condition;
import io.gossip.member.internal.PeerProblems;
import io.gossip.member.internal.Problem;
import io.gossip.node.stats.MonotonicClock;
import io.gossip.node.transport.HostAddresses.Route;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Watches whether members reach the advertised address of a host that reaches them from another
 * one. It has a selected address tried, and reports any address at which no probe arrives. It rests
 * once a member on another host has reached the address. Used on the node's context only.
 */
@NullMarked
public final class AddressReach {
  /** For so many probe intervals after a join, pings may be meant for a previous address. */
  private static final int SETTLE_PROBES = 3;

  /** In so many probe intervals, a member receives at least one probe. */
  private static final int PATIENCE_PROBES = 8;

  /** A seed name can have thousands of addresses, and a join can list as many members. */
  private static final int MAX_LOOKUPS = 4;

  private static final long NEVER = Long.MAX_VALUE;

  /** What is known of one advertised address. */
  private static final class Evidence {
    final @Nullable MemberAddress address;

    /** The other addresses of this host from which it reaches seeds or members. */
    final Set<String> sources = new HashSet<>();

    long joinedAt = NEVER;
    boolean suspected;
    boolean anythingArrived;
    boolean probed;
    boolean reachedFromAnotherHost;

    Evidence(@Nullable MemberAddress address) {
      this.address = address;
    }
  }

  private final Context context;
  private final MonotonicClock clock;
  private final AdvertisedAddress advertised;
  private final long probeMillis;
  private final boolean udp;
  private final AddressTrials trials;
  private Evidence evidence = new Evidence(null);
  private int memberLookups;

  /**
   * Begins to watch the packets of a peer.
   *
   * @param udp whether the peer may send datagrams, which a trial needs
   */
  public AddressReach(
      Context context,
      MonotonicClock clock,
      AdvertisedAddress advertised,
      PacketDoor packets,
      StreamCodec streams,
      long probeMillis,
      boolean udp) {
    this.context = context;
    this.clock = clock;
    this.advertised = advertised;
    this.probeMillis = probeMillis;
    this.udp = udp;
    this.trials =
        new AddressTrials(
            context, advertised, packets, streams, () -> current().reachedFromAnotherHost = true);
    packets.screen(this::takes);
  }

  private Evidence current() {
    MemberAddress address = advertised.current();
    if (!Objects.equals(address, evidence.address)) {
      evidence = new Evidence(address);
    }
    return evidence;
  }

  /**
   * Completes when the peer may announce its address to these seeds. A Serf agent keeps the first
   * address that it is told, so the trial precedes the join.
   */
  public Future<Void> seedResolved(List<MemberAddress> addresses) {
    return examine(addresses.stream().limit(MAX_LOOKUPS).toList());
  }

  /** The first seed of a cluster has no witness until a member joins it. */
  public void changed(MemberEvent event) {
    Evidence known = current();
    if (event.member().self()) {
      known.suspected |= event.type() == MemberEventType.ALIVE && settled(known);
    } else if (event.member().state().present()) {
      advertised.metMember();
      known.joinedAt = Math.min(known.joinedAt, clock.elapsed());
      if (memberLookups < MAX_LOOKUPS) {
        memberLookups++;
        examine(List.of(event.member().address())).onComplete(ended -> memberLookups--);
      }
    }
  }

  /** Notes that another process has connected to this peer. */
  public void accepted() {
    current().anythingArrived = true;
  }

  private Future<Void> examine(List<MemberAddress> others) {
    Evidence known = current();
    MemberAddress own = known.address;
    if (own == null || known.reachedFromAnotherHost || !advertised.exposed() || others.isEmpty()) {
      return Future.succeededFuture();
    }
    return Workers.COMPUTE
        .run(context, () -> HostAddresses.routes(others))
        .otherwise(List.of())
        .compose(routes -> trials.ask(witnesses(known, own, routes)));
  }

  private Map<MemberAddress, MemberAddress> witnesses(
      Evidence known, MemberAddress own, List<Route> routes) {
    Map<MemberAddress, MemberAddress> witnesses = new LinkedHashMap<>();
    for (Route route : routes) {
      MemberAddress source = MemberAddress.of(route.source(), own.port());
      if (!source.samePlace(own)) {
        known.sources.add(source.host());
        if (udp && advertised.selected() && !route.onThisHost()) {
          witnesses.put(route.to(), source);
        }
      }
    }
    return witnesses;
  }

  /**
   * Returns whether a packet belongs to a trial. The gossip in such a packet must not reach the
   * peer, which would join that cluster without checking its name.
   */
  private boolean takes(MemberAddress from, List<GossipMessage> messages) {
    Evidence known = current();
    known.anythingArrived = true;
    for (int i = 0; i < messages.size(); i++) {
      if (messages.get(i) instanceof Ping ping) {
        if (trials.takes(ping, () -> fromThisHost(known, from))) {
          return true;
        }
        if (!known.reachedFromAnotherHost && !ping.node().isEmpty() && settled(known)) {
          known.probed = true;
          known.reachedFromAnotherHost = !fromThisHost(known, from);
        }
      }
    }
    return false;
  }

  private static boolean fromThisHost(Evidence known, MemberAddress from) {
    return known.sources.contains(from.host())
        || (known.address != null && known.address.host().equals(from.host()));
  }

  private boolean settled(Evidence known) {
    return clock.elapsed() - SETTLE_PROBES * probeMillis >= known.joinedAt;
  }

  /**
   * Present if no probe has ever arrived, and either members have suspected this peer or nothing at
   * all arrives. A peer that listens only on an unreachable address never hears of its failure.
   *
   * @param accompanied whether this peer lists another member as present
   */
  public Optional<Problem> problem(boolean accompanied) {
    Evidence known = current();
    if (known.probed
        || known.reachedFromAnotherHost
        || !(known.suspected || (accompanied && !known.anythingArrived))
        || known.sources.isEmpty()
        || clock.elapsed() - PATIENCE_PROBES * probeMillis < known.joinedAt) {
      return Optional.empty();
    }
    String source = known.sources.stream().sorted().findFirst().orElseThrow();
    String text =
        "no member has reached this peer at its advertised address %s. This host reaches the cluster from %s"
            .formatted(known.address, source);
    String advice =
        "Set %s to %s and restart this peer, or let the members reach the advertised address."
            .formatted(advertised.option(), source);
    return Optional.of(PeerProblems.of(Condition.ADDRESS, text).withAdvice(advice));
  }

  public void close() {
    trials.close();
  }
}
