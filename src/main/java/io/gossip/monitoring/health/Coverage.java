package io.gossip.monitoring.health;

import io.gossip.bus.internal.Film;
import io.gossip.bus.internal.MemberJson;
import io.gossip.member.MemberEvent;
import io.gossip.monitoring.health.history.BeforeFilm;
import io.gossip.monitoring.health.history.BeforeFilm.Extent;
import io.gossip.monitoring.health.history.HistoryNote;
import io.gossip.monitoring.health.history.HistoryStart;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** How much of its period a history knows: everything, only the failures, or nothing. */
@NullMarked
final class Coverage {
  private final Film film;
  private final BeforeFilm before;
  private final List<MemberEvent> failures;

  Coverage(Film film, BeforeFilm before) {
    this.film = film;
    this.before = before;
    this.failures =
        before.failures().stream()
            .map(event -> MemberJson.decodeEvent((JsonObject) event))
            .toList();
  }

  /** The failures before the recording, and how they ended. */
  List<Fact> earlierFacts() {
    if (failures.isEmpty()) {
      return List.of();
    }
    MemberEvent first = failures.get(0);
    return new MemberFacts(
            new Film(
                film.name(), first.at(), film.from(), first.run(), 0, List.of(), failures, true))
        .facts();
  }

  /** Whether no failure of the period can be missing. */
  boolean hasAllFailures() {
    return !before.start().dropped() && !omitsFailures();
  }

  private boolean omitsFailures() {
    return switch (before.extent()) {
      case ALL, NONE_MISSING -> false;
      case NEWEST -> true;
      case UNKNOWN -> film.truncated();
    };
  }

  /** A full list of notes has lost its oldest, and user events are the first to give way. */
  static Optional<Sentence> omissionOf(List<HistoryNote> notes) {
    return notes.stream()
        .filter(note -> note.type().equals(HistoryNote.USER_EVENT))
        .findFirst()
        .filter(oldest -> notes.size() >= HistoryNote.MAX_LISTED)
        .map(oldest -> HistoryStart.moment(oldest.at()))
        .map(moment -> Sentence.of("Any user events before " + moment + " are omitted."));
  }

  List<Sentence> sentences() {
    List<String> texts = new ArrayList<>();
    if (film.truncated() && (before.extent() == Extent.ALL || before.extent() == Extent.NEWEST)) {
      texts.add(
          "Before "
              + HistoryStart.moment(film.from())
              + ", only failures and findings are listed. Select a shorter period to see all events.");
    }
    if (omitsFailures()) {
      long since = failures.isEmpty() ? film.from() : failures.get(0).at();
      texts.add("Events before " + HistoryStart.moment(since) + " are omitted.");
    }
    if (before.start().dropped()) {
      texts.add(before.start().sentence());
    }
    return texts.stream().map(Sentence::of).toList();
  }
}
