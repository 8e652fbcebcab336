package io.gossip.node.stats;

import io.gossip.bus.internal.DataProblems;
import io.gossip.bus.internal.Shortages;
import io.gossip.member.MemberEvent;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.gossip.member.internal.Condition;
import io.gossip.member.internal.PeerProblems;
import io.gossip.member.internal.Problem;
import io.gossip.monitoring.Monitoring;
import io.gossip.monitoring.OwnAbsence;
import io.gossip.monitoring.OwnAbsence.Return;
import io.gossip.node.process.ProcessWatch;
import io.gossip.services.calls.Absence;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The rule that a finding describes the present: a problem that began while its member was absent
 * is withheld until that member has caught up. Each member applies the rule to its own problems and
 * to those that it receives, because a report can arrive before its author has noticed the return.
 */
@NullMarked
final class CatchUpRule {
  /** The time for the member lists and the reports of both sides to be exchanged. */
  private static final long EXCHANGE_MILLIS = 2_000;

  /** A member that refutes a suspicion sooner was not absent. */
  private static final long REFUTATION_MILLIS = 1_000;

  /** No absence causes these, and several are causes of one. */
  private static final Set<String> NEVER_WITHHELD =
      Set.of(
          Shortages.CPU,
          Shortages.FILE_DESCRIPTORS,
          ProcessWatch.BLOCKED,
          Condition.ADDRESS,
          Condition.REFUSED,
          Condition.CONFLICT,
          PeerProblems.PREVIOUS_CLUSTER,
          PeerProblems.LEFT_BEHIND,
          PeerProblems.STOPPING,
          PeerProblems.SEEDS_MISSING,
          PeerProblems.SERVING_ALONE,
          PeerProblems.RETIRED_KEY,
          PeerProblems.VERTX_MODULES,
          PeerProblems.OUTDATED_NODE,
          DataProblems.DISK_FAILED);

  private record Reported(String member, String id) {}

  private final Monitoring monitoring;
  private final PresentMembers present;
  private final OwnAbsence standing;
  private final RestoredContact contact = new RestoredContact(EXCHANGE_MILLIS);
  private final long startedAt;
  private final Predicate<String> reportsCatchUp;
  private final Map<String, Long> silentSince = new HashMap<>();
  private final Map<String, Absence> returned = new HashMap<>();
  private final Map<Reported, Long> firstSeen = new HashMap<>();
  private final Set<Reported> seenInCheck = new HashSet<>();

  /**
   * The reports that another member's catch-up has covered. A catch-up ends early only after they
   * were withdrawn, but gossip can deliver its end seconds before the withdrawal.
   */
  private final Set<Reported> covered = new HashSet<>();

  private final List<Problem> ownWithheld = new ArrayList<>();
  private @Nullable Return own;
  private long suspectedSince;
  private long suspectedAt = Long.MIN_VALUE;
  private boolean unannounced;

  CatchUpRule(Monitoring monitoring, PresentMembers present, Predicate<String> reportsCatchUp) {
    this.monitoring = monitoring;
    this.present = present;
    this.startedAt = monitoring.now();
    this.reportsCatchUp = reportsCatchUp;
    this.standing = new OwnAbsence(monitoring, this::begin);
  }

  private void begin(Return back) {
    own = back;
    unannounced = true;
    monitoring.calls().returned(back.absence());
  }

  void changed(MemberEvent event) {
    standing.changed(event);
    long now = monitoring.now();
    String name = event.member().name();
    MemberState state = event.member().state();
    boolean wasAbsent =
        standing.awaitsReturn() || now - silentSince.getOrDefault(name, now) >= REFUTATION_MILLIS;
    contact.changed(now, event, wasAbsent && own == null && !reportsCatchUp.test(name));
    if (event.type() != MemberEventType.REAP
        && (state == MemberState.SUSPECT || state == MemberState.DEAD)) {
      if (silentSince.putIfAbsent(name, now) == null) {
        suspectedSince = suspectedAt < now - Absence.CATCH_UP_MILLIS ? now : suspectedSince;
        suspectedAt = now;
      }
      return;
    }
    if (event.type() == MemberEventType.JOIN && now - startedAt > Absence.CATCH_UP_MILLIS) {
      // It may have been seeking. To a member that has just started, all others seem to join.
      returned.put(name, new Absence(startedAt, now));
    }
    Long since = silentSince.remove(name);
    if (since != null && state == MemberState.ALIVE && now - since >= REFUTATION_MILLIS) {
      Absence absence = new Absence(since, now);
      returned.put(name, absence);
      monitoring.calls().returned(absence);
      standing.contact();
    }
  }

  /** Updates this member's standing, and returns whether it has returned since the last check. */
  boolean advance(long silentMillis) {
    if (!present.accompanied() && silentSince.isEmpty()) {
      standing.alone();
    }
    standing.advance(silentMillis, present.accompanied(), suspectedSince);
    monitoring.cutOff(standing.cutOff());
    if (own != null
        && monitoring.now() - own.absence().until()
            >= (standing.cutOff() ? EXCHANGE_MILLIS : Absence.CATCH_UP_MILLIS)) {
      own = null;
    }
    return unannounced;
  }

  void sharesState(String member) {
    contact.sharesState(member);
  }

  /** Stands for a catch-up that is expected. First pass all reports to {@link #current}. */
  Optional<Problem> expected() {
    return own == null
        ? contact.problem(monitoring.now(), standing.silenceEndedAt())
        : Optional.empty();
  }

  /** Whether a member is present and not suspect. */
  boolean responds(String member) {
    return present.contains(member) && !silentSince.containsKey(member);
  }

  /** Returns those problems of a member that describe the present. */
  List<Problem> current(String member, List<Problem> problems) {
    List<Problem> current = new ArrayList<>();
    for (Problem problem : problems) {
      Reported reported = new Reported(member, problem.id());
      seenInCheck.add(reported);
      long began = firstSeen.computeIfAbsent(reported, first -> monitoring.now());
      if (problem.code().equals(PeerProblems.CATCHING_UP)
          ? !mayHaveCaughtUp(member, began)
          : NEVER_WITHHELD.contains(problem.code())
              || (began <= absentSince(member) && !covered.contains(reported))) {
        current.add(problem);
        if (problem.code().equals(PeerProblems.CATCHING_UP) && !PeerProblems.isNotice(problem)) {
          contact.reported(monitoring.now());
        }
      } else if (member.equals(present.self())) {
        ownWithheld.add(problem);
      } else if (reportsCatchUp.test(member)) {
        covered.add(reported);
      }
    }
    return current;
  }

  /** A member that has lost contact misses the end of another's catch-up, and would prolong it. */
  private boolean mayHaveCaughtUp(String member, long began) {
    boolean overdue = monitoring.now() - began >= Absence.CATCH_UP_MILLIS;
    return justReturned() || (overdue && (standing.awaitsReturn() || !responds(member)));
  }

  private boolean justReturned() {
    return own != null && monitoring.now() - own.absence().until() < EXCHANGE_MILLIS;
  }

  /** The start of the absence that puts a member's reports in doubt; far ahead if there is none. */
  private long absentSince(String member) {
    long now = monitoring.now();
    // The other members on this side of a cut have not announced their return yet.
    if (own != null && (member.equals(present.self()) || justReturned())) {
      return own.absence().since();
    }
    Absence absence = returned.get(member);
    if (reportsCatchUp.test(member)) {
      return absence == null ? Long.MIN_VALUE : absence.since();
    }
    if (absence != null && now - absence.until() < EXCHANGE_MILLIS) {
      return absence.since();
    }
    long since = silentSince.getOrDefault(member, now);
    return now - since >= REFUTATION_MILLIS ? since : Long.MAX_VALUE;
  }

  void beginCheck() {
    unannounced = false;
    seenInCheck.clear();
    ownWithheld.clear();
  }

  /**
   * Ends a check that has passed all problems to {@link #current}.
   *
   * @param time epoch milliseconds
   * @return the problem that stands for those that this member withholds, until it has caught up
   */
  Optional<Problem> endCheck(long time) {
    long now = monitoring.now();
    firstSeen.keySet().retainAll(seenInCheck);
    returned.values().removeIf(each -> now - each.until() > Absence.CATCH_UP_MILLIS);
    covered.removeIf(each -> !seenInCheck.contains(each) || !returned.containsKey(each.member()));
    if (own != null && caughtUp(own.absence(), now)) {
      own = null;
    }
    return Optional.ofNullable(own).map(back -> problem(back, time - now));
  }

  private boolean caughtUp(Absence absence, long now) {
    return now - absence.until() >= EXCHANGE_MILLIS
        && ownWithheld.isEmpty()
        && silentSince.values().stream()
            .noneMatch(at -> at >= absence.since() && at < absence.until());
  }

  private Problem problem(Return back, long toEpoch) {
    Absence absence = back.absence();
    long seconds = Math.round((absence.until() - absence.since()) / 1_000.0);
    String what =
        switch (back.kind()) {
          case SEEKING -> "waited for its seeds";
          case CUT_OFF -> "was cut off";
          case PAUSED -> "was paused";
        };
    // A member that has just started had no work to lose.
    boolean starting = back.kind() == OwnAbsence.Kind.SEEKING;
    return new Problem(
        PeerProblems.CATCHING_UP,
        // A notice must not stand for a problem, such as calls that are still waiting.
        starting && ownWithheld.isEmpty() ? PeerProblems.START : "",
        ownWithheld.stream().anyMatch(Problem::critical),
        present.self() + " " + what + " for " + seconds + " s and is catching up",
        starting
            ? "Its first calls may have waited or failed"
            : "Its calls may have failed, and other members may have taken over its work",
        "This ends by itself within 10 s. If it happens again, check the "
            + (starting
                ? "seeds, network and CPU load of "
                : "network, CPU load and garbage collection of ")
            + present.self()
            + ".",
        List.of(present.self()),
        absence.since() + toEpoch);
  }
}
