package io.gossip.monitoring.health.history;

import io.gossip.bus.FailureCode;
import io.vertx.core.eventbus.ReplyException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Where the knowledge of a history begins, so that nobody takes its silence for a quiet time.
 *
 * @param at epoch milliseconds; 0 if no event has been dropped
 */
@NullMarked
public record HistoryStart(long at) {
  public static final HistoryStart COMPLETE = new HistoryStart(0);

  private static final DateTimeFormatter MOMENT =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss 'UTC'").withZone(ZoneOffset.UTC);

  public static String moment(long at) {
    return MOMENT.format(Instant.ofEpochMilli(at));
  }

  public boolean dropped() {
    return at > 0;
  }

  /** Events that were dropped before a period do not concern it. */
  public HistoryStart within(long from) {
    return at > from ? this : COMPLETE;
  }

  public String sentence() {
    return "The history begins at " + moment(at) + "; earlier events are no longer kept.";
  }

  /** Extends the first sentence of {@code why}, because each of the others stands for an event. */
  public List<String> addTo(List<String> sentences) {
    List<String> extended = new ArrayList<>(sentences);
    if (dropped()) {
      extended.set(0, sentences.get(0) + " " + sentence());
    }
    return extended;
  }

  /** Adds the start of the history to the refusal of a time before it. */
  public ReplyException explain(ReplyException refusal) {
    return dropped() && refusal.failureCode() == FailureCode.NOT_FOUND.code()
        ? FailureCode.NOT_FOUND.failure(
            refusal.getMessage() + ": the history begins at " + moment(at))
        : refusal;
  }
}
