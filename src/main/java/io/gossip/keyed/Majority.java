package io.gossip.keyed;

import io.gossip.member.Member;
import io.gossip.member.MemberEvent;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import java.util.Collection;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;

/**
 * Decides whether this member must wait before it takes over the work of others, because it may be
 * on the smaller side of a partition. All times are monotonic milliseconds.
 *
 * <p>A member is <em>silent</em> while it is suspect, and for a while after it has failed without a
 * confirmed crash. This member is in the minority if more members are silent than reachable, itself
 * included. If the numbers are equal, as in a cluster of two, the side with the lowest name is the
 * majority.
 *
 * <p>The wait ends one delay after the first failure in the minority, or when the members return.
 */
public final class Majority {
  /**
   * A failure that left this member in the majority counts for this long, or until a new member
   * joins. Otherwise, names that never return would add up to a majority.
   */
  private static final long INCIDENT_MILLIS = 10_000;

  /**
   * After a partition, members return one by one. Without this pause, the first to return would end
   * the wait, and this member would take over from the last.
   */
  private static final long RETURN_MILLIS = 10_000;

  private static final long NEVER = Long.MAX_VALUE;

  private final long delayMillis;

  /** The alive members, and those in {@link #departed}. */
  private final NavigableSet<String> reachable = new TreeSet<>();

  /**
   * Members that left or crashed during a silence. The silent side still counts them on this side.
   */
  private final Set<String> departed = new HashSet<>();

  private final NavigableSet<String> silent = new TreeSet<>();

  /** The silent members that have failed, and when; the oldest first. */
  private final Map<String, Long> failed = new LinkedHashMap<>();

  /** The members that were still silent when a wait ran out. They start no second wait. */
  private final NavigableSet<String> abandoned = new TreeSet<>();

  private boolean minority;
  private long deadline = NEVER;
  private long returnEnd = Long.MIN_VALUE;

  /**
   * Creates the rule for one member.
   *
   * @param delayMillis how long a minority waits; 0 for not at all
   */
  public Majority(long delayMillis) {
    this.delayMillis = delayMillis;
  }

  /**
   * Applies a complete member list. It has no evidence, so a member that was last seen alive and
   * has failed since counts as silent. An empty list, of a peer that does not respond, is ignored.
   */
  public void members(long now, Collection<Member> all) {
    if (all.isEmpty()) {
      return;
    }
    advance(now);
    Set<String> unlisted = new TreeSet<>();
    List.of(reachable, silent, abandoned).forEach(unlisted::addAll);
    for (Member member : all) {
      unlisted.remove(member.name());
      put(now, member, false);
    }
    unlisted.forEach(this::remove);
    judge(now);
  }

  /** Applies a change to the member list. */
  public void changed(long now, MemberEvent event) {
    advance(now);
    String name = event.member().name();
    if (event.type() == MemberEventType.JOIN && !minority && !silent.contains(name)) {
      forgetReplaced();
    }
    if (event.type() == MemberEventType.REAP) {
      remove(name);
    } else {
      put(
          now,
          event.member(),
          event.type() == MemberEventType.FAILED && event.evidence().refused());
    }
    judge(now);
  }

  /**
   * Returns how long this member must wait, or 0 if it may take over now. Ask again after that time
   * and after each change.
   */
  public long waitMillis(long now) {
    advance(now);
    if (minority) {
      // A minority declares its failures one by one, so it waits while the rest is only suspect.
      return deadline == NEVER ? delayMillis : deadline - now;
    }
    return failed.isEmpty() || now >= returnEnd ? 0 : returnEnd - now;
  }

  /** Whether another side may be the majority, even if this member has stopped waiting for it. */
  public boolean outnumbered() {
    NavigableSet<String> others = new TreeSet<>(silent);
    others.addAll(abandoned);
    return outnumberedBy(others);
  }

  /** Describes the sides for a log message, such as "3 of 5 members do not respond". */
  public String describe() {
    return silent.size() + " of " + (silent.size() + reachable.size()) + " members do not respond";
  }

  private void put(long now, Member member, boolean crashed) {
    String name = member.name();
    MemberState state = member.state();
    if (member.self() || state == MemberState.ALIVE) {
      remove(name);
      reachable.add(name);
    } else if (state == MemberState.SUSPECT) {
      if (!abandoned.contains(name)) {
        silence(name);
      }
    } else if (state != MemberState.DEAD || crashed) {
      depart(name);
    } else if (silent.contains(name) || (reachable.contains(name) && !departed.contains(name))) {
      silence(name);
      failed.putIfAbsent(name, now);
    }
  }

  private void silence(String name) {
    reachable.remove(name);
    if (silent.add(name)) {
      // The newly silent member may have seen the departures. Both sides must count alike.
      forgetDeparted();
    }
  }

  private void depart(String name) {
    if (reachable.contains(name) && !silent.isEmpty()) {
      departed.add(name);
    } else {
      remove(name);
    }
  }

  /** Otherwise, a rolling update whose old members vanish without a leave looks like a cut. */
  private void forgetReplaced() {
    if (!silent.isEmpty()) {
      remove(failed.isEmpty() ? silent.first() : failed.keySet().iterator().next());
    }
  }

  private void forgetDeparted() {
    departed.forEach(reachable::remove);
    departed.clear();
  }

  private void remove(String name) {
    reachable.remove(name);
    departed.remove(name);
    silent.remove(name);
    failed.remove(name);
    abandoned.remove(name);
  }

  private boolean outnumberedBy(NavigableSet<String> others) {
    if (others.isEmpty() || others.size() != reachable.size()) {
      return others.size() > reachable.size();
    }
    return others.first().compareTo(reachable.first()) < 0;
  }

  private void judge(long now) {
    boolean before = minority;
    minority = outnumberedBy(silent);
    if (before && !minority) {
      returnEnd = now + Math.min(RETURN_MILLIS, delayMillis);
    }
    if (failed.isEmpty()) {
      deadline = NEVER;
    } else if (minority && deadline == NEVER) {
      deadline = now + delayMillis;
    }
  }

  private void advance(long now) {
    if (minority && now >= deadline) {
      abandoned.addAll(silent);
      silent.clear();
      failed.clear();
      minority = false;
    }
    if (!minority && (now >= returnEnd || failed.isEmpty())) {
      deadline = NEVER;
      expireFailures(now);
    }
    if (silent.isEmpty()) {
      forgetDeparted();
    }
  }

  private void expireFailures(long now) {
    Iterator<Map.Entry<String, Long>> oldest = failed.entrySet().iterator();
    while (oldest.hasNext()) {
      Map.Entry<String, Long> failure = oldest.next();
      if (now - failure.getValue() < INCIDENT_MILLIS) {
        return;
      }
      silent.remove(failure.getKey());
      oldest.remove();
    }
  }
}
