package io.gossip.core.peer;

import io.gossip.core.peer.PendingReplacements.Probation;
import io.gossip.core.protocol.LayerDoor;
import io.gossip.core.protocol.MemberChange;
import io.gossip.core.protocol.MemberRecord;
import io.gossip.core.protocol.Swim;
import io.gossip.member.Member;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.gossip.member.internal.EventReasons;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * Decides which failed members have been replaced: a member with a new name that joins after a loss
 * takes the place of one lost member, the latest, provided that the cluster then keeps its size. It
 * changes no membership and sends nothing.
 */
@NullMarked
final class Replacements {
  /** A rolling update starts the successor of a member that has left within this time. */
  private static final long SUCCESSOR_MILLIS = 5 * 60_000;

  private static final long LONG_AGO = Long.MIN_VALUE;

  private record Vacancy(String name, boolean failed, long since) {}

  private final Swim swim;
  private final LayerDoor door;
  private final Responders responders;
  private final Supplier<Set<String>> partitioned;

  /** The stored members and those that are gone. A restart of one of them replaces no other. */
  private final Set<String> absent = new HashSet<>();

  /** When this peer first saw each recent name. A restart does not make a member recent. */
  private final Map<String, Long> joinedAt = new HashMap<>();

  /** The recent members with new names that have replaced nobody yet, with their join times. */
  private final Map<String, Long> newcomers = new LinkedHashMap<>();

  private final Map<String, Long> suspectedAt = new HashMap<>();

  /** The oldest first. */
  private final List<Vacancy> vacancies = new ArrayList<>();

  /** When each member was replaced. */
  private final Map<String, Long> replaced = new TreeMap<>();

  private final Tenure tenure = new Tenure();
  private final Probations probations = new Probations(tenure);

  private boolean firstJoinAhead;
  private List<String> reported = List.of();
  private Consumer<List<String>> listener = names -> {};

  Replacements(
      Swim swim, Responders responders, Supplier<Set<String>> partitioned, List<Member> stored) {
    this.swim = swim;
    this.door = swim.door();
    this.responders = responders;
    this.partitioned = partitioned;
    this.firstJoinAhead = stored.isEmpty();
    stored.forEach(member -> absent.add(member.name()));
    stored.stream()
        .filter(member -> member.state().present())
        .forEach(member -> tenure.expect(member.name()));
    stored.stream()
        .filter(member -> member.state() == MemberState.DEAD)
        .sorted(Comparator.comparingLong(Member::since))
        .forEach(member -> vacancies.add(new Vacancy(member.name(), true, member.since())));
  }

  /** See {@link Peer#resumeReplaced}. */
  void resume(Collection<String> before, Consumer<List<String>> changed) {
    listener = changed;
    reported = List.copyOf(before);
    long lastLoss = vacancies.stream().mapToLong(Vacancy::since).max().orElse(LONG_AGO);
    for (String name : before) {
      if (removeVacancy(name)) {
        replaced.put(name, lastLoss);
      }
    }
  }

  /** See {@link Peer#resumeProbations}. */
  void resume(PendingReplacements before, Consumer<PendingReplacements> changed) {
    probations.resume(
        before, name -> replaced.containsKey(name) || failure(name).isPresent(), changed);
  }

  void clockSet(long by) {
    tenure.clockSet(by);
  }

  /** The replaced members that are listed as failed, sorted. */
  List<String> names() {
    List<String> decided = decided();
    return decided.isEmpty()
        ? decided
        : decided.stream().filter(name -> door.state(name) == MemberState.DEAD).toList();
  }

  /**
   * The members behind a suspected partition, sorted. They may still be running, so a scale-out
   * must not hide some of them. A lost machine with several members looks the same, however, so
   * none is left once all have been replaced.
   */
  Set<String> apart() {
    Set<String> apart = new TreeSet<>(partitioned.get());
    reported.forEach(apart::remove);
    return replaced.keySet().containsAll(apart) ? Set.of() : apart;
  }

  private List<String> decided() {
    if (replaced.isEmpty()) {
      return List.of();
    }
    Set<String> apart = apart();
    return replaced.keySet().stream().filter(name -> !apart.contains(name)).toList();
  }

  /** This peer has joined. Its seed may still list the member that it is meant to replace. */
  void joined(long now) {
    if (firstJoinAhead) {
      firstJoinAhead = false;
      newcomers.put(door.self(), now);
      tenure.arrived(now, door.self());
    }
  }

  /** Assigns a newcomer to a stored member that no peer knows. Returns whether there was one. */
  boolean replaceUnseen() {
    return takeNewcomer(name -> true);
  }

  void changed(long now, MemberChange change) {
    String name = change.record().name();
    if (name.equals(door.self())) {
      return;
    }
    switch (change.type()) {
      case JOIN, ALIVE -> {
        suspectedAt.remove(name);
        if (change.type() == MemberEventType.JOIN || absent.contains(name)) {
          arrived(now, name);
        }
      }
      case SUSPECT -> suspectedAt.putIfAbsent(name, now);
      case FAILED -> failed(now, change);
      case LEAVE -> left(now, change);
      case REAP -> {
        gone(now, name);
        // A stored member that was forgotten, unlike one that was listed, may just be late.
        if (!EventReasons.unknownToCluster(change.reason())) {
          absent.remove(name);
        }
      }
      case UPDATE -> {}
    }
    enforceSizes(now);
    report();
  }

  private void arrived(long now, String name) {
    boolean hadFailed = replaced.containsKey(name) || failure(name).isPresent();
    // A member that was restarting during a replacement is missing from the size of that probation.
    tenure.arrived(now, name).stream()
        .filter(leftAt -> !hadFailed)
        .forEach(leftAt -> probations.resizeSince(leftAt, 1));
    removeVacancy(name);
    probations.end(name);
    Long replacedAt = replaced.remove(name);
    boolean known = absent.remove(name);
    if (!known) {
      joinedAt.put(name, now);
    }
    if (replacedAt != null) {
      fillVacancy(now, replacedAt); // Its replacement was meant for another member.
    } else if (!known && !fillVacancy(now, now)) {
      newcomers.put(name, now);
    }
  }

  private void failed(long now, MemberChange change) {
    String name = change.record().name();
    long lostAt = suspectedAt.getOrDefault(name, now);
    long memberSince = joinedAt.getOrDefault(name, LONG_AGO);
    gone(now, name);
    Predicate<String> successor =
        newcomer ->
            change.reason().equals(EventReasons.AFTER_RESTART)
                || newcomers.getOrDefault(newcomer, LONG_AGO) >= lostAt
                || (!change.evidence().refused()
                    && joinedUnnoticed(newcomer, name, memberSince, lostAt));
    if (!inMaintenance(now, name) && takeNewcomer(successor)) {
      replaced.put(name, now);
      probations.begin(new Probation(name, now, now, size()));
    } else {
      vacancies.add(new Vacancy(name, true, now));
    }
  }

  /**
   * Whether a newcomer joined while a silent member was lost but not yet suspected. An earlier
   * scale-out does not count, nor do members that started together with the lost one.
   */
  private boolean joinedUnnoticed(String newcomer, String lost, long memberSince, long lostAt) {
    long joined = newcomers.getOrDefault(newcomer, LONG_AGO);
    long margin = door.suspicionMaxMillis();
    if (joined < lostAt - margin || responders.respondedAt(lost) >= joined) {
      return false;
    }
    return newcomer.equals(door.self())
        ? memberSince <= joined && !door.announced(lost) && swim.counts().alive() > 1
        : memberSince <= joined - margin;
  }

  private void left(long now, MemberChange change) {
    String name = change.record().name();
    boolean wasPresent = !absent.contains(name);
    gone(now, name);
    enforceSizes(now);
    // The successor of this member must not be taken for that of an earlier failure.
    if (wasPresent && !vacancies.isEmpty()) {
      vacancies.add(new Vacancy(name, false, now));
    }
  }

  private void gone(long now, String name) {
    // Removing a member that had already failed says nothing about a later replacement.
    failure(name).ifPresent(vacancy -> probations.resizeSince(vacancy.since(), -1));
    probations.end(name);
    tenure.gone(now, name, absent.add(name));
    joinedAt.remove(name);
    newcomers.remove(name);
    suspectedAt.remove(name);
    replaced.remove(name);
    removeVacancy(name);
  }

  private Optional<Vacancy> failure(String name) {
    return vacancies.stream().filter(each -> each.failed() && each.name().equals(name)).findAny();
  }

  private int failuresUntil(long time) {
    return (int) vacancies.stream().filter(each -> each.failed() && each.since() <= time).count();
  }

  /** A failure does not reduce this number, because it is reported by itself. */
  private int size() {
    return door.present() + swim.unseen().size() + failuresUntil(Long.MAX_VALUE);
  }

  /** Withdraws one replacement for each member that has gone, and restores it when one returns. */
  private void enforceSizes(long now) {
    List<Probation> all = probations.all();
    if (all.isEmpty() || swim.leaving()) {
      return;
    }
    int size = size();
    for (int i = all.size() - 1; i >= 0; i--) {
      Probation probation = all.get(i);
      if (size < probation.size() && replaced.remove(probation.name()) != null) {
        vacancies.add(new Vacancy(probation.name(), true, probation.failedAt()));
        size++;
      }
    }
    for (Probation probation : all) {
      if (size > probation.size() && removeVacancy(probation.name())) {
        replaced.put(probation.name(), now);
        size--;
      }
    }
  }

  /**
   * Makes a replacement final once the cluster has its size without the recent members. A job that
   * was killed does not count either, or removing it with force-leave would hide the first loss.
   */
  private void endProbations() {
    int established = door.present() - tenure.recentCount();
    for (Probation probation : probations.all()) {
      if (replaced.containsKey(probation.name())
          && established + failuresUntil(probation.replacedAt()) >= probation.size()) {
        probations.end(probation.name());
      }
    }
  }

  private boolean removeVacancy(String name) {
    return vacancies.removeIf(vacancy -> vacancy.name().equals(name));
  }

  private boolean takeNewcomer(Predicate<String> fits) {
    Optional<String> newcomer = newcomers.keySet().stream().filter(fits).findFirst();
    // The probations since its join have counted both the newcomer and the member that it replaces.
    newcomer.map(newcomers::remove).ifPresent(joined -> probations.resizeSince(joined, -1));
    return newcomer.isPresent();
  }

  /** Fills the latest vacancy that existed at a time, and returns whether there was one. */
  private boolean fillVacancy(long now, long time) {
    for (int i = vacancies.size() - 1; i >= 0; i--) {
      Vacancy vacancy = vacancies.get(i);
      if (Math.min(vacancy.since(), now) <= time && !inMaintenance(now, vacancy.name())) {
        vacancies.remove(i);
        if (vacancy.failed()) {
          replaced.put(vacancy.name(), time);
          probations.begin(new Probation(vacancy.name(), vacancy.since(), now, size()));
        }
        return true;
      }
    }
    return false;
  }

  /** Such a member has announced that it will return. */
  private boolean inMaintenance(long now, String name) {
    MemberRecord member = door.member(now, name);
    return member != null && member.awayUntil() > now;
  }

  /** Called once per probe interval. Drops what can no longer matter. */
  void look(long now) {
    vacancies.removeIf(each -> !each.failed() && now - each.since() > SUCCESSOR_MILLIS);
    if (!joinedAt.isEmpty() && swim.unseen().isEmpty()) {
      long margin = door.suspicionMaxMillis();
      long earliest = suspectedAt.values().stream().reduce(now, Math::min) - margin;
      newcomers.values().removeIf(at -> at < earliest);
      joinedAt.values().removeIf(at -> at < earliest - margin);
    }
    tenure.expire(now);
    enforceSizes(now);
    endProbations();
    report();
  }

  private void report() {
    // First, because a replacement that is stored without its probation is final in the next run.
    probations.report();
    List<String> current = decided();
    if (!current.equals(reported)) {
      reported = current;
      listener.accept(current);
    }
  }
}
