package io.gossip.monitoring.health;

import io.gossip.member.Member;
import io.gossip.monitoring.health.Incident.Outcome;
import io.gossip.monitoring.health.Step.Kind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Groups failures into incidents and follows each failed member to its outcome. */
final class Incidents {
  /** A failure belongs to an unresolved incident whose last failure is at most this old. */
  private static final long TOGETHER_MILLIS = 60_000;

  /** A change is mentioned if it precedes an incident by at most this long. */
  private static final long CHANGE_MILLIS = 600_000;

  private final List<Pause> pauses;
  private final List<Draft> drafts = new ArrayList<>();
  private final Map<String, Draft> failedIn = new HashMap<>();
  private final Map<String, Long> suspectedAt = new HashMap<>();
  private List<String> partitioned = List.of();
  private @Nullable Fact lastChange;

  static final class Draft {
    final long at;
    final Map<String, Outcome> members = new LinkedHashMap<>();

    /** The pause during which a member was declared failed, if it has reported one. */
    final Map<String, Pause> pauses = new LinkedHashMap<>();

    @Nullable Fact change;
    long lastFailure;
    long lastReturn;
    boolean timed = true;
    boolean foundAfterRestart = true;
    boolean partition;

    Draft(long at) {
      this.at = at;
    }
  }

  private Incidents(List<Pause> pauses) {
    this.pauses = pauses;
  }

  /**
   * The incidents among these facts, oldest first.
   *
   * @param members the member list at the end of the period
   * @param until the end of the period
   */
  static List<Incident> of(
      List<Fact> facts, List<Pause> pauses, Collection<Member> members, long until) {
    Incidents incidents = new Incidents(pauses);
    facts.forEach(incidents::apply);
    return Flapping.group(incidents.drafts).stream()
        .map(series -> describe(series, members, until))
        .toList();
  }

  private void apply(Fact fact) {
    switch (fact.kind()) {
      case SUSPECT -> suspectedAt.put(fact.members().get(0), fact.at());
      case FAILED, FOUND_FAILED -> failed(fact);
      case BACK, JOINED, RESPONDED, MEMBER_RESTARTED -> resolved(fact, Outcome.BACK);
      case FORCE_LEFT -> resolved(fact, Outcome.FORCE_LEFT);
      case LEFT, FOUND_LEFT -> resolved(fact, Outcome.LEFT);
      case REMOVED -> resolved(fact, Outcome.REMOVED);
      case PARTITION -> {
        partitioned = fact.members();
        partitioned.stream()
            .filter(failedIn::containsKey)
            .map(failedIn::get)
            .forEach(draft -> draft.partition = true);
      }
      case PARTITION_ENDED -> partitioned = List.of();
      case RESTARTED -> {
        partitioned = List.of();
        suspectedAt.clear();
        failedIn.values().forEach(draft -> draft.timed = false);
      }
      default -> lastChange = fact.change() ? fact : lastChange;
    }
  }

  private void failed(Fact fact) {
    String name = fact.members().get(0);
    boolean observed = fact.kind() == Kind.FAILED;
    Draft draft = drafts.isEmpty() ? null : drafts.get(drafts.size() - 1);
    if (draft == null
        || !draft.members.containsValue(Outcome.FAILED)
        || fact.at() - draft.lastFailure > TOGETHER_MILLIS) {
      draft = new Draft(fact.at());
      drafts.add(draft);
      // A change made after the member stopped responding is a reaction, not a possible cause.
      long began = suspectedAt.getOrDefault(name, fact.at());
      if (observed
          && lastChange != null
          && lastChange.at() <= began
          && fact.at() - lastChange.at() <= CHANGE_MILLIS) {
        draft.change = lastChange;
      }
    }
    lastChange = null;
    draft.members.put(name, Outcome.FAILED);
    Map<String, Pause> explained = draft.pauses;
    pauses.stream()
        .filter(pause -> pause.member().equals(name) && pause.includes(fact.at()))
        .findFirst()
        .ifPresent(pause -> explained.put(name, pause));
    draft.lastFailure = fact.at();
    draft.timed &= observed;
    draft.foundAfterRestart &= !observed;
    draft.partition |= partitioned.contains(name);
    failedIn.put(name, draft);
  }

  private void resolved(Fact fact, Outcome outcome) {
    String name = fact.members().get(0);
    suspectedAt.remove(name);
    Draft draft = failedIn.remove(name);
    if (draft != null) {
      draft.members.put(name, outcome);
      draft.lastReturn = fact.at();
    }
  }

  /** A series begins like its first incident and ends like its last. */
  private static Draft merged(List<Draft> series) {
    Draft first = series.get(0);
    Draft last = series.get(series.size() - 1);
    Draft whole = new Draft(first.at);
    whole.members.putAll(last.members);
    whole.change = first.change;
    whole.lastReturn = last.lastReturn;
    whole.timed = series.stream().allMatch(draft -> draft.timed);
    whole.foundAfterRestart = series.stream().allMatch(draft -> draft.foundAfterRestart);
    whole.partition = first.partition;
    return whole;
  }

  private static Incident describe(List<Draft> series, Collection<Member> all, long until) {
    Draft draft = merged(series);
    int times = series.size();
    int n = draft.members.size();
    List<Sentence> sentences = new ArrayList<>();
    sentences.add(
        Sentence.about(draft.members.keySet())
            .words(
                Words.choose(n, " was", " were")
                    + (draft.foundAfterRestart
                        ? " found to have failed after this peer restarted"
                        : " declared failed"))
            .words(times > 1 ? " " + Words.number(times) + " times" : "")
            .words(draft.partition ? ", during a suspected network partition." : "."));
    List<Member> listed =
        all.stream().filter(member -> draft.members.containsKey(member.name())).toList();
    Sentence shared = listed.size() == n ? SharedTags.describe(listed, all) : Sentence.EMPTY;
    if (!shared.isEmpty()) {
      sentences.add(shared);
    }
    boolean recovered = draft.members.values().stream().allMatch(Outcome.BACK::equals);
    OptionalLong millis =
        recovered && draft.timed
            ? OptionalLong.of(draft.lastReturn - draft.at)
            : OptionalLong.empty();
    if (recovered) {
      String since = times > 1 ? " after the first failure." : " later.";
      String time = millis.isPresent() ? " " + Words.duration(millis.getAsLong()) + since : ".";
      sentences.add(Sentence.of(Words.choose(n, "It was back", "All were back") + time));
    } else {
      outcomes(draft, sentences);
    }
    draft.members.keySet().forEach(name -> paused(name, series).ifPresent(sentences::add));
    if (draft.change != null) {
      sentences.add(preceding(draft.change, draft.at));
    }
    boolean flapping = Flapping.continues(series, until);
    return new Incident(
        draft.at, draft.members, draft.partition, times, flapping, millis, sentences);
  }

  private static Optional<Sentence> paused(String name, List<Draft> series) {
    List<Long> durations =
        series.stream()
            .flatMap(draft -> Stream.ofNullable(draft.pauses.get(name)))
            .map(Pause::millis)
            .toList();
    if (durations.isEmpty()) {
      return Optional.empty();
    }
    String times = durations.size() > 1 ? Words.number(durations.size()) + " times " : "";
    return Optional.of(
        Sentence.about(List.of(name))
            .words(
                " reported that it was paused " + times + "for " + Steps.range(durations) + "."));
  }

  private static void outcomes(Draft draft, List<Sentence> sentences) {
    for (Outcome outcome : Outcome.values()) {
      List<String> names =
          draft.members.keySet().stream()
              .filter(name -> draft.members.get(name) == outcome)
              .toList();
      String was = Words.choose(names.size(), " was", " were");
      String predicate =
          switch (outcome) {
            case FAILED -> " had not come back by the end of this period.";
            case BACK -> " came back.";
            case FORCE_LEFT -> was + " removed with force-leave.";
            case LEFT -> was + " later reported as left.";
            case REMOVED -> was + " dropped from the member list without coming back.";
          };
      if (!names.isEmpty()) {
        sentences.add(Sentence.about(names).words(predicate));
      }
    }
  }

  private static Sentence preceding(Fact change, long at) {
    Sentence what =
        change.kind() == Kind.CHANGED
            ? Sentence.about(change.members()).words(" changed").then(change.detail())
            : change.detail();
    return what.words(", " + Words.duration(at - change.at()) + " before this incident.");
  }
}
