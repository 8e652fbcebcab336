package io.gossip.monitoring.health;

import io.gossip.bus.Recovery;
import io.gossip.bus.internal.AuditEntry;
import io.gossip.bus.internal.Disagreement;
import io.gossip.bus.internal.Film;
import io.gossip.member.Member;
import io.gossip.member.MemberState;
import io.gossip.monitoring.health.Step.Kind;
import io.gossip.monitoring.health.history.BeforeFilm;
import io.gossip.monitoring.health.history.HistoryNote;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What one peer observed during a period, in sentences ({@code schema/history.json}).
 *
 * @param from epoch milliseconds
 * @param until epoch milliseconds
 * @param truncated whether earlier events, other than failures, were omitted because there were too
 *     many
 * @param summary statements about the whole period
 * @param incidents oldest first
 * @param steps oldest first
 */
public record History(
    long from,
    long until,
    boolean truncated,
    List<Sentence> summary,
    List<Incident> incidents,
    List<Step> steps) {

  /**
   * Describes a recording.
   *
   * @param notes the notes of the same period, oldest first
   * @param actions the audit entries of the same period that the reader may see
   */
  public static History of(Film film, List<HistoryNote> notes, List<AuditEntry> actions) {
    return of(film, BeforeFilm.unknown(), notes, actions);
  }

  /** Describes a recording, and the failures that its period had before it. */
  public static History of(
      Film film, BeforeFilm before, List<HistoryNote> notes, List<AuditEntry> actions) {
    Coverage coverage = new Coverage(film, before);
    MemberFacts members = new MemberFacts(film);
    List<Fact> ofMembers = new ArrayList<>(coverage.earlierFacts());
    ofMembers.addAll(members.facts());
    List<Fact> facts = new ArrayList<>();
    actions.stream()
        .filter(entry -> !entry.action().equals(Recovery.ACTION))
        .forEach(entry -> facts.add(ActionFacts.of(entry)));
    facts.addAll(ofNotes(notes, ofMembers));
    facts.addAll(ofMembers);
    film.disagreements().forEach(each -> facts.add(differed(each, film.from())));
    facts.sort(Comparator.comparingLong(Fact::at));
    List<Incident> incidents =
        Incidents.of(facts, Pause.in(notes), members.members(), film.until());
    List<Step> steps = Steps.of(facts);
    List<Sentence> summary =
        new ArrayList<>(List.of(overall(incidents, steps, coverage.hasAllFailures())));
    Set<String> inIncidents = new HashSet<>();
    incidents.forEach(incident -> inIncidents.addAll(incident.members().keySet()));
    List<String> earlier =
        members.members().stream()
            .filter(member -> member.state() == MemberState.DEAD)
            .map(Member::name)
            .filter(name -> !inIncidents.contains(name))
            .toList();
    if (!earlier.isEmpty()) {
      summary.add(
          Sentence.about(earlier)
              .words(
                  coverage.hasAllFailures()
                      ? " had failed before this period and had not come back by its end."
                      : " had failed earlier and had not come back by the end of this period."));
    }
    summary.addAll(FindingFacts.summary(notes));
    latest(facts, Kind.DATA_DISCARDED, "discards of shared data").ifPresent(summary::add);
    latest(facts, Kind.RECOVERY, "recoveries").ifPresent(summary::add);
    latest(facts, Kind.SINGLETON_OVERLAP, "singleton overlaps").ifPresent(summary::add);
    summary.addAll(coverage.sentences());
    Coverage.omissionOf(notes).ifPresent(summary::add);
    long from =
        film.truncated() && !facts.isEmpty()
            ? Math.min(film.from(), facts.get(0).at())
            : film.from();
    return new History(from, film.until(), film.truncated(), summary, incidents, steps);
  }

  /** Counts facts, because one step can combine several. */
  private static Optional<Sentence> latest(List<Fact> facts, Kind kind, String plural) {
    List<Fact> all = facts.stream().filter(fact -> fact.kind() == kind).toList();
    String count =
        all.size() > 1
            ? " This was the last of " + Words.number(all.size()) + " " + plural + "."
            : "";
    return all.stream()
        .reduce((first, second) -> second)
        .map(last -> last.detail().words("." + count));
  }

  private static Sentence overall(List<Incident> incidents, List<Step> steps, boolean whole) {
    String period = whole ? " in this period." : " in the known part of this period.";
    int n = incidents.size();
    if (n > 0) {
      return Sentence.of(
          Words.number(n)
              + Words.choose(n, " incident was", " incidents were")
              + " recorded"
              + period);
    }
    return Sentence.of(
        (steps.isEmpty() ? "No changes were recorded" : "No member was declared failed") + period);
  }

  private static Fact differed(Disagreement each, long from) {
    return new Fact(
        Kind.DIFFERED,
        Math.max(from, each.since()),
        List.of(each.name()),
        each.until() - each.since(),
        Sentence.EMPTY,
        false);
  }

  private static List<Fact> ofNotes(List<HistoryNote> notes, List<Fact> ofMembers) {
    List<Long> restarts =
        ofMembers.stream().filter(fact -> fact.kind() == Kind.RESTARTED).map(Fact::at).toList();
    List<Fact> facts = new ArrayList<>(FindingFacts.of(notes, restarts));
    facts.addAll(WithdrawalFacts.of(notes, ofMembers));
    long detectedAt = Fact.UNKNOWN;
    for (HistoryNote note : notes) {
      long since = detectedAt;
      boolean ongoing =
          since != Fact.UNKNOWN
              && restarts.stream().noneMatch(at -> since <= at && at <= note.at());
      switch (note.type()) {
        case HistoryNote.PARTITION -> {
          detectedAt = ongoing ? since : note.at();
          Sentence sentence =
              Sentence.of("A network partition was suspected: no response from ")
                  .members(note.names());
          facts.add(
              new Fact(Kind.PARTITION, note.at(), note.names(), Fact.UNKNOWN, sentence, false));
        }
        case HistoryNote.PARTITION_ENDED -> {
          detectedAt = Fact.UNKNOWN;
          long millis = ongoing ? note.at() - since : Fact.UNKNOWN;
          String time = ongoing ? " " + Words.duration(millis) + " after it was detected" : "";
          facts.add(
              new Fact(
                  Kind.PARTITION_ENDED,
                  note.at(),
                  List.of(),
                  millis,
                  Sentence.of("The partition ended" + time),
                  false));
        }
        case HistoryNote.USER_EVENT -> {
          Sentence event = Sentence.of("The event ").quote(String.join(", ", note.names()));
          Sentence payload =
              note.text().isEmpty() ? event : event.words(" (").quote(note.text()).words(")");
          facts.add(Fact.of(Kind.USER_EVENT, note.at(), payload.words(" was received")).asChange());
        }
        case HistoryNote.CONFLICT -> {
          Sentence sentence =
              Sentence.of("The name ").members(note.names()).words(" was " + note.text());
          facts.add(Fact.of(Kind.CONFLICT, note.at(), sentence));
        }
        case HistoryNote.DATA_CONFLICT ->
            facts.add(Fact.of(Kind.DATA_CONFLICT, note.at(), Sentence.of(note.text())));
        case HistoryNote.DATA_DISCARDED ->
            facts.add(Fact.of(Kind.DATA_DISCARDED, note.at(), Sentence.of(note.text())));
        case HistoryNote.RECOVERY, HistoryNote.DATA_KEPT ->
            facts.add(Fact.of(Kind.RECOVERY, note.at(), Sentence.of(note.text())));
        case HistoryNote.SINGLETON_OVERLAP -> OverlapFacts.of(note).ifPresent(facts::add);
        default -> {} // a finding, or written by a later release
      }
    }
    return facts;
  }

  public JsonObject toJson() {
    return new JsonObject()
        .put("from", from)
        .put("until", until)
        .put("truncated", truncated)
        .put("summary", new JsonArray(summary.stream().map(Sentence::toJson).toList()))
        .put("incidents", new JsonArray(incidents.stream().map(Incident::toJson).toList()))
        .put("steps", new JsonArray(steps.stream().map(Step::toJson).toList()));
  }
}
