package io.gossip.core.protocol.detection;

import io.gossip.core.message.Announcement;
import io.gossip.core.message.GossipMessage;
import io.gossip.core.message.IndirectPing;
import io.gossip.core.message.Ping;
import io.gossip.core.message.Source;
import io.gossip.core.protocol.Effects;
import io.gossip.core.protocol.Transport;
import io.gossip.core.protocol.context.OwnWord;
import io.gossip.core.protocol.context.Streams;
import io.gossip.core.protocol.context.SwimContext;
import io.gossip.core.protocol.table.Entry;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberState;
import io.gossip.member.internal.Newest;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds the running members that this peer cannot reach over UDP or over TCP. The result is only
 * reported: it causes no suspicion.
 *
 * <p>A failure in ordinary traffic starts a check, which pings the member once per probe interval.
 * A round counts against a transport only if the member responded during that round in another way:
 * over the other transport or through another member. A member that has crashed or stalls responds
 * in no way, and under packet loss a single response, however late, clears the transport.
 */
public final class BlockedPaths {
  /** With 10% loss in each direction, this many pings are all lost once in 10^11 checks. */
  private static final int ROUNDS_UNTIL_BLOCKED = 15;

  /** After this many consecutive rounds without any response, failure detection takes over. */
  private static final int MAX_SILENT_ROUNDS = 5;

  /** A blocked transport is tried again in every third round. */
  private static final int RETRY_ROUNDS = 3;

  /** With digests, an idle cluster hardly uses TCP, so one member is tried at this interval. */
  private static final int ROUNDS_BETWEEN_TCP_CHECKS = 60;

  /** Bounds the traffic when a transport is blocked in a large cluster. */
  private static final int MAX_CHECKS = 8;

  private static final int MAX_PENDING = 256;

  private static final class Check {
    final Entry member;

    /** The transports that have not responded, with the rounds that count against each. */
    final Map<Transport, Integer> failing = new EnumMap<>(Transport.class);

    int round;
    int silentRounds;
    boolean respondedInRound;

    Check(Entry member) {
      this.member = member;
    }

    boolean blocked(Transport transport) {
      return failing.getOrDefault(transport, 0) >= ROUNDS_UNTIL_BLOCKED;
    }

    boolean undecided() {
      return failing.keySet().stream().anyMatch(transport -> !blocked(transport));
    }
  }

  /** A ping of a check. Its transport is {@code null} if another member relays it. */
  private record Pending(Check check, int round, @Nullable Transport transport) {}

  private final SwimContext context;
  private final Streams streams;
  private final Map<String, Check> checks = new LinkedHashMap<>();
  private final Map<Long, Pending> bySeqNo = Newest.added(MAX_PENDING);
  private final Map<Long, Pending> byToken = Newest.added(MAX_PENDING);
  private String lastTried;
  private long rounds;
  private boolean lagged;

  public BlockedPaths(SwimContext context, Streams streams) {
    this.lastTried = context.self().name;
    this.context = context;
    this.streams = streams;
  }

  /** Records that ordinary traffic to an address has failed. */
  public void failed(MemberAddress address, Transport transport) {
    Entry member = context.members().at(address);
    if (member != null && checkable(member)) {
      check(member, transport);
    }
  }

  private boolean checkable(Entry member) {
    return member != context.self().entry()
        && member.is(MemberState.ALIVE)
        && context.config().probing().tcpPings()
        && member.answersTcpPings();
  }

  private void check(Entry member, Transport transport) {
    if (checks.size() < MAX_CHECKS || checks.containsKey(member.name())) {
      checks
          .computeIfAbsent(member.name(), name -> new Check(member))
          .failing
          .putIfAbsent(transport, 0);
    }
  }

  /** Records that this peer's timers were late during the current round. */
  public void lagged() {
    lagged = true;
  }

  /** Ends the current round of each check and starts the next. */
  public void due(Effects out) {
    if (++rounds % ROUNDS_BETWEEN_TCP_CHECKS == 0 && context.config().detection().digests()) {
      checkNextOverTcp();
    }
    boolean overloaded = lagged;
    lagged = false;
    for (Check check : List.copyOf(checks.values())) {
      if (overloaded && check.undecided()) {
        // The responses may be waiting in this peer's socket, and more pings would add to its load.
        continue;
      }
      endRound(check);
      if (check.failing.isEmpty() || gone(check.member)) {
        checks.remove(check.member.name());
        bySeqNo.values().removeIf(ping -> ping.check() == check);
        byToken.values().removeIf(ping -> ping.check() == check);
      } else {
        startRound(check, out);
      }
    }
  }

  /** Goes through the members in name order, starting after this peer. */
  private void checkNextOverTcp() {
    context.members().ring().stream()
        .filter(this::checkable)
        .min(
            Comparator.comparing((Entry member) -> member.name().compareTo(lastTried) <= 0)
                .thenComparing(Entry::name))
        .ifPresent(
            member -> {
              lastTried = member.name();
              check(member, Transport.TCP);
            });
  }

  private boolean gone(Entry member) {
    return context.self().leaving()
        || !member.present()
        || member.is(Entry.Mark.LEAVING)
        || context.members().get(member.name()) != member;
  }

  private static void endRound(Check check) {
    if (check.respondedInRound) {
      check.silentRounds = 0;
      check.failing.replaceAll((transport, count) -> Math.min(count + 1, ROUNDS_UNTIL_BLOCKED));
    } else if (check.undecided() && ++check.silentRounds > MAX_SILENT_ROUNDS) {
      check.silentRounds = 0;
      check.failing.values().removeIf(count -> count < ROUNDS_UNTIL_BLOCKED);
    }
    check.respondedInRound = false;
  }

  private void startRound(Check check, Effects out) {
    check.round++;
    // Most checks follow a single lost packet, and end with their first ping.
    boolean compare = check.round > 1 && check.undecided();
    for (Transport transport : Transport.values()) {
      if (check.round == 2) {
        check.failing.putIfAbsent(transport, 0);
      }
      boolean retry = check.round == 1 || check.round % RETRY_ROUNDS == 0;
      if (compare || (retry && check.failing.containsKey(transport))) {
        ping(check, transport, out);
      }
    }
    if (compare && check.failing.size() == Transport.values().length) {
      pingIndirectly(check, out);
    }
  }

  private void ping(Check check, Transport transport, Effects out) {
    Entry member = check.member;
    Ping ping =
        new Ping(
            context.nextSeqNo(),
            member.name(),
            OwnWord.source(context, member),
            Announcement.PLAIN);
    Pending pending = new Pending(check, check.round, transport);
    if (transport == Transport.TCP) {
      byToken.put(streams.oneWay(member.address(), ping, out), pending);
    } else {
      bySeqNo.put(ping.seqNo(), pending);
      send(member, ping, out);
    }
  }

  private void pingIndirectly(Check check, Effects out) {
    Entry member = check.member;
    Entry self = context.self().entry();
    List<Entry> relays =
        context
            .members()
            .pick(
                context.config().probing().indirectChecks(),
                each -> each.is(MemberState.ALIVE) && each != member && each != self);
    long seqNo = context.nextSeqNo();
    bySeqNo.put(seqNo, new Pending(check, check.round, null));
    Source source = new Source(self.address(), self.name());
    for (Entry relay : relays) {
      send(relay, new IndirectPing(seqNo, member.address(), member.name(), false, source), out);
    }
  }

  /** Sends no updates along, because they would use up their transmissions on a broken path. */
  private void send(Entry to, GossipMessage message, Effects out) {
    out.sendPacket(to.address(), List.of(context.encoder().encode(message)), to.takesChecksum());
  }

  /** Returns whether the ack belongs to a check. Several relays may ack the same ping. */
  public boolean acked(long seqNo) {
    return responded(bySeqNo.get(seqNo));
  }

  /** Handles the response on a stream, which may belong to a check. */
  public void streamAnswered(long token) {
    responded(byToken.remove(token));
  }

  private static boolean responded(@Nullable Pending ping) {
    if (ping == null) {
      return false;
    }
    Check check = ping.check();
    check.respondedInRound |= ping.round() == check.round;
    if (ping.transport() != null) {
      check.failing.remove(ping.transport());
    }
    return true;
  }

  /** The sorted names of the members to which a transport is blocked; at most eight. */
  public List<String> names(Transport transport) {
    if (checks.isEmpty()) {
      return List.of();
    }
    return checks.values().stream()
        .filter(check -> check.blocked(transport) && !gone(check.member))
        .map(check -> check.member.name())
        .sorted()
        .toList();
  }
}
