package io.gossip.monitoring.health;

import io.gossip.bus.internal.Film;
import io.gossip.member.Member;
import io.gossip.member.MemberEvent;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.gossip.member.internal.EventReasons;
import io.gossip.monitoring.health.Step.Kind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Interprets the member events of a recording. A duration is given only if this peer observed both
 * its start and its end without restarting in between.
 */
final class MemberFacts {
  private final Map<String, Member> members = new LinkedHashMap<>();

  /** Members whose current state began at a time that this run has observed. */
  private final Set<String> timed = new HashSet<>();

  private final List<Fact> facts = new ArrayList<>();
  private String run;

  MemberFacts(Film film) {
    run = film.run();
    film.members().forEach(member -> members.put(member.name(), member));
    // The observer's own entry is never older than its run.
    long runningSince =
        film.members().stream()
            .filter(Member::self)
            .mapToLong(Member::since)
            .max()
            .orElse(Long.MAX_VALUE);
    film.members().stream()
        .filter(member -> member.since() >= runningSince && member.since() > 0)
        .forEach(member -> timed.add(member.name()));
    film.events().forEach(this::apply);
  }

  List<Fact> facts() {
    return facts;
  }

  /** The member list at the end of the recording. */
  Collection<Member> members() {
    return members.values();
  }

  private void apply(MemberEvent event) {
    Member member = event.member();
    Member before = members.get(member.name());
    boolean restarted = !event.run().equals(run);
    if (restarted) {
      run = event.run();
      timed.clear();
    }
    if (member.self() && event.type() == MemberEventType.JOIN) {
      started(event, before, restarted);
    } else {
      interpret(event, before);
    }
    if (event.type() == MemberEventType.REAP) {
      members.remove(member.name());
    } else {
      members.put(member.name(), member);
    }
    if (before == null || before.state() != member.state()) {
      timed.add(member.name());
    }
  }

  private void started(MemberEvent event, @Nullable Member before, boolean restarted) {
    if (restarted) {
      boolean left = before != null && before.state() == MemberState.LEFT;
      add(Kind.RESTARTED, event, left ? between(before, event) : Fact.UNKNOWN);
    } else {
      add(event.seq() == 1 ? Kind.STARTED : Kind.JOINED, event, Fact.UNKNOWN);
    }
  }

  private void interpret(MemberEvent event, @Nullable Member before) {
    switch (event.type()) {
      case JOIN, ALIVE -> alive(event, before);
      case SUSPECT -> add(Kind.SUSPECT, event, Fact.UNKNOWN);
      case FAILED -> failed(event, before);
      case LEAVE -> add(leave(event, before), event, Fact.UNKNOWN);
      case UPDATE -> updated(event, before);
      case REAP -> {
        boolean unknown = EventReasons.unknownToCluster(event.reason());
        add(
            Kind.REMOVED,
            event,
            Fact.UNKNOWN,
            Sentence.of(unknown ? " (no longer known to the cluster)" : ""));
      }
    }
  }

  private void alive(MemberEvent event, @Nullable Member before) {
    MemberState state = before == null ? MemberState.LEFT : before.state();
    Sentence restart = Sentence.of(event.restarted() ? " (restarted)" : "");
    if (event.member().self()) {
      add(Kind.REFUTED, event, Fact.UNKNOWN);
    } else if (state == MemberState.DEAD) {
      add(Kind.BACK, event, duration(before, event), restart);
    } else if (state == MemberState.LEFT && event.type() == MemberEventType.JOIN) {
      add(Kind.JOINED, event, Fact.UNKNOWN, restart);
    } else if (event.restarted()) {
      add(Kind.MEMBER_RESTARTED, event, Fact.UNKNOWN);
    } else if (state == MemberState.SUSPECT) {
      add(Kind.RESPONDED, event, duration(before, event));
    }
    // Otherwise the member was present all along, and this peer has only found it again.
  }

  private void failed(MemberEvent event, @Nullable Member before) {
    if (event.reason().equals(EventReasons.AFTER_RESTART)) {
      add(Kind.FOUND_FAILED, event, Fact.UNKNOWN);
      return;
    }
    boolean suspect = before != null && before.state() == MemberState.SUSPECT;
    boolean away = event.member().details().awayUntil().orElse(0) > event.at();
    String detail =
        away
            ? " during announced maintenance"
            : event.evidence().refused() ? " (connection refused)" : "";
    add(Kind.FAILED, event, suspect ? duration(before, event) : Fact.UNKNOWN, Sentence.of(detail));
  }

  /** Earlier releases did not record why a failed member was marked as left. */
  private static Kind leave(MemberEvent event, @Nullable Member before) {
    if (event.reason().equals(EventReasons.FORCE_LEAVE)) {
      return Kind.FORCE_LEFT;
    }
    boolean failed = before != null && before.state() == MemberState.DEAD;
    return failed || event.reason().equals(EventReasons.AFTER_RESTART)
        ? Kind.FOUND_LEFT
        : Kind.LEFT;
  }

  private void updated(MemberEvent event, @Nullable Member before) {
    Member member = event.member();
    if (event.restarted()) {
      add(Kind.MEMBER_RESTARTED, event, Fact.UNKNOWN);
    }
    if (before == null) {
      return;
    }
    if (member.state() == MemberState.LEAVING && before.state() != MemberState.LEAVING) {
      add(Kind.LEAVING, event, Fact.UNKNOWN);
    } else if (member.state() != MemberState.LEAVING && before.state() == MemberState.LEAVING) {
      retractLeave(member.name());
    }
    long away = member.details().awayUntil().orElse(0);
    if (away != before.details().awayUntil().orElse(0)) {
      add(
          Kind.MAINTENANCE,
          event,
          Fact.UNKNOWN,
          Sentence.of(away > event.at() ? " started" : " ended"));
    }
    Sentence changes = changes(before, member);
    if (!changes.isEmpty()) {
      facts.add(
          new Fact(Kind.CHANGED, event.at(), List.of(member.name()), Fact.UNKNOWN, changes, true));
    }
  }

  /** A stale leave can briefly be applied to a member that has rejoined. It then corrects this. */
  private void retractLeave(String name) {
    for (int i = facts.size() - 1; i >= 0; i--) {
      if (facts.get(i).kind() == Kind.LEAVING && facts.get(i).members().contains(name)) {
        facts.remove(i);
        return;
      }
    }
  }

  private static Sentence changes(Member before, Member after) {
    Sentence changes = Sentence.EMPTY;
    Set<String> keys = new TreeSet<>(before.tags().keySet());
    keys.addAll(after.tags().keySet());
    for (String key : keys) {
      String old = before.tags().getOrDefault(key, "(unset)");
      String current = after.tags().getOrDefault(key, "(unset)");
      if (!old.equals(current)) {
        changes = next(changes).tag("tag " + key, key, old + " → " + current);
      }
    }
    if (!before.address().samePlace(after.address())) {
      changes = next(changes).quote("address " + before.address() + " → " + after.address());
    }
    return changes;
  }

  private static Sentence next(Sentence list) {
    return list.words(list.isEmpty() ? ": " : ", ");
  }

  private long duration(@Nullable Member before, MemberEvent event) {
    return before != null && timed.contains(before.name()) ? between(before, event) : Fact.UNKNOWN;
  }

  private static long between(@Nullable Member before, MemberEvent event) {
    return before == null || event.at() < before.since()
        ? Fact.UNKNOWN
        : event.at() - before.since();
  }

  private void add(Kind kind, MemberEvent event, long millis) {
    add(kind, event, millis, Sentence.EMPTY);
  }

  private void add(Kind kind, MemberEvent event, long millis, Sentence detail) {
    facts.add(new Fact(kind, event.at(), List.of(event.member().name()), millis, detail, false));
  }
}
