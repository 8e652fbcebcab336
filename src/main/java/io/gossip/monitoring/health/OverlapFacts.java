package io.gossip.monitoring.health;

import io.gossip.monitoring.health.Step.Kind;
import io.gossip.monitoring.health.history.HistoryNote;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Describes the notes of the type {@link HistoryNote#SINGLETON_OVERLAP}. */
@NullMarked
final class OverlapFacts {
  private static final Pattern TEXT =
      Pattern.compile("(.+) ran twice for (\\d{1,18}) ms", Pattern.DOTALL);

  private OverlapFacts() {}

  /** The result is empty for a malformed note, which an uploaded recording may contain. */
  static Optional<Fact> of(HistoryNote note) {
    Matcher text = TEXT.matcher(note.text());
    if (!text.matches()) {
      return Optional.empty();
    }
    long millis = Long.parseLong(text.group(2));
    Sentence sentence =
        Sentence.of("The singleton ")
            .quote(text.group(1))
            .words(" ran on both ")
            .members(note.names())
            .words(" for " + Words.duration(millis));
    return Optional.of(
        new Fact(Kind.SINGLETON_OVERLAP, note.at(), note.names(), millis, sentence, false));
  }
}
