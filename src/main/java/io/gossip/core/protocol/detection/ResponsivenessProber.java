package io.gossip.core.protocol.detection;

import io.gossip.core.message.Announcement;
import io.gossip.core.message.Ping;
import io.gossip.core.protocol.Effects;
import io.gossip.core.protocol.Wakeup;
import io.gossip.core.protocol.context.OwnWord;
import io.gossip.core.protocol.context.SwimContext;
import io.gossip.core.protocol.table.Entry;
import io.gossip.member.internal.Newest;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Pings the members that the application sends traffic to, and reports those that have stopped
 * responding. The result is only a routing hint: it causes no suspicion, and changes neither the
 * local health nor the round-trip estimates.
 *
 * <p>Silence is counted in ticks that came on time, so a pause of this peer does not add to it.
 */
public final class ResponsivenessProber {
  private static final long TICK_MILLIS = 100;
  private static final long PING_INTERVAL_TICKS = 2;

  /** A shorter silence is tolerated, however quickly the member usually responds. */
  private static final long MIN_SILENCE_MILLIS = 500;

  private static final int MIN_UNANSWERED = 3;

  /** A member is probed for 2 s after it was last reported as in use. */
  private static final long LEASE_TICKS = 20;

  /** Applies separately to regular pings and to retries. More members are pinged less often. */
  private static final int MAX_PINGS_PER_TICK = 20;

  private static final int MAX_PENDING = 4_096;

  private static final class Target {
    final Entry member;
    long usedAtTick;
    long pingedAtTick = -PING_INTERVAL_TICKS;
    int unanswered;
    long silentMillis;

    /** A member that is reachable only over TCP never responds to these pings. */
    boolean hasResponded;

    Target(Entry member) {
      this.member = member;
    }
  }

  private record Pending(Target target, long sentAt) {}

  private final SwimContext context;
  private final Map<String, Target> targets = new LinkedHashMap<>();
  private final Set<Target> unresponsive = new LinkedHashSet<>();
  private final Map<Long, Pending> pending = Newest.added(MAX_PENDING);
  private boolean scheduled;
  private long dueAt;
  private long ticks;

  public ResponsivenessProber(SwimContext context) {
    this.context = context;
  }

  /**
   * Starts or continues to probe the given members. Unknown and absent members are ignored.
   *
   * @return those of them that are unresponsive, longest silence first
   */
  public List<String> inUse(long now, Collection<String> names, Effects out) {
    for (String name : names) {
      Entry member = context.members().get(name);
      if (member != null && probeable(member)) {
        targets.computeIfAbsent(name, first -> new Target(member)).usedAtTick = ticks;
      }
    }
    schedule(now, out);
    return unresponsive.stream().map(each -> each.member.name()).filter(names::contains).toList();
  }

  /** Handles a tick. */
  public void due(long now, Effects out) {
    scheduled = false;
    targets.values().removeIf(each -> ticks - each.usedAtTick > LEASE_TICKS || gone(each));
    unresponsive.removeIf(each -> targets.get(each.member.name()) != each);
    // After a pause, the acks may still be waiting in the socket.
    if (now - dueAt < TICK_MILLIS) {
      ticks++;
      targets.values().forEach(this::countSilence);
    }
    List<Target> regular = new ArrayList<>();
    List<Target> retries = new ArrayList<>();
    for (Target target : targets.values()) {
      if (needsRetry(target)) {
        retries.add(target);
      } else if (ticks - target.pingedAtTick >= PING_INTERVAL_TICKS) {
        regular.add(target);
      }
    }
    ping(now, regular, out);
    ping(now, retries, out);
    schedule(now, out);
  }

  /** Returns whether the ack belongs to one of these pings. */
  public boolean acked(long now, long seqNo) {
    Pending ping = pending.remove(seqNo);
    if (ping == null) {
      return false;
    }
    Target target = ping.target();
    target.hasResponded = true;
    target.unanswered = 0;
    target.silentMillis = 0;
    if (now - ping.sentAt() <= timeoutMillis(target)) {
      unresponsive.remove(target);
    }
    return true;
  }

  private boolean probeable(Entry member) {
    return member.present() && member != context.self().entry() && !context.self().leaving();
  }

  private boolean gone(Target target) {
    return !probeable(target.member)
        || context.members().get(target.member.name()) != target.member;
  }

  private void countSilence(Target target) {
    if (target.unanswered > 0) {
      target.silentMillis += TICK_MILLIS;
      if (target.unanswered >= MIN_UNANSWERED
          && target.silentMillis >= timeoutMillis(target)
          && (target.hasResponded || !Double.isNaN(target.member.rttMillis()))) {
        unresponsive.add(target);
      }
    }
  }

  private boolean needsRetry(Target target) {
    return target.pingedAtTick < ticks
        && target.silentMillis >= RoundTrips.patience(context, target.member)
        && target.silentMillis < timeoutMillis(target);
  }

  /** Leaves a distant member the time to respond to a second ping. */
  private long timeoutMillis(Target target) {
    long secondPing = PING_INTERVAL_TICKS * TICK_MILLIS;
    return Math.max(MIN_SILENCE_MILLIS, secondPing + RoundTrips.patience(context, target.member));
  }

  private void ping(long now, List<Target> due, Effects out) {
    due.sort(Comparator.comparingLong(target -> target.pingedAtTick));
    for (Target target : due.subList(0, Math.min(due.size(), MAX_PINGS_PER_TICK))) {
      Entry member = target.member;
      long seqNo = context.nextSeqNo();
      pending.put(seqNo, new Pending(target, now));
      target.pingedAtTick = ticks;
      target.unanswered++;
      Ping ping =
          new Ping(seqNo, member.name(), OwnWord.source(context, member), Announcement.PLAIN);
      out.sendPacket(
          member.address(), List.of(context.encoder().encode(ping)), member.takesChecksum());
    }
  }

  private void schedule(long now, Effects out) {
    if (!scheduled && !targets.isEmpty()) {
      scheduled = true;
      dueAt = now + TICK_MILLIS;
      out.wakeAfter(TICK_MILLIS, new Wakeup.ResponsivenessDue());
    }
  }
}
