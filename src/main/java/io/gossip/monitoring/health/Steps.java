package io.gossip.monitoring.health;

import io.gossip.monitoring.health.Step.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Combines similar facts into steps and writes their sentences. */
final class Steps {
  private static final long TOGETHER_MILLIS = 10_000;

  /**
   * Kinds whose facts already contain a complete sentence. Only identical sentences are combined.
   */
  private static final Set<Kind> WORDED = EnumSet.range(Kind.PARTITION, Kind.NO_ACTION);

  private record Similar(Kind kind, boolean timed, String detail, Map<String, String> tags) {}

  private Steps() {}

  /** Never moves a fact before an earlier fact about the same member. */
  static List<Step> of(List<Fact> facts) {
    List<List<Fact>> groups = new ArrayList<>();
    Map<Similar, Integer> open = new HashMap<>();
    Map<String, Integer> lastOfMember = new HashMap<>();
    for (Fact fact : facts) {
      Similar similar =
          new Similar(
              fact.kind(),
              fact.millis() != Fact.UNKNOWN,
              fact.detail().toString(),
              fact.detail().tags());
      int last = open.getOrDefault(similar, -1);
      boolean joins =
          last >= 0
              && fact.at() - groups.get(last).get(0).at() <= TOGETHER_MILLIS
              && fact.members().stream()
                  .allMatch(name -> lastOfMember.getOrDefault(name, -1) < last);
      if (fact.kind() == Kind.RESTARTED) {
        open.clear();
      }
      int index = joins ? last : groups.size();
      if (!joins) {
        groups.add(new ArrayList<>());
        open.put(similar, index);
      }
      groups.get(index).add(fact);
      fact.members().forEach(name -> lastOfMember.put(name, index));
    }
    return groups.stream().map(Steps::step).toList();
  }

  private static Step step(List<Fact> group) {
    Fact first = group.get(0);
    List<String> members = group.stream().flatMap(fact -> fact.members().stream()).toList();
    List<Long> durations =
        group.stream().map(Fact::millis).filter(millis -> millis != Fact.UNKNOWN).toList();
    Sentence sentence =
        WORDED.contains(first.kind())
            ? first
                .detail()
                .words(group.size() > 1 ? " (" + Words.number(group.size()) + " times)" : "")
            : Sentence.about(members)
                .words(predicate(first.kind(), members.size(), durations))
                .then(first.detail());
    if (first.kind() == Kind.MAINTENANCE) {
      sentence = Sentence.of("The maintenance window of ").then(sentence);
    }
    long until = group.get(group.size() - 1).at();
    return new Step(first.kind(), first.at(), until, members, durations, sentence.words("."));
  }

  private static String predicate(Kind kind, int n, List<Long> durations) {
    String was = Words.choose(n, " was", " were");
    String time = range(durations);
    boolean timed = !time.isEmpty();
    return switch (kind) {
      case STARTED -> " (this peer) started";
      case RESTARTED ->
          " (this peer) restarted"
              + (timed ? " " + time + " after leaving" : "")
              + ". Nothing was recorded while it was down";
      case MEMBER_RESTARTED -> " restarted";
      case JOINED -> " joined";
      case SUSPECT -> " became suspect";
      case RESPONDED -> " responded again" + (timed ? " after being suspect for " + time : "");
      case REFUTED -> " (this peer) refuted a report about itself";
      case FAILED -> was + " declared failed" + (timed ? " after being suspect for " + time : "");
      case FOUND_FAILED -> was + " found to have failed after this peer restarted";
      case BACK ->
          timed ? " came back " + time + " after being declared failed" : was + " seen alive again";
      case LEAVING -> was + " reported to be leaving";
      case LEFT -> " left the cluster";
      case FOUND_LEFT -> was + " reported as left, after a shutdown or a force-leave";
      case FORCE_LEFT -> was + " removed with force-leave";
      case REMOVED -> was + " dropped from the member list";
      case CHANGED -> " changed";
      case DIFFERED -> " had a different view of the cluster for " + time;
      default -> "";
    };
  }

  /** The shortest and the longest duration in words; empty if there is none. */
  static String range(List<Long> durations) {
    if (durations.isEmpty()) {
      return "";
    }
    String shortest = Words.duration(Collections.min(durations));
    String longest = Words.duration(Collections.max(durations));
    return shortest.equals(longest) ? longest : shortest + " to " + longest;
  }
}
