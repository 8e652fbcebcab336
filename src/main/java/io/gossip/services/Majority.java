package io.gossip.services;

import io.gossip.member.Member;
import io.gossip.member.MemberEvent;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;

/**
 * Counts the members on each side of a possible partition, for a {@link MinorityWait}.
 *
 * <p>A member is <em>silent</em> while it is suspect, and for a while after it has failed without a
 * confirmed crash. This member is in the minority if more members are silent than reachable, itself
 * included. If the numbers are equal, as in a cluster of two, the side with the lowest name is the
 * majority.
 */
final class Majority {
  /** The alive members, and those in {@link #departed}. */
  private final NavigableSet<String> reachable = new TreeSet<>();

  /**
   * The members that left or crashed while others were silent. They still count for this side,
   * because the silent side has not seen them depart.
   */
  private final Set<String> departed = new HashSet<>();

  /** None of them is also reachable or abandoned, so each member counts for one side. */
  private final NavigableSet<String> silent = new TreeSet<>();

  /** The silent members that have failed, and when; the oldest first. */
  private final Map<String, Long> failed = new LinkedHashMap<>();

  /** The members that were still silent when a wait ran out. They start no second wait. */
  private final NavigableSet<String> abandoned = new TreeSet<>();

  /**
   * Applies a complete member list. It has no evidence, so a member that was last seen alive and
   * has failed since counts as silent. An empty list, of a peer that does not respond, is ignored.
   */
  void members(long now, Collection<Member> all) {
    if (all.isEmpty()) {
      return;
    }
    Set<String> unlisted = new TreeSet<>();
    List.of(reachable, silent, abandoned).forEach(unlisted::addAll);
    for (Member member : all) {
      unlisted.remove(member.name());
      put(now, member, false);
    }
    unlisted.forEach(this::remove);
  }

  /** Applies a change to the member list. */
  void changed(long now, MemberEvent event) {
    String name = event.member().name();
    if (event.type() == MemberEventType.JOIN && !minority() && !silent.contains(name)) {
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
  }

  boolean minority() {
    return outnumbers(silent, reachable);
  }

  /** Whether these members would be the majority if all others were silent. */
  boolean formedBy(NavigableSet<String> side) {
    NavigableSet<String> others = new TreeSet<>(reachable);
    others.addAll(silent);
    others.removeAll(side);
    return !outnumbers(others, side);
  }

  boolean isSilent(String name) {
    return silent.contains(name);
  }

  boolean anySilent() {
    return !silent.isEmpty();
  }

  boolean anyFailed() {
    return !failed.isEmpty();
  }

  void abandonSilent() {
    abandoned.addAll(silent);
    silent.clear();
    failed.clear();
    forgetDeparted();
  }

  /** Stops counting the members that failed at this time or earlier. */
  void forgetFailures(long time) {
    while (anyFailed() && failed.values().iterator().next() <= time) {
      remove(failed.keySet().iterator().next());
    }
    if (silent.isEmpty()) {
      forgetDeparted();
    }
  }

  /** Whether another side may be the majority, even if this member has stopped waiting for it. */
  boolean outnumbered() {
    NavigableSet<String> others = new TreeSet<>(silent);
    others.addAll(abandoned);
    return outnumbers(others, reachable);
  }

  /** Describes the sides for a log message, such as "3 of 5 members do not respond". */
  String describe() {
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
    assert !silent.contains(name) || !(reachable.contains(name) || abandoned.contains(name));
    assert silent.contains(name) || !failed.containsKey(name);
  }

  private void silence(String name) {
    reachable.remove(name);
    if (silent.add(name)) {
      // The newly silent member may have seen the departures, and both sides must use the same
      // counts to agree on which is the majority.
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

  private static boolean outnumbers(NavigableSet<String> one, NavigableSet<String> other) {
    if (one.isEmpty() || one.size() != other.size()) {
      return one.size() > other.size();
    }
    return one.first().compareTo(other.first()) < 0;
  }
}
