package io.gossip.core.protocol.sync;

import io.gossip.core.message.Ack;
import io.gossip.core.message.Announcement;
import io.gossip.core.message.Dead;
import io.gossip.core.message.GossipMessage;
import io.gossip.core.message.Ping;
import io.gossip.core.message.Source;
import io.gossip.core.protocol.Effects;
import io.gossip.core.protocol.StreamFailure;
import io.gossip.core.protocol.context.OwnWord;
import io.gossip.core.protocol.context.Streams;
import io.gossip.core.protocol.context.SwimContext;
import io.gossip.core.protocol.table.Entry;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reconnects to failed members and to those stored by the previous run, so that a partition heals
 * within seconds of the network recovering.
 *
 * <p>Every attempt passes two checks before any state is sent. First, the member must acknowledge a
 * ping that carries its name, because an unrelated agent may have taken its address. Then {@link
 * NameGuard} checks that the name of this peer was not taken while it was cut off. Pings are sent
 * over UDP and, less often, over TCP for networks that block UDP.
 */
public final class Reconnector {
  /** The number of TCP pings per round while no other member is present. */
  private static final int PINGS_WHEN_ALONE = 4;

  /** The approximate number of TCP pings per round and lost member, across the whole cluster. */
  private static final double PINGS_PER_MEMBER = 3;

  private static final int MAX_TCP_PINGS = 32;

  /** One choice in this many is uniform, so that no member is starved. */
  private static final int UNIFORM = 3;

  /** Bounds the work of one choice, however many members have failed. */
  private static final int MAX_RECENT = 64;

  /** A member to reconnect to, with the time when it was lost in epoch milliseconds. */
  private record LostMember(String name, MemberAddress address, long since) {}

  private record UdpPing(long seqNo, MemberAddress to) {}

  private final SwimContext context;
  private final Streams streams;
  private final NameGuard guard;
  private final PreviousCluster previous;
  private final LeftBehind leftBehind;

  /** The targets of the open TCP pings, by stream token. */
  private final Map<Long, MemberAddress> tcpPings = new HashMap<>();

  private @Nullable UdpPing udpPing;

  /** The failed members, as of {@link #changesSeen}. */
  private List<Entry> newestFirst = List.of();

  private long changesSeen = -1;

  public Reconnector(
      SwimContext context,
      Streams streams,
      NameGuard guard,
      PreviousCluster previous,
      LeftBehind leftBehind) {
    this.context = context;
    this.streams = streams;
    this.guard = guard;
    this.previous = previous;
    this.leftBehind = leftBehind;
  }

  /** Called once per probe interval. The whole cluster sends about one ping in each. */
  public void pingOverUdp(Effects out) {
    if (failedCount() == 0 || context.random().nextInt(context.others() + 1) > 0) {
      return;
    }
    List<LostMember> failed = failedMembers(entry -> entry.incarnation() > 0);
    if (failed.isEmpty()) {
      return;
    }
    Entry target = context.members().get(draw(failed).name());
    long seqNo = context.nextSeqNo();
    udpPing = new UdpPing(seqNo, target.address());
    Ping ping = new Ping(seqNo, target.name(), OwnWord.source(context, target), Announcement.PLAIN);
    // The member may not know that it was declared failed. This lets it refute immediately.
    Dead claim = new Dead(target.incarnation(), target.name(), context.self().name);
    List<GossipMessage> messages = context.self().refused() ? List.of(ping) : List.of(ping, claim);
    out.sendPacket(
        target.address(),
        messages.stream().map(context.encoder()::encode).toList(),
        target.takesChecksum());
  }

  /** Handles a UDP ack, and returns whether it belongs to the last ping. */
  public boolean acked(long seqNo, Effects out) {
    UdpPing ping = udpPing;
    if (ping == null || ping.seqNo() != seqNo) {
      return false;
    }
    udpPing = null;
    join(ping.to(), out);
    return true;
  }

  /**
   * Called once per round of {@link Rejoiner}.
   *
   * @param stored the addresses of members that were present when the previous run ended, by name
   */
  void pingOverTcp(Map<String, MemberAddress> stored, Effects out) {
    int pings = context.others() == 0 ? PINGS_WHEN_ALONE : takesTurn(stored.size()) ? 1 : 0;
    if (pings == 0) {
      return;
    }
    List<LostMember> lost = new ArrayList<>();
    // Stored members count as the most recent losses.
    stored.forEach((name, address) -> lost.add(new LostMember(name, address, Long.MAX_VALUE)));
    lost.addAll(failedMembers(entry -> true));
    previous
        .failed()
        .forEach(each -> lost.add(new LostMember(each.name(), each.address(), each.since())));
    for (int i = 0; i < pings && !lost.isEmpty(); i++) {
      openTcpPing(draw(lost), out);
    }
  }

  /** Whether a ping over TCP waits for its response. */
  boolean pinging() {
    return !tcpPings.isEmpty();
  }

  /** The larger the cluster, the less often each peer has to try. */
  private boolean takesTurn(int stored) {
    int lost = stored + failedCount();
    return context.random().nextDouble() * context.members().present() < PINGS_PER_MEMBER * lost;
  }

  private void openTcpPing(LostMember member, Effects out) {
    MemberAddress address = member.address();
    if (context.self().canDial(address)
        && !streams.opening(address)
        && tcpPings.size() < MAX_TCP_PINGS) {
      // The source lets a member that has moved to another cluster ignore this ping.
      Source source = new Source(context.self().address(), context.self().name);
      Ping ping = new Ping(context.nextSeqNo(), member.name(), source, Announcement.PLAIN);
      tcpPings.put(streams.open(Streams.Purpose.RECONNECT, address, ping, out), address);
    }
  }

  /** Handles the response to a TCP ping. */
  public void answered(long token, GossipMessage response, Effects out) {
    MemberAddress address = tcpPings.remove(token);
    if (response instanceof Ack) {
      Optional.ofNullable(address).or(() -> leftBehind.acked(token)).ifPresent(to -> join(to, out));
    }
  }

  /** Handles a TCP ping that got no response. */
  public void failed(long token, StreamFailure why) {
    MemberAddress address = tcpPings.remove(token);
    if (address != null && why == StreamFailure.REFUSED) {
      previous.refused(address);
    }
  }

  /** Abandons the TCP ping to an address. One that was sent during an outage may hang for long. */
  void cancelTcpPing(MemberAddress address) {
    for (Map.Entry<Long, MemberAddress> ping : List.copyOf(tcpPings.entrySet())) {
      if (ping.getValue().samePlace(address)) {
        streams.close(ping.getKey());
        tcpPings.remove(ping.getKey());
      }
    }
  }

  /** Joins a member that has acknowledged its name. */
  private void join(MemberAddress address, Effects out) {
    cancelTcpPing(address);
    if (!context.self().leaving() && !streams.exchanging(address) && previous.mayRejoin(address)) {
      guard.rejoin(address, out);
    }
  }

  /** Zero if reconnecting to failed members is disabled. */
  private int failedCount() {
    return context.config().departures().knocking() ? context.members().count(MemberState.DEAD) : 0;
  }

  /** All failed members if they are few, and otherwise the most recent and a random sample. */
  private List<LostMember> failedMembers(Predicate<Entry> filter) {
    if (failedCount() == 0) {
      return new ArrayList<>();
    }
    if (changesSeen != context.members().changes()) {
      changesSeen = context.members().changes();
      newestFirst =
          context
              .members()
              .shown()
              .filter(entry -> entry.is(MemberState.DEAD))
              .sorted(Comparator.<Entry>comparingLong(Entry::since).reversed())
              .toList();
    }
    int recent = Math.min(MAX_RECENT, newestFirst.size());
    Set<Entry> candidates = new LinkedHashSet<>(newestFirst.subList(0, recent));
    for (int i = 0; i < MAX_RECENT && recent < newestFirst.size(); i++) {
      candidates.add(newestFirst.get(context.random().nextInt(recent, newestFirst.size())));
    }
    return candidates.stream()
        .filter(filter)
        .map(entry -> new LostMember(entry.name(), entry.address(), entry.since()))
        .collect(Collectors.toCollection(ArrayList::new));
  }

  /**
   * Removes and returns a random candidate, preferring recent losses: after pod churn, most failed
   * members never return.
   *
   * @param candidates not empty; reordered by this call
   */
  private LostMember draw(List<LostMember> candidates) {
    RandomGenerator random = context.random();
    // Rotating first gives members that were lost at the same time equal chances.
    Collections.rotate(candidates, random.nextInt(candidates.size()));
    candidates.sort(Comparator.comparingLong(LostMember::since).reversed());
    // The k-th most recent loss has the probability 1 / (k (k + 1)).
    int rank = (int) (1 / (1 - random.nextDouble())) - 1;
    boolean uniform = rank >= candidates.size() || random.nextInt(UNIFORM) == 0;
    return candidates.remove(uniform ? random.nextInt(candidates.size()) : rank);
  }
}
