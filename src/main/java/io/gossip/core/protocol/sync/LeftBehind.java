package io.gossip.core.protocol.sync;

import io.gossip.core.message.Announcement;
import io.gossip.core.message.Ping;
import io.gossip.core.message.Source;
import io.gossip.core.protocol.Effects;
import io.gossip.core.protocol.MemberRecord;
import io.gossip.core.protocol.context.Streams;
import io.gossip.core.protocol.context.SwimContext;
import io.gossip.member.MemberAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Finds out whether the members from which this peer has moved away still run. New seeds that meet
 * each other first look like another cluster, so the move may be a split that nobody intended.
 *
 * <p>The pings use TCP, because a UDP ack carries gossip.
 */
@NullMarked
public final class LeftBehind {
  private static final int PROBES_PER_TURN = 10;
  private static final int PINGS_PER_TURN = 8;

  /** The pings end after this many turns without any response. */
  private static final int SILENT_TURNS = 30;

  private static final class Target {
    final MemberRecord member;
    int misses;
    boolean responds;

    Target(MemberRecord member) {
      this.member = member;
    }
  }

  private final SwimContext context;
  private final Streams streams;
  private final List<Target> targets = new ArrayList<>();

  /** The unanswered pings of the last turn, by stream token. */
  private final Map<Long, Target> pending = new HashMap<>();

  private long probes;
  private int silentTurns;

  public LeftBehind(SwimContext context, Streams streams) {
    this.context = context;
    this.streams = streams;
  }

  void add(MemberRecord member) {
    // Those that were present are the most likely to respond.
    Target target = new Target(member);
    target.misses = member.state().present() ? 0 : 1;
    targets.add(target);
  }

  /** Up to {@link #PINGS_PER_TURN} members that respond, and are outside this peer's cluster. */
  public List<MemberRecord> responding() {
    if (targets.isEmpty()) {
      // The common case, which every health check reaches.
      return List.of();
    }
    return targets.stream()
        .filter(target -> target.responds && outside(target))
        .map(target -> target.member)
        .toList();
  }

  private boolean outside(Target target) {
    MemberAddress address = target.member.address();
    return context.self().canDial(address) && context.members().at(address) == null;
  }

  /** Called once per probe interval. */
  public void due(Effects out) {
    if (targets.isEmpty() || context.self().leaving() || probes++ % PROBES_PER_TURN > 0) {
      return;
    }
    for (Target target : pending.values()) {
      target.misses++;
      target.responds = false;
    }
    pending.clear();
    silentTurns++;
    targets.removeIf(target -> silentTurns > SILENT_TURNS || !outside(target));
    targets.sort(Comparator.comparingInt(target -> target.misses));
    // The source lets a member that is moving too ignore the ping.
    Source source = new Source(context.self().address(), context.self().name);
    for (Target target : targets.subList(0, Math.min(PINGS_PER_TURN, targets.size()))) {
      Ping ping = new Ping(context.nextSeqNo(), target.member.name(), source, Announcement.PLAIN);
      pending.put(streams.oneWay(target.member.address(), ping, out), target);
    }
  }

  /** Handles an ack, and returns the address of its sender if it belongs to one of these pings. */
  Optional<MemberAddress> acked(long token) {
    Target target = pending.remove(token);
    if (target == null) {
      return Optional.empty();
    }
    target.misses = 0;
    target.responds = true;
    silentTurns = 0;
    return Optional.of(target.member.address());
  }
}
